//! Maps the state of objects and references to their appearance.

use super::{EdgeStyle, Ink, NodeStyle, Row, Tone};
use kubeloupe_core::object::{Duration, Facts, Name, Object, ObjectMeta, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::lenses::events::EdgeState;
use kubeloupe_formats::text::Lang;

/// Returns the elapsed percentage of a terminating Pod's grace period, or `None` outside a grace period.
pub fn grace_percent(meta: &ObjectMeta, now: Time) -> Option<u8> {
    let end = meta.deletion_timestamp.filter(|_| !meta.grace_period_is_zero())?;
    let grace_nanos = Duration::from_secs(meta.deletion_grace_period_s.unwrap_or(0))
        .0
        .max(1);
    let remaining = (end - now).0.clamp(0, grace_nanos);
    Some(u8::try_from(100 - remaining.saturating_mul(100) / grace_nanos).unwrap_or(100))
}

impl NodeStyle {
    /// Derives the style from the current state of a stored object.
    pub fn from_object(world: &World, object: &Object) -> Self {
        let meta = &object.meta;
        let percent = grace_percent(meta, world.now());
        let mut finalizers: Vec<Name> = meta.finalizers.iter().copied().collect();
        if let Facts::Namespace(facts) = &object.facts {
            finalizers.extend(facts.spec_finalizers.iter());
        }
        let tone = if !meta.is_deleting() {
            Tone::Plain
        } else if percent.is_some() {
            Tone::Stopping
        } else if meta.has_finalizer(Name::FOREGROUND_DELETION) || meta.has_finalizer(Name::ORPHAN) {
            Tone::Waiting
        } else {
            Tone::Stuck
        };
        let finalizer_row = |name| Row::Finalizer(world.cluster().names.text(name).to_owned());
        NodeStyle {
            tone,
            tag: meta.is_deleting().then_some("Terminating"),
            rows: finalizers.into_iter().map(finalizer_row).collect(),
            percent,
            ..NodeStyle::default()
        }
    }
}

/// An owner reference at one step.
#[derive(Clone, Copy, Debug)]
pub struct ReferenceStatus<'a> {
    /// The dependent, unless it was deleted.
    pub dependent: Option<&'a Object>,
    /// The UID in the reference.
    pub owner: Name,
    /// Whether an object has that UID.
    pub owner_exists: bool,
    /// The latest classification by a garbage collector worker.
    pub state: EdgeState,
    /// Whether this step changed the classification.
    pub just_classified: bool,
}

impl ReferenceStatus<'_> {
    /// Returns the style of the reference's edge.
    pub fn style(&self, lang: Lang) -> EdgeStyle {
        let mut references = self
            .dependent
            .into_iter()
            .flat_map(|object| &object.meta.owner_references);
        let reference = references.find(|reference| reference.uid == self.owner);
        let label = match self.state {
            // A worker can classify a reference and remove it in one step. In that step, the label shows the
            // classification instead of "removed".
            _ if reference.is_none() && !self.just_classified => self
                .dependent
                .map(|_| (tr!(lang, picture_reference_removed), Ink::Orphaned)),
            EdgeState::Solid if self.owner_exists => Some((tr!(lang, picture_reference_solid), Ink::Kept)),
            EdgeState::Waiting if self.owner_exists => {
                Some((tr!(lang, picture_reference_waiting), Ink::Waiting))
            }
            EdgeState::Dangling => Some((tr!(lang, picture_reference_dangling), Ink::Deleted)),
            _ => None,
        };
        EdgeStyle {
            blocks: reference.is_some_and(|reference| reference.blocks_owner_deletion()),
            removed: reference.is_none(),
            dotted: false,
            label,
        }
    }
}
