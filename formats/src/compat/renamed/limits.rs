//! Former names of items in [`crate::limits`].
