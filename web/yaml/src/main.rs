//! The YAML parser as a separate WebAssembly module. The npm package and the web app load it on demand.

use kubeloupe_yaml::{Bounds, RejectedNode, Request};
use wasm_bindgen::prelude::wasm_bindgen;

/// The parser makes many small allocations, for which this is faster than the default allocator.
#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Converts one YAML document in UTF-8 to events. `depth`, `aliases` and `expansion` are the limits in `Bounds`.
///
/// `node` and `as_text` are the fields of a `RejectedNode`: the index of a node that the caller could not accept, and
/// whether a string is required there. If `node` is set, the events end with an error (`Event::Fault`) at that node.
#[wasm_bindgen]
pub fn events(
    text: &[u8],
    depth: u32,
    aliases: u32,
    expansion: u32,
    node: Option<u32>,
    as_text: bool,
) -> Vec<u8> {
    let request = Request {
        bounds: Bounds {
            depth,
            aliases,
            expansion,
        },
        refusal: node.map(|node| RejectedNode { node, as_text }),
    };
    // The caller has already validated the UTF-8.
    kubeloupe_yaml::events(std::str::from_utf8(text).unwrap_or_default(), request)
}

/// A binary needs `main`, but there is nothing to initialize.
fn main() {}
