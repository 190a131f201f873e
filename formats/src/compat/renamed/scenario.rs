//! Former names of items in [`crate::scenario`].
