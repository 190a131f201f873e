//! Former names of items in [`crate::condition`].

use crate::condition::parse_raw_message;
use kubeloupe_core::object::{ConditionFact, Names};

#[doc(hidden)]
#[deprecated(note = "renamed to `parse_raw_message`")]
pub fn recognise(names: &mut Names, condition: &mut ConditionFact) {
    parse_raw_message(names, condition)
}
