//! Former names of items in [`crate::sim`].
