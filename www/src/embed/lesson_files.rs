//! Recognizes the files of lessons and puzzles, and packs them into links.

use crate::state::{Disclosure, Input, classify, pack_link, unpack_text};
use kubeloupe_figures::lesson::publish;
use kubeloupe_formats::Source;
use kubeloupe_formats::privacy::Filter;
use wasm_bindgen::prelude::wasm_bindgen;

/// The URL fragment that opens a lesson file at `route`, unless the file is too large for one.
#[wasm_bindgen(js_name = packLesson)]
pub fn pack_lesson(route: &str, text: &str) -> Option<String> {
    pack_link(&format!("{route}/"), text).ok()
}

/// A figure's source as it may be stored or shared. It is `undefined` if the source is invalid and could have a Secret.
#[wasm_bindgen(js_name = publishSource)]
pub fn publish_source(text: &str, includes_private: bool) -> Option<String> {
    let mut filter = Filter::new(Disclosure::of_choice(includes_private));
    let bytes = text.as_bytes();
    match publish(
        Source { name: "", bytes },
        &mut |name| Err(name.into()),
        &mut filter,
        &[],
    ) {
        Ok(published) => Some(published.file.text),
        Err(_) => (!text.to_ascii_lowercase().contains("secret")).then(|| text.to_owned()),
    }
}

/// Describes a file as the `lessons` event does, as JSON.
#[wasm_bindgen(js_name = classifyFile)]
pub fn classify_file(name: &str, text: String) -> String {
    serde_json::to_string(&classify(&Input::new(name, text.into_bytes()))).unwrap_or_default()
}

/// The file in a link, given what follows `#/learn/file/`.
#[wasm_bindgen(js_name = unpackLesson)]
pub fn unpack_lesson(packed: &str) -> Option<String> {
    unpack_text(packed)
}
