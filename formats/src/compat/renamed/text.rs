//! Former names of items in [`crate::text`].

use crate::text::{MessageContext, node_effect_id};
use kubeloupe_core::nodes::NodeEffect;

#[doc(hidden)]
#[deprecated(note = "renamed to `MessageContext`")]
pub type Words<'a> = MessageContext<'a>;

#[doc(hidden)]
#[deprecated(note = "renamed to `node_effect_id`")]
pub fn node_effect_word(effect: &NodeEffect) -> &'static str {
    node_effect_id(effect)
}
