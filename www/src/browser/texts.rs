//! Loads the texts that few visits need: Chinese messages, the larger samples and the rule table.

use crate::state::{Input, Inputs};
use js_sys::{Function, Promise};
use kubeloupe_formats::catalogue::chinese;
use kubeloupe_formats::text::Lang;
use std::cell::RefCell;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsError, JsValue};
use wasm_bindgen_futures::JsFuture;

const CHINESE_MESSAGES: &str = "zh-Hans.ftl";

thread_local! {
    static LOADER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Sets the function that takes the name of a file in `xtask/src/texts.rs`, and returns a promise of its text.
#[wasm_bindgen(js_name = setTextLoader)]
pub fn set_text_loader(load: Function) {
    LOADER.set(Some(load));
}

/// Installs Chinese messages that are already loaded.
#[wasm_bindgen(js_name = setChineseMessages)]
pub fn set_chinese_messages(text: String) {
    chinese::supply(text);
}

/// Loads the messages for a language tag. Figures and lessons are in English until then.
#[wasm_bindgen(js_name = loadMessages)]
pub async fn load_messages_for_tag(tag: &str) -> Result<(), JsError> {
    if !has_messages(Lang::of_tag(tag)) {
        let text = load_text(CHINESE_MESSAGES, Lang::En).await;
        chinese::supply(text.map_err(|problem| JsError::new(&problem))?);
    }
    Ok(())
}

/// Returns the text of a file. The error is a message for the user.
pub async fn load_text(name: &str, lang: Lang) -> Result<String, String> {
    let text = async {
        let load = LOADER.with_borrow(Clone::clone)?;
        let promise: Promise = load.call1(&JsValue::NULL, &name.into()).ok()?.dyn_into().ok()?;
        JsFuture::from(promise).await.ok()?.as_string()
    };
    text.await
        .ok_or_else(|| tr!(lang, open_text_unavailable, name = name))
}

/// Adds the missing sample to `inputs`. The error is a message for the user.
pub async fn load_sample(mut inputs: Inputs, lang: Lang) -> Result<Inputs, String> {
    if let Some(sample) = inputs.missing_sample.take() {
        let json = load_text(&format!("{}.json", sample.slug), lang).await?;
        inputs.files.push(Input::new(sample.name, json.into_bytes()));
    }
    Ok(inputs)
}

/// Whether messages can be formatted in `lang` without loading them.
pub fn has_messages(lang: Lang) -> bool {
    lang == Lang::En || chinese::is_available()
}
