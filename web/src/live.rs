//! Reads the objects of a live cluster. JavaScript sends the HTTP requests.

use crate::error::{internal_error, js_error};
use crate::{CommandOptions, DumpHandle};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::live::{InvalidNamespace, LiveOptions, LiveReader, Namespace, Reply, RequestId};
use kubeloupe_formats::text::Lang;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Reads a live cluster. The caller sends each request from `next_request` and passes its response to
/// `handle_response`.
#[wasm_bindgen]
pub struct LiveHandle {
    reader: LiveReader,
    lang: Lang,
}

/// One GET request.
#[wasm_bindgen(getter_with_clone)]
pub struct LiveRequest {
    /// Identifies the request when its response is passed to [`LiveHandle::handle_response`].
    id: RequestId,
    /// The path and query.
    #[wasm_bindgen(readonly)]
    pub path: String,
    /// The Accept header.
    #[wasm_bindgen(readonly)]
    pub accept: String,
    /// How long to wait before sending the request, in milliseconds.
    #[wasm_bindgen(readonly)]
    pub delay: u32,
}

#[wasm_bindgen]
impl LiveHandle {
    /// Lists each resource in all namespaces. If that is forbidden, the resource is listed only in `namespace`.
    /// `now_ms` is the current Unix time in milliseconds.
    #[wasm_bindgen(constructor)]
    pub fn new(
        namespace: &str,
        skip_secrets: bool,
        now_ms: f64,
        options: &CommandOptions,
    ) -> Result<Self, JsValue> {
        let lang = options.lang;
        let fallback_namespace = Namespace::parse(namespace)
            .and_then(|parsed| parsed.ok_or(InvalidNamespace))
            .map_err(|error| js_error(&error.describe(namespace, lang), "option"))?;
        let live_options = LiveOptions {
            // Also read the `spec` and `status` fields that controllers use, not only the metadata.
            facts: true,
            now: Some(Epoch::from_unix_ns_rounded_up((now_ms * 1e6) as i64)),
            ..LiveOptions::default()
        };
        let mut reader = LiveReader::new(live_options).with_fallback_namespace(fallback_namespace);
        if skip_secrets {
            reader = reader.without_secrets();
        }
        if let Some(minor) = options.version.minor {
            reader = reader.with_minor(minor);
        }
        Ok(LiveHandle { reader, lang })
    }

    /// The next request, if one can be sent now.
    #[wasm_bindgen(js_name = request)]
    pub fn next_request(&mut self) -> Option<LiveRequest> {
        self.reader.request().map(|request| LiveRequest {
            id: request.ticket,
            path: request.path,
            accept: request.accept.to_owned(),
            delay: request.delay_ms,
        })
    }

    /// Supplies the response that the server sent for `request`.
    #[wasm_bindgen(js_name = answer)]
    pub fn handle_response(
        &mut self,
        request: LiveRequest,
        status: u16,
        retry_after_s: Option<u32>,
        body: Vec<u8>,
    ) -> Result<(), JsValue> {
        // `Reply::Answer` is an HTTP response with any status.
        let reply = Reply::Answer {
            status,
            retry_after_s,
            body,
        };
        let result = self.reader.handle_reply(request.id, reply);
        result.map_err(|error| js_error(&error.describe(self.lang), "input"))
    }

    /// Three numbers: the resource types that have been listed, all resource types, and the objects read so far.
    pub fn progress(&self) -> Vec<usize> {
        let progress = self.reader.progress();
        vec![progress.resources_done, progress.resources, progress.objects]
    }

    /// Returns the objects that were read, as a dump. Every request must have received its response.
    pub fn finish(self, options: &CommandOptions) -> Result<DumpHandle, JsValue> {
        if !self.reader.is_done() {
            return Err(internal_error("a cluster was used before it was read"));
        }
        let access = self.reader.access();
        DumpHandle::from_live(self.reader.finish(), access, options)
    }
}
