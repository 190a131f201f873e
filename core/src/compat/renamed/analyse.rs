//! Former names of items in [`crate::analyse`].
