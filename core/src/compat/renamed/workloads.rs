//! Former names of items in [`crate::workloads`].

use crate::model::{Response, Verb, WorkerId};
use crate::object::{ApiError, KindId, Name, Object};
use crate::workloads::history::{HistoryCall, HistoryContext};
use crate::workloads::replica_set::ReplicaSetController;
use crate::workloads::{Collection, Pending, SyncContext, WorkloadCache, WorkloadContext, Workloads};
use alloc::sync::Arc;

pub(crate) mod root {
    use crate::object::{KindId, Name, Stale, Time};
    use crate::workloads::{ConsistencyStore, WorkloadContext, Workloads, age_bucket};

    #[doc(hidden)]
    #[deprecated(note = "renamed to `WorkloadEffectKind`")]
    pub use crate::model::WorkloadEffectKind as WorkloadWhat;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ControlleeExpectations`")]
    pub type Expected = crate::workloads::ControlleeExpectations;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ExpectationsCheck`")]
    pub use crate::model::ExpectationsCheck as Verdict;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ResponseBatch`")]
    pub type Answered = crate::workloads::ResponseBatch;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncOutput`")]
    pub type Run<A> = crate::workloads::SyncOutput<A>;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncContext`")]
    pub type Script<'a, A> = crate::workloads::SyncContext<'a, A>;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `WriteRecord`")]
    pub type Written = crate::workloads::WriteRecord;

    impl ConsistencyStore {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `ensure_ready`")]
        pub fn ready(
            &mut self,
            owner: Name,
            last_seen_version: impl Fn(KindId) -> Option<u64>,
        ) -> Result<(), Stale> {
            self.ensure_ready(owner, last_seen_version)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `record_write`")]
        pub fn wrote(&mut self, owner: Name, uid: Name, kind: KindId, version: u64) {
            self.record_write(owner, uid, kind, version)
        }
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `age_bucket`")]
    pub fn bucket(now: Time, timestamp: Time) -> i32 {
        age_bucket(now, timestamp)
    }

    impl Workloads {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `enqueue_due_keys`")]
        pub fn advance(&mut self, cx: &mut WorkloadContext<'_>) {
            self.enqueue_due_keys(cx)
        }
    }
}

pub(crate) mod replica_set {
    use crate::model::Cluster;
    use crate::object::{Name, Object, SyncError, Time};
    use crate::workloads::Payload;
    use crate::workloads::replica_set::{ControllerEvent, ReplicaSetController};
    use alloc::vec::Vec;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ControllerEvent`")]
    pub use crate::workloads::replica_set::ControllerEvent as Told;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncAction`")]
    pub use crate::workloads::replica_set::SyncAction as Deed;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncInput`")]
    pub type View = crate::workloads::replica_set::SyncInput;

    impl ReplicaSetController {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `replica_set_deleted`")]
        pub fn set_deleted(&mut self, cluster: &mut Cluster, payload: &Payload) -> Vec<ControllerEvent> {
            self.replica_set_deleted(cluster, payload)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `replica_set_updated`")]
        pub fn set_updated(
            &mut self,
            cluster: &mut Cluster,
            old: &Object,
            new: &Object,
        ) -> Vec<ControllerEvent> {
            self.replica_set_updated(cluster, old, new)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `replica_set_added`")]
        pub fn set_added(&mut self, cluster: &mut Cluster, set: &Object) -> Vec<ControllerEvent> {
            self.replica_set_added(cluster, set)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `finish_sync`")]
        pub fn settle(
            &mut self,
            worker: u32,
            key: Name,
            error: Option<SyncError>,
            now: Time,
        ) -> Vec<ControllerEvent> {
            self.finish_sync(worker, key, error, now)
        }
    }
}

pub(crate) mod deployment {
    use crate::model::Cluster;
    use crate::object::{Name, Object, SyncError, Time};
    use crate::workloads::deployment::{ControllerEvent, DeploymentController};
    use crate::workloads::{Payload, WorkloadCache};
    use alloc::sync::Arc;
    use alloc::vec::Vec;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ControllerEvent`")]
    pub use crate::workloads::deployment::ControllerEvent as Told;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncAction`")]
    pub use crate::workloads::deployment::SyncAction as Deed;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncInput`")]
    pub type View = crate::workloads::deployment::SyncInput;

    impl DeploymentController {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `replica_set_deleted`")]
        pub fn set_deleted(
            &mut self,
            cluster: &mut Cluster,
            cache: &WorkloadCache,
            payload: &Payload,
        ) -> Vec<ControllerEvent> {
            self.replica_set_deleted(cluster, cache, payload)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `replica_set_updated`")]
        pub fn set_updated(
            &mut self,
            cluster: &mut Cluster,
            cache: &WorkloadCache,
            old: &Arc<Object>,
            new: &Arc<Object>,
        ) -> Vec<ControllerEvent> {
            self.replica_set_updated(cluster, cache, old, new)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `replica_set_added`")]
        pub fn set_added(
            &mut self,
            cluster: &mut Cluster,
            cache: &WorkloadCache,
            set: &Arc<Object>,
        ) -> Vec<ControllerEvent> {
            self.replica_set_added(cluster, cache, set)
        }

        #[doc(hidden)]
        #[deprecated(note = "renamed to `finish_sync`")]
        pub fn settle(
            &mut self,
            worker: u32,
            key: Name,
            error: Option<SyncError>,
            now: Time,
        ) -> Vec<ControllerEvent> {
            self.finish_sync(worker, key, error, now)
        }
    }
}

pub(crate) mod history {
    use crate::object::{Name, SyncError, Time};
    use crate::workloads::history::{
        ControllerEvent, DaemonSetHistory, HistoryContext, HistoryController, HistoryError, LabelledPod,
        Parent, Revision, SelectedRevisions, completed_revision_names, construct_history, list_revisions,
        select_revisions,
    };
    use alloc::vec::Vec;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ControllerEvent`")]
    pub use crate::workloads::history::ControllerEvent as Told;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncAction`")]
    pub use crate::workloads::history::SyncAction as Deed;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `HistoryResponse`")]
    pub use crate::workloads::history::HistoryResponse as Answer;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `FailureReason`")]
    pub use crate::workloads::history::FailureReason as Refusal;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `HistoryContext`")]
    pub type Calls<'a> = crate::workloads::history::HistoryContext<'a>;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SelectedRevisions`")]
    pub type Chosen = crate::workloads::history::SelectedRevisions;

    impl HistoryController {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `finish_sync`")]
        pub fn settle(
            &mut self,
            worker: u32,
            key: Name,
            error: Option<SyncError>,
            now: Time,
        ) -> ControllerEvent {
            self.finish_sync(worker, key, error, now)
        }
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `select_revisions`")]
    pub fn choose(
        set: &Parent,
        revisions: &[Revision],
        compares_with_defaults: bool,
        cx: &mut HistoryContext<'_>,
    ) -> Result<SelectedRevisions, HistoryError> {
        select_revisions(set, revisions, compares_with_defaults, cx)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `completed_revision_names`")]
    pub fn next_status(selection: &SelectedRevisions) -> (&str, &str) {
        completed_revision_names(selection)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `list_revisions`")]
    pub fn list(parent: &Parent, cached_revisions: &[Revision]) -> Vec<Revision> {
        list_revisions(parent, cached_revisions)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `construct_history`")]
    pub fn construct(
        parent: &Parent,
        cached_revisions: &[Revision],
        pods: &[LabelledPod],
        cx: &mut HistoryContext<'_>,
    ) -> Result<DaemonSetHistory, HistoryError> {
        construct_history(parent, cached_revisions, pods, cx)
    }
}

impl<'a, A> SyncContext<'a, A> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `emit`")]
    pub fn does(&mut self, action: A) {
        self.emit(action);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `intern`")]
    pub fn name(&mut self, text: &str) -> Name {
        self.intern(text)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `call_for_object`")]
    pub fn ask(
        &mut self,
        kind: KindId,
        namespace: Name,
        name: Name,
        build: impl FnOnce() -> Verb,
    ) -> Result<Result<Arc<Object>, ApiError>, Pending> {
        self.call_for_object(kind, namespace, name, build)
    }
}

impl HistoryContext<'_> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `pending_call`")]
    pub fn wanted(self) -> Option<HistoryCall> {
        self.pending_call()
    }
}

impl Collection {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `last_seen_version`")]
    pub fn seen(&self) -> u64 {
        self.last_seen_version()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `set_last_seen_version`")]
    pub fn saw(&mut self, version: u64) {
        self.set_last_seen_version(version);
    }
}

impl WorkloadCache {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `last_seen_version`")]
    pub fn seen(&self, kind: KindId, pods: KindId, replica_sets: KindId) -> Option<u64> {
        self.last_seen_version(kind, pods, replica_sets)
    }
}

impl ReplicaSetController {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_first_in_batch`")]
    pub fn begins_round(&self, worker: u32) -> bool {
        self.is_first_in_batch(worker)
    }
}

impl Workloads {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `set_last_seen_version`")]
    pub fn saw(&mut self, kind: KindId, version: u64) {
        self.set_last_seen_version(kind, version);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_first_in_batch`")]
    pub fn begins_round(&self, worker: WorkerId) -> bool {
        self.is_first_in_batch(worker)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `respond`")]
    pub fn answer(&mut self, worker: WorkerId, response: &Response, cx: &mut WorkloadContext<'_>) {
        self.respond(worker, response, cx);
    }
}
