//! The lessons in `www/lessons`, which the build script lists.

use kubeloupe_formats::Source;

/// A lesson that ships with the app.
#[derive(PartialEq, Eq, Debug)]
pub struct BuiltIn {
    /// The file's name without its number and extension.
    pub id: &'static str,
    /// Plain text, in the order of `Lang::ALL`.
    pub title: [&'static str; 2],
    /// Plain text, in the order of `Lang::ALL`.
    pub question: [&'static str; 2],
    /// The file as JSON, so that it opens without the YAML module.
    pub json: &'static str,
}

/// In the order of the files' numbers.
pub static BUILT_IN: &[BuiltIn] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The lesson with this id.
pub fn find(id: &str) -> Option<&'static BuiltIn> {
    BUILT_IN.iter().find(|lesson| lesson.id == id)
}

impl BuiltIn {
    /// The input of `Lesson::read`.
    pub fn source(&self) -> Source<'static> {
        Source {
            name: self.id,
            bytes: self.json.as_bytes(),
        }
    }
}
