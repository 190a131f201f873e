//! Views of storage, queues, informers and the garbage collector's graph.

use super::{
    Action, Change, Context, DueReason, GraphChangeKind, KubernetesObject, OwnerReference, QueueName, ToView,
    Watcher,
};
use kubeloupe_core::apiserver::WatchEvent;
use kubeloupe_core::controllers::garbage_collector::{Identity, Node, NodeId};
use kubeloupe_core::controllers::internal::kinds::{CLAIM, VOLUME};
use kubeloupe_core::controllers::{ControllerId, workloads};
use kubeloupe_core::informer;
use kubeloupe_core::object::{Facts, Name, Time};
use kubeloupe_core::queue::{QueueKey, WorkQueue};
use kubeloupe_core::sim::{self, Item};
use kubeloupe_formats::text::internal::workload_key;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::Value;

impl Context<'_> {
    /// The actions that are possible now.
    pub fn enabled(&self) -> Vec<Action> {
        self.convert_all(self.world.enabled())
    }

    /// The stored objects. They are converted one at a time, because there can be very many.
    pub fn objects(&self) -> impl Iterator<Item = KubernetesObject> {
        self.world.api().objects().map(|object| object.to_view(self))
    }

    /// The stored object named `Kind namespace/name`. A Pod, PersistentVolumeClaim or PersistentVolume also has the
    /// simulated part of its `spec` and `status`.
    pub fn object(&self, reference: &str) -> Option<KubernetesObject> {
        let reference = ObjectRef::parse(reference)?;
        let mut objects = self.world.api().objects();
        let object = objects.find(|object| reference.matches(self.cluster, object))?;
        let mut view: KubernetesObject = object.to_view(self);
        let mut simulated_fields = self.world.fields(object);
        if let Facts::Pod(pod) = &object.facts {
            let node = self.cluster.names.text(pod.node);
            let spec = [
                ("nodeName", node.into()),
                ("volumes", simulated_fields["spec"]["volumes"].take()),
            ];
            for (key, value) in spec
                .into_iter()
                .filter(|(_, value): &(_, Value)| !value.is_null() && value != "")
            {
                view.0["spec"][key] = value;
            }
            view.0["status"]["phase"] = format!("{:?}", pod.phase).into();
        } else if [CLAIM, VOLUME]
            .iter()
            .any(|kind| self.cluster.is_kind(object.kind, *kind))
        {
            for key in ["spec", "status"] {
                if let Some(value) = simulated_fields.get_mut(key) {
                    view.0[key] = value.take();
                }
            }
        }
        Some(view)
    }

    /// The nodes of the garbage collector's graph.
    pub fn graph(&self) -> impl Iterator<Item = GraphNode> {
        self.world.gc().graph().nodes().map(|node| node.to_view(self))
    }

    /// The absent-owner cache, most recent first.
    pub fn absent_owners(&self) -> Vec<ObjectIdentity> {
        self.convert_all(self.world.gc().absent_owners().owners())
    }

    /// The informers of the running controllers.
    pub fn informers(&self) -> Vec<InformerState> {
        self.convert_all(self.world.informers().iter())
    }

    /// The next timer.
    pub fn next_due(&self) -> Option<NextDue> {
        self.world.next_due_with_reason().to_view(self)
    }

    /// The work queues of the running controllers.
    pub fn queues(&self) -> Vec<Queue> {
        use sim::QueueName::{AttemptToDelete, AttemptToOrphan, Namespace};
        let gc = self.world.gc();
        let mut queues = vec![Queue {
            queue: QueueName::GraphChanges,
            waiting: self.convert_all(gc.graph_changes().map(|change| Item::GraphChange {
                change: change.kind(),
                identity: change.identity(self.cluster),
            })),
            processing: Vec::new(),
            delayed: Vec::new(),
        }];
        for name in [AttemptToDelete, AttemptToOrphan] {
            let queue = gc.queue(name);
            queues.extend(queue.map(|queue| self.queue_view(name, queue, &|node| gc.item(node))));
        }
        if self.world.config().runs(ControllerId::Namespace) {
            let queue = self.world.namespaces().queue();
            queues.push(self.queue_view(Namespace, queue, &|name| Item::Namespace { name }));
        }
        for name in workloads::QUEUES {
            let queue = self.world.workloads().queue(name);
            queues.extend(
                queue.map(|queue| self.queue_view(name, queue, &|key| Item::Key { queue: name, key })),
            );
        }
        queues
    }

    fn queue_view<K: QueueKey>(
        &self,
        name: sim::QueueName,
        queue: &WorkQueue<K>,
        to_item: &dyn Fn(K) -> Item,
    ) -> Queue {
        let delayed = queue.delayed();
        Queue {
            queue: name.into(),
            waiting: self.convert_all(queue.queued().map(to_item)),
            processing: self.convert_all(queue.processing().iter().copied().map(to_item)),
            delayed: self.convert_all(delayed.map(|entry| (to_item(entry.item), entry.due, entry.failures))),
        }
    }
}

derive_view! {
    /// A work queue.
    pub struct Queue {
        pub queue: QueueName,
        /// The items that are ready for a worker, in order.
        pub waiting: Vec<QueueItem>,
        /// The items that workers are processing.
        pub processing: Vec<QueueItem>,
        pub delayed: Vec<DelayedItem>,
    }
}

struct_view! {
    /// An item that was requeued with a delay.
    DelayedItem((item, due, failures): (Item, Time, u32), cx) {
        item: QueueItem = item,
        /// When the delay ends.
        due: String = due,
        /// The number of failed attempts.
        failures: u32 = failures,
    }
}

enum_view! {
    /// An item in a work queue.
    QueueItem(Item, cx) {
        /// A node of the garbage collector's graph.
        Node { node, identity } => "node" { r#ref: String = identity, node: u32 = node.0, identity: ObjectIdentity }
        /// An event for the graph builder.
        GraphChange { change, identity } => "graphChange" {
            r#ref: String = identity, change: GraphChangeKind, identity: ObjectIdentity,
        }
        /// A namespace.
        Namespace { name } => "namespace" {
            r#ref: String = cx.reference("Namespace", Name::EMPTY, *name), namespace: String = name,
        }
        /// A workload.
        Key { queue, key } => "key" { r#ref: String = workload_key(&cx.cluster.names, *queue, *key), key: String }
    }
}

struct_view! {
    /// The next timer to fire. `why` is its source.
    NextDue((at, why): (Time, sim::internal::DueReason), cx) { at: String = at, why: DueReason = why }
}

struct_view! {
    /// The fields by which the garbage collector identifies an object (GC-1).
    ObjectIdentity(identity: Identity, cx) {
        api_version: String = identity.api_version,
        kind: String = identity.kind,
        /// Empty if cluster-scoped. A virtual node has its dependent's namespace, which may be wrong.
        namespace: String = identity.namespace,
        name: String = identity.name,
        uid: String = identity.uid,
    }
}

struct_view! {
    /// A node of the garbage collector's graph (GC-1).
    GraphNode((id, node): (NodeId, &Node), cx) {
        r#ref: String = node.identity(),
        /// The id by which queue items refer to this node.
        node: u32 = id.0,
        identity: ObjectIdentity = node.identity(),
        /// Whether the object is known only from an owner reference.
        r#virtual: bool = node.is_virtual(),
        /// Whether a deletionTimestamp was observed.
        being_deleted: bool = node.is_being_deleted(),
        /// Whether a deletionTimestamp was observed with the foregroundDeletion finalizer.
        deleting_dependents: bool = node.is_deleting_dependents(),
        /// The last observed owner references.
        owners: Vec<OwnerReference> = node.owners(),
        /// The dependents, in the order in which they were added.
        dependents: Vec<String> = {
            let graph = cx.world.gc().graph();
            graph.dependents(*id).filter_map(|id| graph.get(id)).map(Node::identity).collect::<Vec<_>>()
        },
    }
}

struct_view! {
    /// Identifies an informer. `kind` is a resource, such as `deployments.apps`.
    Informer(id: sim::InformerId, cx) { watcher: Watcher = id.watcher, kind: String = id.kind }
}

struct_view! {
    /// An informer's cache and undelivered events.
    InformerState(informer: informer::Informer, cx) {
        watcher: Watcher = informer.id.watcher,
        /// The resource, such as `deployments.apps`.
        kind: String = informer.id.kind,
        /// The number of cached objects.
        stored: usize = informer.len(),
        /// The last observed resourceVersion.
        last_version: String = informer.last_version().to_string(),
        /// Whether the initial list has completed.
        synced: bool = informer.is_synced(),
        /// Whether its list and watch requests fail.
        broken: bool = informer.is_broken(),
        /// Whether event delivery is paused.
        held: bool = informer.is_paused(),
        /// The delay in addition to the watch latency.
        lag: String = informer.lag(),
        /// The number of upcoming events that will be lost.
        loses: u32 = informer.events_to_drop(),
        /// The undelivered events, in order.
        pending: Vec<PendingEvent> = informer.pending().collect::<Vec<_>>(),
    }
}

struct_view! {
    /// An undelivered watch event.
    PendingEvent((due, event): (Time, &WatchEvent), cx) {
        /// The delivery time.
        due: String = due,
        change: Change = event.change,
        r#ref: String = event.object.key(),
        resource_version: String = event.object.meta.resource_version.to_string(),
    }
}
