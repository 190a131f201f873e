//! Former names of items in [`crate::workloads`].

use crate::model::{Response, Verb, WorkerId};
use crate::object::{ApiError, KindId, Name, Object};
use crate::workloads::history::{HistoryCall, HistoryContext};
use crate::workloads::replica_set::ReplicaSetController;
use crate::workloads::{Collection, Pending, SyncContext, WorkloadCache, WorkloadContext, Workloads};
use alloc::sync::Arc;

pub(crate) mod root {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `WorkloadEffectKind`")]
    pub use crate::model::WorkloadEffectKind as WorkloadWhat;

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
}

pub(crate) mod replica_set {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `ControllerEvent`")]
    pub use crate::workloads::replica_set::ControllerEvent as Told;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncAction`")]
    pub use crate::workloads::replica_set::SyncAction as Deed;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncInput`")]
    pub type View = crate::workloads::replica_set::SyncInput;
}

pub(crate) mod deployment {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `ControllerEvent`")]
    pub use crate::workloads::deployment::ControllerEvent as Told;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncAction`")]
    pub use crate::workloads::deployment::SyncAction as Deed;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `SyncInput`")]
    pub type View = crate::workloads::deployment::SyncInput;
}

pub(crate) mod history {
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
