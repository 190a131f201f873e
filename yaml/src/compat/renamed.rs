//! Former names of renamed public items.

#[doc(hidden)]
#[deprecated(note = "renamed to `DecodeError`")]
pub use crate::DecodeError as Damaged;

#[doc(hidden)]
#[deprecated(note = "renamed to `RejectedNode`")]
pub type Refusal = crate::RejectedNode;

#[cfg(feature = "external-parser")]
#[doc(hidden)]
#[deprecated(note = "renamed to `set_external_parser`")]
pub fn hand(parser: wasm_bindgen::JsValue) {
    crate::set_external_parser(parser);
}
