//! What a lesson's pictures omit, for the app to omit as well when a reader continues there.

use super::Appearance;
use kubeloupe_core::object::Names;
use kubeloupe_engine::lenses::events::KeySteps;
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_expanded;
use serde_json::Value;

/// A lesson's `hide` and `queues` fields. They affect only pictures, never the simulation. The default omits nothing.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Framing {
    /// Each is a kind, or a pattern for `Kind namespace/name`.
    pub hidden_objects: Vec<String>,
    /// Whether the deletion view omits the garbage collector's queues.
    pub hides_queues: bool,
    /// Whether the nodes view omits the threshold, taint queue and rate limiter.
    pub hides_rate_limiter: bool,
}

impl Framing {
    /// Reads the framing of a lesson file that has already been validated.
    pub fn of_lesson(source: Source<'_>) -> Option<Self> {
        let tree = read_expanded(source, Limits::default()).ok()?;
        let lesson = &tree["lesson"];
        let mut framing = Framing {
            hides_queues: lesson["queues"] != true,
            ..Framing::default()
        };
        let entries = lesson["hide"].as_array().into_iter().flatten();
        for entry in entries.filter_map(Value::as_str) {
            match entry {
                Appearance::RATE_LIMITER => framing.hides_rate_limiter = true,
                Appearance::EXPECTATIONS
                | Appearance::FINALIZERS
                | Appearance::TAINTS
                | Appearance::WORKLOADS
                | Appearance::LEASES => {}
                _ => framing.hidden_objects.push(entry.to_owned()),
            }
        }
        Some(framing)
    }

    /// Whether the key step at `position` is about a hidden object or a hidden queue.
    pub fn hides_step(&self, steps: &KeySteps, position: usize, names: &Names) -> bool {
        let event = steps.event_at(position, names);
        event.is_some_and(|(name, subject)| self.hides_queues && name == "queued" || self.hides(&subject))
    }

    /// Whether the object `subject`, given as `Kind namespace/name`, is hidden.
    pub(crate) fn hides(&self, subject: &str) -> bool {
        (self.hidden_objects.iter()).any(|entry| Appearance::matches(entry, subject))
    }
}
