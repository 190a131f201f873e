//! Browser services and the hooks that connect them to the stores: the address, keys, files, storage and downloads.

mod blobs;
mod clipboard;
mod download;
mod files;
mod gather;
mod location;
mod picture;
mod storage;
mod use_address;
mod use_drop;
mod use_host;
mod use_keys;
mod use_place;
mod yaml;

pub use crate::store::Timeline;
pub use blobs::BlobChunks;
pub use clipboard::copy;
pub use download::download;
pub use files::read_text;
pub use gather::{FileSelection, Gathered};
pub use location::{address, addressed_lens, behind_proxy, page_url};
pub use picture::SavedPicture;
pub use storage::{keep, keep_cluster, kept, kept_base, kept_namespace, local_storage, session_storage};
pub use use_address::use_address;
pub use use_drop::{gather_list, open_list, open_text, use_drop};
pub use use_host::{use_main_tag, use_remote, use_theme};
pub use use_keys::{use_keys, use_lens_keys};
pub use use_place::use_size;
pub use yaml::{load_yaml, needs_yaml, wants_yaml};
