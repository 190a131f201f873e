//! Former names of items in [`crate::kubectl`].
