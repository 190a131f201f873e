/// How a round of `ResourceSync` went.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Round {
    /// Discovery found nothing: the monitors stay (step 1).
    NothingFound,
    /// The set is the accepted one (step 3).
    Unchanged,
    /// Some resource got no monitor; the next round tries again (step 4).
    MonitorsFailed,
    /// The monitors are not all synced yet (step 5).
    Waiting,
    /// They were not synced in time, and the round is repeated: up to 1.31.
    TimedOut,
    /// The set was accepted (step 6).
    Accepted,
    /// It is not time for a round.
    Resting,
}
