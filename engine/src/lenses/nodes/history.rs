//! What a run did to its nodes, zones and Pods: enough to draw any moment without the simulated `World`.

use super::evictions::EvictionSample;
use super::pod_changes::{PodChange, PodChanges};
use super::{NodeStateFlags, Roster, taint_rate};
use kubeloupe_core::controllers::node_lifecycle::{Limiter, NodeFlags, ZoneState};
use kubeloupe_core::object::{ConditionStatus, Duration, Name, Time};
use kubeloupe_formats::survival::Survival;
use kubeloupe_formats::title::ActionTitle;
use std::rc::Rc;
use std::sync::Arc;

/// The samples that a [`NodeRecorder`](super::NodeRecorder) has taken.
#[derive(Clone, Debug)]
pub struct NodeHistory {
    /// The width that a figure's pinned fields need, and their heights at a Pod and at a node.
    pub pin_room: [f64; 3],
    /// The whole actions, in order.
    pub actions: Vec<Arc<ActionTitle>>,
    /// The list of zones and nodes. The other fields use its indexes.
    pub roster: Rc<Roster>,
    /// The largest number of nodes that were not ready at one time.
    pub peak_not_ready: usize,
    /// The node lifecycle controller's command-line flags.
    pub controller_flags: NodeFlags,
    /// Whether the Lease circuit breaker is enabled.
    pub has_circuit_breaker: bool,
    /// Whether the taint eviction controller runs.
    pub(crate) has_taint_eviction: bool,
    pub zones: Vec<TimeSeries<ZoneSample>>,
    pub nodes: Vec<TimeSeries<NodeStateFlags>>,
    /// For each node, the taints that no controller manages, as `key=value:Effect`.
    pub custom_taints: Vec<TimeSeries<Vec<String>>>,
    /// What happened to Pods, in a cluster of any size.
    pub(super) pod_changes: Vec<PodChanges>,
    /// For each node, when its Lease was last renewed in the API server and in the controller's cache. Empty if the
    /// cluster has too many nodes to sample their Leases.
    pub lease_renewals: Vec<[TimeSeries<Time>; 2]>,
    /// Once a run is idle, its clock jumps to the end without simulating heartbeats. For each node that still renews
    /// its Lease, this is the first skipped renewal.
    pub(super) skipped_renewals: Vec<Option<Time>>,
    pub(super) renew_interval: Duration,
    /// Empty if the cluster is too large to sample its Pods individually.
    pub pods: Vec<PodHistory>,
    pub evictions: TimeSeries<EvictionSample>,
    /// How the last drain or shortage of memory ends, in each language.
    pub(super) eviction_outcome: Option<[String; 2]>,
    pub cache: TimeSeries<CacheSample>,
    /// A bit set of the [`Mark`](super::Mark)s that occur in the run.
    pub mark_bits: u16,
    /// The moment of every sample.
    pub(crate) moments: Vec<Moment>,
    /// The moments at which anything other than a Lease changed, each with the [`layer`] bits of what changed.
    pub changes: Vec<(Moment, u8)>,
    pub survival: Survival,
    /// Each change of a node's zone: its position, the node and the new zone.
    pub(super) moves: Vec<[usize; 3]>,
    /// Whether a figure has only requests, and neither failures nor taints.
    pub is_about_requests: bool,
    /// Whether [`Self::conceal_causes`] was called.
    pub conceals_causes: bool,
}

/// The state after `position` steps, with the clock at `time`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Moment {
    pub position: usize,
    pub time: Time,
}

/// The parts of the picture that change separately.
pub mod layer {
    pub const NODES: u8 = 1;
    pub const ZONES: u8 = 1 << 1;
    pub const QUEUES: u8 = 1 << 2;
    /// A node passed its zone's rate limiter.
    pub const RATE_LIMITER: u8 = 1 << 3;
    pub const PODS: u8 = 1 << 4;
    /// Budgets, drains and memory use.
    pub const EVICTIONS: u8 = 1 << 5;
}

/// The successive values of a property, each with the position from which it applies.
#[derive(Clone, Debug)]
pub struct TimeSeries<T>(Vec<(usize, T)>);

#[derive(Clone, PartialEq, Debug, Default)]
pub struct ZoneSample {
    /// `None` while the controller has no state for the zone.
    pub state: Option<ZoneState>,
    /// `None` until the controller has seen the zone.
    pub limiter: Option<Limiter>,
    pub counts: NodeCounts,
    /// The length of the taint queue.
    pub queue_length: usize,
    /// The number of nodes that have passed the rate limiter so far.
    pub tainted_count: usize,
    /// The number of Pods that have been evicted so far.
    pub evicted_count: usize,
    /// The indexes of the first nodes in the taint queue.
    pub queue: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct NodeCounts {
    pub total: usize,
    pub ready: usize,
    /// The nodes that count towards the zone's health.
    pub counted_for_health: usize,
    /// The counted nodes that are not ready.
    pub unhealthy: usize,
    /// The nodes with a fault that they can recover from.
    pub faulty: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct CacheSample {
    pub is_stalled: bool,
    /// Whether the circuit breaker has paused health checks.
    pub is_breaker_open: bool,
}

#[derive(Clone, Debug)]
pub struct PodHistory {
    pub namespace: String,
    pub name: String,
    /// The UID of its controller.
    pub owner: Option<Name>,
    /// The index of its node, and its slot in that node's box. `None` if it is never scheduled.
    pub node_and_slot: Option<(usize, usize)>,
    /// The position from which it is drawn on its node. The simulation binds a Pod only when it is ready, so for a Pod
    /// that did not have to wait for a node, this is its creation.
    pub placed_at: usize,
    /// Whether the Pod is without a node for a second or more.
    pub waits_for_node: bool,
    pub is_daemon: bool,
    /// The index of its workload in [`NodeHistory::survival`].
    pub workload: Option<usize>,
    /// Its name without the generated parts.
    pub short_name: String,
    /// Whether it is bound to a node that is not in the cluster.
    pub is_elsewhere: bool,
    /// When and why it was evicted or deleted.
    pub end: Option<(Time, PodChange)>,
    /// What its controller saw before it deleted the Pod, in each language.
    pub end_causes: Option<[String; 2]>,
    /// The positions at which a container restarted.
    pub restarts: Vec<usize>,
    /// Whether it was created during the run.
    pub is_new: bool,
    /// The index of the Pod that it replaces.
    pub replaces: Option<usize>,
    pub is_replaced: bool,
    pub samples: TimeSeries<PodSample>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PodSample {
    Pending,
    Ready,
    NotReady,
    Succeeded,
    Failed,
    /// The Pod's `tolerationSeconds` started counting down at `since`, and the Pod will be evicted at `due`.
    Tolerating {
        since: Time,
        due: Time,
    },
    Terminating,
    Removed,
}

impl ZoneSample {
    /// When the last node of the queue is tainted if the rate stays as it is. `None` if that never happens.
    pub fn last_taint_due(&self, now: Time) -> Option<Time> {
        let (limiter, later_count) = (self.limiter.as_ref()?, self.queue_length.checked_sub(1)?);
        let rate = Some(f64::from(taint_rate(limiter))).filter(|rate| *rate > 0.0)?;
        // The taint loop runs every 100 ms, and so takes each token at its next run.
        let interval_millis = ((10.0 / rate).floor() + 1.0) * 100.0;
        Some(
            now + limiter.next_token(now)?
                + Duration((later_count as f64 * interval_millis * 1e6).min(1e18) as i64),
        )
    }
}

impl PodHistory {
    pub fn node_at(&self, position: usize) -> Option<usize> {
        self.node_and_slot
            .filter(|_| self.placed_at <= position)
            .map(|(node, _)| node)
    }
}

impl NodeHistory {
    /// The time of the sample at `position`.
    pub fn time_at(&self, position: usize) -> Time {
        let index = self.moments.partition_point(|moment| moment.position < position);
        self.moments.get(index).map_or(self.end(), |moment| moment.time)
    }

    /// A node's taints that no controller manages, as `key=value:Effect`.
    pub fn custom_taints_at(&self, node: usize, time: Time) -> &[String] {
        self.custom_taints[node]
            .at(self.moment_at(time).position)
            .map_or(&[], Vec::as_slice)
    }

    /// The index of a node's zone after all steps up to `time`.
    pub fn zone_at(&self, node: usize, time: Time) -> usize {
        self.zone_of(node, self.moment_at(time).position)
    }

    pub fn zone_of(&self, node: usize, position: usize) -> usize {
        let last_move = self
            .moves
            .iter()
            .rfind(|entry| entry[0] <= position && entry[1] == node);
        last_move.map_or(self.roster.nodes[node].zone, |entry| entry[2])
    }

    /// The nodes that are in a zone at any time, in the order of their tiles.
    pub fn members(&self, zone: usize) -> Vec<usize> {
        let mut nodes = Vec::from_iter(self.roster.zones[zone].nodes.clone());
        for &[_, node, _] in self.moves.iter().filter(|entry| entry[2] == zone) {
            nodes.extend((!nodes.contains(&node)).then_some(node));
        }
        nodes
    }

    /// The time of the last sample.
    pub fn end(&self) -> Time {
        self.moments.last().map_or(Time::START, |moment| moment.time)
    }

    /// The last sample of each zone.
    pub fn last_zone_samples(&self) -> impl Iterator<Item = &ZoneSample> {
        self.zones.iter().filter_map(TimeSeries::last)
    }

    /// The samples of a zone, each with the time from which it applies.
    pub fn zone_samples(&self, zone: usize) -> impl Iterator<Item = (Time, &ZoneSample)> {
        let times = self.zones[zone]
            .0
            .chunk_by(|one, next| self.time_at(one.0) == self.time_at(next.0));
        times
            .filter_map(<[_]>::last)
            .map(|(position, sample)| (self.time_at(*position), sample))
    }

    /// The state of a node after all steps up to `time`.
    pub fn node_at(&self, node: usize, time: Time) -> NodeStateFlags {
        self.node_at_position(node, self.moment_at(time).position)
    }

    /// When the node's Lease was last renewed. `None` in a large cluster.
    pub fn lease_renewal(&self, node: usize, time: Time) -> Option<Time> {
        self.last_renewal(node, &self.lease_renewals.get(node)?[0], self.moment_at(time))
    }

    /// The last renewal of a node's Lease, in the API server or in the cache. If `renewals` was up to date when the
    /// clock jumped to the end of the run, the skipped renewals are extrapolated.
    pub fn last_renewal(&self, node: usize, renewals: &TimeSeries<Time>, moment: Moment) -> Option<Time> {
        // A kubelet creates its Lease when it registers its node.
        let has_joined = |&(position, old, _): &(usize, &NodeStateFlags, &NodeStateFlags)| {
            position <= moment.position && old.has(NodeStateFlags::ABSENT)
        };
        let joined = self.nodes[node]
            .changes()
            .filter(has_joined)
            .last()
            .map(|change| self.time_at(change.0));
        let (sampled_time, interval) = (
            joined.into_iter().fold(*renewals.at(moment.position)?, Time::max),
            self.renew_interval,
        );
        Some(match self.skipped_renewals[node] {
            Some(first_skipped)
                if first_skipped <= moment.time && first_skipped - sampled_time <= interval =>
            {
                Time(moment.time.0 - (moment.time - first_skipped).0 % interval.0.max(1))
            }
            _ => sampled_time,
        })
    }

    /// The names of a node's Pods, each with the time of its scheduled eviction. Empty in a large cluster.
    pub fn pods_at(&self, node: usize, time: Time) -> impl Iterator<Item = (&str, Option<Time>)> {
        let position = self.moment_at(time).position;
        let pods = self.pods.iter();
        pods.filter(move |pod| pod.node_and_slot.is_some_and(|slot| slot.0 == node))
            .filter_map(move |pod| match *pod.samples.at(position)? {
                PodSample::Removed => None,
                PodSample::Tolerating { due, .. } => Some((pod.name.as_str(), Some(due))),
                _ => Some((pod.name.as_str(), None)),
            })
    }

    pub fn node_at_position(&self, node: usize, position: usize) -> NodeStateFlags {
        let flags = self.nodes[node].at(position).copied();
        flags.unwrap_or(NodeStateFlags(NodeStateFlags::ABSENT))
    }

    /// The state after all steps up to `time`.
    pub fn moment_at(&self, time: Time) -> Moment {
        let count = self.moments.partition_point(|moment| moment.time <= time);
        let last = self.moments.get(count.saturating_sub(1));
        let position = last.map_or(0, |moment| moment.position);
        Moment { position, time }
    }

    /// Keeps only what `kubectl get` prints by default, for the picture of an unsolved incident.
    pub fn conceal_causes(&mut self) {
        (self.conceals_causes, self.mark_bits) = (true, 0);
        self.survival = Survival::default();
        self.lease_renewals.clear();
        self.evictions.0.clear();
        self.cache.0.clear();
        self.custom_taints.iter_mut().for_each(|taints| taints.0.clear());
        self.zones.iter_mut().for_each(|zone| zone.0.clear());
        for (_, flags) in self.nodes.iter_mut().flat_map(|node| &mut node.0) {
            // kubectl prints `NotReady` whether the condition is False or Unknown.
            let status = if flags.is_ready() {
                ConditionStatus::True
            } else {
                ConditionStatus::False
            };
            let kept_bits = flags.0 & (NodeStateFlags::ABSENT | NodeStateFlags::CORDONED);
            *flags = NodeStateFlags::of_status(Some(status)).with(kept_bits, true);
            self.mark_bits |= 1 << flags.mark() as u16;
        }
        for pod in &mut self.pods {
            let mut previous = PodSample::NotReady;
            for (_, sample) in &mut pod.samples.0 {
                if matches!(sample, PodSample::Tolerating { .. }) {
                    *sample = previous;
                }
                previous = *sample;
            }
        }
    }

    /// The share of a zone's nodes from which the zone is disrupted, such as "55%".
    pub fn threshold_percent(&self) -> String {
        let threshold = self.controller_flags.unhealthy_zone_threshold.get();
        format!("{}%", (threshold * 1000.0).round() / 10.0)
    }

    /// Whether the Lease cache is stale at any time.
    pub fn has_stale_cache(&self) -> bool {
        self.cache
            .iter()
            .any(|(_, cache)| cache.is_stalled || cache.is_breaker_open)
    }
}

impl<T> Default for TimeSeries<T> {
    fn default() -> Self {
        TimeSeries(Vec::new())
    }
}

impl<T: PartialEq> TimeSeries<T> {
    /// Records `value` at `position`, unless it equals the last value. Returns whether it was recorded.
    pub(super) fn record(&mut self, position: usize, value: T) -> bool {
        let is_changed = self.last() != Some(&value);
        if is_changed {
            self.0.push((position, value));
        }
        is_changed
    }

    /// `None` before the first sample.
    pub fn at(&self, position: usize) -> Option<&T> {
        let count = self.0.partition_point(|sample| sample.0 <= position);
        Some(&self.0[count.checked_sub(1)?].1)
    }

    /// Each change, with its position and the values before and after it.
    pub fn changes(&self) -> impl Iterator<Item = (usize, &T, &T)> {
        self.0.windows(2).map(|pair| (pair[1].0, &pair[0].1, &pair[1].1))
    }

    pub(crate) fn last(&self) -> Option<&T> {
        self.0.last().map(|sample| &sample.1)
    }

    pub fn iter(&self) -> std::slice::Iter<'_, (usize, T)> {
        self.0.iter()
    }
}
