//! Opens dropped, pasted and chosen files.

use super::workbench::{Workbench, use_workbench};
use crate::browser::{Dropped, FileSelection};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{ClipboardEvent, DragEvent, Element, FileList, Node};
use yew::prelude::*;

/// Opens what is dropped on an element, or pasted outside a text field. Returns whether a drag is over it. A page's
/// script listens by itself, because files can arrive before this module.
#[hook]
pub fn use_drop(pasted_name: &'static str) -> bool {
    let stores = use_workbench();
    let over = use_state_eq(|| false);
    {
        let over = over.clone();
        use_effect_with(pasted_name, move |&pasted_name| {
            let target = stores.host().root().filter(|_| !stores.host().is_page());
            let listeners = target.map(|target| listen(&target, &stores, &over, pasted_name));
            move || drop(listeners)
        });
    }
    *over
}

fn listen(
    target: &Element,
    stores: &Workbench,
    over: &UseStateHandle<bool>,
    pasted_name: &'static str,
) -> [EventListener; 4] {
    let options = EventListenerOptions::enable_prevent_default;
    let root = target.clone();
    let (entering, leaving, dropping) = (over.setter(), over.setter(), over.setter());
    let (dropped, pasted) = (stores.clone(), stores.clone());
    [
        EventListener::new_with_options(target, "dragover", options(), move |event| {
            event.prevent_default();
            entering.set(true);
        }),
        EventListener::new(target, "dragleave", move |event| {
            let entered = event
                .dyn_ref::<DragEvent>()
                .and_then(|event| event.related_target());
            let entered: Option<Node> = entered.and_then(|target| target.dyn_into().ok());
            if !root.contains(entered.as_ref()) {
                leaving.set(false);
            }
        }),
        EventListener::new_with_options(target, "drop", options(), move |event| {
            event.prevent_default();
            dropping.set(false);
            let transfer = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
            let Some(transfer) = transfer else { return };
            open_dropped(&dropped, Dropped::of(&transfer));
        }),
        EventListener::new(target, "paste", move |event| {
            let in_field = event
                .target()
                .and_then(|target| target.dyn_into::<Element>().ok())
                .is_some_and(|element| matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA"));
            let text = event
                .dyn_ref::<ClipboardEvent>()
                .and_then(ClipboardEvent::clipboard_data)
                .and_then(|data| data.get_data("text").ok());
            if let Some(text) = text.filter(|text| !in_field && !text.trim().is_empty()) {
                let (stores, selection) = (pasted.clone(), FileSelection::of_text(pasted_name, &text));
                spawn_local(async move { stores.receive(selection.gather().await) });
            }
        }),
    ]
}

/// Passes a drop to the lens that wants it, or opens it.
pub fn open_dropped(stores: &Workbench, dropped: Dropped) {
    let stores = stores.clone();
    spawn_local(async move { stores.receive(dropped.select().await.gather().await) });
}

/// Opens the files of a picker together.
pub fn open_list(stores: &Workbench, list: FileList) {
    open(stores, FileSelection::of_list(&list));
}

/// Opens pasted text as a file with this name.
pub fn open_text(stores: &Workbench, name: &str, text: &str) {
    open(stores, FileSelection::of_text(name, text));
}

fn open(stores: &Workbench, selection: FileSelection) {
    let stores = stores.clone();
    spawn_local(async move { stores.open_gathered(selection.gather().await) });
}
