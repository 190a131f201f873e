//! Former names of items in [`crate::wire`].
