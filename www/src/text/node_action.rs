//! Describes the steps of the node controllers.

use kubeloupe_core::controllers::node_lifecycle::{NodeAction, NodeChoice};
use kubeloupe_formats::text::Lang;

/// Describes a step of the node controllers. `name` is its node, Pod or zone, if any.
pub fn node_action(lang: Lang, action: NodeAction, name: &str) -> String {
    match action {
        NodeAction::Deliver(_) => tr!(lang, action_node_events).to_owned(),
        NodeAction::Heartbeats => tr!(lang, action_heartbeats).to_owned(),
        NodeAction::NodeWork => tr!(lang, action_node_work).to_owned(),
        NodeAction::PodWork => tr!(lang, action_pod_work).to_owned(),
        NodeAction::EvictionWork => tr!(lang, action_eviction_work).to_owned(),
        NodeAction::EvictionTimers => tr!(lang, action_eviction_timers).to_owned(),
        NodeAction::TaintTick => tr!(lang, action_taint_tick).to_owned(),
        NodeAction::Pass => tr!(lang, action_health_check).to_owned(),
        NodeAction::One(NodeChoice::Beat(_)) => tr!(lang, action_one_heartbeat, name = name),
        NodeAction::One(NodeChoice::Node(_)) => tr!(lang, action_one_node, name = name),
        NodeAction::One(NodeChoice::Pod(_)) => tr!(lang, action_one_pod, name = name),
        NodeAction::One(NodeChoice::EvictionNode(_) | NodeChoice::EvictionPod(..)) => {
            tr!(lang, action_one_eviction, name = name)
        }
        NodeAction::One(NodeChoice::Deletion(_)) => tr!(lang, action_evict, name = name),
        NodeAction::One(NodeChoice::Timer(_)) => tr!(lang, action_one_timer, name = name),
        NodeAction::One(NodeChoice::Zone(_)) if name == "-" => tr!(lang, action_no_zone).to_owned(),
        NodeAction::One(NodeChoice::Zone(_)) => tr!(lang, action_one_zone, name = name),
        NodeAction::One(NodeChoice::BeginPass) => tr!(lang, action_check_begins).to_owned(),
        NodeAction::One(NodeChoice::TakeUp(_)) => tr!(lang, action_check_takes, name = name),
        NodeAction::One(NodeChoice::Evaluate(_)) => tr!(lang, action_check_node, name = name),
        NodeAction::One(NodeChoice::EvaluateBriefly(_)) => tr!(lang, action_check_node_briefly, name = name),
        NodeAction::One(NodeChoice::EndPass(_)) if name.is_empty() => tr!(lang, action_check_ends).to_owned(),
        NodeAction::One(NodeChoice::EndPass(_)) => tr!(lang, action_check_ends_with_zones, name = name),
    }
}
