//! Reads a chosen file.

use super::blobs::read_range;
use kubeloupe_formats::{LoadError, Source};
use web_sys::File;

pub async fn read_text(file: &File) -> Result<String, LoadError> {
    let bytes = read_range(file, 0.0, file.size()).await.unwrap_or_default();
    let source = Source {
        name: &file.name(),
        bytes: &bytes,
    };
    source.text().map(String::from)
}
