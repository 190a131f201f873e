//! Calls a parser that runs in another WebAssembly module.

use crate::request::Request;
use js_sys::Uint8Array;
use std::cell::RefCell;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

#[wasm_bindgen]
extern "C" {
    /// The JavaScript bindings of the module in `web/yaml`.
    #[derive(Clone)]
    type Parser;

    #[wasm_bindgen(method, catch)]
    fn events(
        this: &Parser,
        text: &[u8],
        depth: u32,
        aliases: u32,
        expansion: u32,
        node: Option<u32>,
        as_text: bool,
    ) -> Result<Uint8Array, JsValue>;
}

thread_local! {
    static PARSER: RefCell<Option<Parser>> = const { RefCell::new(None) };
}

/// Registers the parser that [`parse`] calls: an object with the `events` function that `web/yaml` exports.
pub fn set_external_parser(parser: JsValue) {
    PARSER.set(Some(parser.unchecked_into()));
}

/// Converts one YAML document to events with the registered parser.
///
/// If no parser is registered or the call fails, the result is empty, and reading it gives a [`crate::DecodeError`].
pub fn parse(text: &str, request: Request) -> Vec<u8> {
    let Some(parser) = PARSER.with_borrow(Clone::clone) else {
        return Vec::new();
    };
    let Request {
        bounds,
        refusal: rejected_node,
    } = request;
    let events = parser.events(
        text.as_bytes(),
        bounds.depth,
        bounds.aliases,
        bounds.expansion,
        // The node's index, and whether it was rejected because a string is required.
        rejected_node.map(|rejected| rejected.node),
        rejected_node.is_some_and(|rejected| rejected.as_text),
    );
    let events = events.ok().filter(|events| events.is_instance_of::<Uint8Array>());
    events.map_or_else(Vec::new, |events| events.to_vec())
}
