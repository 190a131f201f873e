//! Former names of items in [`crate::lesson`].
