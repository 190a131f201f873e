//! Former names of items in [`crate::hashed`].
