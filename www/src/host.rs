//! Where the app runs: on its own page, or in a `<kube-loupe>` element.

use crate::state::Lens;
use kubeloupe_formats::text::Lang;
use web_sys::{Element, EventTarget};

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Host {
    /// The app's container in an element's shadow tree. `None` on a page.
    pub frame: Option<Element>,
    /// Identifies the app after a crash. 0 on a page.
    pub id: u32,
    /// The language to start in.
    pub language: Lang,
    /// The lens to start in. `None` if another screen covers the workbench.
    pub lens: Option<Lens>,
    /// Whether `kubectl proxy --www` seems to serve the page.
    pub behind_proxy: bool,
}

impl Host {
    /// Only on its own page may the app use browser storage.
    pub fn is_page(&self) -> bool {
        self.frame.is_none()
    }

    /// The target whose key events belong to the app. The page's script listens on the window, and so gets them later.
    pub fn event_target(&self) -> Option<EventTarget> {
        match &self.frame {
            Some(frame) => Some(frame.clone().into()),
            None => Some(web_sys::window()?.document()?.into()),
        }
    }
}
