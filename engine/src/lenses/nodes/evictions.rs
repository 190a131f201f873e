//! Samples drains, disruption budgets and memory use.

use super::history::Moment;
use super::pods::PodTracker;
use super::{NodeHistory, Roster};
use kubeloupe_core::controllers::eviction::{BUDGET, BudgetStatus, Drain, DrainEnd, DrainedPod, PodState};
use kubeloupe_core::kubelet::MemoryUse;
use kubeloupe_core::object::{Name, ObjectKey, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;

/// A cluster with at most this many nodes and Pods has room for the name of each Pod.
pub(super) const SMALL_CLUSTER: (usize, usize) = (6, 36);
/// Budgets are evaluated after every change of a Pod, which is too slow with more Pods than this.
const MAX_PODS_FOR_BUDGETS: usize = 5_000;

#[derive(Clone, PartialEq, Debug, Default)]
pub struct EvictionSample {
    /// The drains that are running, and the one that started last.
    pub drains: Vec<DrainSample>,
    pub budgets: Vec<BudgetSample>,
    /// Set from a change of memory use until the next drain.
    pub memory: Option<NodeMemory>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct DrainSample {
    pub node: usize,
    pub end: Option<DrainEnd>,
    /// The Pods that kubectl evicts, or those for which it refuses the drain.
    pub pods: Vec<DrainTarget>,
    /// The length of the log after the last request, and the index in `pods` of that request's Pod.
    pub last_request: Option<(usize, usize)>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct DrainTarget {
    pub name: String,
    /// An index into the history's Pods, if it has any.
    pub index: Option<usize>,
    pub progress: DrainedPod,
    /// Whether the drain cannot finish because of this Pod, unless something else changes.
    pub blocks: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct BudgetSample {
    pub name: String,
    pub status: BudgetStatus,
    pub unready_count: usize,
    /// The name of the first Pod that is not ready.
    pub awaited_pod: Option<String>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct NodeMemory {
    pub node: usize,
    /// `status.allocatable.memory`, as it is written.
    pub allocatable: String,
    /// Each Pod with its name.
    pub ranking: Vec<(String, MemoryUse)>,
}

pub(super) fn has_budgets(world: &World) -> bool {
    let kind = world.cluster().kind_named(BUDGET);
    kind.is_some_and(|kind| world.api().of_kind(kind).next().is_some())
}

impl DrainSample {
    fn of(world: &World, drain: &Drain, roster: &Roster, tracker: Option<&PodTracker>) -> Option<Self> {
        let end = drain.end.map(|(end, _)| end);
        let kubelet = world
            .nodes()
            .and_then(|nodes| nodes.kubelets()?.get(drain.node.name));
        let is_listed = |pod: &&DrainedPod| {
            pod.state != PodState::Skipped
                && (pod.state == PodState::Rejected) == (end == Some(DrainEnd::Rejected))
        };
        let pods = Vec::from_iter(drain.pods.iter().filter(is_listed).map(|pod| {
            let stored = world
                .api()
                .get(&pod.key)
                .filter(|stored| stored.meta.uid == pod.uid);
            let blocks = stored.is_some_and(|stored| match pod.state {
                PodState::Rejected | PodState::Failed => true,
                _ if end == Some(DrainEnd::Stopped) => false,
                PodState::Due(_) => pod.refusal_count > 0,
                // Only a finalizer keeps a Pod whose containers have stopped.
                _ => stored.meta.grace_period_is_zero() || kubelet.is_some_and(|kubelet| kubelet.down),
            });
            DrainTarget {
                name: world.cluster().names.text(pod.key.name).to_owned(),
                index: tracker.and_then(|tracker| tracker.index_of(pod.uid)),
                progress: pod.clone(),
                blocks,
            }
        }));
        let last_entry = drain.log.iter().rposition(|entry| entry.answer.is_some());
        let last_request = last_entry.and_then(|entry| {
            let uid = drain.pods[drain.log[entry].pod].uid;
            Some((entry + 1, pods.iter().position(|pod| pod.progress.uid == uid)?))
        });
        Some(DrainSample {
            node: roster.node_index(drain.node.name)?,
            end,
            pods,
            last_request,
        })
    }
}

impl DrainTarget {
    /// The budget that the API server consulted for the last request.
    pub fn budget(&self) -> Option<ObjectKey> {
        Some(self.progress.last_answer?.budget?.key)
    }

    /// Whether kubectl will repeat a refused request.
    pub fn is_refused(&self) -> bool {
        self.blocks && matches!(self.progress.state, PodState::Due(_))
    }
}

impl EvictionSample {
    /// `memory_node` is the node whose memory is shown.
    pub(super) fn of(
        world: &World,
        roster: &Roster,
        tracker: Option<&PodTracker>,
        memory_node: Option<Name>,
    ) -> Self {
        let name_of = |key: ObjectKey| world.cluster().names.text(key.name).to_owned();
        let last = world
            .drains()
            .iter()
            .rposition(|drain| drain.started_at.is_some());
        let drains = world.drains().iter().enumerate().filter(|&(index, drain)| {
            Some(index) == last || drain.started_at.is_some() && drain.is_running()
        });
        let budgets = (roster.pod_count <= MAX_PODS_FOR_BUDGETS && has_budgets(world))
            .then(|| world.clone().budgets(None));
        let budgets = budgets.into_iter().flatten().map(|budget| BudgetSample {
            name: name_of(budget.status.key),
            // A budget whose sync fails keeps an old count.
            status: BudgetStatus {
                healthy: budget.healthy_pods.len(),
                ..budget.status
            },
            unready_count: budget.unready_pods.len(),
            awaited_pod: budget.unready_pods.first().copied().map(name_of),
        });
        let memory = memory_node.and_then(|name| {
            let key = ObjectKey {
                kind: world.nodes()?.kinds().node,
                namespace: Name::EMPTY,
                name,
            };
            let node = world.api().get(&key)?;
            let ranking = world.clone().memory_ranking(node).into_iter();
            Some(NodeMemory {
                node: roster.node_index(name)?,
                allocatable: world.fields(node)["status"]["allocatable"]["memory"]
                    .as_str()
                    .unwrap_or("∞")
                    .to_owned(),
                ranking: ranking.map(|usage| (name_of(usage.pod), usage)).collect(),
            })
        });
        EvictionSample {
            drains: drains
                .filter_map(|(_, drain)| DrainSample::of(world, drain, roster, tracker))
                .collect(),
            budgets: budgets.collect(),
            memory,
        }
    }

    /// Says in each language what the first running drain waits for. That outweighs the drains that have ended.
    pub(super) fn unfinished_drain(&self, roster: &Roster) -> Option<[String; 2]> {
        let drain = self.drains.iter().find(|drain| drain.end.is_none())?;
        let refusing = drain
            .pods
            .iter()
            .filter(|pod| pod.is_refused())
            .find_map(DrainTarget::budget);
        let budget = self
            .budgets
            .iter()
            .find(|budget| Some(budget.status.key) == refusing);
        let (end, budget) = budget.map_or(("waits", ""), |budget| ("blocked", &budget.name));
        Some(Lang::ALL.map(|lang| {
            tr!(
                lang,
                eviction_drain_end,
                end = end,
                node = roster.nodes[drain.node].name,
                budget = budget
            )
        }))
    }

    /// The Pods that block a drain, each with its node.
    pub fn blockers(&self) -> impl Iterator<Item = (usize, &DrainTarget)> {
        let pods = self
            .drains
            .iter()
            .flat_map(|drain| drain.pods.iter().map(|pod| (drain.node, pod)));
        pods.filter(|(_, pod)| pod.blocks)
    }
}

impl NodeHistory {
    /// Whether the cluster is small, and the run is about single Pods: their drain, their memory or their budget.
    pub fn is_about_single_pods(&self) -> bool {
        let roster = &self.roster;
        roster.nodes.len() <= SMALL_CLUSTER.0
            && roster.pod_count <= SMALL_CLUSTER.1
            && !self.pods.is_empty()
            && self.evictions.iter().any(|(_, sample)| {
                self.is_about_requests
                    || !sample.drains.is_empty()
                    || sample.memory.is_some()
                    || roster.zones.len() == 1 && !sample.budgets.is_empty()
            })
    }

    pub(crate) fn evictions_at(&self, moment: Moment) -> Option<&EvictionSample> {
        self.evictions.at(moment.position)
    }

    /// Whether `kubectl drain` is running for a node.
    pub fn is_draining(&self, node: usize, time: Time) -> bool {
        let sample = self.evictions_at(self.moment_at(time));
        sample.is_some_and(|sample| {
            sample
                .drains
                .iter()
                .any(|drain| drain.node == node && drain.end.is_none())
        })
    }

    /// The number of nodes whose last drain has not succeeded.
    pub fn undrained_count(&self) -> usize {
        let mut is_undrained = vec![false; self.roster.nodes.len()];
        for drain in self.evictions.iter().flat_map(|(_, sample)| &sample.drains) {
            is_undrained[drain.node] = drain.end != Some(DrainEnd::Drained);
        }
        is_undrained
            .into_iter()
            .filter(|&is_undrained| is_undrained)
            .count()
    }

    /// How the last drain or shortage of memory ends, if the run has one.
    pub fn eviction_outcome(&self, lang: Lang) -> Option<&str> {
        Some(&self.eviction_outcome.as_ref()?[lang as usize])
    }
}
