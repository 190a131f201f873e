//! Former names of items in [`crate::versions`].
