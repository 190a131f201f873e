//! Former names of items in [`crate::picture`].
