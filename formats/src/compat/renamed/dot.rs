//! Former names of items in [`crate::dot`].
