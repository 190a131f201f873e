//! Former names of items in [`crate::model`].
