//! Keeps released programs working.

pub(crate) mod renamed;
