use super::call::{HistoryCall, HistoryContext, HistoryError, HistoryResponse};
use super::convert::{self, KnownObjects};
use super::revision::{LabelledPod, Parent, Revision};
use super::stateful_set::{SelectedRevisions, adopt_orphans, choose, list, next_status, truncate};
use super::{clean_up, construct};
use crate::informer::Delivery;
use crate::model::{Change, Cluster, Request, Response};
use crate::object::{ApiError, Duration, Facts, KindId, Name, Object, OwnerReference, SyncError};
use crate::queue::{QueueConfig, WorkQueue};
use crate::sorted::SortedMap;
use crate::workloads::{Collection, WorkloadCache, controller_of, key_of, split_key};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Selects the StatefulSet or DaemonSet controller, and its version-dependent behaviour.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HistoryConfig {
    /// The kind StatefulSet or DaemonSet.
    pub sets: KindId,
    /// The kind ControllerRevision.
    pub revisions: KindId,
    pub pods: KindId,
    /// Whether this is the DaemonSet controller.
    pub is_daemon: bool,
    /// The `StatefulSetSemanticRevisionComparison` feature gate: whether the latest revision is also compared with the
    /// template after defaulting.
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
pub struct HistoryController {
    pub config: HistoryConfig,
    queue: WorkQueue<Name>,
    attempts: SortedMap<u32, Attempt>,
}

/// A sync under way.
#[derive(Clone, Debug)]
struct Attempt {
    key: Name,
    input: Option<SyncInput>,
    responses: Vec<HistoryResponse>,
    errors: Vec<Option<ApiError>>,
    asked: Option<HistoryCall>,
    wanted: Option<Request>,
    /// The choice was told.
    events: bool,
}

/// The cache contents that a sync captures when it starts.
#[derive(Clone, Debug)]
struct SyncInput {
    objects: KnownObjects,
    parent: Parent,
    revisions: Vec<Revision>,
    pods: Vec<LabelledPod>,
    all_ready: bool,
    on_delete: bool,
    /// `currentRevision`, `updateRevision` and `collisionCount`.
    status: (String, String, Option<i32>),
    /// Whether `status.observedGeneration` is up to date.
    observed: bool,
}

impl HistoryController {
    pub fn new(config: HistoryConfig, queue: QueueConfig) -> Self {
        HistoryController {
            config,
            queue: WorkQueue::new(queue),
            attempts: SortedMap::new(),
        }
    }

    /// The work queue of `namespace/name` keys.
    pub fn queue(&self) -> &WorkQueue<Name> {
        &self.queue
    }

    /// The work queue, so that the caller can add delayed keys when they are due.
    pub fn queue_mut(&mut self) -> &mut WorkQueue<Name> {
        &mut self.queue
    }

    /// The worker's next request.
    pub fn request(&self, worker: u32) -> Option<&Request> {
        self.attempts.get(&worker)?.wanted.as_ref()
    }

    /// Adds the in-flight syncs to a digest.
    pub fn digest_attempts(&self, names: &crate::object::Names, digester: &mut crate::model::Digester) {
        for (&worker, attempt) in &self.attempts {
            digester.number(u64::from(worker));
            digester.name(names, attempt.key);
            digester.number(attempt.responses.len() as u64);
        }
    }

    fn sets<'c>(&self, cache: &'c WorkloadCache) -> &'c Collection {
        if self.config.is_daemon {
            &cache.daemon_sets
        } else {
            &cache.stateful_sets
        }
    }

    /// Takes the head of the queue and starts syncing it. Returns `None` if the queue is empty.
    pub fn take(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        worker: u32,
    ) -> Option<Vec<ControllerEvent>> {
        let key = self.queue.take()?;
        let input = self.read_input(cluster, cache, key);
        self.attempts.insert(
            worker,
            Attempt {
                key,
                input,
                responses: Vec::new(),
                errors: Vec::new(),
                asked: None,
                wanted: None,
                events: false,
            },
        );
        Some(self.run(cluster, worker))
    }

    /// Delivers the response to the worker's request and resumes the sync.
    pub fn respond(
        &mut self,
        cluster: &mut Cluster,
        worker: u32,
        response: &Response,
    ) -> Vec<ControllerEvent> {
        let Some(attempt) = self.attempts.get_mut(&worker) else {
            return Vec::new();
        };
        let asked = attempt.asked.take().zip(attempt.wanted.take());
        if let (Some((call, request)), Some(input)) = (asked, &mut attempt.input) {
            let target = request.target;
            let name = match &call {
                HistoryCall::Create(revision) => crate::workloads::key::intern(cluster, &revision.name),
                _ => target.name,
            };
            attempt
                .errors
                .push(ApiError::of(response, target.kind, target.namespace, name));
            let answer = convert::response(cluster, &call, response, &mut input.objects);
            attempt.responses.push(answer);
        }
        self.run(cluster, worker)
    }

    /// Completes the worker's sync: requeues the key with rate limiting after an error, and otherwise forgets it.
    pub fn settle(
        &mut self,
        worker: u32,
        key: Name,
        error: Option<SyncError>,
        now: crate::object::Time,
    ) -> ControllerEvent {
        self.attempts.remove(&worker);
        let events = match error {
            Some(error) => {
                let limited = self.queue.add_rate_limited(key, now);
                ControllerEvent::Failed(key, error, limited.delay, limited.failures)
            }
            None => {
                self.queue.forget(key);
                ControllerEvent::Forgot(key)
            }
        };
        self.queue.done(key);
        events
    }

    fn run(&mut self, cluster: &mut Cluster, worker: u32) -> Vec<ControllerEvent> {
        let Some(attempt) = self.attempts.get_mut(&worker) else {
            return Vec::new();
        };
        let key = attempt.key;
        let Some(input) = &attempt.input else {
            return [ControllerEvent::Did(key, SyncAction::Ends(None))].into();
        };
        let mut cx = HistoryContext::new(&attempt.responses);
        let mut chosen = None;
        let outcome = if self.config.is_daemon {
            daemon_set(input, &mut cx, &mut chosen)
        } else {
            stateful_set(input, self.config.by_meaning, &mut cx, &mut chosen)
        };
        let wanted = cx.pending_call();
        let mut events = Vec::new();
        if let (Some(chosen), false) = (chosen, attempt.events) {
            attempt.events = true;
            let name = crate::workloads::key::intern(cluster, &chosen.name);
            let number = chosen.number;
            events.push(ControllerEvent::Did(key, SyncAction::Chooses { name, number }));
        }
        if let Some(call) = wanted {
            attempt.wanted = Some(convert::request(cluster, self.config, &call, &input.objects));
            attempt.asked = Some(call);
            return events;
        }
        let error = outcome
            .err()
            .map(|error| sync_error(&attempt.errors, &input.objects, error));
        events.push(ControllerEvent::Did(key, SyncAction::Ends(error)));
        events
    }

    /// Returns `None` if there is nothing to do for this key.
    fn read_input(&self, cluster: &mut Cluster, cache: &WorkloadCache, key: Name) -> Option<SyncInput> {
        let (namespace, name) = split_key(cluster, key)?;
        let set = self.sets(cache).get(namespace, name)?.clone();
        let Facts::RevisedSet(facts) = &set.facts else {
            return None;
        };
        let selector = &facts.spec.selector;
        let is_deleted_daemon_set = self.config.is_daemon && set.meta.is_deleting();
        if is_deleted_daemon_set || selector.is_empty() || selector.invalid().is_some() {
            return None;
        }
        let parent = convert::parent(cluster, &set, facts);
        // The revision logic checks only `matchLabels`, so drop the revisions that `matchExpressions` exclude.
        let excluded = |object: &Object| {
            selector
                .labels
                .iter()
                .all(|pair| object.meta.labels.contains(pair))
                && !selector.matches(&object.meta.labels)
        };
        let revisions = cache.revisions.in_namespace(namespace);
        let revisions = revisions.filter(|revision| !excluded(revision));
        let revisions = revisions.filter_map(|revision| convert::revision(cluster, revision));
        let revisions = revisions.collect();
        let pods: Vec<&Arc<Object>> = cache
            .pods
            .controlled_by(set.meta.uid)
            .filter(|pod| pod.meta.namespace == namespace && selector.matches(&pod.meta.labels))
            .collect();
        let text = |name: Name| String::from(cluster.names.text(name));
        let status = facts.status;
        Some(SyncInput {
            parent,
            revisions,
            all_ready: pods.iter().all(|pod| convert::is_ready(cluster, pod)),
            pods: pods.iter().map(|pod| convert::pod(cluster, pod)).collect(),
            on_delete: facts.spec.on_delete,
            status: (
                text(status.current_revision),
                text(status.update_revision),
                status.collision_count,
            ),
            observed: status.observed_generation == set.meta.generation,
            objects: KnownObjects::new(&set, cache.revisions.in_namespace(namespace)),
        })
    }

    /// Handles an informer event that has already been applied to `cache`.
    pub fn observe(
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
            let owner = |reference: &OwnerReference| self.resolve(cluster, cache, object, reference);
            let old = event.old.as_ref();
            let (old_owner, new_owner) = (old.and_then(|old| controller_of(old)), controller_of(object));
            if old_owner != new_owner {
                keys.extend(old_owner.and_then(owner));
            }
            keys.extend(new_owner.and_then(owner));
            let gone = event.change == Change::Deleted || object.meta.is_deleting();
            let relabelled =
                old.is_none_or(|old| old_owner != new_owner || old.meta.labels != object.meta.labels);
            if kind == self.config.revisions && new_owner.is_none() && !gone && relabelled {
                let selecting = self.sets(cache).in_namespace(object.meta.namespace);
                let selecting = selecting.filter(|set| match &set.facts {
                    Facts::RevisedSet(facts) => {
                        let selector = &facts.spec.selector;
                        !selector.is_empty() && selector.matches(&object.meta.labels)
                    }
                    _ => false,
                });
                keys.extend(selecting.map(|set| (set.meta.namespace, set.meta.name)));
            }
        }
        let mut events = Vec::new();
        for (namespace, name) in keys {
            let key = key_of(cluster, namespace, name);
            self.queue.add(key);
            events.push(ControllerEvent::Added(key));
        }
        events
    }

    /// Returns the namespace and name of the cached set that `reference` points to.
    fn resolve(
        &self,
        cluster: &Cluster,
        cache: &WorkloadCache,
        object: &Object,
        reference: &OwnerReference,
    ) -> Option<(Name, Name)> {
        if reference.kind != cluster.kinds.get(self.config.sets).kind {
            return None;
        }
        let set = self.sets(cache).get(object.meta.namespace, reference.name)?;
        (set.meta.uid == reference.uid).then_some((set.meta.namespace, set.meta.name))
    }
}

/// Syncs a StatefulSet's revisions (HS-22 to HS-26). The status is written before the history is truncated.
fn stateful_set(
    input: &SyncInput,
    semantic_comparison: bool,
    cx: &mut HistoryContext<'_>,
    selected: &mut Option<Revision>,
) -> Result<(), HistoryError> {
    let parent = &input.parent;
    let revisions = list(parent, &input.revisions);
    adopt_orphans(parent, &revisions, cx)?;
    let mut chosen = choose(parent, &revisions, semantic_comparison, cx);
    if let Err(HistoryError::Pending) = chosen {
        return Err(HistoryError::Pending);
    }
    if let Ok(choice) = &chosen {
        *selected = Some(choice.update.clone());
        match write_status(input, choice, cx) {
            Err(HistoryError::Pending) => return Err(HistoryError::Pending),
            Err(error) => chosen = Err(error),
            Ok(()) => {}
        }
    }
    let truncated = truncate(parent, &revisions, chosen.as_ref().ok(), &input.pods, cx);
    chosen.map(drop).and(truncated)
}

fn write_status(
    input: &SyncInput,
    chosen: &SelectedRevisions,
    cx: &mut HistoryContext<'_>,
) -> Result<(), HistoryError> {
    let is_updated = |pod: &LabelledPod| pod.hash.as_ref() == Some(&chosen.update.name);
    let is_complete = !input.on_delete && input.all_ready && input.pods.iter().all(is_updated);
    let (current, update) = if is_complete {
        next_status(chosen)
    } else {
        (chosen.current.name.as_str(), chosen.update.name.as_str())
    };
    let count = chosen.collision_count;
    let (stored_current, stored_update, stored_count) = &input.status;
    if input.observed && stored_current == current && stored_update == update && *stored_count == Some(count)
    {
        return Ok(());
    }
    let (current, update) = (String::from(current), String::from(update));
    cx.call(|| HistoryCall::WriteStatus {
        current,
        update,
        count,
    })
    .map(drop)
}

/// Syncs a DaemonSet's revisions (HS-13 to HS-16a).
fn daemon_set(
    input: &SyncInput,
    cx: &mut HistoryContext<'_>,
    selected: &mut Option<Revision>,
) -> Result<(), HistoryError> {
    let history = construct(&input.parent, &input.revisions, &input.pods, cx)?;
    *selected = Some(history.current);
    clean_up(&input.parent, &history.old, &input.pods, cx)
}

fn sync_error(api_errors: &[Option<ApiError>], objects: &KnownObjects, error: HistoryError) -> SyncError {
    use super::CannotAdopt as Cause;
    use crate::object::CannotAdopt;
    let api_error = |call: usize| api_errors.get(call).cloned().flatten();
    let set = &objects.set;
    let meta = &set.meta;
    match error {
        HistoryError::Refused { call, .. } => match api_error(call) {
            Some(error) => error.into(),
            None => SyncError::RevisionNameMissing,
        },
        HistoryError::Pending | HistoryError::NameMissing => SyncError::RevisionNameMissing,
        HistoryError::StaleCount => SyncError::StaleCollisionCount(meta.name),
        HistoryError::Claim(errors) => {
            let errors = errors.into_iter();
            SyncError::Claim(
                errors
                    .map(|error| sync_error(api_errors, objects, error))
                    .collect(),
            )
        }
        HistoryError::CannotAdopt(cause) => {
            let live = objects.live.as_ref();
            let at = live.and_then(|live| live.meta.deletion_timestamp);
            let cause = match cause {
                Cause::JustDeleted(_) => CannotAdopt::JustDeleted {
                    namespace: meta.namespace,
                    name: meta.name,
                    at: at.unwrap_or_default(),
                },
                Cause::Gone { .. } => CannotAdopt::Gone {
                    kind: set.kind,
                    namespace: meta.namespace,
                    name: meta.name,
                    got: live.map_or(Name::EMPTY, |live| live.meta.uid),
                    wanted: meta.uid,
                },
                Cause::Get(call) => match api_error(call) {
                    Some(error) => CannotAdopt::Get(error),
                    None => return SyncError::RevisionNameMissing,
                },
            };
            SyncError::CannotAdoptRevisions(Box::new(cause))
        }
    }
}
