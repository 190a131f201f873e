//! The number of ready Pods that each workload must keep during a challenge. It is fixed when the reader starts, so
//! that scaling down or lowering a budget does not change it.

use super::harm::Harm;
use kubeloupe_core::controllers::internal::is_healthy;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::internal::selector_text;
use kubeloupe_engine::lenses::events::{matches_wildcard, subject_of};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::forecast::internal::Selector;
use kubeloupe_formats::manifest::current;
use std::collections::BTreeMap;

const WORKLOAD_KINDS: [&str; 4] = ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"];

pub(super) struct ReadyFloors(Vec<Floor>);

struct Floor {
    workload: String,
    namespace: Name,
    /// Pods count by their labels, as they do for a Service, so that they can change their owner.
    selector: String,
    count: usize,
}

impl ReadyFloors {
    /// A floor is the number of ready Pods, or less if the workload wants fewer, a budget needs fewer, or `exceptions`
    /// has an entry for it.
    pub(super) fn new(world: &World, epoch: Epoch, exceptions: &BTreeMap<String, usize>) -> Self {
        let (cluster, budgets) = (world.cluster(), world.clone().budgets(None));
        let is_workload = |object: &&Object| {
            WORKLOAD_KINDS.contains(&cluster.names.text(cluster.kinds.get(object.kind).kind))
                && !has_workload_controller(world, object)
        };
        let floors = world
            .api()
            .objects()
            .map(|object| &**object)
            .filter(is_workload)
            .filter_map(|object| {
                let spec = &current(world, epoch, object)["spec"];
                let mut floor = Floor {
                    workload: subject_of(cluster, object),
                    namespace: object.meta.namespace,
                    selector: selector_text(spec.get("selector")?),
                    count: 0,
                };
                let pods = floor.ready_pods(world);
                let exception = exceptions
                    .iter()
                    .find(|(pattern, _)| matches_wildcard(pattern, &floor.workload));
                let budget = budgets
                    .iter()
                    .find(|budget| pods.iter().any(|pod| budget.healthy_pods.contains(&pod.key())));
                let needed = exception
                    .map(|(_, count)| *count)
                    .or(budget.map(|budget| budget.status.desired_healthy));
                let desired = spec["replicas"].as_u64().and_then(|count| count.try_into().ok());
                floor.count = needed.into_iter().chain(desired).fold(pods.len(), usize::min);
                (floor.count > 0).then_some(floor)
            });
        ReadyFloors(floors.collect())
    }

    /// Whether the object is a Pod that a workload would replace.
    pub(super) fn is_replica(world: &World, object: &Object) -> bool {
        matches!(object.facts, Facts::Pod(_)) && has_workload_controller(world, object)
    }

    pub(super) fn outage(&self, world: &World) -> Option<Harm> {
        self.0.iter().find_map(|floor| {
            let ready = floor.ready_pods(world).len();
            (ready < floor.count).then(|| Harm::Outage {
                workload: floor.workload.clone(),
                ready,
                floor: floor.count,
            })
        })
    }
}

impl Floor {
    /// A Pod on a failed node does not count, even before the control plane notices.
    fn ready_pods<'w>(&self, world: &'w World) -> Vec<&'w Object> {
        let selector = Selector::parse(&self.selector);
        let is_ready = |pod: &&Object| {
            let Facts::Pod(facts) = &pod.facts else {
                return false;
            };
            pod.meta.namespace == self.namespace
                && is_healthy(pod)
                && !world.is_kubelet_down(facts.node)
                && selector
                    .as_ref()
                    .is_ok_and(|selector| selects(world, selector, pod))
        };
        world
            .api()
            .objects()
            .map(|object| &**object)
            .filter(is_ready)
            .collect()
    }
}

pub(super) fn selects(world: &World, selector: &Selector<'_>, object: &Object) -> bool {
    let names = &world.cluster().names;
    selector.matches(|key| {
        let label = object
            .meta
            .labels
            .iter()
            .find(|label| names.text(label.0) == key)?;
        Some(names.text(label.1))
    })
}

fn has_workload_controller(world: &World, object: &Object) -> bool {
    controller_of(object)
        .is_some_and(|owner| WORKLOAD_KINDS.contains(&world.cluster().names.text(owner.kind)))
}
