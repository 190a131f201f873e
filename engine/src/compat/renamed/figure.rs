//! Former names of items in [`crate::figure`].
