//! The list of the built-in course, and its puzzles, converted to JSON so that they open without the YAML module.

use wasm_bindgen::prelude::wasm_bindgen;

/// The id and the content of each puzzle. An id starts with `puzzles/`.
static PUZZLES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/puzzles.rs"));

/// The chapters, and the id, chapter, title and question of each built-in file, as `www/site/library.ts` reads them.
#[wasm_bindgen(js_name = lessonList)]
pub fn lesson_list() -> String {
    include_str!(concat!(env!("OUT_DIR"), "/lessons.json")).to_owned()
}

/// The file of a built-in puzzle, as JSON.
#[wasm_bindgen(js_name = lessonSource)]
pub fn lesson_source(id: &str) -> Option<String> {
    let mut files = PUZZLES.iter();
    files.find(|file| file.0 == id).map(|file| file.1.to_owned())
}
