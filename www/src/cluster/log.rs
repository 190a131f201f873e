//! The history of each object during a run.

use super::catalog::{Catalog, ObjectId};
use kubeloupe_core::Map;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Effect, Item};

/// The number of events that are kept from the start of an object's history, and from its end.
pub const KEPT_AT_EACH_END: usize = 24;

#[derive(Clone, Debug, PartialEq)]
pub struct ObjectEvent {
    /// The position after the event's step.
    pub position: usize,
    pub at: Time,
    pub effect: Effect,
}

#[derive(Clone, Debug, Default)]
pub struct ObjectLog {
    by_id: Map<ObjectId, Vec<ObjectEvent>>,
    omitted: Map<ObjectId, usize>,
}

impl ObjectLog {
    /// Records the effects of a step.
    pub fn record(&mut self, catalog: &Catalog, position: usize, at: Time, effects: &[Effect]) {
        for effect in effects {
            let Some(id) = about(catalog, effect) else {
                continue;
            };
            let list = self.by_id.entry(id).or_default();
            list.push(ObjectEvent {
                position,
                at,
                effect: effect.clone(),
            });
            if list.len() > 2 * KEPT_AT_EACH_END {
                list.remove(KEPT_AT_EACH_END);
                *self.omitted.entry(id).or_default() += 1;
            }
        }
    }

    pub fn objects(&self) -> impl Iterator<Item = ObjectId> {
        self.by_id.keys().copied()
    }

    /// An object's events, oldest first. Omitted events would come after the first [`KEPT_AT_EACH_END`].
    pub fn of(&self, id: ObjectId) -> &[ObjectEvent] {
        self.by_id.get(&id).map_or(&[], Vec::as_slice)
    }

    /// The number of omitted events.
    pub fn omitted(&self, id: ObjectId) -> usize {
        self.omitted.get(&id).copied().unwrap_or(0)
    }

    /// The log up to a position.
    pub fn up_to(&self, position: usize) -> Self {
        let mut log = self.clone();
        for list in log.by_id.values_mut() {
            list.retain(|event| event.position <= position);
        }
        // Events are only omitted between two kept parts.
        let by_id = &log.by_id;
        log.omitted
            .retain(|id, _| by_id.get(id).is_some_and(|list| list.len() > KEPT_AT_EACH_END));
        log
    }
}

/// The object that an effect changes or decides about.
fn about(catalog: &Catalog, effect: &Effect) -> Option<ObjectId> {
    match effect {
        Effect::Written { after, .. } => catalog.of_object(after),
        Effect::Decided { item, .. } => catalog.by_identity(item),
        Effect::Enqueued {
            item: Item::Node { identity, .. },
            ..
        } => catalog.by_identity(identity),
        Effect::EventRecorded(record) => catalog.by_identity(&record.regarding),
        _ => None,
    }
}
