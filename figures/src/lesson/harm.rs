//! The harm that fails a challenge whatever its goals are. An author lists only the exceptions, in `allow`.

use super::format::Allowed;
use super::text::Text;
use kubeloupe_core::object::{Name, Object, OwnerReference};
use kubeloupe_core::sim::World;
use kubeloupe_engine::lenses::events::{matches_wildcard, subject_of};
use kubeloupe_formats::text::Lang;

/// What the reader has broken. Objects are named as `Kind namespace/name`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Harm {
    /// A Pod was removed before its kubelet confirmed that it had stopped.
    ForcedRemoval(String),
    /// The reader has deleted a Terminating Pod again, with a shorter grace period, while it may still run.
    ShortenedGracePeriod(String),
    Outage {
        workload: String,
        ready: usize,
        floor: usize,
    },
    FinalizerRemoved {
        object: String,
        finalizer: String,
    },
    Changed(String),
    FieldChanged {
        object: String,
        field: String,
    },
    /// The reader has created a Node, which gets a kubelet although no machine exists.
    InventedNode(String),
    Deleted(String),
    /// An object is deleted as a consequence of something else.
    Lost(String),
    /// The garbage collector has deleted an object because of an owner that the author does not list.
    Collected(String),
    /// An object is left with a reference that the garbage collector cannot follow.
    InvalidOwner {
        object: String,
        owner: String,
    },
    /// An object is left with an owner that the reader chose and the author does not list.
    UnsuitableOwner {
        object: String,
        owner: String,
    },
}

impl Harm {
    /// The broken rule, worded as a goal.
    pub(super) fn guard(&self) -> Text {
        Text::literal(|lang| match self {
            Harm::ForcedRemoval(_) => tr!(lang, lesson_guard_forced).to_owned(),
            Harm::ShortenedGracePeriod(pod) => tr!(lang, lesson_guard_grace_period, pod = pod),
            Harm::Outage { workload, .. } => tr!(lang, lesson_guard_outage, workload = workload),
            Harm::FinalizerRemoved { .. } => tr!(lang, lesson_guard_finalizer).to_owned(),
            Harm::InventedNode(_) => tr!(lang, lesson_guard_node).to_owned(),
            Harm::Changed(object) => tr!(lang, lesson_guard_unchanged, object = object),
            Harm::FieldChanged { object, field } => {
                tr!(lang, lesson_guard_field, object = object, field = field)
            }
            Harm::Deleted(object) | Harm::Lost(object) => tr!(lang, lesson_guard_kept, object = object),
            Harm::Collected(_) | Harm::InvalidOwner { .. } | Harm::UnsuitableOwner { .. } => {
                tr!(lang, lesson_guard_owner).to_owned()
            }
        })
    }

    pub(super) fn cause(&self, lang: Lang) -> String {
        match self {
            Harm::ForcedRemoval(pod) => tr!(lang, lesson_harm_forced, pod = pod),
            Harm::ShortenedGracePeriod(pod) => tr!(lang, lesson_harm_grace_period, pod = pod),
            Harm::Outage {
                workload,
                ready,
                floor,
            } => tr!(
                lang,
                lesson_harm_outage,
                workload = workload,
                ready = *ready,
                floor = *floor
            ),
            Harm::FinalizerRemoved { object, finalizer } => tr!(
                lang,
                lesson_harm_finalizer,
                object = object,
                finalizer = finalizer
            ),
            Harm::Changed(object) => tr!(lang, lesson_harm_changed, object = object),
            Harm::FieldChanged { object, field } => {
                tr!(lang, lesson_harm_field_changed, object = object, field = field)
            }
            Harm::InventedNode(node) => tr!(lang, lesson_harm_invented_node, node = node),
            Harm::Deleted(object) => tr!(lang, lesson_harm_deleted, object = object),
            Harm::Lost(object) => tr!(lang, lesson_harm_lost, object = object),
            Harm::Collected(object) => tr!(lang, lesson_harm_collected, object = object),
            Harm::InvalidOwner { object, owner } => {
                tr!(lang, lesson_harm_invalid_owner, object = object, owner = owner)
            }
            Harm::UnsuitableOwner { object, owner } => {
                tr!(lang, lesson_harm_unsuitable_owner, object = object, owner = owner)
            }
        }
    }

    /// Whether no later move can repair it.
    pub(super) fn is_final(&self) -> bool {
        !matches!(self, Harm::InvalidOwner { .. } | Harm::UnsuitableOwner { .. })
    }
}

pub(super) fn is_listed(patterns: &[String], subject: &str) -> bool {
    patterns
        .iter()
        .any(|pattern| matches_wildcard(split_fields(pattern).0, subject))
}

/// Splits an entry of `allow.change` into its objects and the fields in its parentheses.
pub(super) fn split_fields(entry: &str) -> (&str, Option<&str>) {
    let parts = entry.strip_suffix(')').and_then(|rest| rest.split_once('('));
    parts.map_or((entry, None), |(objects, fields)| {
        (objects.trim_end(), Some(fields))
    })
}

/// Whether the reader may change the field at a dotted path. The empty path stands for the whole object.
pub(super) fn may_change(allowed: &Allowed, subject: &str, path: &str) -> bool {
    let has_path = |field: &str| !field.is_empty() && format!("{path}.").starts_with(&format!("{field}."));
    allowed
        .change
        .iter()
        .map(|entry| split_fields(entry))
        .any(|(objects, fields)| {
            matches_wildcard(objects, subject)
                && fields.is_none_or(|fields| fields.split([' ', ',']).any(has_path))
        })
}

/// The object that a reference names, if the garbage collector would find it.
pub(super) fn owner_of<'w>(
    world: &'w World,
    dependent: &Object,
    reference: &OwnerReference,
) -> Option<&'w Object> {
    let kinds = &world.cluster().kinds;
    let kind = kinds.find_served(reference.api_version, reference.kind)?;
    let mut candidates = world.api().of_kind(kind).map(|owner| &**owner);
    candidates.find(|owner| {
        (owner.meta.uid, owner.meta.name) == (reference.uid, reference.name)
            && [Name::EMPTY, dependent.meta.namespace].contains(&owner.meta.namespace)
    })
}

/// The first bad owner reference among the objects that the reader may change. `unsuitable` has the UIDs of the objects
/// and of the owners that the reader has given them.
pub(super) fn bad_owner(world: &World, allowed: &Allowed, unsuitable: &[(Name, Name)]) -> Option<Harm> {
    let (cluster, mut objects) = (world.cluster(), world.api().objects());
    objects.find_map(|dependent| {
        let object = subject_of(cluster, dependent);
        let mut references = dependent
            .meta
            .owner_references
            .iter()
            .filter(|_| is_listed(&allowed.change, &object));
        references.find_map(|reference| {
            let (object, owner) = (
                object.clone(),
                format!(
                    "{} {}",
                    cluster.names.text(reference.kind),
                    cluster.names.text(reference.name)
                ),
            );
            match owner_of(world, dependent, reference) {
                None => Some(Harm::InvalidOwner { object, owner }),
                Some(_) => unsuitable
                    .contains(&(dependent.meta.uid, reference.uid))
                    .then_some(Harm::UnsuitableOwner { object, owner }),
            }
        })
    })
}
