//! The state that the nodes figure reads from a world.

use crate::events::subject_of;
use crate::nodes::{MAX_LISTED, NodeStateFlags, taint_rate};
use crate::workloads::PodState;
use kubeloupe_core::Map;
use kubeloupe_core::nodes::{PodId, ZoneKey, ZoneState};
use kubeloupe_core::object::{Duration, Facts, Name, Object, ObjectKey, Time};
use kubeloupe_core::sim::{InformerId, Watcher, World};
use kubeloupe_formats::text::zone_name;
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Default)]
pub(super) struct Sample {
    pub(super) zones: BTreeMap<String, Zone>,
    pub(super) cache_stalled: bool,
    pub(super) breaker_open: bool,
}

#[derive(Default)]
pub(super) struct Zone {
    pub(super) state: Option<ZoneState>,
    pub(super) rate: Option<f32>,
    pub(super) queued: usize,
    pub(super) evicted: usize,
    pub(super) nodes: BTreeMap<String, Node>,
}

pub(super) struct Node {
    pub(super) flags: NodeStateFlags,
    /// The age of its Lease in the API server and in the controller's cache.
    pub(super) lease_ages: [Duration; 2],
    /// Empty in a cluster that is too large to list pods.
    pub(super) pods: Vec<Pod>,
    pub(super) pod_count: usize,
}

pub(super) struct Pod {
    pub(super) subject: String,
    pub(super) name: String,
    pub(super) state: PodState,
    pub(super) evicted_in: Option<Duration>,
}

impl Sample {
    /// `evictions` has the node of every eviction so far.
    pub(super) fn new(world: &World, evictions: impl Iterator<Item = Name>) -> Option<Self> {
        let (controllers, api, now) = (world.nodes()?, world.api(), world.now());
        let (lifecycle, kinds, names) = (
            controllers.lifecycle()?,
            controllers.kinds(),
            &world.cluster().names,
        );
        let leases = InformerId {
            watcher: Watcher::NodeLifecycle,
            kind: kinds.lease,
        };
        let mut sample = Sample {
            zones: BTreeMap::new(),
            cache_stalled: controllers.stalled().any(|informer| informer == leases),
            breaker_open: !lifecycle.consistency().is_empty(),
        };
        let mut by_node: Map<Name, (Vec<&Object>, usize)> = Map::default();
        evictions.for_each(|node| by_node.entry(node).or_default().1 += 1);
        for pod in api.of_kind(kinds.pod) {
            if let Facts::Pod(facts) = &pod.facts {
                by_node.entry(facts.node).or_default().0.push(pod);
            }
        }
        let listed = if api.of_kind(kinds.node).count() > MAX_LISTED {
            0
        } else {
            MAX_LISTED
        };
        for node in api.of_kind(kinds.node) {
            let (name, key) = (node.meta.name, ZoneKey::of(node));
            let (pods, evicted) = std::mem::take(by_node.entry(name).or_default());
            let zone = sample.zones.entry(zone_name(key, names)).or_default();
            zone.evicted += evicted;
            if let Some(known) = lifecycle.zone(key) {
                zone.state = known.state;
                zone.rate = known.queue.as_ref().map(|queue| taint_rate(queue.limiter()));
                zone.queued = known.queue.as_ref().map_or(0, |queue| queue.queue().heap().len());
            }
            let lease = ObjectKey {
                kind: kinds.lease,
                namespace: Name::NODE_LEASE_NAMESPACE,
                name,
            };
            let cached = world.informers().get(leases).and_then(|cache| cache.get(&lease));
            let draining = evicted > 0 && pods.iter().any(|pod| pod.meta.is_deleting());
            let skipped = lifecycle.skipped().iter().any(|skipped| skipped.0 == name);
            let view = Node {
                flags: NodeStateFlags::of(world, name, draining, skipped)
                    .unwrap_or_else(|| NodeStateFlags::of_node(node)),
                lease_ages: [api.get(&lease), cached].map(|lease| now - renewed(lease)),
                pods: pods.iter().take(listed).map(|pod| Pod::new(world, pod)).collect(),
                pod_count: pods.len(),
            };
            zone.nodes.insert(names.text(name).to_owned(), view);
        }
        Some(sample)
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.zones.values().flat_map(|zone| zone.nodes.values())
    }
}

impl Pod {
    fn new(world: &World, pod: &Object) -> Self {
        let eviction = world.nodes().and_then(|nodes| nodes.eviction());
        let timer = eviction.and_then(|eviction| eviction.due().find(|timer| timer.1 == PodId::of(pod)));
        Pod {
            subject: subject_of(world.cluster(), pod),
            name: world.cluster().names.text(pod.meta.name).to_owned(),
            state: PodState::of(pod),
            evicted_in: timer.map(|(at, _)| at - world.now()),
        }
    }
}

/// Until a kubelet has created its Lease, the controller counts from its own start.
fn renewed(lease: Option<&Arc<Object>>) -> Time {
    match lease.map(|lease| &lease.facts) {
        Some(Facts::Lease(lease)) => lease.renew_time.unwrap_or_default(),
        _ => Time::START,
    }
}
