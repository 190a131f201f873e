//! Former names of items in [`crate::template`].
