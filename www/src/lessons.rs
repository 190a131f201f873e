//! The built-in lessons, incidents and puzzles, converted to JSON so that they open without the YAML module.

/// The id and the content of each file, in the order of their numbers. An incident's id starts with `incidents/`, and a
/// puzzle's with `puzzles/`.
pub static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The chapters and the files, as `www/site/library.ts` reads them.
pub const LIST: &str = include_str!(concat!(env!("OUT_DIR"), "/lessons.json"));

/// The figure on the home page.
pub const HOME: (&str, &str) = ("home", include_str!("../../content/home.json"));
