//! Hooks that connect the page to the stores: routing, keys, drops and the element.

mod use_address;
mod use_drop;
mod use_host;
mod use_keys;
mod use_size;

pub use use_address::use_address;
pub use use_drop::{gather_list, open_dropped, open_list, open_text, use_drop};
pub use use_host::{use_main_tag, use_remote, use_theme};
pub use use_keys::{use_keys, use_lens_keys};
pub use use_size::use_size;
