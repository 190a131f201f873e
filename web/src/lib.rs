//! The WebAssembly bindings that the npm package wraps.

mod diagnosis;
mod dump;
mod error;
mod forecast;
mod graph;
mod hash;
mod live;
mod memory;
mod options;
mod panic;
mod scenario;
mod simulation;
mod sources;
mod value;
mod versions;
mod yaml;
mod zones;

/// The ids and variables of this crate's messages in `locales`.
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use diagnosis::DiagnosisHandle;
pub use dump::DumpHandle;
pub use forecast::ForecastHandle;
pub use graph::{GraphComparison, GraphHandle, GraphReport, graph};
pub use hash::{
    CollisionResult, HashResult, TemplatesHandle, compute_hashes, decode_hash, encode_sum, find_collision,
    hash_templates, search_for_collision,
};
pub use live::{LiveHandle, LiveRequest};
pub use options::CommandOptions;
pub use scenario::has_commands;
pub use scenario::{RunHandle, files_needed};
pub use simulation::SimulationHandle;
pub use sources::{Sources, is_dump_file, max_file_bytes, max_files, max_zip_bytes};
pub use versions::{VersionTable, switch_table, version_changes};
pub use yaml::use_yaml;
pub use zones::ZonesHandle;

use wasm_bindgen::prelude::wasm_bindgen;

/// Runs once, when the module is loaded.
#[wasm_bindgen(start)]
pub fn start() {
    panic::install_hook();
    // Link the Chinese messages into the module. Unlike the web app, this module cannot load them on demand, because
    // its API is synchronous.
    kubeloupe_formats::catalogue::chinese::link();
}
