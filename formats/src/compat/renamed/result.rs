//! Former names of items in [`crate::result`].

use crate::result::{RejectionResult, SkippedInput, choice_subject};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::nodes::NodeChoice;

#[doc(hidden)]
#[deprecated(note = "renamed to `SkippedInput`")]
pub type LeftOut = SkippedInput;

#[doc(hidden)]
#[deprecated(note = "renamed to `choice_subject`")]
pub fn chosen_thing(cluster: &Cluster, choice: NodeChoice) -> String {
    choice_subject(cluster, choice)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `RejectionResult`")]
pub type RefusalResult = RejectionResult;
