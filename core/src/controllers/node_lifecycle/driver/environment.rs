//! Gives the node controllers access to the simulation's informers and API server.

use crate::apiserver::ApiServer;
use crate::controllers::node_lifecycle::{NodeClient, NodeContext, NodeKinds, NodeStores};
use crate::informer::{Informer, Informers};
use crate::model::{
    Actor, Call, Cluster, Effect, Effects, InformerId, RefusedCalls, Request, Response, WatchEvent, Watcher,
};
use crate::object::{KindId, Name, Object, ObjectKey, Time};
use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The parts of the simulation that [`Nodes`](super::Nodes) accesses while it applies an action or a fault.
pub struct NodeEnvironment<'a> {
    pub api: &'a mut ApiServer,
    pub cluster: &'a mut Cluster,
    pub informers: &'a mut Informers,
    pub now: Time,
    /// Collects the effects of the step.
    pub fx: &'a mut Effects,
}

/// The watch events that a [`NodeAction`](crate::model::NodeAction) caused.
#[derive(Default)]
pub struct NodeWrites {
    pub events: Vec<WatchEvent>,
    /// Whether the events are kubelet heartbeats.
    pub heartbeats: bool,
}

/// Calls `run` with the context of one controller. Returns its result and the watch events of its writes.
pub(super) fn with_context<T>(
    env: &mut NodeEnvironment<'_>,
    kinds: NodeKinds,
    (watcher, actor): (Watcher, Actor),
    injected_failures: &mut Vec<RefusedCalls>,
    run: impl FnOnce(&mut NodeContext<'_>) -> T,
) -> (T, Vec<WatchEvent>) {
    let cluster = env.cluster.clone();
    let mut stores = InformerStores::new(&*env.informers, watcher, kinds);
    let mut client = ApiClient {
        api: &mut *env.api,
        cluster: &mut *env.cluster,
        now: env.now,
        actor,
        injected_failures,
    };
    let result = run(&mut NodeContext {
        cluster: &cluster,
        kinds,
        now: env.now,
        stores: &mut stores,
        client: &mut client,
        fx: &mut *env.fx,
    });
    (result, env.api.take_watch_events())
}

/// The informer caches of one controller.
pub(super) struct InformerStores<'a> {
    kinds: NodeKinds,
    nodes: Option<&'a Informer>,
    leases: Option<&'a Informer>,
    pods: Option<&'a Informer>,
}

impl<'a> InformerStores<'a> {
    pub(super) fn new(informers: &'a Informers, watcher: Watcher, kinds: NodeKinds) -> Self {
        let informer_for = |kind: KindId| informers.get(InformerId { watcher, kind });
        InformerStores {
            kinds,
            nodes: informer_for(kinds.node),
            leases: informer_for(kinds.lease),
            pods: informer_for(kinds.pod),
        }
    }
}

impl NodeStores for InformerStores<'_> {
    fn node(&self, name: Name) -> Option<&Arc<Object>> {
        self.nodes?.get(&ObjectKey {
            kind: self.kinds.node,
            namespace: Name::EMPTY,
            name,
        })
    }

    fn lease(&self, name: Name) -> Option<&Arc<Object>> {
        self.leases?.get(&ObjectKey {
            kind: self.kinds.lease,
            namespace: Name::NODE_LEASE_NAMESPACE,
            name,
        })
    }

    fn pod(&self, namespace: Name, name: Name) -> Option<&Arc<Object>> {
        self.pods?.get(&ObjectKey {
            kind: self.kinds.pod,
            namespace,
            name,
        })
    }

    fn lease_last_sync(&self) -> String {
        match self.leases.map(Informer::last_version) {
            None | Some(0) => String::new(),
            Some(version) => version.to_string(),
        }
    }

    fn node_read_fails(&mut self, _: Name) -> bool {
        false
    }

    fn pod_list_fails(&mut self, _: Name) -> bool {
        false
    }
}

/// Sends a controller's requests to the API server, except those that an injected failure rejects.
struct ApiClient<'a> {
    api: &'a mut ApiServer,
    cluster: &'a mut Cluster,
    now: Time,
    actor: Actor,
    injected_failures: &'a mut Vec<RefusedCalls>,
}

impl NodeClient for ApiClient<'_> {
    /// Sends the request, or fails it if an injected failure matches.
    fn ask(&mut self, request: Request, _: bool, effects: &mut Effects) -> Response {
        let failure_index = self
            .injected_failures
            .iter()
            .position(|failure| failure.matches(&request));
        let response = match failure_index {
            Some(index) => {
                let failure = &mut self.injected_failures[index];
                let reason = failure.reason;
                failure.times = failure.times.saturating_sub(1);
                if failure.times == 0 {
                    self.injected_failures.remove(index);
                }
                Response::failure(reason)
            }
            None => self
                .api
                .handle(self.cluster, self.now, self.actor, &request, effects),
        };
        effects.push(|| {
            Effect::Call(Box::new(Call {
                by: self.actor,
                request,
                response: response.clone(),
                injected: failure_index.is_some(),
            }))
        });
        response
    }
}
