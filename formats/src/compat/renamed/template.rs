//! Former names of items in [`crate::template`].

use crate::catalogue::Lang;
use crate::dump::FileSkipReason;
use crate::template::{HashOptions, HashReport, TemplateReader, parse_minors};
use std::borrow::Cow;

#[doc(hidden)]
#[deprecated(note = "renamed to `HashOptions`")]
pub type HashQuestion = HashOptions;

impl<'a> TemplateReader<'a> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `add_from_folder`")]
    pub fn add_found(&mut self, name: impl Into<String>, bytes: impl Into<Cow<'a, [u8]>>) {
        self.add_from_folder(name, bytes);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `awaited_source`")]
    pub fn wanted(&self) -> Option<usize> {
        self.awaited_source()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `note_skipped_file`")]
    pub fn pass_over(&mut self, name: impl Into<String>, why: FileSkipReason) {
        self.note_skipped_file(name, why);
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `parse_minors`")]
pub fn minors_of(text: Option<&str>) -> Option<Vec<u32>> {
    parse_minors(text)
}

impl HashReport {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `warnings`")]
    pub fn remarks(&self, lang: Lang) -> Vec<String> {
        self.warnings(lang)
    }
}
