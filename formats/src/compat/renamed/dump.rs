//! Former names of items in [`crate::dump`].

use crate::dump::{DumpReader, FileSkipReason, Skipped};

#[doc(hidden)]
#[deprecated(note = "renamed to `FileSkipReason`")]
pub use crate::dump::FileSkipReason as PassedOver;

impl FileSkipReason {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `as_str`")]
    pub fn word(self) -> &'static str {
        self.as_str()
    }
}

impl Skipped {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `as_str`")]
    pub fn word(self) -> &'static str {
        self.as_str()
    }
}

impl DumpReader<'_> {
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
