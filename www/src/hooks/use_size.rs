//! Observes the size of an element.

use gloo_events::EventListener;
use kubeloupe_figures::picture::Size;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

#[hook]
pub fn use_size(node: NodeRef) -> Size {
    let size = use_state_eq(|| Size {
        width: 0.0,
        height: 0.0,
    });
    {
        let size = size.clone();
        use_effect_with(node, move |node| {
            let element = node.cast::<Element>();
            let observer = element.map(|element| SizeObserver::new(&element, size.setter()));
            move || drop(observer)
        });
    }
    *size
}

/// Observes an element until it is dropped.
struct SizeObserver {
    observer: Option<ResizeObserver>,
    _closure: Closure<dyn FnMut()>,
    _listener: Option<EventListener>,
}

impl SizeObserver {
    fn new(element: &Element, setter: UseStateSetter<Size>) -> Self {
        let measured = element.clone();
        let measure = move || {
            let rect = measured.get_bounding_client_rect();
            setter.set(Size {
                width: rect.width(),
                height: rect.height(),
            });
        };
        measure();
        let closure = Closure::new(measure.clone());
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            observer.observe(element);
        }
        // Without `ResizeObserver`, follow the window's size.
        let window = web_sys::window().filter(|_| observer.is_none());
        let listener = window.map(|window| EventListener::new(&window, "resize", move |_| measure()));
        SizeObserver {
            observer,
            _closure: closure,
            _listener: listener,
        }
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
