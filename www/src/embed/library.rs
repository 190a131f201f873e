//! The built-in lessons, and links to lesson files.

use crate::lessons;
use crate::state::unpack_text;
use wasm_bindgen::prelude::wasm_bindgen;

/// The file of a built-in lesson, as JSON.
#[wasm_bindgen(js_name = lessonSource)]
pub fn lesson_source(id: &str) -> Option<String> {
    lessons::find(id).map(|lesson| lesson.json.to_owned())
}

/// The file in a link, given what follows `#/learn/file/`.
#[wasm_bindgen(js_name = unpackLesson)]
pub fn unpack_lesson(packed: &str) -> Option<String> {
    unpack_text(packed)
}
