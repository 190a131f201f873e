//! The model cluster of the node recordings: a simulated API server, and informer caches that the replay updates
//! explicitly.

use super::client::{Client, Fault};
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::{ApiServer, Change, Cluster, DeleteOptions, Request, Target, Verb};
use kubeloupe_core::controllers::node_lifecycle::{NodeContext, NodeKinds, NodeStores, PodId};
use kubeloupe_core::object::{
    Facts, KindId, Name, Names, Object, ObjectKey, ObjectMeta, Taint, Time, builtin_kinds,
};
use kubeloupe_core::sim::Actor;
use kubeloupe_core::sim::internal::Effects;
use serde_json::Value;
use std::sync::Arc;

/// The cluster, and the caches of the one controller under test.
pub(super) struct ModelCluster {
    pub(super) cluster: Cluster,
    pub(super) kinds: NodeKinds,
    pub(super) api: ApiServer,
    pub(super) caches: Caches,
    pub(super) faults: Vec<Fault>,
    /// The API calls that have not been compared yet, in the format of the recordings.
    pub(super) calls: Vec<Value>,
    pub(super) now: Time,
    pub(super) effects: Effects,
}

/// The informer caches.
#[derive(Default)]
pub(super) struct Caches {
    pub(super) nodes: Map<Name, Arc<Object>>,
    pub(super) leases: Map<Name, Arc<Object>>,
    pub(super) pods: Map<PodId, Arc<Object>>,
    /// The lease informer's last synced resourceVersion.
    pub(super) last_sync_version: String,
    /// Makes the lease informer's last synced resourceVersion read as empty.
    pub(super) last_sync_reads_empty: bool,
    /// Injected failures of the node lister: the node name and the remaining count.
    pub(super) node_read_faults: Vec<(Name, u64)>,
    /// Injected failures of the pod lister: the node name and the remaining count.
    pub(super) pod_list_faults: Vec<(Name, u64)>,
}

impl ModelCluster {
    pub(super) fn new() -> Self {
        let mut names = Names::default();
        let kinds = builtin_kinds(&mut names, 37);
        let cluster = Cluster {
            names: Arc::new(names),
            kinds: Arc::new(kinds),
            minor: 37,
            ..Cluster::default()
        };
        let mut api = ApiServer::default();
        // Treat every namespace as existing, because the recordings create no Namespace objects.
        api.namespaces_assumed = true;
        ModelCluster {
            kinds: NodeKinds::of(&cluster).expect("nodes, leases and pods are built in"),
            cluster,
            api,
            caches: Caches::default(),
            faults: Vec::new(),
            calls: Vec::new(),
            now: Time::START,
            effects: Effects::default(),
        }
    }

    /// Calls `operation` with the context that a controller needs.
    pub(super) fn with_node_context<T>(&mut self, operation: impl FnOnce(&mut NodeContext<'_>) -> T) -> T {
        let cluster = self.cluster.clone();
        let mut client = Client {
            cluster: &mut self.cluster,
            api: &mut self.api,
            faults: &mut self.faults,
            calls: &mut self.calls,
            now: self.now,
        };
        operation(&mut NodeContext {
            cluster: &cluster,
            kinds: self.kinds,
            now: self.now,
            stores: &mut self.caches,
            client: &mut client,
            fx: &mut self.effects,
        })
    }

    pub(super) fn intern(&mut self, text: &str) -> Name {
        match self.cluster.names.find(text) {
            Some(name) => name,
            None => Arc::make_mut(&mut self.cluster.names).intern(text),
        }
    }

    pub(super) fn key(&self, kind: KindId, namespace: Name, name: Name) -> ObjectKey {
        ObjectKey {
            kind,
            namespace,
            name,
        }
    }

    pub(super) fn node_key(&self, name: Name) -> ObjectKey {
        self.key(self.kinds.node, Name::EMPTY, name)
    }

    pub(super) fn lease_key(&self, name: Name) -> ObjectKey {
        self.key(self.kinds.lease, Name::NODE_LEASE_NAMESPACE, name)
    }

    pub(super) fn parse_pod_id(&mut self, text: &str) -> PodId {
        let (namespace, name) = text.split_once('/').unwrap_or(("default", text));
        PodId {
            namespace: self.intern(namespace),
            name: self.intern(name),
        }
    }

    pub(super) fn pod_key(&self, pod: PodId) -> ObjectKey {
        self.key(self.kinds.pod, pod.namespace, pod.name)
    }

    /// Creates or changes an object as another client would. The resourceVersion advances only if the object changes.
    pub(super) fn create_or_update(
        &mut self,
        key: ObjectKey,
        uid: Name,
        created_at: Time,
        change: impl FnOnce(&mut Object),
    ) {
        let mut object = match self.api.get(&key) {
            Some(stored) => Object::clone(stored),
            // Callers pass a UID only to create an object. Without one, a missing object is not created.
            None if uid == Name::EMPTY => return,
            None => Object {
                kind: key.kind,
                meta: ObjectMeta {
                    name: key.name,
                    namespace: key.namespace,
                    uid,
                    creation_timestamp: Some(created_at.truncate_to_seconds()),
                    ..ObjectMeta::default()
                },
                facts: Facts::None,
            },
        };
        let before = object.clone();
        change(&mut object);
        if object == before && object.meta.resource_version > 0 {
            return;
        }
        object.meta.resource_version = self.api.last_version() + 1;
        self.api.insert(Arc::new(object));
    }

    /// Deletes an object as another client would.
    pub(super) fn remove(&mut self, key: ObjectKey) {
        // End a pod's grace period first, so that its deletion uses one resourceVersion, as in the recordings.
        // Otherwise the API server would use two.
        if let Some(stored) = self.api.get(&key).filter(|_| key.kind == self.kinds.pod) {
            let mut pod = Object::clone(stored);
            pod.meta.deletion_timestamp = Some(self.now.truncate_to_seconds());
            pod.meta.deletion_grace_period_s = Some(0);
            self.api.insert(Arc::new(pod));
        }
        let options = DeleteOptions {
            grace_period_s: Some(0),
            ..DeleteOptions::default()
        };
        let request = Request {
            target: Target::object(key, self.cluster.kinds.get(key.kind).preferred_api_version()),
            verb: Verb::Delete(options),
        };
        let mut no_effects = Effects::off();
        self.api.handle(
            &mut self.cluster,
            self.now,
            Actor::Client,
            &request,
            &mut no_effects,
        );
    }

    /// Returns the stored objects of a kind, sorted by name.
    pub(super) fn stored_objects(&self, kind: KindId) -> Vec<Arc<Object>> {
        self.api.list(&self.cluster.names, kind, Name::EMPTY)
    }

    /// Updates the node cache, and calls `handler` with each change, the old object and the new one.
    ///
    /// A replacement with a different UID is reported as a deletion and a creation. Returns whether anything changed.
    pub(super) fn sync_nodes(
        &mut self,
        mut handler: impl FnMut(&Cluster, Change, Option<&Object>, &Object),
    ) -> bool {
        let nodes = self.stored_objects(self.kinds.node);
        let keyed_objects = nodes
            .into_iter()
            .map(|object| (object.meta.name, object))
            .collect();
        sync_cache(&mut self.caches.nodes, keyed_objects, &self.cluster, &mut handler)
    }

    /// Like [`Self::sync_nodes`], for the pod cache.
    pub(super) fn sync_pods(
        &mut self,
        mut handler: impl FnMut(&Cluster, Change, Option<&Object>, &Object),
    ) -> bool {
        let pods = self.stored_objects(self.kinds.pod);
        let keyed_objects = pods
            .into_iter()
            .map(|object| (PodId::of(&object), object))
            .collect();
        sync_cache(&mut self.caches.pods, keyed_objects, &self.cluster, &mut handler)
    }
}

fn sync_cache<K: Copy + Ord + std::hash::Hash>(
    cache: &mut Map<K, Arc<Object>>,
    stored_objects: Vec<(K, Arc<Object>)>,
    cluster: &Cluster,
    handler: &mut impl FnMut(&Cluster, Change, Option<&Object>, &Object),
) -> bool {
    let mut changed = false;
    let mut deleted_keys: Vec<K> = cache.keys().copied().collect();
    deleted_keys.retain(|key| stored_objects.iter().all(|(other, _)| other != key));
    deleted_keys.sort_unstable();
    for key in deleted_keys {
        if let Some(old) = cache.swap_remove(&key) {
            handler(cluster, Change::Deleted, Some(&old), &old);
            changed = true;
        }
    }
    for (key, new) in stored_objects {
        let mut old = cache.insert(key, new.clone());
        if old.as_ref().is_some_and(|old| *old == new) {
            continue;
        }
        changed = true;
        if let Some(replaced_object) = old.take_if(|old| old.meta.uid != new.meta.uid) {
            handler(cluster, Change::Deleted, Some(&replaced_object), &replaced_object);
        }
        let change = if old.is_some() {
            Change::Modified
        } else {
            Change::Added
        };
        handler(cluster, change, old.as_deref(), &new);
    }
    changed
}

impl NodeStores for Caches {
    fn node(&self, name: Name) -> Option<&Arc<Object>> {
        self.nodes.get(&name)
    }

    fn lease(&self, name: Name) -> Option<&Arc<Object>> {
        self.leases.get(&name)
    }

    fn pod(&self, namespace: Name, name: Name) -> Option<&Arc<Object>> {
        self.pods.get(&PodId { namespace, name })
    }

    fn lease_last_sync(&self) -> String {
        if self.last_sync_reads_empty {
            return String::new();
        }
        self.last_sync_version.clone()
    }

    fn node_read_fails(&mut self, name: Name) -> bool {
        consume_fault(&mut self.node_read_faults, name)
    }

    fn pod_list_fails(&mut self, node: Name) -> bool {
        consume_fault(&mut self.pod_list_faults, node)
    }
}

/// Returns whether a failure is injected for the node `name`, and if so decrements its remaining count.
fn consume_fault(faults: &mut Vec<(Name, u64)>, name: Name) -> bool {
    let Some(index) = faults.iter().position(|&(other, _)| other == name) else {
        return false;
    };
    faults[index].1 -= 1;
    if faults[index].1 == 0 {
        faults.remove(index);
    }
    true
}

/// Parses a taint written as `key[=value]:Effect`.
pub(super) fn parse_taint(model: &mut ModelCluster, text: &str, time_added: Option<Time>) -> Taint {
    let (key_and_value, effect) = text.rsplit_once(':').unwrap_or((text, ""));
    let (key, value) = key_and_value.split_once('=').unwrap_or((key_and_value, ""));
    Taint {
        key: model.intern(key),
        value: model.intern(value),
        effect: model.intern(effect),
        time_added,
    }
}

pub(super) fn format_taint(names: &Names, taint: &Taint) -> String {
    let (key, value, effect) = (
        names.text(taint.key),
        names.text(taint.value),
        names.text(taint.effect),
    );
    match value {
        "" => format!("{key}:{effect}"),
        value => format!("{key}={value}:{effect}"),
    }
}
