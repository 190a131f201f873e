//! Former names of items in [`crate::version_choice`].

use crate::version_choice::VersionChoice;

impl VersionChoice {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `merged_with`")]
    pub fn then(self, other: &VersionChoice) -> Self {
        self.merged_with(other)
    }
}
