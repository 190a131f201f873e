//! Former names of items in [`crate::yaml`].
