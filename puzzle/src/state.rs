//! Everything that changes while a puzzle is played, and the key by which a search compares states. The crate
//! documentation defines *level*, *operator*, *bucket* and *child*.

use crate::cluster::Cluster;
use crate::failure::Failure;
use crate::format::ChildStart;
use kubeloupe_core::apiserver::{ApiServer, Change, Create, Request, Response, Verb};
use kubeloupe_core::object::{Name, Object, ObjectKey};
use kubeloupe_core::sim::Actor;
use kubeloupe_figures::lesson::LessonError;
use kubeloupe_formats::wire;
use std::cell::OnceCell;
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

#[derive(Clone, Default)]
pub(crate) struct State {
    pub api: Rc<ApiServer>,
    /// The result of [`Cluster::next_collector_write`], shared by the states that have the same `api`.
    collector_write: Rc<OnceCell<Option<Request>>>,
    /// `status.bucket` of the stored object. The simulated API server stores only the metadata of custom resources.
    pub status_bucket: Option<BucketId>,
    /// The watch events that the operator has not received, oldest first.
    pub pending_events: VecDeque<(Change, ObjectSnapshot)>,
    pub cache: Vec<ObjectSnapshot>,
    /// Whether the object is in the operator's work queue.
    pub queued: bool,
    pub reconcile: Option<Reconcile>,
    /// Set by `expectations.Add()`, until the ADDED event of a child arrives.
    pub expects_child: bool,
    pub buckets: Vec<BucketId>,
    pub last_bucket_id: u32,
    /// Whether the cloud refuses to create buckets. That never ends.
    pub cloud_refuses: bool,
    /// Set when a user removes the operator's finalizer, until the operator has settled. The deletion waits for that,
    /// because no program could prevent a leak before.
    pub is_deletion_delayed: bool,
    /// The number of the level's actions that have run.
    pub actions_done: usize,
    /// Whether the level's fault, a crash or a cloud error, has happened. It happens at most once.
    pub fault_injected: bool,
    /// The number of hazards that have happened. See [`crate::hazards::MAX_HAZARDS`].
    pub hazard_count: u8,
    /// Whether a move was made. Only the first move can choose another start.
    pub has_moved: bool,
    /// The number of children that the operator created while the object was Terminating.
    pub children_created_while_terminating: u8,
    /// A failure that has happened. It ends the run.
    pub failure: Option<Failure>,
}

/// An object as it was at one resourceVersion.
#[derive(Clone)]
pub(crate) struct ObjectSnapshot {
    pub object: Arc<Object>,
    /// `status.bucket`
    pub status_bucket: Option<BucketId>,
}

/// The ID of a cloud bucket.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct BucketId(pub u32);

/// A reconcile in progress, with its variables.
#[derive(Clone, Default)]
pub(crate) struct Reconcile {
    /// The index of the next line.
    pub line: usize,
    pub object: Option<ObjectSnapshot>,
    pub child: Option<ObjectSnapshot>,
    pub bucket: Option<BucketId>,
}

impl BucketId {
    /// The bucket that is named after the object.
    pub(crate) const FIXED_NAME: BucketId = BucketId(0);

    pub(crate) fn name(self, cluster: &Cluster) -> String {
        match self {
            BucketId::FIXED_NAME => cluster.qualified_name(),
            BucketId(id) => format!("bucket-{}", 100 + id),
        }
    }
}

impl State {
    /// Creates the level's objects, and starts the operator.
    pub(crate) fn initial(
        cluster: &Cluster,
        object: &Object,
        child: ChildStart,
        has_bucket: bool,
    ) -> Result<Self, LessonError> {
        let mut state = State::default();
        Rc::make_mut(&mut state.api).namespaces_assumed = true;
        let mut create = |key, body: Create| {
            let response = state.send(
                cluster,
                Actor::Client,
                &cluster.request(key, Verb::Create(body.into())),
            );
            let rejection_error = || {
                let cause = response.as_status().and_then(|status| status.causes.first());
                let field = cause.map_or("metadata".into(), |cause| wire::field_path(cause.field));
                LessonError::new(format!("objects[0].{field}"), |lang| {
                    tr!(lang, puzzle_object_rejected).to_owned()
                })
            };
            response.as_object().cloned().ok_or_else(rejection_error)
        };
        let owner = create(cluster.object_key, Create::new(object.clone()))?;
        if let Some(key) = cluster.child_key.filter(|_| child != ChildStart::Missing) {
            let owner = (child == ChildStart::Owned).then_some(&*owner);
            create(key, cluster.child_create_body(key, owner, false))?;
        }
        if has_bucket {
            state.buckets.push(BucketId::FIXED_NAME);
        }
        state.restart_operator(cluster);
        Ok(state)
    }

    /// Discards the operator's in-memory state. The cache is filled again, and a reconcile is queued if the object or a
    /// child exists.
    pub(crate) fn restart_operator(&mut self, cluster: &Cluster) {
        self.cache = self.stored_snapshots(cluster);
        self.queued = self
            .cache
            .iter()
            .any(|cached| triggers_reconcile(cluster, &cached.object));
        self.pending_events.clear();
        (self.reconcile, self.expects_child) = (None, false);
    }

    /// Sends a request. Its writes become watch events.
    pub(crate) fn send(&mut self, cluster: &Cluster, actor: Actor, request: &Request) -> Response {
        let mut api = ApiServer::clone(&self.api);
        let response = cluster.send(&mut api, actor, request);
        let events = api.take_watch_events();
        if !events.is_empty() {
            (self.api, self.collector_write) = (api.into(), Rc::default());
        }
        for event in events {
            self.pending_events
                .push_back((event.change, self.snapshot(cluster, &event.object)));
        }
        response
    }

    /// Pairs an object from the API server with its current `status.bucket`.
    pub(crate) fn snapshot(&self, cluster: &Cluster, object: &Arc<Object>) -> ObjectSnapshot {
        ObjectSnapshot {
            object: object.clone(),
            status_bucket: self.status_bucket.filter(|_| object.key() == cluster.object_key),
        }
    }

    /// The stored objects, in the order of [`sort_by_creation`].
    pub(crate) fn stored_snapshots(&self, cluster: &Cluster) -> Vec<ObjectSnapshot> {
        let mut snapshots: Vec<_> = self
            .api
            .objects()
            .map(|object| self.snapshot(cluster, object))
            .collect();
        sort_by_creation(cluster, &mut snapshots);
        snapshots
    }

    pub(crate) fn cached_snapshot(&self, key: ObjectKey) -> Option<&ObjectSnapshot> {
        self.cache.iter().find(|cached| cached.object.key() == key)
    }

    /// The operator's child on the API server.
    pub(crate) fn stored_child(&self, cluster: &Cluster) -> Option<&Arc<Object>> {
        self.api.objects().find(|object| cluster.is_child(object))
    }

    /// Whether someone else's object has the child's fixed name.
    pub(crate) fn is_name_taken(&self, cluster: &Cluster) -> bool {
        let stored = cluster.child_key.and_then(|key| self.api.get(&key));
        stored.is_some_and(|stored| !cluster.is_child(stored))
    }

    /// Whether the API server has changed or removed the object since this version.
    pub(crate) fn is_stale(&self, ObjectSnapshot { object, .. }: &ObjectSnapshot) -> bool {
        let stored = self.api.get(&object.key());
        stored.is_none_or(|stored| stored.meta.resource_version != object.meta.resource_version)
    }

    /// The index of the first pending event whose kind differs from that of the oldest. It comes from another watch, so it
    /// can be delivered first.
    pub(crate) fn out_of_order_event_index(&self) -> Option<usize> {
        let (_, oldest) = self.pending_events.front()?;
        self.pending_events
            .iter()
            .position(|(_, other)| other.object.kind != oldest.object.kind)
    }

    /// Whether the owner is gone, but the garbage collector cannot detect that, because the child is cluster-scoped and
    /// its owner was namespaced.
    pub(crate) fn has_unresolvable_owner(&self, cluster: &Cluster, child: &Object) -> bool {
        let is_cluster_scoped = child.meta.namespace == Name::EMPTY;
        is_cluster_scoped
            && !child.meta.owner_references.is_empty()
            && self.api.get(&cluster.object_key).is_none()
    }

    pub(crate) fn next_collector_write(&self, cluster: &Cluster) -> Option<&Request> {
        (self
            .collector_write
            .get_or_init(|| cluster.next_collector_write(&self.api)))
        .as_ref()
    }

    /// Encodes the state so that states with equal keys behave identically from here on, apart from the faults and
    /// hazards that they have used up.
    ///
    /// Only the equality of resourceVersions, UIDs and bucket IDs affects that behaviour. The key therefore numbers
    /// them by first appearance, which also keeps the number of keys finite.
    pub(crate) fn canonical_key(&self, cluster: &Cluster) -> Vec<u8> {
        let mut encoder = KeyEncoder {
            cluster,
            bytes: Vec::with_capacity(96),
            seen_ids: Vec::with_capacity(16),
        };
        let flags = [
            self.queued,
            self.expects_child,
            self.reconcile.is_some(),
            self.cloud_refuses,
            self.is_deletion_delayed,
        ];
        encoder.bytes.extend(flags.map(u8::from));
        let failure = self.failure.map_or(0, |failure| failure as u8 + 1);
        encoder.bytes.extend([
            self.actions_done as u8,
            self.children_created_while_terminating,
            failure,
        ]);
        encoder.write_list(self.stored_snapshots(cluster).iter(), KeyEncoder::write_snapshot);
        encoder.write_list(self.cache.iter(), KeyEncoder::write_snapshot);
        encoder.write_list(self.buckets.iter(), KeyEncoder::write_bucket);
        encoder.write_list(self.pending_events.iter(), |encoder, (change, snapshot)| {
            encoder.bytes.push(*change as u8);
            encoder.write_snapshot(snapshot);
        });
        if let Some(reconcile) = &self.reconcile {
            encoder.bytes.push(reconcile.line as u8);
            encoder.write_list(reconcile.object.iter(), KeyEncoder::write_snapshot);
            encoder.write_list(reconcile.child.iter(), KeyEncoder::write_snapshot);
            encoder.write_list(reconcile.bucket.iter(), KeyEncoder::write_bucket);
        }
        encoder.bytes
    }
}

/// Whether an event for this object queues a reconcile.
pub(crate) fn triggers_reconcile(cluster: &Cluster, object: &Object) -> bool {
    object.key() == cluster.object_key || cluster.is_child(object)
}

/// Sorts objects in the order of their creation.
pub(crate) fn sort_by_creation(cluster: &Cluster, snapshots: &mut [ObjectSnapshot]) {
    let names = &cluster.tables().names;
    // The simulated API server generates UIDs in ascending order.
    snapshots.sort_by(|first, second| names.compare(first.object.meta.uid, second.object.meta.uid));
}

struct KeyEncoder<'a> {
    cluster: &'a Cluster,
    bytes: Vec<u8>,
    seen_ids: Vec<Identifier>,
}

#[derive(Clone, Copy, PartialEq)]
enum Identifier {
    Version(u64),
    Uid(Name),
    Bucket(BucketId),
}

impl KeyEncoder<'_> {
    fn write_list<T>(&mut self, items: impl ExactSizeIterator<Item = T>, write: impl Fn(&mut Self, T)) {
        self.bytes.push(items.len() as u8);
        items.for_each(|item| write(self, item));
    }

    fn write_id(&mut self, id: Identifier) {
        let position = self.seen_ids.iter().position(|&other| other == id);
        self.bytes.push(position.unwrap_or(self.seen_ids.len()) as u8);
        if position.is_none() {
            self.seen_ids.push(id);
        }
    }

    fn write_bucket(&mut self, &bucket: &BucketId) {
        self.bytes.push((bucket == BucketId::FIXED_NAME).into());
        self.write_id(Identifier::Bucket(bucket));
    }

    fn write_snapshot(
        &mut self,
        ObjectSnapshot {
            object,
            status_bucket,
        }: &ObjectSnapshot,
    ) {
        let (cluster, meta) = (self.cluster, &object.meta);
        let flags = [
            object.key() == cluster.object_key,
            Some(object.key()) == cluster.child_key,
            cluster.is_child(object),
            meta.is_deleting(),
            meta.owner_references.is_empty(),
        ];
        self.bytes
            .push(flags.iter().fold(0, |bits, &flag| bits << 1 | u8::from(flag)));
        self.write_id(Identifier::Version(meta.resource_version));
        self.write_id(Identifier::Uid(meta.uid));
        if let Some(owner) = meta.owner_references.first() {
            self.write_id(Identifier::Uid(owner.uid));
        }
        self.write_list(meta.finalizers.iter(), |encoder, name| {
            encoder.bytes.extend((name.index() as u32).to_le_bytes())
        });
        self.write_list(status_bucket.iter(), KeyEncoder::write_bucket);
    }
}
