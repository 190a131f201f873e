//! Former names of items in [`crate::live`].
