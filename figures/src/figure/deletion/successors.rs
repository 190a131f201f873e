//! Lets an object that is created again take the place of the deleted one, as when an operator restarts a Pod.

use super::model::{Model, Relation};
use super::state::{ObjectState, Presence, State};
use kubeloupe_engine::lenses::events::AffectedObjects;

impl Model {
    /// Sets the `predecessor` of each entity that has the name, the owners and the node of a deleted one. An owner stays
    /// for as long as a dependent refers to it. With `replaces_any_pod`, a Pod also takes the place of one with another
    /// name that an earlier action has deleted.
    pub(super) fn find_predecessors(&mut self, affected: &AffectedObjects, replaces_any_pod: bool) {
        for index in 0..self.entities.len() {
            let sources = |entity: usize| {
                let edges = self
                    .edges
                    .iter()
                    .filter(move |edge| edge.to == entity && edge.relation != Relation::Selects);
                edges.map(|edge| (edge.relation, &self.entities[edge.from].object_ref))
            };
            let includes = |one, other| sources(other).all(|source| sources(one).any(|own| own == source));
            let entity = &self.entities[index];
            if entity.first_position == 0
                || entity.predecessor.is_some()
                || entity.is_node
                || entity.is_namespace
            {
                continue;
            }
            let predecessor = (0..index).rfind(|&earlier| {
                let other = &self.entities[earlier];
                let position = match [other, entity].map(|entity| &*entity.object_ref.kind) {
                    _ if other.object_ref == entity.object_ref => entity.first_position,
                    ["Pod", "Pod"] if replaces_any_pod => affected.episode_at(entity.first_position).start,
                    _ => return false,
                };
                affected.is_removed_by(other.uid, position)
                    && self
                        .entities
                        .iter()
                        .all(|later| later.predecessor != Some(earlier))
                    && self.dependents(earlier).all(|dependent| {
                        affected.is_unlinked_by(self.entities[dependent].uid, other.uid, position)
                    })
                    && includes(earlier, index)
                    && includes(index, earlier)
            });
            let Some(predecessor) = predecessor else { continue };
            self.entities[index].predecessor = Some(predecessor);
            // Only one of them is drawn at a time.
            for entity in [predecessor, index] {
                let entity = &mut self.entities[entity];
                entity.text_row_count -= entity
                    .notes
                    .extract_if(.., |note| note.starts_with("uid: "))
                    .count();
            }
        }
    }

    /// The number of places that the boxes need.
    pub(super) fn box_count(&self) -> usize {
        self.entities
            .iter()
            .filter(|entity| !entity.is_replica && entity.predecessor.is_none())
            .count()
    }

    /// The model to lay out, in which an entity and its predecessors are one. Also returns each entity's index in it.
    pub(super) fn with_merged_predecessors(&self) -> (Model, Vec<usize>) {
        let (mut merged, mut indexes) = (self.clone(), Vec::new());
        merged.entities.clear();
        merged.edges.clear();
        for entity in &self.entities {
            let index = entity
                .predecessor
                .map_or(merged.entities.len(), |earlier| indexes[earlier]);
            match merged.entities.get_mut(index) {
                Some(earlier) => earlier.make_room_for(entity),
                None => merged.entities.push(entity.clone()),
            }
            indexes.push(index);
        }
        for edge in &self.edges {
            merged.add_edge(
                indexes[edge.from],
                edge.relation,
                indexes[edge.to],
                edge.first_position,
            );
        }
        merged
            .by_uid
            .values_mut()
            .for_each(|index| *index = indexes[*index]);
        merged.rollout = self.rollout.map(|entity| indexes[entity]);
        (merged, indexes)
    }
}

impl State {
    pub(super) fn hide_predecessors(&mut self, model: &Model) {
        for (index, entity) in model.entities.iter().enumerate() {
            if let Some(earlier) = entity
                .predecessor
                .filter(|_| self.objects[index].presence != Presence::Future)
            {
                self.objects[earlier] = ObjectState::default();
            }
        }
    }
}
