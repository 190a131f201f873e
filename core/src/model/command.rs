use crate::object::{Duration, Name};

/// Something that a user does to one object. Its requests depend on the state of the cluster when it runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Command {
    /// Sets the `spec.replicas` of a Deployment or ReplicaSet.
    Scale(i32),
    /// Gives a Deployment the template of this revision, or of the previous one if it is 0.
    Rollback(i64),
    /// Runs `kubectl drain` for a Node.
    Drain(DrainOptions),
    /// Interrupts the drain of a Node.
    StopDrain,
    /// Sets the memory that a Pod uses, in bytes.
    UseMemory(i64),
}

impl Command {
    /// The command's key in a scenario file.
    pub fn name(self) -> &'static str {
        match self {
            Self::Scale(_) => "scale",
            Self::Rollback(_) => "rollback",
            Self::Drain(_) => "drain",
            Self::StopDrain => "stopDrain",
            Self::UseMemory(_) => "useMemory",
        }
    }
}

/// The flags of `kubectl drain`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct DrainOptions {
    pub ignore_daemon_sets: bool,
    pub delete_empty_dir_data: bool,
    pub force: bool,
    pub disable_eviction: bool,
    /// Starts only when the previous drain has ended, as for the second node of one command.
    pub waits_for_previous: bool,
    pub grace_period_s: Option<i64>,
    /// Zero means no limit.
    pub timeout: Duration,
    /// The interned JSON of a label selector, or the empty name for all pods.
    pub pod_selector: Name,
}

#[doc(hidden)]
impl DrainOptions {
    /// What a forecast assumes: `--ignore-daemonsets --delete-emptydir-data`.
    pub const FORECAST: Self = DrainOptions {
        ignore_daemon_sets: true,
        delete_empty_dir_data: true,
        force: false,
        disable_eviction: false,
        waits_for_previous: false,
        grace_period_s: None,
        timeout: Duration::ZERO,
        pod_selector: Name::EMPTY,
    };
}
