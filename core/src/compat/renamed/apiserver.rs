//! Former names of items in [`crate::apiserver`].
