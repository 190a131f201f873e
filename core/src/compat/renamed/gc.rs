//! Former names of items in [`crate::gc`].
