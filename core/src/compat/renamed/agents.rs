//! Former names of items in [`crate::agents`].
