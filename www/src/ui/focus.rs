use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement, ShadowRoot, SvgElement};
use yew::prelude::*;

/// The focused element in the document or shadow root of `element`.
pub(super) fn focused(element: &Element) -> Option<Element> {
    match element.get_root_node().dyn_into::<ShadowRoot>() {
        Ok(shadow) => shadow.active_element(),
        Err(root) => root.dyn_into::<Document>().ok()?.active_element(),
    }
}

/// Focusing fails only for an element that has left the page.
pub fn focus(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _ = element.focus();
    }
}

/// Moves the focus to the first match of `selector` in `node`, or else to `node`. On unmount, returns it to where it
/// was, unless the user has moved it elsewhere.
#[hook]
pub fn use_borrowed_focus(node: &NodeRef, selector: &'static str) {
    use_effect_with(node.clone(), move |node| {
        let root = node.cast::<Element>();
        let previous = root.as_ref().and_then(focused).map(lasting_element);
        // An element must not take the focus from the page around it.
        if let Some(root) = root.as_ref().filter(|_| previous.is_some()) {
            focus(
                &root
                    .query_selector(selector)
                    .ok()
                    .flatten()
                    .unwrap_or(root.clone()),
            );
        }
        move || {
            let (Some(root), Some(previous)) = (root, previous) else {
                return;
            };
            if focused(&previous)
                .is_none_or(|current| current.tag_name() == "BODY" || root.contains(Some(&current)))
            {
                focus(&previous);
            }
        }
    });
}

/// The button of a drop-down menu in place of its item, which is about to disappear.
fn lasting_element(element: Element) -> Element {
    let menu = element.closest(".menu-button > .menu").ok().flatten();
    menu.and_then(|menu| menu.previous_element_sibling())
        .unwrap_or(element)
}

/// A key handler that calls `on_close` for Escape.
pub(super) fn close_on_escape(on_close: &Callback<()>) -> Callback<KeyboardEvent> {
    close_if(on_close, |event: KeyboardEvent| {
        (event.key() == "Escape").then(|| {
            event.prevent_default();
            event.stop_propagation();
        })
    })
}

/// A handler that calls `on_close` if `test` returns `Some`.
pub(super) fn close_if<E>(on_close: &Callback<()>, test: impl Fn(E) -> Option<()> + 'static) -> Callback<E> {
    let on_close = on_close.clone();
    Callback::from(move |event| {
        if test(event).is_some() {
            on_close.emit(());
        }
    })
}
