//! The parts of the picture that a caption describes.

use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::nodes::NodeReport;

/// The stage's `acting` groups at `time`: the changed lanes, the zones, nodes and drains of its steps, and then
/// whatever else has changed.
pub fn acting_groups(report: &NodeReport, time: Time) -> Vec<String> {
    let mut groups = vec!["timeline:workload:*".to_owned()];
    for step in report.steps_at(time) {
        if step.concerns_drain() {
            groups.extend(["panel", "budgets"].map(String::from));
        }
        let node = step.node.map(|node| &report.history.roster.nodes[node]);
        groups.extend(node.map(|node| format!("Node {}", node.name)));
        if let Some(zone) = step
            .zone
            .or(step.node.map(|node| report.history.zone_at(node, time)))
        {
            groups.extend(["rate", "name"].map(|part| format!("{part}:{zone}")));
        }
    }
    groups.extend(["evicted:*", "Node *", "label:*", "retry:*"].map(String::from));
    groups
}
