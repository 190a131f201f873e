/// The outcome of one round of the garbage collector's resync with discovery. The steps are those of GC-71.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Round {
    /// Discovery returned no resources, so the monitors are kept (step 1).
    NothingFound,
    /// The resources are the same as in the last accepted round (step 3).
    Unchanged,
    /// A monitor could not be started, so the next round retries (step 4).
    MonitorsFailed,
    /// Some monitors have not synced yet (step 5).
    Waiting,
    /// The monitors did not sync in time, so the round is repeated. Applies up to 1.31.
    TimedOut,
    /// The new set of resources was accepted (step 6).
    Accepted,
    /// No round is due.
    Resting,
}
