//! Former names of items in [`crate::condition`].
