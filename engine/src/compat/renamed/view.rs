//! Former names of items in [`crate::view`].
