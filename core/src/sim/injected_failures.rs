//! Starts and ends injected failures, which make the API server fail the requests for an object.

use super::World;
use crate::apiserver::{FailingRequest, InjectedFailure};
use crate::model::{Change, WatchEvent};
use crate::object::ObjectKey;
use alloc::sync::Arc;

#[doc(hidden)]
impl World {
    /// Makes `requests` for `object` fail with an internal error. If `source` names an object, the requests stop
    /// failing once that object is deleted.
    pub fn inject_failure(&mut self, object: ObjectKey, requests: FailingRequest, source: Option<ObjectKey>) {
        let failures = Arc::make_mut(&mut self.api.injected_failures);
        failures.entry(object).or_default().push(InjectedFailure {
            request_type: requests,
            source,
        });
        self.failure_sources.extend(source);
    }

    /// If `event` deletes the source of an injected failure, sends the controllers a Modified event for each object
    /// that the failure applied to. Kubelets and [reconcilers](crate::controllers) would otherwise not retry their
    /// failed requests.
    pub(super) fn retry_after_failure_ends(&mut self, event: &WatchEvent) {
        let source = event.object.key();
        if event.change != Change::Deleted || !self.failure_sources.contains(&source) {
            return;
        }
        for (key, failures) in self.api.injected_failures.clone().iter() {
            if failures.iter().any(|failure| failure.source == Some(source))
                && let Some(object) = self.api.get(key).cloned()
            {
                self.notify_controllers(
                    &WatchEvent {
                        change: Change::Modified,
                        object,
                        at: self.now,
                    },
                    false,
                );
            }
        }
    }
}
