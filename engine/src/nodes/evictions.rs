//! Samples drains, disruption budgets and memory use, which the picture of single Pods shows.

use super::history::Moment;
use super::pods::PodTracker;
use super::{NodeHistory, Roster};
use kubeloupe_core::controllers::eviction::{BUDGET, Budget, Drain, MemoryUse};
use kubeloupe_core::object::{Duration, Facts, Name, ObjectKey, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;

/// A cluster with more nodes or Pods than this is always drawn by zone.
const MAX_NODES: usize = 6;
const MAX_PODS: usize = 36;

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct EvictionSample {
    /// The drain that started last. Its log has only the last request.
    pub drain: Option<Drain>,
    pub request_count: usize,
    /// The nodes on which a drain is running.
    pub draining_nodes: Vec<Name>,
    /// Empty in a large cluster, like the following fields.
    pub pods: Vec<PodDetail>,
    /// Each budget with its name.
    pub budgets: Vec<(String, Budget)>,
    /// Set from a change of memory use until the next drain.
    pub memory: Option<NodeMemory>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct PodDetail {
    /// An index into the history's Pods.
    pub index: usize,
    /// `None` until it is scheduled.
    pub node: Option<usize>,
    pub is_daemon: bool,
    /// Whether its kubelet has evicted it.
    pub is_evicted: bool,
    pub restart_count: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct NodeMemory {
    pub node: usize,
    /// `status.allocatable.memory`, as it is written.
    pub allocatable: String,
    pub ranking: Vec<MemoryUse>,
}

pub(super) fn has_budgets(world: &World) -> bool {
    let kind = world.cluster().kind_named(BUDGET);
    kind.is_some_and(|kind| world.api().of_kind(kind).next().is_some())
}

impl EvictionSample {
    /// `memory_node` is the node whose memory is shown.
    pub(super) fn of(
        world: &World,
        roster: &Roster,
        tracker: Option<&PodTracker>,
        memory_node: Option<Name>,
    ) -> Self {
        let mut sample = EvictionSample::default();
        for drain in world.drains().iter().filter(|drain| drain.started_at.is_some()) {
            sample
                .draining_nodes
                .extend(drain.is_running().then_some(drain.node.name));
        }
        if let Some(drain) = world.drains().iter().rfind(|drain| drain.started_at.is_some()) {
            let mut requests = drain.log.iter().filter(|entry| entry.answer.is_some());
            sample.request_count = requests.clone().count();
            sample.drain.insert(drain.clone()).log = Vec::from_iter(requests.next_back().copied());
        }
        let is_small = roster.nodes.len() <= MAX_NODES && roster.pod_count <= MAX_PODS;
        let Some((tracker, nodes)) = tracker.zip(world.nodes()).filter(|_| is_small) else {
            return sample;
        };
        let names = &world.cluster().names;
        for pod in world.api().of_kind(nodes.kinds().pod) {
            let (Facts::Pod(facts), Some(index)) = (&pod.facts, tracker.index_of(pod.meta.uid)) else {
                continue;
            };
            let (fields, mut owners) = (world.fields(pod), pod.meta.owner_references.iter());
            let place = sample.pods.partition_point(|other| other.index < index);
            let detail = PodDetail {
                index,
                node: roster.node_index(facts.node),
                is_daemon: owners
                    .any(|owner| owner.controller == Some(true) && names.text(owner.kind) == "DaemonSet"),
                is_evicted: fields["status"]["reason"] == "Evicted",
                restart_count: fields["status"]["containerStatuses"][0]["restartCount"]
                    .as_u64()
                    .unwrap_or(0),
            };
            sample.pods.insert(place, detail);
        }
        if has_budgets(world) {
            for budget in world.clone().budgets(None) {
                sample
                    .budgets
                    .push((names.text(budget.status.key.name).to_owned(), budget));
            }
        }
        sample.memory = memory_node.and_then(|name| {
            let key = ObjectKey {
                kind: nodes.kinds().node,
                namespace: Name::EMPTY,
                name,
            };
            let node = world.api().get(&key)?;
            Some(NodeMemory {
                node: roster.node_index(name)?,
                allocatable: world.fields(node)["status"]["allocatable"]["memory"]
                    .as_str()
                    .unwrap_or("∞")
                    .to_owned(),
                ranking: world.clone().memory_ranking(node),
            })
        });
        sample
    }
}

impl NodeHistory {
    /// Whether the run is drawn with a box for each Pod and with its budgets, instead of by zone.
    pub(crate) fn shows_evictions(&self) -> bool {
        let has_one_zone = self.roster.zones.len() == 1;
        self.evictions.iter().any(|(_, sample)| {
            let has_subject = sample.drain.is_some()
                || sample.memory.is_some()
                || has_one_zone && !sample.budgets.is_empty();
            has_subject && !sample.pods.is_empty()
        }) && self
            .evictions
            .iter()
            .all(|(_, sample)| sample.pods.len() <= 2 * MAX_PODS)
            && !self.pods.is_empty()
    }

    pub(crate) fn evictions_at(&self, moment: Moment) -> Option<&EvictionSample> {
        self.evictions.at(moment.position)
    }

    /// The node on which a Pod is drawn, and when it becomes ready if it is starting there. The simulation binds a Pod
    /// only when it is ready, so this looks ahead.
    pub(crate) fn place_of(&self, pod: &PodDetail) -> (Option<usize>, Option<Time>) {
        let history = &self.pods[pod.index];
        let mut times = history.samples.iter().map(|&(position, _)| {
            self.moments[self.moments.partition_point(|moment| moment.position < position)].time
        });
        match (pod.node, history.node_and_slot, times.next().zip(times.next())) {
            (None, Some((node, _)), Some((created, ready)))
                if ready <= created + self.pod_start + Duration::from_secs(1) =>
            {
                (Some(node), Some(ready))
            }
            (node, ..) => (node, None),
        }
    }

    /// Whether `kubectl drain` is running for a node.
    #[doc(hidden)]
    pub fn is_draining(&self, node: usize, time: Time) -> bool {
        let sample = self.evictions_at(self.moment_at(time));
        sample.is_some_and(|sample| sample.draining_nodes.contains(&self.roster.nodes[node].id))
    }

    /// How the last drain or shortage of memory ends, if the run has one.
    #[doc(hidden)]
    pub fn eviction_outcome(&self, lang: Lang) -> Option<&str> {
        Some(&self.eviction_outcome.as_ref()?[lang as usize])
    }
}
