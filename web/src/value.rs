//! Converts serializable data to JavaScript values and to JSON.

use js_sys::{JSON, Object};
use kubeloupe_formats::forecast::provenance::Provenance;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::{JsCast, JsValue};

/// Produces what `JSON.parse` would: plain objects for maps, and `null` for `None`.
pub(crate) const JSON_COMPATIBLE_SERIALIZER: Serializer = Serializer::json_compatible();

pub(crate) fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(value.serialize(&JSON_COMPATIBLE_SERIALIZER)?)
}

pub(crate) fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all map keys are strings")
}

/// Converts a report to a JavaScript object, and adds the fields of its [`Provenance`].
///
/// The input can contain integers above 2^53, which serde-wasm-bindgen rejects. For a report that contains one, this
/// parses the text that `render_json` returns instead.
pub(crate) fn report_to_js(
    report: &impl Serialize,
    provenance: &Provenance,
    render_json: impl FnOnce() -> Result<String, JsValue>,
) -> Result<JsValue, JsValue> {
    match to_js(report) {
        Ok(report) => Ok(Object::assign(
            report.unchecked_ref::<Object>(),
            to_js(provenance)?.unchecked_ref(),
        )
        .into()),
        Err(_) => JSON::parse(&render_json()?),
    }
}
