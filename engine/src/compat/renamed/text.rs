//! Former names of items in [`crate::text`].
