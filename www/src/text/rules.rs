//! The rules behind effects.

use kubeloupe_core::sim::Effect;

/// The id of the rule that caused an effect.
pub fn rule_of(effect: &Effect) -> Option<&'static str> {
    match effect {
        Effect::Written { rule, .. }
        | Effect::Enqueued { rule, .. }
        | Effect::Forgotten { rule, .. }
        | Effect::NodeAdded { rule, .. }
        | Effect::VirtualAdded { rule, .. }
        | Effect::NodeObserved { rule, .. }
        | Effect::NodeReidentified { rule, .. }
        | Effect::NodeUpdated { rule, .. }
        | Effect::NodeRemoved { rule, .. }
        | Effect::CacheAdded { rule, .. }
        | Effect::CacheHit { rule, .. }
        | Effect::Classified { rule, .. }
        | Effect::Nodes { rule, .. }
        | Effect::Decided { rule, .. }
        | Effect::DiscoveryRound { rule, .. }
        | Effect::MapperReset { rule }
        | Effect::MonitorStarted { rule, .. }
        | Effect::MonitorsStarted { rule, .. }
        | Effect::MonitorStopped { rule, .. }
        | Effect::WorkersStarted { rule, .. }
        | Effect::Throttled { rule, .. }
        | Effect::Waits { rule, .. } => Some(rule.0),
        _ => None,
    }
}
