//! Upgrades the nodes: each in turn gets a replacement, is drained, and is removed.

use super::disruption::own_action;
use super::runs::{Disruption, nodes};
use crate::document::UserAction;
use kubeloupe_core::controllers::eviction::{DrainEnd, Hold, PodState};
use kubeloupe_core::object::{Duration, Object, Time};
use kubeloupe_core::sim::{Action, World};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_action;
use kubeloupe_formats::survival::{Cause, WorkloadState};
use kubeloupe_formats::{Source, manifest};
use serde_json::{Value, json};

/// The upgrade goes on if no Pod has started or stopped for this long. It covers the scheduler's longest back-off, and
/// several of kubectl's retries.
const PATIENCE: Duration = Duration::from_secs(30);
/// How long it waits for a Pod that is starting or stopping.
const MAX_WAIT: Duration = Duration::from_secs(2 * 3600);
/// The time between two nodes that had Pods.
const PAUSE: Duration = Duration::from_secs(10);
/// A Node's name is also the value of a label.
const MAX_NAME_LENGTH: usize = 63;

#[derive(Default)]
pub(super) struct Upgrade {
    pub(super) actions: Vec<UserAction>,
    /// What kept Pods on their nodes, each with the index of its workload and the start of the drain.
    pub(super) holds: Vec<(usize, Hold, Time)>,
}

/// A node that cannot be drained stays cordoned, and the upgrade goes on with the next.
pub(super) async fn perform(
    run: &mut Disruption,
    epoch: Epoch,
    progress: &dyn Fn(f64),
    budget: &mut WorkBudget,
) -> Upgrade {
    let (mut upgrade, old_nodes) = (Upgrade::default(), nodes(&run.world));
    for (index, node) in old_nodes.iter().enumerate() {
        progress(index as f64 / old_nodes.len() as f64);
        let name = run.world.cluster().names.text(node.meta.name).to_owned();
        let create = json!({ "create": replacement(&run.world, epoch, node, index) });
        let drain = json!({ "drain": { "node": name, "ignoreDaemonSets": true, "deleteEmptyDirData": true, "force": true } });
        let start = run.world.now();
        upgrade.act(run, epoch, vec![create, drain]);
        wait(
            run,
            |run| run.world.drains().last().is_none_or(|drain| drain.end.is_some()),
            budget,
        )
        .await;

        let Some(drain) = run.world.drains().last() else {
            continue;
        };
        let (end, had_pods) = (drain.end, !drain.log.is_empty());
        if let Some((DrainEnd::Drained, _)) = end {
            let delete = json!({ "delete": { "apiVersion": "v1", "kind": "Node", "name": name } });
            upgrade.act(run, epoch, vec![delete]);
        } else {
            for (pod, hold) in run.world.drain_holds(run.world.drains().len() - 1) {
                let pod = run.world.api().get(&pod);
                let workload = pod.and_then(|pod| run.survival.workload_of(&run.world, pod));
                upgrade.holds.extend(workload.map(|index| (index, hold, start)));
            }
            if end.is_none() {
                upgrade.act(run, epoch, vec![json!({ "stopDrain": { "node": name } })]);
            }
        }
        wait(run, |run| !had_pods || lacking(run).next().is_none(), budget).await;
        if had_pods {
            run.sleep((run.world.now() + PAUSE).truncate_to_seconds(), budget)
                .await;
        }
    }
    run.sample();
    upgrade
}

impl Upgrade {
    fn act(&mut self, run: &mut Disruption, epoch: Epoch, requests: Vec<Value>) {
        for request in &requests {
            let text = request.to_string();
            let source = Source {
                name: "",
                bytes: text.as_bytes(),
            };
            if let Ok(action) = read_action(source, &mut run.world, epoch, Limits::default()) {
                run.apply(&action);
            }
        }
        self.actions.push(own_action(run.world.now(), requests));
    }
}

/// A healthy Node with the labels, the custom taints and the size of `node`, which has this index.
fn replacement(world: &World, epoch: Epoch, node: &Object, index: usize) -> Value {
    let (mut old, old_name) = (
        manifest::current(world, epoch, node),
        world.cluster().names.text(node.meta.name),
    );
    let name = Some(format!("{old_name}v2"))
        .filter(|name| name.len() <= MAX_NAME_LENGTH && world.cluster().names.find(name).is_none());
    let name = name.unwrap_or_else(|| format!("new-node-{index}"));
    let (mut labels, mut taints) = (
        json!({}),
        old["spec"]["taints"].as_array().cloned().unwrap_or_default(),
    );
    for (key, value) in old["metadata"]["labels"].as_object().into_iter().flatten() {
        let is_own = key == "kubernetes.io/hostname" || value == old_name;
        labels[key] = if is_own {
            name.as_str().into()
        } else {
            value.clone()
        };
    }
    taints.retain(|taint| {
        !taint["key"]
            .as_str()
            .is_some_and(|key| key.starts_with("node.kubernetes.io/"))
    });
    json!({
        "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "labels": labels },
        "spec": { "taints": taints }, "status": { "allocatable": old["status"]["allocatable"].take() },
    })
}

/// The states of the workloads that the upgrade has left short of Pods. It waits for no Job and no daemon.
fn lacking(run: &Disruption) -> impl Iterator<Item = &WorkloadState> {
    let workloads = run.survival.workloads.iter();
    let awaited =
        workloads.filter(|workload| !matches!(workload.kind.as_str(), "Job" | "DaemonSet" | "Node"));
    let states = awaited.filter_map(|workload| Some(&workload.samples.last()?.state));
    states.filter(|state| state.is_affected && state.working < state.wanted)
}

/// Takes steps until `is_done` holds after all those of one time, or until no Pod starts or stops any more.
async fn wait(run: &mut Disruption, is_done: impl Fn(&Disruption) -> bool, budget: &mut WorkBudget) {
    let start = run.world.now();
    let (mut last_active, mut was_active) = (start, false);
    loop {
        let has_future = run.finish_instant(budget).await;
        if is_done(run) || !has_future {
            return;
        }
        let (now, workloads) = (run.world.now(), run.survival.workloads.iter());
        let changes = workloads.filter_map(|workload| Some(workload.samples.last()?.time));
        let last_change = changes.fold(start, Ord::max);
        let drain = run.world.drains().last().filter(|drain| drain.is_running());
        let is_active = lacking(run).any(|state| matches!(state.cause, Cause::Starting | Cause::NotCreated))
            || drain.is_some_and(|drain| drain.pods.iter().any(|pod| pod.state == PodState::Terminating));
        if std::mem::replace(&mut was_active, is_active) || is_active {
            last_active = now;
        }
        if now - last_active.max(last_change) >= PATIENCE || now - last_change >= MAX_WAIT {
            return;
        }
        run.apply(&Action::Advance);
    }
}
