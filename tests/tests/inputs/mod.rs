//! Reading input in slices, from streams and from archives.

mod bytes;
mod cases;
mod templates;
mod yaml_lists;

/// Every input is read with each of these slice sizes, which limit the bytes that one call of `advance` reads.
const SLICE_SIZES: [usize; 4] = [1, 97, 4_096, usize::MAX];
