//! Former names of items in [`crate::hash`].
