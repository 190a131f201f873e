//! Former names of items in [`crate::provenance`].
