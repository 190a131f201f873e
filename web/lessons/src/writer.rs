//! Writes a figure for the workbench's run.

use super::figure::lesson_error;
use super::outline::OutlineHandle;
use js_sys::Error;
use kubeloupe_figures::lesson::{FigureRequest, FigureWriter, Script};
use kubeloupe_formats::text::Lang;
use wasm_bindgen::prelude::wasm_bindgen;

/// Its errors are those of `FigureHandle`. `www/site/editor/from-workbench.ts` has the types of its JSON.
#[wasm_bindgen]
pub struct FigureWriterHandle {
    writer: FigureWriter,
    tag: String,
    script: Option<Script>,
}

#[wasm_bindgen]
impl FigureWriterHandle {
    #[wasm_bindgen(constructor)]
    pub fn new(request: &str) -> Result<Self, Error> {
        let request: FigureRequest =
            serde_json::from_str(request).map_err(|error| Error::new(&error.to_string()))?;
        let tag = request.lang.clone();
        Ok(Self {
            writer: FigureWriter::new(request).map_err(|error| lesson_error(error, Lang::of_tag(&tag)))?,
            tag,
            script: None,
        })
    }

    /// Does the next part of the work. After the last one, it returns the figure.
    pub fn advance(&mut self) -> Result<Option<String>, Error> {
        let figure = self
            .writer
            .advance()
            .map_err(|error| lesson_error(error, Lang::of_tag(&self.tag)))?;
        Ok(figure.and_then(|mut figure| {
            self.script = figure.script.take();
            serde_json::to_string(&figure).ok()
        }))
    }

    /// The compiled figure, so that the editor need not simulate it again.
    #[wasm_bindgen(js_name = takeOutline)]
    pub fn take_outline(&mut self, is_narrow: bool) -> Option<OutlineHandle> {
        Some(OutlineHandle::of_script(
            self.script.take()?,
            &self.tag,
            is_narrow,
        ))
    }
}
