//! Former names of items in [`crate::glossary`].
