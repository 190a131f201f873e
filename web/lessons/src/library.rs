//! The built-in lessons, incidents and puzzles, converted to JSON so that they open without the YAML module.

use wasm_bindgen::prelude::wasm_bindgen;

/// The id and the content of each file, in the order of their numbers. An incident's id starts with `incidents/`, and a
/// puzzle's with `puzzles/`.
static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The figure on the home page.
const HOME: (&str, &str) = ("home", include_str!("../../../content/home.json"));

/// The ids of the built-in lessons and incidents, without the puzzles.
#[wasm_bindgen(js_name = lessonNames)]
pub fn lesson_names() -> Vec<String> {
    let ids = FILES.iter().map(|&(id, _)| id.to_owned());
    ids.filter(|id| !id.starts_with("puzzles/")).collect()
}

/// The chapters, and the id, chapter, title and question of each built-in file, as `www/site/library.ts` reads them.
#[wasm_bindgen(js_name = lessonList)]
pub fn lesson_list() -> String {
    include_str!(concat!(env!("OUT_DIR"), "/lessons.json")).to_owned()
}

/// The file of a built-in lesson or puzzle, or of the home page's figure for `home`, as JSON.
#[wasm_bindgen(js_name = lessonSource)]
pub fn lesson_source(id: &str) -> Option<String> {
    let mut files = FILES.iter().chain([&HOME]);
    files.find(|file| file.0 == id).map(|file| file.1.to_owned())
}
