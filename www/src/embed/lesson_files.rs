//! Recognizes the files of lessons and puzzles, and packs them into links.

use crate::state::{Input, classify, pack_link, unpack_text};
use wasm_bindgen::prelude::wasm_bindgen;

/// The URL fragment that opens a lesson file at `route`, unless the file is too large for one.
#[wasm_bindgen(js_name = packLesson)]
pub fn pack_lesson(route: &str, text: &str) -> Option<String> {
    pack_link(&format!("{route}/"), text).ok()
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
