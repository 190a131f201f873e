//! The workbench on the app's own page. `web/npm/src/site` shows the other screens.

use super::exports::parse_theme;
use crate::app::Workbench;
use crate::app::open_dropped;
use crate::app::{App, AppProps, Bridge, OpenRequest};
use crate::browser::Dropped;
use crate::host::Host;
use crate::state::{Lens, ScenarioSource, Sheet};
use js_sys::Function;
use kubeloupe_formats::text::Lang;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{Element, File, FileSystemEntry};

/// Its methods take effect once the `ready` event has arrived.
#[wasm_bindgen]
pub struct Page(Bridge);

#[wasm_bindgen]
impl Page {
    /// Starts the workbench in `root`. `on_event` receives the name and detail of `ready`, `shown` and `lessons`.
    #[wasm_bindgen(constructor)]
    pub fn new(root: Element, on_event: Function) -> Page {
        let bridge = Bridge::new(on_event);
        let props = AppProps {
            host: Host::page(),
            request: OpenRequest::Address,
            bridge: bridge.clone(),
        };
        yew::Renderer::<App>::with_root_and_props(root, props).render();
        Page(bridge)
    }

    /// Opens what was dropped, pasted or chosen.
    pub fn receive(&self, entries: Vec<FileSystemEntry>, files: Vec<File>) {
        self.with(|stores| open_dropped(stores, Dropped { entries, files }));
    }

    /// Plays the `source` of a frame file, given as JSON.
    #[wasm_bindgen(js_name = openScenario)]
    pub fn open_scenario(&self, source: &str, lens: &str) {
        if let Some(file) = ScenarioSource::of_json(&serde_json::from_str(source).unwrap_or_default()) {
            let file = ScenarioSource {
                reconcilers: true,
                ..file
            };
            self.with(|stores| stores.open_in_lens(Lens::from_slug(lens).unwrap_or_default(), file));
        }
    }

    #[wasm_bindgen(js_name = resumeDrawing)]
    pub fn resume_drawing(&self) {
        self.with(|stores| stores.drawing.resume());
    }

    #[wasm_bindgen(js_name = showOpenSheet)]
    pub fn show_open_sheet(&self) {
        self.with(|stores| stores.shell.set_sheet(Some(Sheet::Open)));
    }

    #[wasm_bindgen(js_name = showHelpSheet)]
    pub fn show_help_sheet(&self) {
        self.with(|stores| stores.shell.set_sheet(Some(Sheet::Help)));
    }

    #[wasm_bindgen(js_name = setLanguage)]
    pub fn set_language(&self, tag: &str) {
        self.with(|stores| stores.set_language(Lang::of_tag(tag)));
    }

    #[wasm_bindgen(js_name = setTheme)]
    pub fn set_theme(&self, theme: &str) {
        self.with(|stores| stores.shell.set_theme(parse_theme(theme)));
    }

    #[wasm_bindgen(js_name = setPresenting)]
    pub fn set_presenting(&self, presenting: bool) {
        self.with(|stores| stores.shell.set_presenting(presenting));
    }

    fn with(&self, action: impl FnOnce(&Workbench)) {
        if let Some(stores) = self.0.stores() {
            action(&stores);
        }
    }
}
