/// The outcome of one resync of the garbage collector with API discovery, also called a *round*. A resync starts and
/// stops the collector's informers (*monitors*) to match the discovered resources (GC-71).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ResyncOutcome {
    /// Discovery returned no resources, so the existing monitors are left unchanged.
    NothingFound,
    /// The resources are the same as in the last accepted round.
    Unchanged,
    /// A monitor could not be started, so the next round retries.
    MonitorsFailed,
    /// Some monitors have not synced yet.
    Waiting,
    /// The monitors did not sync in time, so the round is repeated. Applies up to 1.31.
    TimedOut,
    /// The new set of resources was accepted.
    Accepted,
    /// Nothing was done, because no round was due or no wait for monitors was in progress.
    Resting,
}
