//! The scheduler's cache (upstream: `NodeInfo` and `PodInfo` in `pkg/scheduler/framework`).

use crate::Map;
use crate::object::{List, Name, Object};
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

#[derive(Clone, Debug, Default)]
pub(crate) struct NodeInfos {
    /// The state of each node that the scheduler has read, and whether that is still current.
    pub nodes: Map<Name, (Arc<NodeInfo>, bool)>,
    /// The rules that a dump's pods share, by their interned fields and the UID of their controller.
    pub shared_rules: Map<(Name, Name), Arc<PodRules>>,
}

impl NodeInfos {
    /// Call this when a Node or one of its pods changes.
    pub(crate) fn invalidate(&mut self, node: Name) {
        if let Some((_, is_current)) = self.nodes.get_mut(&node) {
            *is_current = false;
        }
    }
}

#[derive(Debug)]
pub(crate) struct NodeInfo {
    pub node: Arc<Object>,
    /// `None` if the node reports no resources, and so has room for every pod.
    pub allocatable: Option<Amounts>,
    pub requested: Amounts,
    /// The sum of [`PodRules::non_zero_requests`].
    pub non_zero_requested: Amounts,
    /// The pods that have not finished, including terminating ones. Equal replicas are adjacent, and share their rules.
    pub pods: Vec<(Arc<Object>, Arc<PodRules>)>,
    /// Whether one of `pods` has affinity rules (upstream: `PodsWithAffinity`).
    pub has_affinity: bool,
}

/// The parts of a pod's spec that concern other pods.
#[derive(PartialEq, Debug)]
pub(crate) struct PodRules {
    /// A copy of the pod's namespace, so that a search of all nodes need not read the pods of other namespaces.
    pub namespace: Name,
    pub affinity: Value,
    pub spread_constraints: Value,
    pub host_ports: Vec<HostPort>,
    pub requests: List<(Name, i64)>,
    /// The requests, with defaults for containers that request no CPU or no memory.
    pub non_zero_requests: Amounts,
}

#[derive(PartialEq, Debug)]
pub(crate) struct HostPort {
    pub number: u64,
    pub protocol: String,
    /// `None` stands for all addresses.
    pub address: Option<String>,
}

/// The amount of each resource, in thousandths of its unit.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Amounts(pub(crate) Vec<(Name, i64)>);
