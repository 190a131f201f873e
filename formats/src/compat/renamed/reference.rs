//! Former names of items in [`crate::reference`].
