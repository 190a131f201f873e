//! The caches, API client and clock through which a node controller accesses the cluster.

use crate::model::{Cluster, Effect, Effects, NodeEffect, Request, Response, Rule, Target, Verb};
use crate::object::{KindId, Name, Object, ObjectKey, Time};
use alloc::string::String;
use alloc::sync::Arc;

/// Read access to the informer caches of a node controller.
pub trait NodeStores {
    fn node(&self, name: Name) -> Option<&Arc<Object>>;
    /// Returns the cached Lease of the node `name`.
    fn lease(&self, name: Name) -> Option<&Arc<Object>>;
    fn pod(&self, namespace: Name, name: Name) -> Option<&Arc<Object>>;
    /// The last resourceVersion that the Lease informer has synced, or an empty string if it is unknown (CB-4).
    fn lease_last_sync(&self) -> String;
    /// Whether an injected fault makes the next cache read of this node fail.
    fn node_read_fails(&mut self, name: Name) -> bool;
    /// Whether an injected fault makes the next listing of this node's pods fail.
    fn pod_list_fails(&mut self, node: Name) -> bool;
}

/// The API client of a node controller.
pub trait NodeClient {
    /// Sends a request and returns the response. `allow_cached` marks a read that the API server may serve from its
    /// cache.
    fn ask(&mut self, request: Request, allow_cached: bool, effects: &mut Effects) -> Response;
}

/// The ids of the kinds that the node controllers use.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeKinds {
    pub node: KindId,
    /// `Lease` in `coordination.k8s.io`.
    pub lease: KindId,
    pub pod: KindId,
}

/// Everything that a node controller can access during one step.
pub struct NodeContext<'a> {
    pub cluster: &'a Cluster,
    pub kinds: NodeKinds,
    /// The controller's clock. It can run ahead of the simulation's clock within a step, to account for time spent
    /// working.
    pub now: Time,
    pub stores: &'a mut dyn NodeStores,
    pub client: &'a mut dyn NodeClient,
    /// Collects the effects of the step.
    pub fx: &'a mut Effects,
}

impl NodeKinds {
    /// Looks up the kinds. Returns `None` if the cluster lacks one of them.
    pub fn of(cluster: &Cluster) -> Option<Self> {
        Some(NodeKinds {
            node: cluster.kinds.find_by_group(Name::EMPTY, Name::NODE)?,
            lease: cluster
                .kinds
                .find_by_group(Name::COORDINATION_GROUP, Name::LEASE)?,
            pod: cluster.kinds.find_by_group(Name::EMPTY, Name::POD)?,
        })
    }
}

impl NodeContext<'_> {
    /// Sends a request that must not be served from the API server's cache.
    pub(super) fn request(&mut self, key: ObjectKey, verb: Verb) -> Response {
        self.send(key, verb, false)
    }

    /// Sends a request. If `allow_cached` is set, the API server may serve a read from its cache.
    pub(super) fn send(&mut self, key: ObjectKey, verb: Verb, allow_cached: bool) -> Response {
        let target = Target::object(key, self.cluster.kinds.get(key.kind).preferred_api_version());
        self.client.ask(Request { target, verb }, allow_cached, self.fx)
    }

    pub(super) fn node_key(&self, name: Name) -> ObjectKey {
        ObjectKey {
            kind: self.kinds.node,
            namespace: Name::EMPTY,
            name,
        }
    }

    pub(super) fn lease_key(&self, name: Name) -> ObjectKey {
        ObjectKey {
            kind: self.kinds.lease,
            namespace: Name::NODE_LEASE_NAMESPACE,
            name,
        }
    }

    /// Records an effect with the id of the rule that caused it. `build_effect` runs only if effects are collected.
    pub(super) fn report(&mut self, rule: &'static str, build_effect: impl FnOnce() -> NodeEffect) {
        self.fx.push(|| Effect::Nodes {
            effect: build_effect(),
            rule: Rule(rule),
        });
    }
}
