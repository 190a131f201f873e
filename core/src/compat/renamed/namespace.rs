//! Former names of items in [`crate::namespace`].
