//! Former names of items in [`crate::job`].
