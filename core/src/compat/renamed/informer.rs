//! Former names of items in [`crate::informer`].
