//! A fix from the findings, and who carries it out.
//!
//! The simulation represents a restored controller or kubelet by the requests that it would send. Links record each of
//! them with the key `by`, so that it is not shown as a request of the user.

use kubeloupe_core::analyse::diagnosis::{Edit, Fix};
use kubeloupe_core::sim::Actor;
use kubeloupe_formats::diagnosis::{CauseReport, Findings};
use serde_json::Value;

const ACTOR_KEY: &str = "by";
const RESTORED_ACTORS: [(Actor, &str); 2] = [
    (Actor::FinalizerController, "controller"),
    (Actor::Kubelet, "kubelet"),
];

#[derive(Clone, Debug)]
pub struct SimulatedFix {
    pub(super) fix: Fix,
    pub(super) actor: Actor,
}

impl SimulatedFix {
    /// A step of the cause with index `cause_index`, if it can be simulated.
    pub fn of(
        findings: &Findings,
        cause_index: usize,
        cause: &CauseReport,
        step_index: usize,
    ) -> Option<Self> {
        let (fix, step) = (
            findings.fix(cause_index, step_index)?,
            cause.steps.get(step_index)?,
        );
        let is_repair = step.step == "fix" && step.commands.is_empty();
        let actor = match fix.edits.last() {
            Some(Edit::Delete { force: true, .. }) if is_repair => Actor::Kubelet,
            Some(Edit::RemoveFinalizers { .. } | Edit::Finalize { .. }) if is_repair => {
                Actor::FinalizerController
            }
            _ => Actor::Client,
        };
        Some(SimulatedFix { fix, actor })
    }
}

/// Marks a scenario action as the request of `actor`.
pub(super) fn with_actor(mut action: Value, actor: Actor) -> Value {
    if let Some((_, name)) = RESTORED_ACTORS.iter().find(|(restored, _)| *restored == actor) {
        action[ACTOR_KEY] = (*name).into();
    }
    action
}

pub(super) fn actor_of(action: &Value) -> Actor {
    let restored = RESTORED_ACTORS
        .iter()
        .find(|(_, name)| action[ACTOR_KEY] == *name);
    restored.map_or(Actor::Client, |&(actor, _)| actor)
}

/// The action as a scenario file has it. An unknown actor stays, so that the reader reports it.
pub(super) fn without_actor(action: &Value) -> Value {
    let mut plain = action.clone();
    if let Some(fields) = plain
        .as_object_mut()
        .filter(|_| actor_of(action) != Actor::Client)
    {
        fields.remove(ACTOR_KEY);
    }
    plain
}
