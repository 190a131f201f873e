//! Reads and changes the page's URL.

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

/// Changes the fragment of the current entry of the browser's history.
pub fn replace_address(fragment: &str) -> Option<()> {
    let history = web_sys::window()?.history().ok()?;
    let url = page_url() + fragment;
    history
        .replace_state_with_url(&history.state().ok()?, "", Some(&url))
        .ok()
}

/// The page's URL without its fragment.
pub fn page_url() -> String {
    // A page that is loaded from a file has no origin to build it from.
    let url = location()
        .and_then(|location| location.href().ok())
        .unwrap_or_default();
    url.split('#').next().unwrap_or_default().to_owned()
}
