//! Former names of items in [`crate::template`].

use crate::dump::FileSkipReason;
use crate::template::{HashOptions, TemplateReader};

#[doc(hidden)]
#[deprecated(note = "renamed to `HashOptions`")]
pub type HashQuestion = HashOptions;

impl TemplateReader<'_> {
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
