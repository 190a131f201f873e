//! The moves of a puzzle. Links and stored work contain their names.

use crate::format::Fault;
use serde::{Deserialize, Serialize};

/// One step of one actor.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Move {
    /// The operator runs one line, and first takes the object from its queue if necessary. Saved orders use this move, but
    /// it is not offered.
    Run,
    /// The operator receives the oldest watch event.
    Deliver,
    /// The operator receives an event before older ones, which are for another kind and so come from another watch.
    #[serde(rename = "overtake")]
    DeliverOutOfOrder,
    /// The garbage collector makes its next write.
    #[serde(rename = "collect")]
    CollectGarbage,
    /// The level's next action happens.
    #[serde(rename = "act")]
    PerformAction,
    /// The operator crashes and restarts.
    Crash,
    /// The operator runs its next line, and the cloud returns an error.
    #[serde(rename = "fail")]
    FailCloudCall,
    /// The operator takes the object from its work queue. From then on, an event queues it again.
    #[serde(rename = "take")]
    Dequeue,
    /// The operator runs its next line, and stops before the next call. The lines between use only its variables, so no
    /// other move can change their result.
    #[serde(rename = "call")]
    RunToCall,
    /// The operator runs its next line, a write, and the response is lost.
    #[serde(rename = "lose")]
    LoseResponse,
    /// The run starts without the operator's finalizer, the bucket and the child.
    #[serde(rename = "startEmpty")]
    StartEmpty,
    /// A user creates an unrelated object with the child's name.
    #[serde(rename = "takeName")]
    TakeName,
    /// A user deletes the child.
    #[serde(rename = "deleteChild")]
    DeleteChild,
    /// The level's `delete` action happens in the foreground.
    #[serde(rename = "deleteForeground")]
    DeleteForeground,
    /// A user creates the object again.
    Recreate,
    /// The backup controller adds its finalizer.
    #[serde(rename = "addFinalizer")]
    AddFinalizer,
    /// The backup controller removes its finalizer.
    #[serde(rename = "removeFinalizer")]
    RemoveFinalizer,
    /// The operator runs its next line, and from then on the cloud refuses to create buckets.
    #[serde(rename = "refuseBucket")]
    RefuseBucket,
    /// A user removes the operator's finalizer.
    #[serde(rename = "stripFinalizer")]
    StripFinalizer,
}

impl Move {
    pub(crate) fn fault(self) -> Option<Fault> {
        match self {
            Move::Crash => Some(Fault::Crash),
            Move::FailCloudCall => Some(Fault::CloudError),
            Move::LoseResponse => Some(Fault::LostResponse),
            _ => None,
        }
    }
}
