//! A fix from the findings, and who carries it out.
//!
//! The simulation represents a restored controller or kubelet by the requests that it would send. Links record each of
//! them with the key `by`, so that it is not shown as a request of the user.

use kubeloupe_core::analyse::diagnosis::{Edit, Fix};
use kubeloupe_core::sim::Actor;
use kubeloupe_engine::document::ACTOR_KEY;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::diagnosis::internal::CauseReport;
use serde_json::Value;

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

/// Marks a scenario action as a part of a fix, which `actor` sends. The mark also tells it from a planned deletion.
pub(super) fn with_actor(mut action: Value, actor: Actor) -> Value {
    let restored = RESTORED_ACTORS.iter().find(|(restored, _)| *restored == actor);
    action[ACTOR_KEY] = restored.map_or("user", |(_, name)| name).into();
    action
}

pub(super) fn actor_of(action: &Value) -> Actor {
    let restored = RESTORED_ACTORS
        .iter()
        .find(|(_, name)| action[ACTOR_KEY] == *name);
    restored.map_or(Actor::Client, |&(actor, _)| actor)
}
