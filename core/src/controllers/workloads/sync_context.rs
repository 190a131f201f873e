use super::key::intern;
use crate::model::{Cluster, Request, Response, Target, Verb};
use crate::object::{ApiError, KindId, Name, Object, SyncError, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The responses to one batch of concurrent requests.
#[derive(Clone, Debug)]
pub struct ResponseBatch {
    /// The responses, in request order.
    pub responses: Vec<Response>,
    /// When the last response arrived.
    pub at: Time,
}

/// The sync is waiting for responses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pending;

/// Why a step of a sync stopped early.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Stop {
    /// The sync is waiting for responses.
    Pending,
    Failed(SyncError),
}

impl From<Pending> for Stop {
    fn from(_: Pending) -> Self {
        Stop::Pending
    }
}

impl From<SyncError> for Stop {
    fn from(error: SyncError) -> Self {
        Stop::Failed(error)
    }
}

impl From<ApiError> for Stop {
    fn from(error: ApiError) -> Self {
        Stop::Failed(error.into())
    }
}

/// The interface through which a sync makes API requests and emits actions of type `A`.
///
/// A sync is a pure function of the cache contents at its start and the responses so far. At the first request without
/// a response, it returns [`Pending`]. When the response arrives, the sync runs again from the start, and the context
/// replays the earlier responses. A worker's state is therefore plain data that can be cloned and compared, and the
/// code of a sync reads sequentially, like upstream's.
pub struct SyncContext<'a, A> {
    pub cluster: &'a mut Cluster,
    batches: &'a [ResponseBatch],
    next_batch_index: usize,
    now: Time,
    actions: Vec<A>,
    pending_requests: Vec<Request>,
}

/// The result of one run of a sync.
pub struct SyncOutput<A> {
    /// All actions emitted since the start of the sync, including those of earlier runs.
    pub deeds: Vec<A>,
    /// The requests to send next. Empty if the sync has finished.
    pub wanted: Vec<Request>,
}

impl<'a, A> SyncContext<'a, A> {
    /// Starts a run of a sync that began at `start_time` and has received `batches` so far.
    pub fn new(cluster: &'a mut Cluster, start_time: Time, batches: &'a [ResponseBatch]) -> Self {
        SyncContext {
            cluster,
            batches,
            next_batch_index: 0,
            now: start_time,
            actions: Vec::new(),
            pending_requests: Vec::new(),
        }
    }

    pub fn finish(self) -> SyncOutput<A> {
        SyncOutput {
            deeds: self.actions,
            wanted: self.pending_requests,
        }
    }

    /// The arrival time of the last replayed response, or the start time of the sync if there is none.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Emits an action for the controller to apply.
    pub fn emit(&mut self, action: A) {
        self.actions.push(action);
    }

    /// Interns `text`.
    pub fn intern(&mut self, text: &str) -> Name {
        intern(self.cluster, text)
    }

    /// Sends a batch of concurrent requests. `build` is called only if the batch has no responses yet.
    pub(crate) fn call_all(
        &mut self,
        build: impl FnOnce(&Cluster) -> Vec<Request>,
    ) -> Result<&'a [Response], Pending> {
        match self.batches.get(self.next_batch_index) {
            Some(batch) => {
                self.next_batch_index += 1;
                self.now = batch.at;
                Ok(&batch.responses)
            }
            None => {
                self.pending_requests = build(self.cluster);
                Err(Pending)
            }
        }
    }

    /// Sends one request for the object `name`. An error response becomes an [`ApiError`].
    pub fn call(
        &mut self,
        kind: KindId,
        namespace: Name,
        name: Name,
        build: impl FnOnce() -> Verb,
    ) -> Result<Result<&'a Response, ApiError>, Pending> {
        let responses = self.call_all(|cluster| {
            let target = Target {
                kind,
                api_version: cluster.kinds.get(kind).preferred_api_version(),
                namespace,
                name,
            };
            let verb = build();
            // The URL of a POST contains no name.
            let name = if matches!(verb, Verb::Create(_)) {
                Name::EMPTY
            } else {
                name
            };
            let target = Target { name, ..target };
            [Request { target, verb }].into()
        })?;
        let response = responses.first().ok_or(Pending)?;
        Ok(match ApiError::from_response(response, kind, namespace, name) {
            Some(error) => Err(error),
            None => Ok(response),
        })
    }

    /// Like [`Self::call`], but returns the object in the response.
    pub(crate) fn call_for_object(
        &mut self,
        kind: KindId,
        namespace: Name,
        name: Name,
        build: impl FnOnce() -> Verb,
    ) -> Result<Result<Arc<Object>, ApiError>, Pending> {
        let result = self.call(kind, namespace, name, build)?;
        Ok(match result {
            Err(error) => Err(error),
            Ok(response) => match response.as_object() {
                Some(object) => Ok(object.clone()),
                None => Err(ApiError {
                    kind,
                    namespace,
                    name,
                    status: response.as_status().cloned().unwrap_or_default(),
                }),
            },
        })
    }
}
