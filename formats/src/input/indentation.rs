//! Copies an indented JSON object without its indentation. That is over half of what kubectl prints, and serde_json
//! skips it one byte at a time.

/// Larger objects are not copied.
const CAPACITY: usize = 1 << 16;
const WORD: usize = size_of::<u64>();

const fn repeated(byte: u8) -> u64 {
    u64::from_le_bytes([byte; WORD])
}

#[derive(Clone, Debug, Default)]
pub(super) struct Unindenter {
    buffer: Vec<u8>,
    /// How much input to pass over after a failed attempt, so that no input makes the attempts take quadratic time.
    pause: usize,
}

impl Unindenter {
    /// Returns a copy of what appears to be the object at the start of `text`, and the length of the original. Only
    /// spaces after a line break are left out, so the copy is valid JSON only if the original is.
    // Inlining makes its loop slower.
    #[inline(never)]
    pub(super) fn unindent(&mut self, text: &[u8]) -> Option<(&[u8], usize)> {
        // Near the end of what has arrived, the object may be incomplete.
        if self.pause > 0 || text.len() < CAPACITY / 4 || !text.starts_with(b"{\n") {
            return None;
        }
        self.buffer.resize(CAPACITY, 0);
        self.pause = CAPACITY;
        let (read, written) = copy_object(text, &mut self.buffer)?;
        Some((&self.buffer[..written], read))
    }

    /// Records that `length` bytes were read, from the copy if `was_copied`.
    pub(super) fn advance(&mut self, length: usize, was_copied: bool) {
        self.pause = if was_copied {
            0
        } else {
            self.pause.saturating_sub(length)
        };
    }
}

/// Copies up to the first character of the first line that is indented less than the second line. Returns the numbers
/// of bytes that were read and written.
fn copy_object(text: &[u8], copy: &mut [u8]) -> Option<(usize, usize)> {
    let (mut read, mut written, mut field_indentation) = (0, 0, None);
    loop {
        let bytes = *text.get(read..)?.first_chunk::<WORD>()?;
        *copy.get_mut(written..)?.first_chunk_mut()? = bytes;
        // The lowest set bit is in the first byte that is a line break.
        let differences = u64::from_le_bytes(bytes) ^ repeated(b'\n');
        let line_breaks = differences.wrapping_sub(repeated(1)) & !differences & repeated(0x80);
        if line_breaks == 0 {
            (read, written) = (read + WORD, written + WORD);
            continue;
        }
        let length = line_breaks.trailing_zeros() as usize / 8 + 1;
        (read, written) = (read + length, written + length);
        let line_start = read;
        loop {
            let others = u64::from_le_bytes(*text.get(read..)?.first_chunk()?) ^ repeated(b' ');
            if others != 0 {
                read += others.trailing_zeros() as usize / 8;
                break;
            }
            read += WORD;
        }
        if read - line_start < *field_indentation.get_or_insert(read - line_start) {
            *copy.get_mut(written)? = text[read];
            return Some((read + 1, written + 1));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn copy(text: &str) -> Option<(String, usize)> {
        let padded = format!("{text}{}", ",".repeat(CAPACITY));
        let mut unindenter = Unindenter::default();
        let (copy, length) = unindenter.unindent(padded.as_bytes())?;
        Some((String::from_utf8(copy.to_vec()).unwrap(), length))
    }

    #[test]
    fn only_indentation_is_left_out() {
        for width in 1..20 {
            let (space, value) = (" ".repeat(width), "é  ".repeat(width));
            let text = format!("{{\n{space}{space}\"a\": [\n{space}{space} \"{value}\"]\n{space}}}");
            assert_eq!(
                copy(&text),
                Some((format!("{{\n\"a\": [\n\"{value}\"]\n}}"), text.len()))
            );
        }
        assert_eq!(copy("{\"a\": 1}"), None);
        assert_eq!(copy("{\n\"a\": 1\n}"), None);
    }
}
