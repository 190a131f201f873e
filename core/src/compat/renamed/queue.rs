//! Former names of items in [`crate::queue`].
