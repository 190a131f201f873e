//! Hooks that depend on whether the app is a page or an element.

use crate::store::use_stores;
use yew::prelude::*;

/// The tag of a screen's main part. An element must not add a second `main` to its page.
#[hook]
pub fn use_main_tag() -> &'static str {
    if use_stores().host().is_page() {
        "main"
    } else {
        "div"
    }
}
