//! Reads files in chunks, so that a large dump is never in memory as a whole.

use crate::state::Input;
use js_sys::Uint8Array;
use kubeloupe_formats::text::Lang;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

const CHUNK_BYTES: f64 = (1 << 20) as f64;

/// Supplies the chunks of streamed inputs to a reader.
pub struct BlobChunks {
    blobs: Vec<(String, Blob)>,
    /// The chunk that is being read ahead: the index of its blob, its offset and its bytes.
    ahead: Option<(usize, f64, JsFuture)>,
    buffer: Vec<u8>,
}

impl BlobChunks {
    /// Takes the inputs in the order in which they are added to the reader.
    pub fn new(inputs: &[Input]) -> Self {
        let blobs = inputs
            .iter()
            .filter_map(|input| Some((input.name.clone(), input.blob.clone()?)));
        BlobChunks {
            blobs: blobs.collect(),
            ahead: None,
            buffer: Vec::new(),
        }
    }

    /// The next chunk of the streamed input with this index. It is empty at the end. The error is a message for the user.
    pub async fn next(&mut self, index: usize, lang: Lang) -> Result<&[u8], String> {
        let (name, blob) = &self.blobs[index];
        let (offset, pending) = match self.ahead.take() {
            Some((of, offset, pending)) if of == index => (offset, pending),
            _ => (0.0, start_reading(blob, 0.0, CHUNK_BYTES)),
        };
        let next = offset + CHUNK_BYTES;
        let read = pending
            .await
            .map_err(|_| tr!(lang, open_read_failed, name = name))?;
        self.ahead = Some((index, next, start_reading(blob, next, next + CHUNK_BYTES)));
        let bytes = Uint8Array::new(&read);
        self.buffer.resize(bytes.length() as usize, 0);
        bytes.copy_to(&mut self.buffer);
        Ok(&self.buffer)
    }
}

/// The bytes of a blob from `start` to `end`, or `None` if it cannot be read.
pub(super) async fn read_range(blob: &Blob, start: f64, end: f64) -> Option<Vec<u8>> {
    let buffer = start_reading(blob, start, end).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}

fn start_reading(blob: &Blob, start: f64, end: f64) -> JsFuture {
    // A file that was removed has the size 0, and only reading it as a whole reports the error.
    let promise = if start == 0.0 && end >= blob.size() {
        blob.array_buffer()
    } else {
        let slice = blob.slice_with_f64_and_f64(start, end);
        slice.map_or_else(
            |error| js_sys::Promise::reject(&error),
            |slice| slice.array_buffer(),
        )
    };
    promise.into()
}
