//! Records the state of each Pod over time, in clusters that are small enough to draw their Pods.

use super::NodeHistory;
use super::history::{PodHistory, PodSample, TimeSeries};
use kubeloupe_core::Map;
use kubeloupe_core::controllers::node_lifecycle::PodId;
use kubeloupe_core::controllers::workloads::ready_since;
use kubeloupe_core::object::{Duration, Facts, Name, Object, PodPhase, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::survival::Survival;

#[derive(Clone)]
pub(super) struct PodTracker {
    /// Indexes into the history's Pods, by UID.
    indexes: Map<Name, usize>,
    /// For each node, the index of the Pod that last occupied each slot in the node's box.
    slots: Vec<Vec<usize>>,
    max_pods: usize,
    /// When each Pod was first seen.
    first_seen: Vec<Time>,
}

impl PodTracker {
    pub(super) fn new(node_count: usize, max_pods: usize) -> Self {
        PodTracker {
            indexes: Map::default(),
            slots: vec![Vec::new(); node_count],
            max_pods,
            first_seen: Vec::new(),
        }
    }

    pub(super) fn index_of(&self, uid: Name) -> Option<usize> {
        self.indexes.get(&uid).copied()
    }

    /// Samples every Pod. Returns whether any Pod has changed, or `None` once there are more than `max_pods` Pods.
    pub(super) fn sample(
        &mut self,
        world: &World,
        history: &mut NodeHistory,
        position: usize,
    ) -> Option<bool> {
        let (controllers, is_first_sample) = (world.nodes()?, history.moments.is_empty());
        let timers = controllers
            .eviction()
            .into_iter()
            .flat_map(|eviction| eviction.timers());
        // `waiting` holds a timer's start and due times, unless its deletion is already running.
        let timers: Map<PodId, (Time, Time)> = timers
            .filter_map(|timer| Some((timer.pod, timer.waiting?)))
            .collect();
        let pods = &mut history.pods;
        let mut samples = vec![PodSample::Removed; pods.len()];
        for pod in world.api().of_kind(controllers.kinds().pod) {
            let Facts::Pod(facts) = &pod.facts else { continue };
            let index = *self.indexes.entry(pod.meta.uid).or_insert(pods.len());
            if index == self.max_pods {
                return None;
            } else if index == pods.len() {
                pods.push(new_pod_history(world, &history.survival, pod, !is_first_sample));
                samples.push(PodSample::Removed);
                self.first_seen.push(world.now());
            }
            samples[index] = match timers.get(&PodId::of(pod)) {
                _ if pod.meta.is_deleting() => PodSample::Terminating,
                Some(&(since, due)) => PodSample::Tolerating { since, due },
                None if facts.phase == PodPhase::Succeeded => PodSample::Succeeded,
                None if facts.phase == PodPhase::Failed => PodSample::Failed,
                None if ready_since(pod, Name::READY).is_some() => PodSample::Ready,
                None if facts.phase == PodPhase::Pending => PodSample::Pending,
                None => PodSample::NotReady,
            };
            pods[index].is_elsewhere = pods[index].node_and_slot.is_none()
                && facts.node != Name::EMPTY
                && history.roster.node_index(facts.node).is_none();
            if pods[index].node_and_slot.is_none()
                && let Some(node) = history.roster.node_index(facts.node)
            {
                pods[index].placed_at = position;
                pods[index].waits_for_node = world.now() >= self.first_seen[index] + Duration::from_secs(1);
                pods[index].node_and_slot = Some((node, self.assign_slot(node, index, pods)));
            }
        }
        let mut is_changed = false;
        for (index, &sample) in samples.iter().enumerate() {
            let (earlier_pods, [pod, ..]) = pods.split_at_mut(index) else {
                break;
            };
            if pod.is_new && pod.samples.last().is_none() && pod.owner.is_some() {
                pod.replaces = earlier_pods.iter().zip(&samples).position(|(old, sample)| {
                    let is_deleted = matches!(sample, PodSample::Terminating | PodSample::Removed);
                    is_deleted && old.owner == pod.owner && !old.is_replaced
                });
                pod.replaces.inspect(|&old| earlier_pods[old].is_replaced = true);
            }
            is_changed |= pod.samples.record(position, sample);
        }
        Some(is_changed)
    }

    /// Gives a Pod the first free slot in its node's box.
    fn assign_slot(&mut self, node: usize, pod: usize, pods: &[PodHistory]) -> usize {
        let slots = &mut self.slots[node];
        let is_free =
            |&occupant: &usize| pods[occupant].samples.at(pods[pod].placed_at) == Some(&PodSample::Removed);
        let slot = slots.iter().position(is_free).unwrap_or(slots.len());
        slots.resize(slots.len().max(slot + 1), pod);
        slots[slot] = pod;
        slot
    }
}

fn new_pod_history(world: &World, survival: &Survival, pod: &Object, is_new: bool) -> PodHistory {
    let (names, mut owners) = (&world.cluster().names, pod.meta.owner_references.iter());
    let owner = owners.find(|owner| owner.controller == Some(true));
    let workload = survival.workload_of(world, pod);
    // The ordinal of a StatefulSet's Pod is not generated.
    let short_name = workload
        .map(|index| &survival.workloads[index])
        .filter(|workload| workload.kind != "StatefulSet");
    PodHistory {
        short_name: short_name
            .map_or(names.text(pod.meta.name), |workload| &workload.name)
            .to_owned(),
        workload,
        is_elsewhere: false,
        namespace: names.text(pod.meta.namespace).to_owned(),
        name: names.text(pod.meta.name).to_owned(),
        owner: owner.map(|owner| owner.uid),
        is_daemon: owner.is_some_and(|owner| names.text(owner.kind) == "DaemonSet"),
        placed_at: usize::MAX,
        waits_for_node: true,
        end: None,
        end_causes: None,
        restarts: Vec::new(),
        node_and_slot: None,
        is_new,
        replaces: None,
        is_replaced: false,
        samples: TimeSeries::default(),
    }
}
