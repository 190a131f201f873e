use super::drawing::{KEPT, tab};
use super::{address, behind_proxy, use_desk};
use crate::state::{Act, Lens, SavedState, Screen, View};
use gloo_events::EventListener;
use yew::prelude::*;

/// Keeps the page's address in step with the screen and the lens. An element does not use the address.
#[hook]
pub fn use_address(view: &View) {
    let desk = use_desk();
    let is_page = desk.host().is_page();
    use_effect_with((), move |()| {
        let listener = web_sys::window().filter(|_| is_page).map(|window| {
            EventListener::new(&window, "hashchange", move |_| {
                let fragment = address();
                if desk.open_route(&fragment) {
                    return;
                }
                match addressed_lens() {
                    Some(lens) if !desk.view().shows(lens) => desk.act(Act::Look(lens)),
                    _ => desk.enter_workbench(),
                }
                desk.open_link(&fragment);
            })
        });
        move || drop(listener)
    });
    let shown = (view.screen, view.lens, view.lesson.clone());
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

/// The screen at start-up. The bare address opens the workbench if there is an unsaved drawing or a cluster to read.
pub(super) fn first_screen() -> Screen {
    let has_drawing = tab().is_some_and(|tab| matches!(tab.get_item(KEPT), Ok(Some(_))));
    match address().as_str() {
        "" if has_drawing || behind_proxy() => Screen::Workbench,
        fragment => Screen::from_fragment(fragment),
    }
}

/// The lens that the page's address names.
pub(super) fn addressed_lens() -> Option<Lens> {
    let fragment = web_sys::window()?.location().hash().ok()?;
    Lens::from_fragment(&fragment).or_else(|| Some(SavedState::from_link(&fragment)?.ok()?.lens()))
}
