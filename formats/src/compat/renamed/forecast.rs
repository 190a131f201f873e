//! Former names of items in [`crate::forecast`].
