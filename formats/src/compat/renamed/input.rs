//! Former names of items in [`crate::input`].
