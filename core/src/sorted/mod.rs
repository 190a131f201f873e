//! Sorting and ordered collections, optimized for code size.
//!
//! The standard library's sort and B-tree are monomorphized for every element type, at about 5 kB each, which can add
//! up to a quarter of a WebAssembly module. Here each algorithm is compiled once and works on indices. Only comparing
//! and moving elements is generic.

mod map;
mod set;
mod sort;

pub use map::{Entry, Iter, SortedMap};
pub use set::SortedSet;
pub use sort::{dedup, sort, sort_by, sort_by_key};
