//! The built-in lessons and puzzles, and links to their files.

use crate::lessons;
use crate::state::{Input, classify, pack_link, unpack_text};
use wasm_bindgen::prelude::wasm_bindgen;

/// The ids of the built-in lessons and incidents, without the puzzles.
#[wasm_bindgen(js_name = lessonNames)]
pub fn lesson_names() -> Vec<String> {
    let ids = lessons::FILES.iter().map(|&(id, _)| id.to_owned());
    ids.filter(|id| !id.starts_with("puzzles/")).collect()
}

/// The chapters, and the id, chapter, title and question of each built-in file, as JSON.
#[wasm_bindgen(js_name = lessonList)]
pub fn lesson_list() -> String {
    lessons::LIST.to_owned()
}

/// The file of a built-in lesson or puzzle, or of the home page's figure for `home`, as JSON.
#[wasm_bindgen(js_name = lessonSource)]
pub fn lesson_source(id: &str) -> Option<String> {
    let mut files = lessons::FILES.iter().chain([&lessons::HOME]);
    files.find(|file| file.0 == id).map(|file| file.1.to_owned())
}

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
