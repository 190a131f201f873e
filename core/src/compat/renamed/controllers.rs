//! Former names of items in [`crate::controllers`].
