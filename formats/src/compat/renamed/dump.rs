//! Former names of items in [`crate::dump`].
