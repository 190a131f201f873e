//! Former names of items in [`crate::job`].

use crate::job::{Pause, RestartableJob, WorkBudget, run_to_completion};

#[doc(hidden)]
#[deprecated(note = "renamed to `WorkBudget`")]
pub type Pace = WorkBudget;

#[doc(hidden)]
#[deprecated(note = "renamed to `RestartableJob`")]
pub type Repeatable<T> = RestartableJob<T>;

impl WorkBudget {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `record_work`")]
    pub fn spend(&mut self, units: usize) -> Pause {
        self.record_work(units)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `run_to_completion`")]
pub fn complete<T>(work: impl Future<Output = T>) -> T {
    run_to_completion(work)
}
