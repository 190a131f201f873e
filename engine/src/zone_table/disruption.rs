//! Tells the actions that disrupt a cluster from those that the table can include.

use super::spread_patch::ZONE_KEYS;
use crate::document::{ACTOR_KEY, Operation, UserAction};
use kubeloupe_core::object::Time;
use serde_json::Value;

/// Marks the requests that the table itself makes.
const ACTOR: &str = "table";

/// An action that prepares or performs one of the table's runs, and so counts as a disruption.
pub(super) fn own_action(time: Time, mut requests: Vec<Value>) -> UserAction {
    for request in &mut requests {
        request[ACTOR_KEY] = ACTOR.into();
    }
    UserAction::after(time, Operation::Requests(requests))
}

/// Whether an action injects a fault or changes the state of a Node. The table is about a cluster without these.
pub fn is_disruption(action: &UserAction) -> bool {
    action.requests().iter().any(disrupts)
}

/// Removes the requests that make an action [a disruption](is_disruption), and keeps all others.
pub fn remove_disruptions(actions: &mut Vec<UserAction>) {
    actions.retain_mut(|action| {
        let Operation::Requests(requests) = &mut action.operation else {
            return true;
        };
        requests.retain(|request| !disrupts(request));
        !requests.is_empty()
    });
}

fn disrupts(request: &Value) -> bool {
    let mut verbs = request.as_object().into_iter().flatten();
    verbs.any(|(verb, target)| match verb.as_str() {
        "fault" => true,
        ACTOR_KEY => target == ACTOR,
        "create" => false,
        "patch" if changes_only_metadata(target) => false,
        _ => target["kind"] == "Node" || target["node"].is_string(),
    })
}

/// Whether a patch is one of `kubectl label` or `annotate`, and leaves its object in the same zone.
fn changes_only_metadata(patch: &Value) -> bool {
    let labels = &patch["metadata"]["labels"];
    patch["metadata"].is_object()
        && ["spec", "status", "body"]
            .iter()
            .all(|field| patch[field].is_null())
        && ZONE_KEYS.iter().all(|key| labels.get(key).is_none())
}
