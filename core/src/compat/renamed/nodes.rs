//! Former names of items in [`crate::nodes`].
