//! Former names of items in [`crate::condition`].

use crate::condition::parse_raw_message;
use kubeloupe_core::object::{Names, NamespaceCondition};

#[doc(hidden)]
#[deprecated(note = "renamed to `parse_raw_message`")]
pub fn recognise(names: &mut Names, condition: &mut NamespaceCondition) {
    parse_raw_message(names, condition)
}
