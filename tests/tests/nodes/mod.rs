//! Nodes, zones and evictions.

mod eviction;
mod heartbeats;
mod lifecycle;
mod ordering;
mod race;
mod validation;
mod vectors;
mod zones;

use kubeloupe_formats::LoadError;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_scenario, run_scenario};

fn try_read(text: &str, limits: Limits) -> Result<Scenario, LoadError> {
    let source = Source {
        name: "scenario",
        bytes: text.as_bytes(),
    };
    read_scenario(source, &mut |name| Err(name.to_owned()), limits)
}

fn read(text: &str) -> Scenario {
    try_read(text, Limits::default()).unwrap_or_else(|error| panic!("{error}"))
}

fn run(text: &str) -> ScenarioResult {
    run_scenario(&read(text), RunOptions::default())
}

/// A scenario with ready nodes that have one pod each. `settings` holds its other fields. A node is written `name` or
/// `name zone`.
fn scenario_yaml(settings: &str, nodes: &[&str]) -> String {
    let mut text = format!("kubeloupe: v1\n{settings}\nobjects:\n");
    for node in nodes {
        let (node, zone) = node.split_once(' ').unwrap_or((node, ""));
        let labels = if zone.is_empty() {
            String::new()
        } else {
            format!(", labels: {{topology.kubernetes.io/zone: {zone}}}")
        };
        text.push_str(&format!(
            "- {{apiVersion: v1, kind: Node, metadata: {{name: {node}, uid: u-{node}{labels}}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: pod-{node}, namespace: d, uid: p-{node}}}, spec: {{nodeName: {node}, tolerations: [{{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}}]}}, status: {{phase: Running, conditions: [{{type: Ready, status: \"True\"}}]}}}}
"
        ));
    }
    text
}

const CONTROLLERS: &str = "controllers: [garbagecollector, namespace, kubelet, nodelifecycle, tainteviction]";

/// Every node change, as `time node change detail`.
fn changes(result: &ScenarioResult) -> Vec<String> {
    let changes = result.nodes.iter().map(|change| {
        let detail = change.taint.as_deref().or(change.status).unwrap_or_default();
        format!("{} {} {} {detail}", change.at, change.node, change.change)
    });
    changes.collect()
}

/// The times, in seconds, of a node's changes of this type whose taint or status ends with `suffix`.
fn change_times(result: &ScenarioResult, node: &str, change_type: &str, suffix: &str) -> Vec<f64> {
    let matching = result.nodes.iter().filter(|entry| {
        let detail = entry.taint.as_deref().or(entry.status).unwrap_or_default();
        entry.node == node && entry.change == change_type && detail.ends_with(suffix)
    });
    matching.map(|entry| parse_seconds(&entry.at)).collect()
}

fn parse_seconds(text: &str) -> f64 {
    let text = text.strip_suffix('s').expect("times are in seconds");
    text.parse().expect("a number of seconds")
}

/// Reads a scenario whose nodes come from a `generate` field. `fields` holds that field and any others.
fn read_generated(fields: &str) -> Result<Scenario, LoadError> {
    let text = format!("kubeloupe: v1\n{CONTROLLERS}\n{fields}");
    let source = Source {
        name: "generated.yaml",
        bytes: text.as_bytes(),
    };
    read_scenario(source, &mut |_| Ok(Vec::new()), Limits::default())
}
