//! Former names of items in [`crate::events`].
