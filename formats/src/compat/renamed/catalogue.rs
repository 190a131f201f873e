//! Former names of items in [`crate::catalogue`].
