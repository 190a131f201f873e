//! A buffer for JSON that is written in many short pieces. With a `String`, WebAssembly calls the host to copy each.

use crate::wire::json::to_json;

/// Enough for the kept fields of most objects.
const INITIAL_BYTES: usize = 1024;

/// For each byte, whether a JSON string must escape it.
static NEEDS_ESCAPE: [bool; 256] = {
    let (mut table, mut byte) = ([false; 256], 0);
    while byte < 256 {
        table[byte] = matches!(byte as u8, b'"' | b'\\' | 0..0x20);
        byte += 1;
    }
    table
};

#[derive(Default)]
pub(super) struct JsonBuffer {
    bytes: Vec<u8>,
    /// The rest of `bytes` is unused.
    pub(super) len: usize,
    /// The newest time that was left out of a copied condition, in nanoseconds since 1970.
    pub(super) newest_condition_time: Option<i64>,
}

impl JsonBuffer {
    /// The next `count` unused bytes.
    #[inline(always)]
    fn spare(&mut self, count: usize) -> &mut [u8] {
        if self.bytes.len() - self.len < count {
            self.grow(count);
        }
        &mut self.bytes[self.len..][..count]
    }

    #[cold]
    fn grow(&mut self, count: usize) {
        self.bytes.resize(INITIAL_BYTES.max(2 * (self.len + count)), 0);
    }

    #[inline(always)]
    pub(super) fn push(&mut self, punctuation: u8) {
        self.spare(1)[0] = punctuation;
        self.len += 1;
    }

    pub(super) fn push_json(&mut self, json: &str) {
        self.spare(json.len()).copy_from_slice(json.as_bytes());
        self.len += json.len();
    }

    /// Appends a quoted string.
    pub(super) fn push_text(&mut self, text: &str) {
        let (text_bytes, target) = (text.as_bytes(), self.spare(text.len() + 2));
        let content = &mut target[1..][..text_bytes.len()];
        let mut index = 0;
        while index < text_bytes.len() {
            if NEEDS_ESCAPE[text_bytes[index] as usize] {
                return self.push_json(&to_json(text));
            }
            content[index] = text_bytes[index];
            index += 1;
        }
        (target[0], target[index + 1]) = (b'"', b'"');
        self.len += index + 2;
    }

    /// Appends a comma, unless a collection starts here.
    #[inline(always)]
    pub(super) fn push_separator(&mut self) {
        if self.len > 0 && !matches!(self.bytes[self.len - 1], b'{' | b'[') {
            self.push(b',');
        }
    }

    pub(super) fn push_key(&mut self, key: &str) {
        self.push_separator();
        self.push_text(key);
        self.push(b':');
    }

    pub(super) fn shrink_to_fit(&mut self) {
        self.bytes = self.since(0).to_vec();
    }

    /// What was written since `len` was `start`.
    pub(super) fn since(&self, start: usize) -> &[u8] {
        &self.bytes[start..self.len]
    }

    pub(super) fn as_str(&self) -> &str {
        str::from_utf8(self.since(0)).expect("only whole strings are written")
    }
}
