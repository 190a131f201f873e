//! Former names of items in [`crate::result`].
