//! Former names of items in [`crate::sorted`].
