//! Reads the page's URL.

use crate::state::{Lens, SavedState};
use web_sys::Location;

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

/// The fragment of the page's URL.
pub fn address() -> String {
    location()
        .and_then(|location| location.hash().ok())
        .unwrap_or_default()
}

/// The page's URL without its fragment.
pub fn page_url() -> String {
    // A page that is loaded from a file has no origin to build it from.
    let url = location()
        .and_then(|location| location.href().ok())
        .unwrap_or_default();
    url.split('#').next().unwrap_or_default().to_owned()
}

/// The lens that the fragment names, as a route or as a link.
pub fn addressed_lens() -> Option<Lens> {
    let fragment = address();
    Lens::from_fragment(&fragment).or_else(|| Some(SavedState::from_link(&fragment)?.ok()?.lens()))
}

/// Whether the URL is the default of `kubectl proxy --www`. A request could confirm it, but the app makes none unasked.
pub fn behind_proxy() -> bool {
    location().is_some_and(|location| {
        let is_local = |name: String| name == "localhost" || name == "[::1]" || name.starts_with("127.");
        location.hostname().is_ok_and(is_local)
            && location.pathname().is_ok_and(|path| path.starts_with("/static/"))
    })
}
