//! Hooks that depend on whether the app is a page or an element.

use crate::host::Host;
use crate::state::Theme;
use crate::store::use_stores;
use kubeloupe_formats::text::Lang;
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

/// Sets the theme and the language on the root element, for style sheets and screen readers.
#[hook]
pub fn use_theme(host: &Host, theme: Theme, language: Lang) {
    let host = host.clone();
    use_effect_with((theme, language), move |&(theme, language)| {
        let Some(root) = host.root() else { return };
        // These calls fail only for invalid attribute names.
        let _ = root.set_attribute("lang", language.tag());
        let _ = match theme {
            Theme::System => root.remove_attribute("data-theme"),
            Theme::Light => root.set_attribute("data-theme", "light"),
            Theme::Dark => root.set_attribute("data-theme", "dark"),
        };
    });
}
