//! Former names of items in [`crate::error`].
