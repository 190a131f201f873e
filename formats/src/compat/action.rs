//! Helpers for the scenario actions that `kubeloupe_core` encodes in existing variants of [`Action`] and [`Fault`].

use kubeloupe_core::apiserver::Request;
use kubeloupe_core::informer::EventLoss;
use kubeloupe_core::object::{KindId, Names};
use kubeloupe_core::sim::{Action, ActionKind, ExtendedAction, Fault};

/// The workload's name and the number of replicas, if the request is a `scale` action of a scenario.
pub fn as_scale<'n>(names: &'n Names, request: &Request) -> Option<(&'n str, i32)> {
    match Action::Client(Box::new(request.clone())).kind(names) {
        ActionKind::Extended {
            action: ExtendedAction::Scale(replicas),
            target,
            ..
        } => Some((names.text(target.name), replicas)),
        _ => None,
    }
}

/// Builds the fault that loses `count` events. A few very large counts are reserved to encode an [`EventLoss`], so
/// those become `u32::MAX`.
pub(crate) fn lose_events_fault(kind: KindId, count: u32) -> Fault {
    let count = EventLoss::from_count(count).map_or(count, |_| u32::MAX);
    Fault::LoseEvents { kind, count }
}
