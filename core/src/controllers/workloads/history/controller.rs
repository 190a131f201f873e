use super::call::{HistoryCall, HistoryContext, HistoryResponse};
use super::convert::{self, SourceObjects};
use super::sync::{SyncInput, sync_daemon_set, sync_stateful_set, to_sync_error};
use crate::controllers::workloads::key::intern;
use crate::controllers::workloads::sync_queue::SyncQueue;
use crate::controllers::workloads::{Collection, WorkloadCache, controller_of, key_of, split_key};
use crate::informer::Delivery;
use crate::model::{Change, Cluster, Digester, Request, Response};
use crate::object::{
    ApiError, Duration, Facts, KindId, Name, Names, Object, OwnerReference, SyncError, Time,
};
use crate::queue::{QueueConfig, WorkQueue};
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Selects the StatefulSet or DaemonSet controller, and its version-dependent behaviour.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct HistoryConfig {
    /// The kind StatefulSet or DaemonSet.
    pub sets: KindId,
    /// The kind ControllerRevision.
    pub revisions: KindId,
    pub pods: KindId,
    /// `true` for the DaemonSet controller, `false` for the StatefulSet controller.
    pub is_daemon: bool,
    /// The `StatefulSetSemanticRevisionComparison` feature gate: whether the latest revision is also reused if it
    /// equals the template once the API server's defaults are applied to the revision.
    pub by_meaning: bool,
}

/// An action of an event handler or a worker, reported to the caller for tracing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ControllerEvent {
    /// A key was added to the queue.
    Added(Name),
    /// A sync failed. Holds the key, the error, the delay until the retry, and the key's failure count.
    Failed(Name, SyncError, Duration, u32),
    /// A key's failure count was reset.
    Forgot(Name),
    /// A side effect of syncing the StatefulSet or DaemonSet with this key.
    Did(Name, SyncAction),
}

/// A side effect of a sync other than an API request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyncAction {
    /// Reports the revision that was found or created for the current template.
    Chooses {
        name: Name,
        /// The `revision` field.
        number: i64,
    },
    /// Ends the sync, with an error if it failed.
    Ends(Option<SyncError>),
}

/// The part of the StatefulSet or DaemonSet controller that manages ControllerRevisions. It adopts, creates, renumbers
/// and deletes them, and updates the related status fields. It does not create pods.
#[derive(Clone, Debug)]
pub(crate) struct HistoryController {
    pub config: HistoryConfig,
    syncs: SyncQueue<SyncState>,
}

#[derive(Clone, Debug, Default)]
struct SyncState {
    /// `None` if there is nothing to do for the key.
    input: Option<SyncInput>,
    responses: Vec<HistoryResponse>,
    /// The full API error, if any, for each of `responses`.
    api_errors: Vec<Option<ApiError>>,
    /// The call from which the current request was built.
    pending_call: Option<HistoryCall>,
    /// Whether an earlier run emitted [`SyncAction::Chooses`].
    revision_reported: bool,
}

impl HistoryController {
    pub(crate) fn new(config: HistoryConfig, queue_config: QueueConfig) -> Self {
        HistoryController {
            config,
            syncs: SyncQueue::new(queue_config),
        }
    }

    /// The work queue of `namespace/name` keys.
    pub(crate) fn queue(&self) -> &WorkQueue<Name> {
        &self.syncs.queue
    }

    /// The work queue, so that the caller can add delayed keys when they are due.
    pub(crate) fn queue_mut(&mut self) -> &mut WorkQueue<Name> {
        &mut self.syncs.queue
    }

    /// The worker's next request.
    pub(crate) fn request(&self, worker: u32) -> Option<&Request> {
        self.syncs.request(worker)
    }

    /// Adds the in-flight syncs to a digest.
    pub(crate) fn digest_attempts(&self, names: &Names, digester: &mut Digester) {
        self.syncs.digest_in_flight(names, digester, |sync, digester| {
            digester.number(sync.state.responses.len() as u64);
        });
    }

    /// The cached StatefulSets or DaemonSets.
    fn parent_cache<'c>(&self, cache: &'c WorkloadCache) -> &'c Collection {
        if self.config.is_daemon {
            &cache.daemon_sets
        } else {
            &cache.stateful_sets
        }
    }

    /// Takes the head of the queue and starts syncing it. Returns `None` if the queue is empty.
    pub(crate) fn take(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        worker: u32,
    ) -> Option<Vec<ControllerEvent>> {
        let key = self.syncs.queue.take()?;
        let state = SyncState {
            input: self.read_input(cluster, cache, key),
            ..SyncState::default()
        };
        self.syncs.start(worker, key, state);
        Some(self.run(cluster, worker))
    }

    /// Delivers the response to the worker's request and resumes the sync.
    pub(crate) fn respond(
        &mut self,
        cluster: &mut Cluster,
        worker: u32,
        response: &Response,
    ) -> Vec<ControllerEvent> {
        let Some(sync) = self.syncs.in_flight.get_mut(&worker) else {
            return Vec::new();
        };
        let state = &mut sync.state;
        let call_and_request = state.pending_call.take().zip(sync.requests.pop());
        if let (Some((call, request)), Some(input)) = (call_and_request, &mut state.input) {
            let target = request.target;
            let name = match &call {
                HistoryCall::Create(revision) => intern(cluster, &revision.name),
                _ => target.name,
            };
            state.api_errors.push(ApiError::from_response(
                response,
                target.kind,
                target.namespace,
                name,
            ));
            let response = convert::to_history_response(cluster, &call, response, &mut input.objects);
            state.responses.push(response);
        }
        self.run(cluster, worker)
    }

    /// Completes the worker's sync: requeues the key with rate limiting after an error, and otherwise forgets it.
    pub(crate) fn finish_sync(
        &mut self,
        worker: u32,
        key: Name,
        error: Option<SyncError>,
        now: Time,
    ) -> ControllerEvent {
        let Some(error) = error else {
            self.syncs.forget(worker, key);
            return ControllerEvent::Forgot(key);
        };
        let retry = self.syncs.retry(worker, key, now);
        ControllerEvent::Failed(key, error, retry.delay, retry.failures)
    }

    fn run(&mut self, cluster: &mut Cluster, worker: u32) -> Vec<ControllerEvent> {
        let Some(sync) = self.syncs.in_flight.get_mut(&worker) else {
            return Vec::new();
        };
        let state = &mut sync.state;
        let key = sync.key;
        let Some(input) = &state.input else {
            return [ControllerEvent::Did(key, SyncAction::Ends(None))].into();
        };
        let mut cx = HistoryContext::new(&state.responses);
        let mut selected_revision = None;
        let result = if self.config.is_daemon {
            sync_daemon_set(input, &mut cx, &mut selected_revision)
        } else {
            sync_stateful_set(input, self.config.by_meaning, &mut cx, &mut selected_revision)
        };
        let pending_call = cx.pending_call();
        let mut events = Vec::new();
        if let (Some(selected_revision), false) = (selected_revision, state.revision_reported) {
            state.revision_reported = true;
            let name = intern(cluster, &selected_revision.name);
            let number = selected_revision.number;
            events.push(ControllerEvent::Did(key, SyncAction::Chooses { name, number }));
        }
        if let Some(call) = pending_call {
            sync.requests = [convert::to_request(cluster, self.config, &call, &input.objects)].into();
            state.pending_call = Some(call);
            return events;
        }
        let error = result
            .err()
            .map(|error| to_sync_error(&state.api_errors, &input.objects, error));
        events.push(ControllerEvent::Did(key, SyncAction::Ends(error)));
        events
    }

    /// Returns `None` if there is nothing to do for this key.
    fn read_input(&self, cluster: &mut Cluster, cache: &WorkloadCache, key: Name) -> Option<SyncInput> {
        let (namespace, name) = split_key(cluster, key)?;
        let workload = self.parent_cache(cache).get(namespace, name)?.clone();
        // `RevisedSet` holds the fields of a StatefulSet or DaemonSet.
        let Facts::RevisedSet(facts) = &workload.facts else {
            return None;
        };
        let selector = &facts.spec.selector;
        let is_deleted_daemon_set = self.config.is_daemon && workload.meta.is_deleting();
        if is_deleted_daemon_set || selector.is_empty() || selector.invalid_expression().is_some() {
            return None;
        }
        let parent = convert::to_parent(cluster, &workload, facts);
        // The sync matches revisions only by `matchLabels`, so drop the revisions that `matchExpressions` exclude.
        let is_excluded = |object: &Object| {
            selector
                .labels
                .iter()
                .all(|pair| object.meta.labels.contains(pair))
                && !selector.matches(&object.meta.labels)
        };
        let revisions = cache.revisions.in_namespace(namespace);
        let revisions = revisions.filter(|revision| !is_excluded(revision));
        let revisions = revisions.map(|revision| convert::to_revision(cluster, revision));
        let revisions = revisions.collect();
        let pods: Vec<&Arc<Object>> = cache
            .pods
            .controlled_by(workload.meta.uid)
            .filter(|pod| pod.meta.namespace == namespace && selector.matches(&pod.meta.labels))
            .collect();
        let text = |name: Name| String::from(cluster.names.text(name));
        let status = facts.status;
        Some(SyncInput {
            parent,
            revisions,
            all_pods_ready: i32::try_from(pods.len()) == Ok(facts.spec.replicas)
                && pods
                    .iter()
                    .all(|pod| convert::is_ready(cluster, pod) && !pod.meta.is_deleting()),
            pods: pods
                .iter()
                .map(|pod| convert::to_labelled_pod(cluster, pod))
                .collect(),
            uses_on_delete_strategy: facts.spec.on_delete,
            status: (
                text(status.current_revision),
                text(status.update_revision),
                status.collision_count,
            ),
            is_generation_observed: status.observed_generation == workload.meta.generation,
            objects: SourceObjects::new(&workload, cache.revisions.in_namespace(namespace)),
        })
    }

    /// Handles an informer event that has already been applied to `cache`.
    pub(crate) fn observe(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        event: &Delivery,
    ) -> Vec<ControllerEvent> {
        let (object, kind) = (&event.object, event.object.kind);
        let mut keys = Vec::new();
        if kind == self.config.sets {
            keys.push((object.meta.namespace, object.meta.name));
        } else if kind == self.config.pods || (kind == self.config.revisions && self.config.is_daemon) {
            // Only the DaemonSet controller watches revisions.
            let resolve_owner =
                |reference: &OwnerReference| self.resolve_controller_ref(cluster, cache, object, reference);
            let old = event.old.as_ref();
            let (old_owner, new_owner) = (old.and_then(|old| controller_of(old)), controller_of(object));
            if old_owner != new_owner {
                keys.extend(old_owner.and_then(resolve_owner));
            }
            keys.extend(new_owner.and_then(resolve_owner));
            let is_deleted = event.change == Change::Deleted || object.meta.is_deleting();
            let labels_or_owner_changed =
                old.is_none_or(|old| old_owner != new_owner || old.meta.labels != object.meta.labels);
            if kind == self.config.revisions && new_owner.is_none() && !is_deleted && labels_or_owner_changed
            {
                let workloads = self.parent_cache(cache).in_namespace(object.meta.namespace);
                let matching_workloads = workloads.filter(|workload| match &workload.facts {
                    Facts::RevisedSet(facts) => {
                        let selector = &facts.spec.selector;
                        !selector.is_empty() && selector.matches(&object.meta.labels)
                    }
                    _ => false,
                });
                keys.extend(matching_workloads.map(|workload| (workload.meta.namespace, workload.meta.name)));
            }
        }
        let mut events = Vec::new();
        for (namespace, name) in keys {
            let key = key_of(cluster, namespace, name);
            self.syncs.queue.add(key);
            events.push(ControllerEvent::Added(key));
        }
        events
    }

    /// Returns the namespace and name of the cached StatefulSet or DaemonSet that `reference` points to.
    fn resolve_controller_ref(
        &self,
        cluster: &Cluster,
        cache: &WorkloadCache,
        object: &Object,
        reference: &OwnerReference,
    ) -> Option<(Name, Name)> {
        if reference.kind != cluster.kinds.get(self.config.sets).kind {
            return None;
        }
        let workload = self
            .parent_cache(cache)
            .get(object.meta.namespace, reference.name)?;
        (workload.meta.uid == reference.uid).then_some((workload.meta.namespace, workload.meta.name))
    }
}
