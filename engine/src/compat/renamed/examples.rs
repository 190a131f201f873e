//! Former names of items in [`crate::examples`].

use crate::examples::Example;
use crate::lens::Lens;

impl Example {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `for_lens`")]
    pub fn of(lens: Lens) -> impl Iterator<Item = Self> {
        Self::for_lens(lens)
    }
}
