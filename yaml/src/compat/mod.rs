//! Deprecated items that keep code written for earlier releases compiling.

pub(crate) mod renamed;
