//! Splits a long computation into *slices*, short runs with a pause after each, so that a browser tab stays responsive.
//!
//! A computation is an `async` function that reports its work to a [`WorkBudget`], a counter that pauses it at the end of
//! each slice. It waits for nothing else, so it needs no runtime: a [`Job`] resumes it one slice at a time, and
//! [`run_to_completion`] runs it to the end.
//!
//! ```
//! use kubeloupe_core::slices::{Job, WorkBudget};
//!
//! let mut job = Job::new(async {
//!     let (mut work_budget, mut sum) = (WorkBudget::default(), 0_u64);
//!     for number in 0..10_000 {
//!         sum += number;
//!         work_budget.record_work(1).await;
//!     }
//!     sum
//! });
//! assert_eq!(job.advance(), None);
//! assert_eq!(job.finish(), 49_995_000);
//! ```

use alloc::boxed::Box;
use alloc::sync::Arc;
use core::fmt;
use core::pin::{Pin, pin};
use core::task::{Context, Poll, Waker};

/// The units of work in one slice. One unit costs about as much as one hash lookup.
const SLICE_UNITS: usize = 8_192;

/// The maximum number of simulation steps in one slice.
pub const SLICE_STEPS: u64 = 1_024;

/// Counts the work of a computation, and pauses it after each slice.
#[derive(Debug, Default)]
pub struct WorkBudget {
    units_spent: usize,
}

impl WorkBudget {
    /// Records `units` of work. If a loop over a list cannot pause, pass the length of the list.
    #[inline]
    pub fn record_work(&mut self, units: usize) -> Pause {
        self.units_spent += units;
        let should_pause = self.units_spent >= SLICE_UNITS;
        if should_pause {
            self.units_spent = 0;
        }
        Pause { should_pause }
    }

    /// Pauses now.
    pub fn end_slice(&mut self) -> Pause {
        self.record_work(SLICE_UNITS)
    }
}

/// The future of [`WorkBudget::record_work`].
#[derive(Debug)]
#[must_use = "a computation pauses only where this is awaited"]
pub struct Pause {
    should_pause: bool,
}

impl Future for Pause {
    type Output = ();

    #[inline]
    fn poll(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<()> {
        if core::mem::take(&mut self.should_pause) {
            Poll::Pending
        } else {
            Poll::Ready(())
        }
    }
}

/// A computation in progress. Dropping it cancels it.
pub struct Job<T>(Pin<Box<dyn Future<Output = T> + Send + Sync>>);

impl<T> Job<T> {
    /// Wraps a computation without starting it.
    pub fn new(work: impl Future<Output = T> + Send + Sync + 'static) -> Self {
        Job(Box::pin(work))
    }

    /// Runs one slice, and returns the result when there is one. Do not call this method again once it has returned the
    /// result.
    pub fn advance(&mut self) -> Option<T> {
        resume(self.0.as_mut())
    }

    /// Runs all remaining slices.
    pub fn finish(self) -> T {
        run_to_completion(self.0)
    }
}

impl<T> fmt::Debug for Job<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Job")
    }
}

/// Holds a [`Job`] inside a type that must be `Clone`. A job cannot be cloned, so the clone is empty and starts the job
/// again. The job must therefore have no side effects.
#[derive(Debug)]
pub struct RestartableJob<T>(Option<Job<T>>);

impl<T> RestartableJob<T> {
    /// Runs one slice of the current job, calling `start` first to create a job if there is none.
    pub fn advance(&mut self, start: impl FnOnce() -> Job<T>) -> Option<T> {
        let result = self.0.get_or_insert_with(start).advance()?;
        self.0 = None;
        Some(result)
    }
}

impl<T> Default for RestartableJob<T> {
    fn default() -> Self {
        RestartableJob(None)
    }
}

impl<T> Clone for RestartableJob<T> {
    fn clone(&self) -> Self {
        RestartableJob(None)
    }
}

/// Runs a computation to the end.
pub fn run_to_completion<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Some(result) = resume(work.as_mut()) {
            return result;
        }
    }
}

/// Copies a shared value of `len` entries if it is so large that the copy needs a slice of its own. Returns whether it
/// made a copy.
pub(crate) fn unshare_if_large<T: Clone>(len: usize, value: &mut Arc<T>) -> bool {
    let should_copy = len >= SLICE_UNITS && Arc::strong_count(value) > 1;
    if should_copy {
        Arc::make_mut(value);
    }
    should_copy
}

fn resume<T>(work: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Option<T> {
    match work.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}
