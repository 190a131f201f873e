//! Former names of items in [`crate::lesson`].

use crate::lesson::Attempt;

impl Attempt {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `chosen_options`")]
    pub fn chosen(&self) -> &[usize] {
        self.chosen_options()
    }
}
