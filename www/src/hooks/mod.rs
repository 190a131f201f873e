//! Hooks that connect the page to the stores: keys, sizes and the element.

mod use_host;
mod use_keys;
mod use_size;

pub use use_host::use_main_tag;
pub use use_keys::{use_keys, use_lens_keys};
pub use use_size::use_size;
