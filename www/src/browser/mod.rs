//! Browser services: storage, the address, files, downloads, and what loads on demand.

mod blobs;
mod clipboard;
mod download;
mod files;
mod gather;
mod location;
mod storage;
mod texts;
mod yaml;

pub use blobs::BlobChunks;
pub use clipboard::copy;
pub use download::download;
pub use files::read_text;
pub use gather::{Dropped, FileSelection, Gathered};
pub use location::{address, page_url, replace_address};
pub use storage::{
    local_storage, session_storage, shared_key, store_cluster_settings, store_setting, stored_base,
    stored_namespace, stored_setting,
};
pub use texts::{has_messages, load_sample, load_text};
pub use yaml::{load_yaml, needs_yaml, wants_yaml};
