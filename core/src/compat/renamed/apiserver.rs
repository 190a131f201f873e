//! Former names of items in [`crate::apiserver`].

use crate::apiserver::NameForm;

#[doc(hidden)]
#[deprecated(note = "renamed to `HeldRequest`")]
pub use crate::apiserver::HeldRequest as Held;

impl NameForm {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `has_valid_length`")]
    pub fn fits(self, name: &str) -> bool {
        self.has_valid_length(name)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `has_valid_syntax`")]
    pub fn accepts(self, name: &str) -> bool {
        self.has_valid_syntax(name)
    }
}
