//! Helpers shared by the test modules.

pub(crate) mod notation;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::Value;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Resolves a path relative to the top-level `tests` directory.
pub(crate) fn data_path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

/// Reads the file at [`data_path`].
pub(crate) fn read_data(relative: &str) -> Vec<u8> {
    let path = data_path(relative);
    std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

pub(crate) fn repo_root() -> PathBuf {
    data_path("..")
}

/// The elements of a JSON array. Any other value has none.
pub(crate) fn json_list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(crate) fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).expect("writing to memory cannot fail");
    encoder.finish().expect("writing to memory cannot fail")
}

/// Every `stride`th item, or all of them under `cargo xtask release`.
pub(crate) fn sample<T>(items: impl IntoIterator<Item = T>, stride: usize) -> impl Iterator<Item = T> {
    let is_exhaustive = std::env::var_os("KUBELOUPE_EXHAUSTIVE").is_some();
    items.into_iter().step_by(if is_exhaustive { 1 } else { stride })
}
