//! Routing by URL fragment.

use super::workbench::use_workbench;
use crate::browser::{address, addressed_lens};
use crate::state::is_site_route;
use crate::store::use_shell;
use gloo_events::EventListener;
use yew::prelude::*;

/// Keeps the URL fragment in sync with the current lens. Does nothing in a `<kube-loupe>` element.
#[hook]
pub fn use_address() {
    let (stores, shell) = (use_workbench(), use_shell());
    let is_page = stores.host().is_page();
    use_effect_with((), move |()| {
        let listener = web_sys::window().filter(|_| is_page).map(|window| {
            EventListener::new(&window, "hashchange", move |_| {
                let fragment = address();
                if is_site_route(&fragment) {
                    return stores.shell.set_covered(true);
                }
                match addressed_lens() {
                    Some(lens) if !stores.shell.state().shows(lens) => stores.shell.show_lens(lens),
                    _ => stores.shell.enter_workbench(),
                }
                stores.open_link(&fragment);
            })
        });
        move || drop(listener)
    });
    let shown = (shell.covered, shell.lens);
    let address_at_render = use_memo(shown, |_| address());
    use_effect_with(shown, move |&(covered, lens)| {
        let Some(window) = web_sys::window().filter(|_| is_page && !covered) else {
            return;
        };
        let fragment = address();
        // On a busy page this effect runs late, and must not undo a navigation that happened meanwhile.
        if fragment != *address_at_render {
            return;
        }
        // Keep a fragment that already selects this lens, such as a share link.
        if is_site_route(&fragment) || lens != addressed_lens().unwrap_or_default() {
            // `set_hash` fails only for an invalid URL.
            let _ = window.location().set_hash(&format!("#/{}", lens.slug()));
        }
    });
}
