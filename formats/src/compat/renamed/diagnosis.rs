//! Former names of items in [`crate::diagnosis`].
