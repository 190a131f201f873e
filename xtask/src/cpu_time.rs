//! Measures the CPU time of the programs that xtask runs.

use std::time::Duration;

/// Makes this process the parent of its orphaned descendants, so that [`of_children`] counts them. Chromium ends
/// without waiting for some of its processes.
pub(crate) fn adopt_orphans() {
    #[cfg(target_os = "linux")]
    let _ = nix::sys::prctl::set_child_subreaper(true);
}

/// Collects the exit status of every child that has ended, so call it only if nothing else will wait for one.
pub(crate) fn reap_orphans() {
    #[cfg(target_os = "linux")]
    {
        use nix::sys::wait::{WaitPidFlag, waitpid};
        while waitpid(None, Some(WaitPidFlag::WNOHANG)).is_ok_and(|status| status.pid().is_some()) {}
    }
}

/// The user and system time of all descendants whose exit status has been collected.
#[cfg(unix)]
pub(crate) fn of_children() -> Option<Duration> {
    use nix::sys::{
        resource::{UsageWho, getrusage},
        time::TimeValLike,
    };

    let usage = getrusage(UsageWho::RUSAGE_CHILDREN).ok()?;
    let microseconds = (usage.user_time() + usage.system_time()).num_microseconds();
    Some(Duration::from_micros(microseconds.try_into().ok()?))
}

#[cfg(not(unix))]
pub(crate) fn of_children() -> Option<Duration> {
    None
}
