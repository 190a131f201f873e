//! Version selection, and reports on the differences between Kubernetes versions.

use crate::error::input_error;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::versions::{VersionChoice, changes_json, changes_text, table_json, table_text};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Differences between versions of Kubernetes.
#[wasm_bindgen]
#[derive(Debug)]
pub struct VersionTable {
    json: String,
    text: String,
}

#[wasm_bindgen]
impl VersionTable {
    /// The table as one line of JSON.
    pub fn json(&self) -> String {
        self.json.clone()
    }

    /// The table as plain text.
    pub fn text(&self) -> String {
        self.text.clone()
    }
}

/// Lists every switch (a behaviour that differs between versions) with its effect and the versions in which it is on.
#[wasm_bindgen(js_name = switchTable)]
pub fn switch_table(language: &str) -> VersionTable {
    let lang = Lang::of_tag(language);
    VersionTable {
        json: table_json(lang),
        text: table_text(lang),
    }
}

/// Lists the behaviour that changes between two versions, such as `1.32` and `1.37`.
#[wasm_bindgen(js_name = versionChanges)]
pub fn version_changes(from: &str, to: &str, language: &str) -> Result<VersionTable, JsValue> {
    let lang = Lang::of_tag(language);
    let from = parse_version_choice(Some(from), None, None, lang)?.minor();
    let to = parse_version_choice(Some(to), None, None, lang)?.minor();
    Ok(VersionTable {
        json: changes_json(from, to, lang),
        text: changes_text(from, to, lang),
    })
}

/// Parses a command's version, switches and feature gates.
pub(crate) fn parse_version_choice(
    kubernetes: Option<&str>,
    switches: Option<Vec<String>>,
    gates: Option<Vec<String>>,
    lang: Lang,
) -> Result<VersionChoice, JsValue> {
    let (switches, gates) = (switches.unwrap_or_default(), gates.unwrap_or_default());
    VersionChoice::from_args(kubernetes, &switches, &gates).map_err(|error| input_error(&error, lang))
}
