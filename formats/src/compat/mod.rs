//! Keeps released names and encodings working.

pub(crate) mod renamed;
