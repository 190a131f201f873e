//! The files in `www/lessons` and `www/puzzles`, converted to JSON so that they open without the YAML module.

/// The id and the content of each file, in the order of their numbers. A puzzle's id starts with `puzzles/`.
pub static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// `BuiltInList` of `web/npm/src/site/compile.ts`.
pub const LIST: &str = include_str!(concat!(env!("OUT_DIR"), "/lessons.json"));

/// The figure on the home page.
pub const HOME: (&str, &str) = ("home", include_str!("../samples/home.json"));
