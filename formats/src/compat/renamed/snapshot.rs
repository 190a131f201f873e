//! Former names of items in [`crate::snapshot`].
