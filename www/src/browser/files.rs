//! Reads a chosen file.

use super::blobs::read_range;
use web_sys::File;

/// Invalid UTF-8 is replaced.
pub async fn read_text(file: &File) -> String {
    let read = read_range(file, 0.0, file.size()).await;
    String::from_utf8_lossy(&read.unwrap_or_default()).into_owned()
}
