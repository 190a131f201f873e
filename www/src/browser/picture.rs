//! Exports a picture as SVG or PNG.

use super::download::download_blob;
use js_sys::{Array, JsString, Promise};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, Url};

/// Pixels per unit of the picture in a PNG.
const SCALE: f64 = 2.0;

/// The largest canvas side that every browser supports.
const MAX_PIXELS: f64 = 8_192.0;

pub struct SavedPicture {
    /// The SVG source.
    pub text: String,
    pub width: f64,
    pub height: f64,
}

impl SavedPicture {
    /// Returns whether the browser allowed it.
    pub async fn save_png(&self, name: &str) -> bool {
        match self.png().await {
            Ok(blob) => download_blob(name, &blob).is_ok(),
            Err(_) => false,
        }
    }

    async fn png(&self) -> Result<Blob, JsValue> {
        let options = BlobPropertyBag::new();
        options.set_type("image/svg+xml");
        let parts = Array::of1(&JsString::from(self.text.as_str()));
        let url =
            Url::create_object_url_with_blob(&Blob::new_with_str_sequence_and_options(&parts, &options)?)?;
        let image = HtmlImageElement::new()?;
        image.set_src(&url);
        let loaded = JsFuture::from(image.decode()).await;
        Url::revoke_object_url(&url)?;
        loaded?;
        let scale = SCALE.min(MAX_PIXELS / self.width.max(self.height));
        let document = web_sys::window()
            .and_then(|window| window.document())
            .ok_or(JsValue::NULL)?;
        let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "sizes are positive and below the limit"
        )]
        let pixels = |size: f64| (size * scale).ceil().max(1.0) as u32;
        canvas.set_width(pixels(self.width));
        canvas.set_height(pixels(self.height));
        let context: CanvasRenderingContext2d =
            canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
        context.draw_image_with_html_image_element_and_dw_and_dh(
            &image,
            0.0,
            0.0,
            f64::from(canvas.width()),
            f64::from(canvas.height()),
        )?;
        let blob = Promise::new(&mut |resolve, _| {
            let done = Closure::once_into_js(move |blob: JsValue| resolve.call1(&JsValue::NULL, &blob));
            // This fails only for a canvas with cross-origin content.
            let _ = canvas.to_blob(done.unchecked_ref());
        });
        JsFuture::from(blob).await?.dyn_into()
    }
}
