//! Former names of items in [`crate::examples`].
