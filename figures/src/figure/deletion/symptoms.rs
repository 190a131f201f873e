//! The picture of an unsolved incident. It shows only what `kubectl get` prints by default.

use super::activity::Activity;
use super::details::phase_name;
use super::model::Model;
use super::state::{Presence, Row, State};
use crate::picture::Tone;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::{Actor, World};
use kubeloupe_engine::lenses::events::EdgeState;

/// Removes everything from `state` that explains why an object is in its state. The reader's own requests stay.
pub(super) fn conceal_causes(model: &Model, world: &World, state: &mut State) {
    let mut requests = std::mem::take(&mut state.activity.requests);
    requests.retain(|request| request.sender == Actor::Client);
    state.activity = Activity {
        highlighted_entities: requests.iter().map(|request| request.target).collect(),
        requests,
        ..Activity::default()
    };
    (state.queues, state.actors) = Default::default();
    state.edge_states.fill(EdgeState::Unclassified);
    for (entity, object) in model.entities.iter().zip(&mut state.objects) {
        let is_stored = object.presence == Presence::Stored;
        // Data that is already lost is a symptom.
        let has_lost_data = !is_stored && object.rows.contains(&Row::DataLoss);
        object.rows = entity.notes.iter().cloned().map(Row::Note).collect();
        object.rows.extend(has_lost_data.then_some(Row::DataLoss));
        (object.is_virtual, object.waits_for_dependents) = (false, false);
        (object.owners, object.controller) = (Vec::new(), None);
        object.status = object.status.filter(|status| *status != "Unavailable");
        object.is_silent &= object.status.is_some();
        let stored = entity.key.and_then(|key| world.api().get(&key));
        if let Some(stored) = stored.filter(|_| is_stored) {
            // The usual colours say what a terminating object waits for.
            object.tone = object.status.map_or(Tone::Plain, |_| Tone::Stuck);
            let summary = summary(world, stored, &entity.object_ref.kind);
            object.rows.extend(summary.map(Row::Note));
        }
    }
}

/// A Pod's or a volume's phase, or a workload's desired replicas.
fn summary(world: &World, object: &Object, kind: &str) -> Option<String> {
    let replicas = |count: i32| Some(format!("replicas: {count}"));
    match (&object.facts, kind) {
        _ if object.meta.is_deleting() => None,
        (Facts::Pod(pod), _) => Some(phase_name(pod.phase).to_owned()),
        (_, "PersistentVolume") => Some(world.fields(object)["status"]["phase"].as_str()?.to_owned()),
        (Facts::ReplicaSet(facts), _) => replicas(facts.spec.replicas),
        (Facts::Deployment(facts), _) => replicas(facts.spec.replicas),
        (Facts::RevisedSet(facts), "StatefulSet") => replicas(facts.spec.replicas),
        _ => None,
    }
}
