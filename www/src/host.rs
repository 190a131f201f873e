//! Where the app runs: on its own page, or in a `<kube-loupe>` element.

use crate::state::{Lens, Theme};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget};

#[derive(Clone, Debug, Default)]
pub struct Host(Option<Rc<ElementHost>>);

#[derive(Debug)]
struct ElementHost {
    /// The app's container, in the element's shadow tree.
    root: Element,
    id: u32,
    options: ElementOptions,
}

/// An element's attributes when the app starts.
#[derive(Clone, Debug, Default)]
pub struct ElementOptions {
    /// `None` selects the browser's language.
    pub language: Option<Lang>,
    pub theme: Theme,
    pub lens: Lens,
    pub controls: Controls,
}

/// The `controls` attribute. Each mode shows less than the one before.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Controls {
    #[default]
    Full,
    /// An interactive picture and the dock.
    Prompt,
    /// The picture, and the dock without its prompt.
    Steps,
    None,
}

impl Controls {
    pub fn name(self) -> &'static str {
        match self {
            Controls::Full => "full",
            Controls::Prompt => "prompt",
            Controls::Steps => "steps",
            Controls::None => "none",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        let all = [Controls::Full, Controls::Prompt, Controls::Steps, Controls::None];
        all.into_iter().find(|controls| controls.name() == name)
    }
}

impl PartialEq for Host {
    fn eq(&self, other: &Self) -> bool {
        self.0.as_ref().map(Rc::as_ptr) == other.0.as_ref().map(Rc::as_ptr)
    }
}

impl Host {
    pub fn page() -> Self {
        Host(None)
    }

    /// `id` must be unique and above 0.
    pub fn element(root: Element, id: u32, options: ElementOptions) -> Self {
        Host(Some(Rc::new(ElementHost { root, id, options })))
    }

    /// 0 for a page.
    pub fn id(&self) -> u32 {
        self.0.as_deref().map_or(0, |element| element.id)
    }

    pub fn options(&self) -> Option<&ElementOptions> {
        self.0.as_deref().map(|element| &element.options)
    }

    /// Only on its own page may the app change the address and use browser storage.
    pub fn is_page(&self) -> bool {
        self.0.is_none()
    }

    /// The target whose key, drop and paste events belong to the app.
    pub fn event_target(&self) -> Option<EventTarget> {
        match &self.0 {
            Some(element) => Some(element.root.clone().unchecked_into()),
            None => web_sys::window().map(JsCast::unchecked_into),
        }
    }

    /// The element that has the language and theme attributes.
    pub fn root(&self) -> Option<Element> {
        match &self.0 {
            Some(element) => Some(element.root.clone()),
            None => web_sys::window()?.document()?.document_element(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn controls_round_trip_through_their_names() {
        for name in ["full", "prompt", "steps", "none"] {
            assert_eq!(Controls::from_name(name).map(Controls::name), Some(name));
        }
        assert_eq!(Controls::from_name("many"), None);
    }
}
