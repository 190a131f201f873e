//! Simulates the lesson that is open in the editor.

use super::figure::lesson_error;
use js_sys::Error;
use kubeloupe_figures::figure::Width;
use kubeloupe_figures::lesson::{Layout, Script};
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use wasm_bindgen::prelude::wasm_bindgen;

/// A simulated lesson. Its methods return JSON, and its errors are those of `FigureHandle`.
#[wasm_bindgen]
pub struct OutlineHandle {
    script: Script,
    tag: String,
    layout: Layout,
}

impl OutlineHandle {
    pub(super) fn of_script(script: Script, tag: &str, is_narrow: bool) -> Self {
        Self {
            script,
            tag: tag.to_owned(),
            layout: if is_narrow { Width::Narrow } else { Width::Wide }.into(),
        }
    }
}

#[wasm_bindgen]
impl OutlineHandle {
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: &str, tag: &str, is_narrow: bool) -> Result<Self, Error> {
        let bytes = text.as_bytes();
        let script = Script::read(Source { name, bytes }, None);
        let script = script.map_err(|error| lesson_error(error, Lang::of_tag(tag)))?;
        Ok(Self::of_script(script, tag, is_narrow))
    }

    pub fn outline(&self) -> String {
        self.script.outline(&self.tag, self.layout)
    }

    pub fn events(&self, step: usize) -> String {
        self.script.events_before_step(step, &self.tag)
    }

    pub fn picture(&self, step: usize, event: usize) -> String {
        self.script.event_picture(step, event, &self.tag, self.layout)
    }
}
