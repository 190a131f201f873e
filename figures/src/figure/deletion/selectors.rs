//! The lines from Services to the Pods that they select, in a figure whose steps change that selection.

use super::model::{Model, Relation};
use super::state::{Presence, Row, State};
use kubeloupe_core::controllers::internal::kinds::{POD, SERVICE};
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::World;

impl Model {
    /// Each Service with each Pod that it selects now, as indexes of entities.
    fn selections(&self, world: &World) -> Vec<(usize, usize)> {
        let stored = |kind| {
            self.entities
                .iter()
                .enumerate()
                .filter_map(move |(index, entity)| {
                    let object = world.api().get(&entity.key?)?;
                    (object.meta.uid == entity.uid && world.cluster().is_kind(object.kind, kind))
                        .then_some((index, object))
                })
        };
        let (text, mut selections) = (|name: Name| world.cluster().names.text(name), Vec::new());
        for (from, service) in stored(SERVICE) {
            let fields = world.fields(service);
            let Some(selector) = fields["spec"]["selector"]
                .as_object()
                .filter(|selector| !selector.is_empty())
            else {
                continue;
            };
            let selected = stored(POD).filter(|(_, pod)| {
                let has_label = |key: &str, value| {
                    pod.meta
                        .labels
                        .iter()
                        .any(|&label| text(label.0) == key && value == text(label.1))
                };
                pod.meta.namespace == service.meta.namespace
                    && selector
                        .iter()
                        .all(|(key, value)| has_label(key, value.as_str().unwrap_or_default()))
            });
            selections.extend(selected.map(|(to, _)| (from, to)));
        }
        selections
    }

    /// Groups the Pods of an owner if, in every state, a Service selects all or none of them, and none has a text row.
    pub(super) fn group_selected_pods(&mut self, states: &[State]) {
        for owner in 0..self.entities.len() {
            let pods = Vec::from_iter(self.dependents(owner));
            let is_selected = self
                .edges
                .iter()
                .any(|edge| edge.relation == Relation::Selects && pods.contains(&edge.to));
            let is_uniform = |state: &State| {
                let stored = Vec::from_iter(
                    pods.iter()
                        .filter(|&&pod| state.objects[pod].presence == Presence::Stored),
                );
                let mut counts = state
                    .objects
                    .iter()
                    .map(|service| stored.iter().filter(|pod| service.selected.contains(pod)).count());
                let mut rows = stored.iter().flat_map(|&&pod| &state.objects[pod].rows);
                counts.all(|count| count == 0 || count == stored.len())
                    && rows.all(|row| matches!(row, Row::Countdown(_)))
            };
            if is_selected && states.iter().all(is_uniform) {
                pods.iter().for_each(|&pod| self.entities[pod].is_grouped = true);
            }
        }
    }

    pub(super) fn add_selector_edges(&mut self, world: &World) {
        for (service, pod) in self.selections(world) {
            self.add_edge(service, Relation::Selects, pod, 0);
        }
    }
}

impl State {
    pub(super) fn read_selections(&mut self, model: &Model, world: &World) {
        for (service, pod) in model.selections(world) {
            self.objects[service].selected.push(pod);
        }
    }
}
