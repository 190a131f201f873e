//! Routing by URL fragment.

use crate::browser::{address, addressed_lens};
use crate::state::Screen;
use crate::store::{use_shell, use_stores};
use gloo_events::EventListener;
use yew::prelude::*;

/// Keeps the page's address in step with the screen and the lens. An element does not use the address.
#[hook]
pub fn use_address() {
    let (stores, shell) = (use_stores(), use_shell());
    let is_page = stores.host().is_page();
    use_effect_with((), move |()| {
        let listener = web_sys::window().filter(|_| is_page).map(|window| {
            EventListener::new(&window, "hashchange", move |_| {
                let fragment = address();
                if stores.open_route(&fragment) {
                    return;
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
    let shown = (shell.screen, shell.lens, shell.lesson.clone());
    let address_at_render = use_memo(shown.clone(), |_| address());
    use_effect_with(shown, move |(screen, lens, lesson)| {
        let Some(window) = web_sys::window().filter(|_| is_page) else {
            return;
        };
        let fragment = address();
        // On a busy page this effect runs late, and must not undo a navigation that happened meanwhile.
        if fragment != *address_at_render {
            return;
        }
        // A link to the same lens is left alone. The other screens are only reached through the address.
        let route = match (screen, lesson) {
            (Screen::Workbench, _)
                if Screen::from_fragment(&fragment) != *screen
                    || *lens != addressed_lens().unwrap_or_default() =>
            {
                format!("#/{}", lens.slug())
            }
            (Screen::Lesson, Some(lesson)) if fragment.trim_end_matches('/') != lesson.route => {
                lesson.route.clone()
            }
            _ => return,
        };
        // Only an invalid URL is refused.
        let _ = window.location().set_hash(&route);
    });
}
