use crate::state::Lens;
use crate::store::{Stores, use_stores};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// Undo and redo by keys, wherever no text is being typed.
#[hook]
pub fn use_draw_keys() {
    let desk = use_stores();
    let host = desk.host().clone();
    use_effect_with((), move |()| {
        let listener = host.listened().map(|listened| {
            EventListener::new_with_options(
                &listened,
                "keydown",
                EventListenerOptions::enable_prevent_default(),
                move |event| {
                    let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
                        return;
                    };
                    if !event.default_prevented() && !is_text(event) && press(&desk, event) {
                        event.prevent_default();
                    }
                },
            )
        });
        move || drop(listener)
    });
}

/// A field has an undo of its own.
fn is_text(event: &KeyboardEvent) -> bool {
    let element = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| match element.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => {
            let kind = element.get_attribute("type");
            !matches!(kind.as_deref(), Some("range" | "checkbox" | "radio" | "file"))
        }
        _ => false,
    })
}

fn press(desk: &Stores, event: &KeyboardEvent) -> bool {
    // Nothing is changed unseen.
    if !desk.shell.state().shows(Lens::Deletion) {
        return false;
    }
    let command = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    match event.key().as_str() {
        "z" | "Z" if command && event.shift_key() => desk.drawing.redo(),
        "z" | "Z" if command => desk.drawing.undo(),
        "y" | "Y" if command => desk.drawing.redo(),
        _ => return false,
    }
    true
}
