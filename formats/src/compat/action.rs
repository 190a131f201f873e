//! Helpers for the scenario actions that `kubeloupe_core` encodes in existing variants of [`Action`] and [`Fault`].

use kubeloupe_core::informer::EventLoss;
use kubeloupe_core::object::KindId;
use kubeloupe_core::sim::Fault;

/// Builds the fault that loses `count` events. A few very large counts are reserved to encode an [`EventLoss`], so
/// those become `u32::MAX`.
pub(crate) fn lose_events_fault(kind: KindId, count: u32) -> Fault {
    let count = EventLoss::from_count(count).map_or(count, |_| u32::MAX);
    Fault::LoseEvents { kind, count }
}
