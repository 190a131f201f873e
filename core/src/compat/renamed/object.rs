//! Former names of items in [`crate::object`].
