//! Loads the YAML parser, which is a separate WebAssembly module, on demand.

use crate::state::ScenarioSource;
use js_sys::{Function, Promise};
use kubeloupe_formats::input::use_yaml_parser;
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

thread_local! {
    static LOADER: RefCell<Option<Function>> = const { RefCell::new(None) };
    static LOADED: Cell<bool> = const { Cell::new(false) };
}

/// Sets the function that loads the parser. It returns a promise of the bindings of `web/yaml`, and can be called
/// repeatedly.
#[wasm_bindgen(js_name = useYaml)]
pub fn use_yaml(load: Function) {
    LOADER.set(Some(load));
}

/// Returns whether the parser is available.
pub async fn load_yaml() -> bool {
    if LOADED.get() {
        return true;
    }
    let Some(parser) = loaded().await else {
        return false;
    };
    set_yaml_parser(parser);
    true
}

/// Installs a YAML parser that is already loaded: the bindings of `web/yaml`.
#[wasm_bindgen(js_name = setYamlParser)]
pub fn set_yaml_parser(parser: JsValue) {
    kubeloupe_yaml::set_external_parser(parser);
    use_yaml_parser(kubeloupe_yaml::parse);
    LOADED.set(true);
}

async fn loaded() -> Option<JsValue> {
    let load = LOADER.with_borrow(Clone::clone)?;
    let promise: Promise = load.call0(&JsValue::NULL).ok()?.dyn_into().ok()?;
    JsFuture::from(promise).await.ok()
}

/// Whether the parser is not loaded yet and one of the texts is not JSON.
pub fn wants_yaml<'b>(texts: impl IntoIterator<Item = &'b [u8]>) -> bool {
    let is_other = |bytes: &[u8]| {
        let first = bytes.trim_ascii_start().first();
        // The reader asks for the parser later if a gzip file needs it.
        first.is_some_and(|first| !matches!(first, b'{' | b'[' | 0x1f))
    };
    !LOADED.get() && texts.into_iter().any(is_other)
}

/// Whether reading a scenario or one of its files takes the YAML parser.
pub fn needs_yaml(scenario: &ScenarioSource) -> bool {
    !scenario.is_json() || wants_yaml(scenario.files.iter().map(|(_, bytes)| &**bytes))
}
