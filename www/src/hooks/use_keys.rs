//! Keyboard shortcuts. The focused control gets each key first.

use crate::state::Sheet;
use crate::store::{Stores, use_stores};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// The shell's shortcuts.
#[hook]
pub fn use_keys() {
    let stores = use_stores();
    use_window_keys(true, move |event| press(&stores, event));
}

/// The shortcuts of a lens while it is shown. The handler returns whether it used the key.
#[hook]
pub fn use_lens_keys(hidden: bool, handler: Callback<KeyboardEvent, bool>) {
    use_window_keys(!hidden, move |event| handler.emit(event.clone()));
}

#[hook]
fn use_window_keys<F: Fn(&KeyboardEvent) -> bool + 'static>(listening: bool, press: F) {
    // A new handler must not add the listener again.
    let latest = use_mut_ref(|| None::<F>);
    *latest.borrow_mut() = Some(press);
    let stores = use_stores();
    use_effect_with(listening, move |&listening| {
        let target = stores.host().event_target().filter(|_| listening);
        let listener = target.map(|target| {
            EventListener::new_with_options(
                &target,
                "keydown",
                EventListenerOptions::enable_prevent_default(),
                move |event| {
                    let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
                        return;
                    };
                    if event.default_prevented() || event.ctrl_key() || event.meta_key() || event.alt_key() {
                        return;
                    }
                    if event.key() != "Escape" && is_typing(event) {
                        return;
                    }
                    if latest.borrow().as_ref().is_some_and(|press| press(event)) {
                        event.prevent_default();
                    }
                },
            )
        });
        move || drop(listener)
    });
}

fn is_typing(event: &KeyboardEvent) -> bool {
    let element = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    let Some(element) = element else { return false };
    let name = element.tag_name();
    match name.as_str() {
        // A slider uses navigation keys, but no characters.
        "INPUT" if element.get_attribute("type").as_deref() == Some("range") => {
            event.key().chars().count() > 1
        }
        "INPUT" | "TEXTAREA" | "SELECT" => true,
        // Space and Enter press a button.
        "BUTTON" | "A" => matches!(event.key().as_str(), " " | "Enter"),
        _ => element
            .get_attribute("role")
            .is_some_and(|role| role == "radio" && event.key().starts_with("Arrow")),
    }
}

fn press(stores: &Stores, event: &KeyboardEvent) -> bool {
    let (shell, state) = (&stores.shell, stores.shell.state());
    match event.key().as_str() {
        "Escape" if state.sheet.is_some() => shell.set_sheet(None),
        _ if state.covered => return false,
        "o" | "O" => shell.toggle_sheet(Sheet::Open),
        "s" | "S" => shell.toggle_sheet(Sheet::Share),
        "?" => shell.toggle_sheet(Sheet::Help),
        "[" => shell.show_lens(state.lens.adjacent(false)),
        "]" => shell.show_lens(state.lens.adjacent(true)),
        _ => return false,
    }
    true
}
