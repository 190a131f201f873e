//! Former names of items in [`crate::versions`].

use crate::catalogue::Lang;
use crate::dump::Note;
use crate::error::{LoadError, Problem};
use crate::versions::{VersionChange, VersionChoice, part_id, version_changes};
use kubeloupe_core::versions::{Gate, Overrides, Part};

#[doc(hidden)]
#[deprecated(note = "renamed to `part_id`")]
pub fn part_word(part: Part) -> &'static str {
    part_id(part)
}

impl VersionChoice {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_args`")]
    pub fn of_words(
        kubernetes: Option<&str>,
        switches: &[String],
        gates: &[String],
    ) -> Result<Self, LoadError> {
        Self::from_args(kubernetes, switches, gates)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `resolve`")]
    pub fn settle(&self) -> Result<(u32, Overrides), (Gate, Problem)> {
        self.resolve()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ineffective_settings`")]
    pub fn in_vain(&self) -> Vec<Note> {
        self.ineffective_settings()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `version_changes`")]
pub fn what_changes(from: u32, to: u32, lang: Lang) -> Vec<VersionChange> {
    version_changes(from, to, lang)
}
