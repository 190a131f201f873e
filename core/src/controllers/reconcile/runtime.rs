//! Keeps the cache of the reconcilers up to date, and queues a sync for each key that a write affects.

use super::cache::{Cache, Entry, Task};
use super::kinds::{
    CLAIM, DAEMON_SET, GroupKind, JOB, NODE, POD, REPLICA_SET, REPLICATION_CONTROLLER, SERVICE, STATEFUL_SET,
    VOLUME_ATTACHMENT,
};
use super::node_cache::NodeInfos;
use super::sync::Plan;
use super::{ReconcileContext, Reconciler};
use crate::controllers::interface::{Context, Controller};
use crate::controllers::storage::attachments::AbandonedDisk;
use crate::controllers::{RECONCILERS, operators};
use crate::model::{
    Action, Actor, Change, Cluster, Config, ControllerId, Digester, DueReason, Item, WatchEvent,
};
use crate::object::{Facts, KindId, List, Name, Object, ObjectKey, Time};
use crate::slices::WorkBudget;
use crate::{Map, Set};
use alloc::collections::BTreeMap;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

/// The running reconcilers, with their shared cache and queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reconcilers {
    running: Vec<&'static Reconciler>,
    /// Whether the simulation started from a snapshot (a dump of a running cluster).
    is_snapshot: bool,
    /// The UIDs of the objects whose finalizers no operator will remove.
    unfinalizable_uids: Set<Name>,
    /// See [`ReconcileContext::argo_tracked_objects`].
    argo_tracked_objects: Option<Map<Name, Vec<ObjectKey>>>,
    /// The ids of the kinds that are looked up for every write of a pod.
    frequent_kinds: Vec<(GroupKind, KindId)>,
    cache: Arc<Cache>,
    /// The parsed form of each interned JSON string that was read.
    parsed_fields: Map<Name, Arc<Value>>,
    /// See [`ReconcileContext::requests_by_fields`].
    requests_by_fields: Map<(Name, Name), List<(Name, i64)>>,
    /// See [`ReconcileContext::limits_by_fields`].
    limits_by_fields: Map<(Name, Name), List<(Name, i64)>>,
    node_infos: NodeInfos,
    /// See [`ReconcileContext::job_finish_times`].
    job_finish_times: Map<Name, Time>,
    /// See [`ReconcileContext::pod_start_times`].
    pub(crate) pod_start_times: Map<Name, Time>,
    /// See [`ReconcileContext::always_evicted`].
    pub(crate) always_evicted: Map<Name, Name>,
    /// See [`ReconcileContext::abandoned_disks`].
    pub(crate) abandoned_disks: Map<Name, AbandonedDisk>,
    /// See [`ReconcileContext::epoch_unix_s`].
    pub(crate) epoch_unix_s: Option<i64>,
    /// The tasks that the writes of the current step affect. [`Reconcilers::schedule`] decides whether to queue them.
    dirty: Set<Task>,
    /// The queued tasks, ordered by due time and then by sequence number.
    queue: BTreeMap<(Time, u64), Task>,
    /// For each queued task, its key in `queue`.
    queued: Map<Task, (Time, u64)>,
    /// The sequence number of the last queued task.
    sequence: u64,
    /// The workloads that had a new pod rejected by admission control, and the pods whose kubelets could not report.
    pub(crate) rejected_workloads: Set<ObjectKey>,
    /// For the UID of each object that a reconciler wrote, the object whose sync caused that write.
    pub(crate) write_causes: Map<Name, Arc<Object>>,
}

impl Reconcilers {
    /// The selected reconcilers, and then `kubelet`.
    pub(crate) fn new(config: &Config, cluster: &Cluster, kubelet: &'static Reconciler) -> Self {
        let frequent_kinds = [
            POD,
            NODE,
            SERVICE,
            CLAIM,
            JOB,
            DAEMON_SET,
            STATEFUL_SET,
            REPLICATION_CONTROLLER,
            VOLUME_ATTACHMENT,
        ];
        let frequent_kinds = frequent_kinds
            .into_iter()
            .filter_map(|kind| Some((kind, cluster.kind_named(kind)?)));
        let selected = RECONCILERS.iter().filter(|reconciler| config.runs(reconciler.id));
        Reconcilers {
            running: selected.chain([kubelet]).collect(),
            frequent_kinds: frequent_kinds.collect(),
            is_snapshot: config.is_snapshot(),
            ..Self::default()
        }
    }

    pub(crate) fn is_filtered(&self, key: ObjectKey) -> bool {
        self.cache.is_filtered(key)
    }

    /// Decides [`Entry::is_filtered`] for an object that is loaded or created.
    fn lacks_fields(&mut self, object: &Object, is_initial: bool, cx: &mut Context<'_>) -> bool {
        if !self.is_snapshot {
            return false;
        }
        let cx = self.reconcile_context(0, cx);
        match object.facts {
            Facts::Pod(_) | Facts::ReplicaSet(_) => {
                is_initial || cx.controller(object).is_some_and(|owner| !cx.is_whole(owner))
            }
            // A dump keeps all that the binder reads.
            _ => {
                is_initial
                    && !cx.is_kind(object.kind, CLAIM)
                    && !cx.is_kind(object.kind, super::kinds::VOLUME)
            }
        }
    }

    /// Sets whether the real controllers have already done all that they can for an object of a snapshot.
    pub(crate) fn set_synced(&mut self, key: ObjectKey, is_initial: bool, cx: &mut Context<'_>) {
        if let Some(entry) = self.cache.entries.get(&key).cloned() {
            self.store(Entry { is_initial, ..entry }, false, cx);
        }
    }

    /// Copies the cache if it is large and shared with a clone, and returns whether it did.
    pub(crate) fn unshare(&mut self) -> bool {
        crate::slices::unshare_if_large(self.cache.entries.len(), &mut self.cache)
    }

    /// Starts the reconciler that simulates operators. It finalizes every object except those in `unfinalizable_uids`.
    pub(crate) fn start_operators(&mut self, unfinalizable_uids: Set<Name>, cx: &mut Context<'_>) {
        self.unfinalizable_uids = unfinalizable_uids;
        self.running.push(&operators::OPERATORS);
        let terminating_entries = self
            .cache
            .entries
            .values()
            .filter(|entry| entry.deleted_at.is_none() && entry.object.meta.is_deleting());
        for entry in terminating_entries.cloned().collect::<Vec<Entry>>() {
            self.store(entry, true, cx);
        }
        self.schedule(cx);
    }

    /// Returns the context in which the reconciler with this index in `running` reads the cache and plans requests.
    pub(crate) fn reconcile_context<'a>(
        &'a mut self,
        reconciler_index: usize,
        cx: &'a mut Context<'_>,
    ) -> ReconcileContext<'a> {
        ReconcileContext {
            cluster: cx.cluster,
            now: cx.now,
            snapshot_gaps: cx.config.knowledge.gaps(),
            unfinalizable_uids: &self.unfinalizable_uids,
            argo_tracked_objects: &mut self.argo_tracked_objects,
            requests_by_fields: &mut self.requests_by_fields,
            limits_by_fields: &mut self.limits_by_fields,
            node_infos: &mut self.node_infos,
            job_finish_times: &mut self.job_finish_times,
            pod_start_times: &self.pod_start_times,
            always_evicted: &self.always_evicted,
            abandoned_disks: &self.abandoned_disks,
            epoch_unix_s: self.epoch_unix_s,
            plan: Plan::default(),
            config: cx.config,
            manifests: cx.manifests,
            cache: &self.cache,
            frequent_kinds: &self.frequent_kinds,
            parsed_fields: &mut self.parsed_fields,
            running: &self.running,
            reconciler_index,
        }
    }

    /// Returns the tasks that `object` maps to, using each reconciler's `related_keys` function if `use_related_keys` is set,
    /// and its `index_keys` function otherwise.
    fn tasks_for(&mut self, object: &Object, use_related_keys: bool, cx: &mut Context<'_>) -> Vec<Task> {
        let mut tasks = Vec::new();
        let mut reconcile_cx = self.reconcile_context(0, cx);
        for (reconciler_index, reconciler) in reconcile_cx.running.iter().enumerate() {
            let map_to_keys = if use_related_keys {
                reconciler.related_keys
            } else {
                reconciler.index_keys
            };
            reconcile_cx.reconciler_index = reconciler_index;
            for key in map_to_keys(&mut reconcile_cx, object) {
                tasks.push((reconciler_index, key));
            }
        }
        tasks
    }

    /// Replaces a cache entry and its place in [`Cache::objects_by_task`]. With `mark_dirty`, also adds the tasks that the
    /// object affects to `dirty`.
    fn store(&mut self, entry: Entry, mark_dirty: bool, cx: &mut Context<'_>) {
        let (object, key) = (entry.object.clone(), entry.object.key());
        self.node_infos.invalidate(match &object.facts {
            Facts::Pod(pod) => pod.node,
            _ => key.name,
        });
        // `Cache::objects_by_task` has one map for existing objects (index 0) and one for deleted objects (index 1).
        let new_index = usize::from(entry.deleted_at.is_some());
        let cache = Arc::make_mut(&mut self.cache);
        if cx.cluster.kinds.get(key.kind).graceful
            && let fields = cx.cluster.names.text(entry.fields_json)
            && fields.contains("podAntiAffinity")
        {
            let scope = if fields.contains("\"namespace") {
                Name::EMPTY
            } else {
                key.namespace
            };
            cache
                .pods_with_anti_affinity
                .entry(scope)
                .or_default()
                .insert(key);
        }
        let previous = cache.insert(entry);
        let old_index = previous
            .as_ref()
            .map_or(new_index, |previous| usize::from(previous.deleted_at.is_some()));
        let old_tasks = previous.map(|previous| previous.tasks).unwrap_or_default();
        let new_tasks = self.tasks_for(&object, false, cx);
        let tasks_unchanged = *old_tasks == *new_tasks;
        if mark_dirty {
            let related_tasks = self.tasks_for(&object, true, cx);
            let added_tasks = if tasks_unchanged { &[][..] } else { &new_tasks };
            for task in old_tasks.iter().chain(added_tasks).chain(&related_tasks) {
                self.dirty.insert(*task);
            }
        }
        let Cache {
            objects_by_task: related,
            entries,
            ..
        } = Arc::make_mut(&mut self.cache);
        if !tasks_unchanged || old_index != new_index {
            for task in &old_tasks {
                if let Some(keys) = related[old_index].get_mut(task) {
                    keys.swap_remove(&key);
                }
            }
            for task in new_tasks.iter().filter(|task| task.1 != key) {
                related[new_index].entry(*task).or_default().insert(key);
            }
        }
        if let Some(entry) = entries.get_mut(&key) {
            entry.tasks = if tasks_unchanged {
                old_tasks
            } else {
                new_tasks.into()
            };
        }
    }

    /// The interned JSON of the object's fields that [`fields_read`](crate::kept_fields::fields_read) lists.
    pub(crate) fn fields_json(&self, key: ObjectKey) -> Option<Name> {
        self.cache.entries.get(&key).map(|entry| entry.fields_json)
    }

    pub(crate) fn set_fields_json(&mut self, key: ObjectKey, fields_json: Name, cx: &mut Context<'_>) {
        if let Some(entry) = self.cache.entries.get(&key).cloned() {
            self.store(Entry { fields_json, ..entry }, true, cx);
        }
    }

    /// Returns the fields that a new ReplicaSet or pod inherits from its controller, as interned JSON.
    fn inherited_fields_json(&mut self, object: &Object, cx: &mut Context<'_>) -> Option<Name> {
        let mut reconcile_cx = self.reconcile_context(0, cx);
        let owner = crate::controllers::workloads::controller_of(object)?;
        let kind = reconcile_cx
            .cluster
            .kinds
            .find_by_api_version(owner.api_version, owner.kind)?;
        let fields = reconcile_cx.fields(reconcile_cx.last_known(ObjectKey {
            kind,
            name: owner.name,
            ..object.key()
        })?);
        if reconcile_cx.is_kind(object.kind, POD) {
            return Some(reconcile_cx.intern(&fields["spec"]["template"].to_string()));
        }
        reconcile_cx
            .is_kind(object.kind, REPLICA_SET)
            .then(|| reconcile_cx.intern(&fields.to_string()))
    }

    /// Runs the sync of a task, and returns its requests without sending them.
    fn plan(&mut self, (reconciler_index, key): Task, cx: &mut Context<'_>) -> Plan {
        let sync = self.running[reconciler_index].sync;
        let mut reconcile_cx = self.reconcile_context(reconciler_index, cx);
        sync(&mut reconcile_cx, key);
        reconcile_cx.plan
    }

    /// Queues each task in `dirty` whose sync has something to do. Called after every step.
    pub(crate) fn schedule(&mut self, cx: &mut Context<'_>) {
        if self.dirty.is_empty() {
            return;
        }
        let delivery_time = cx.now + cx.config.latency.watch;
        let mut dirty = core::mem::take(&mut self.dirty);
        let is_small = dirty.len() <= 64;
        for task in dirty.drain(..) {
            if self
                .queued
                .get(&task)
                .is_some_and(|(due, _)| *due <= delivery_time)
            {
                continue;
            }
            let plan = self.plan(task, cx);
            let is_idle =
                plan.writes.is_empty() && plan.field_updates.is_empty() && plan.discovery_change.is_none();
            self.requeue(
                task,
                if is_idle {
                    plan.requeue_at
                } else {
                    Some(delivery_time)
                },
            );
        }
        // Reuse the set only if it is small. Reuse saves allocations, but clearing a set costs time proportional to its
        // peak size.
        if is_small {
            self.dirty = dirty;
        }
    }

    pub(crate) fn is_queued(&self, controller: ControllerId, key: ObjectKey) -> bool {
        let mut running = self.running.iter().enumerate();
        running
            .any(|(index, reconciler)| reconciler.id == controller && self.queued.contains_key(&(index, key)))
    }

    fn requeue(&mut self, task: Task, due: Option<Time>) {
        if let Some(queue_key) = self.queued.swap_remove(&task) {
            self.queue.remove(&queue_key);
        }
        if let Some(due) = due {
            self.sequence += 1;
            self.queue.insert((due, self.sequence), task);
            self.queued.insert(task, (due, self.sequence));
        }
    }

    /// Plans the sync of `key` by `controller`, if that sync is due. Also returns the last known state of the synced
    /// object.
    pub(crate) fn take_due_sync(
        &mut self,
        controller: ControllerId,
        key: ObjectKey,
        cx: &mut Context<'_>,
    ) -> Option<(Actor, Plan, Option<Arc<Object>>)> {
        let task = (
            self.running
                .iter()
                .position(|reconciler| reconciler.id == controller)?,
            key,
        );
        self.queued.get(&task).filter(|(due, _)| *due <= cx.now)?;
        let plan = self.plan(task, cx);
        self.requeue(task, plan.requeue_at);
        let synced_object = self.cache.entries.get(&key).map(|entry| entry.object.clone());
        Some((self.running[task.0].actor(), plan, synced_object))
    }

    /// The queued syncs, with the earliest first.
    pub(crate) fn timers(&self) -> impl Iterator<Item = (Time, ObjectKey)> {
        self.queue.iter().map(|(&(due, _), &(_, key))| (due, key))
    }

    /// The object, or its last state if it was deleted.
    pub(crate) fn last_known(&self, key: ObjectKey) -> Option<&Object> {
        Some(&self.cache.entries.get(&key)?.object)
    }

    /// Requeues the workloads that had a new pod rejected by admission control.
    pub(crate) fn requeue_rejected_workloads(&mut self, cx: &mut Context<'_>) {
        for key in core::mem::take(&mut self.rejected_workloads).iter() {
            self.sync_again(*key, cx);
        }
    }

    /// Lets the reconcilers look at an object again, although it has not changed.
    pub(crate) fn sync_again(&mut self, key: ObjectKey, cx: &mut Context<'_>) {
        if let Some(entry) = self.cache.entries.get(&key).cloned() {
            self.store(entry, true, cx);
        }
    }

    /// Adds the changed fields and the queue to a digest. Pauses whenever `work_budget` is used up.
    pub(crate) async fn digest(
        &self,
        cluster: &Cluster,
        digester: &mut Digester,
        work_budget: &mut WorkBudget,
    ) {
        for entry in self.cache.entries.values() {
            work_budget.record_work(1).await;
            if cluster
                .contents
                .fields_json(entry.object.meta.uid)
                .unwrap_or_default()
                != entry.fields_json
            {
                digester.name(&cluster.names, entry.fields_json);
            }
        }
        for ((due, _), (reconciler_index, key)) in &self.queue {
            digester.signed(due.0);
            digester.number(self.running[*reconciler_index].id as u64);
            digester.key(cluster, key);
        }
    }
}

impl Controller for Reconcilers {
    fn on_write(&mut self, event: &WatchEvent, is_initial: bool, cx: &mut Context<'_>) {
        let object = event.object.clone();
        let mark_dirty = !is_initial || !self.is_snapshot || object.meta.is_deleting();
        let (fields_json, is_initial, is_filtered) = match self.cache.entries.get(&object.key()) {
            Some(entry) if event.change != Change::Added => {
                (Some(entry.fields_json), entry.is_initial, entry.is_filtered)
            }
            _ if is_initial => (
                cx.cluster.contents.fields_json(object.meta.uid),
                true,
                self.lacks_fields(&object, true, cx),
            ),
            _ => (
                self.inherited_fields_json(&object, cx),
                false,
                self.lacks_fields(&object, false, cx),
            ),
        };
        let deleted_at = (event.change == Change::Deleted).then_some(cx.now);
        if deleted_at.is_some() {
            self.pod_start_times.swap_remove(&object.meta.uid);
        }
        self.store(
            Entry {
                object,
                fields_json: fields_json.unwrap_or_default(),
                is_initial,
                is_filtered,
                deleted_at,
                tasks: List::EMPTY,
            },
            mark_dirty,
            cx,
        );
    }

    fn actions(&self, now: Time, limit: usize) -> Vec<Action> {
        let due_tasks = self
            .queue
            .iter()
            .take(limit)
            .take_while(|((due, _), _)| *due <= now);
        due_tasks
            .map(|(_, &(reconciler_index, key))| Action::Sync {
                controller: self.running[reconciler_index].id,
                key,
            })
            .collect()
    }

    fn deadline(&self, now: Time) -> Option<(Time, DueReason)> {
        let ((due, _), _) = self.queue.range((now, u64::MAX)..).next()?;
        // A queued sync is reported like the timer of an agent: a timer-driven actor such as a kubelet.
        Some((*due, DueReason::Agent))
    }

    fn is_quiescent(&self, _: Time, _: &dyn Fn(&Item) -> bool) -> bool {
        self.queue.is_empty()
    }
}
