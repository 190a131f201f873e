use super::buffer::Buffer;

/// Tracks the position in a [`Buffer`] of text. Each byte is counted once.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LineCounter {
    /// How many of the buffer's consumed bytes are counted.
    counted_bytes: usize,
    newlines: u64,
    /// How many bytes of the buffer's first line were dropped.
    dropped_line_bytes: u64,
}

impl LineCounter {
    /// The line of the first unread byte, from 1.
    #[inline]
    pub(super) fn line(&mut self, input: &Buffer<'_>) -> u64 {
        let consumed = input.consumed();
        self.newlines += count_newlines(&consumed[self.counted_bytes..]);
        self.counted_bytes = consumed.len();
        1 + self.newlines
    }

    /// The column of the first unread byte, from 1. This takes time proportional to the length of its line.
    pub(super) fn column(&self, input: &Buffer<'_>) -> u64 {
        let consumed = input.consumed();
        match memchr::memrchr(b'\n', consumed) {
            Some(newline) => (consumed.len() - newline) as u64,
            None => 1 + self.dropped_line_bytes + consumed.len() as u64,
        }
    }

    /// Consumes exactly one line, of `length` bytes, and counts it without searching it for line breaks again.
    #[inline]
    pub(super) fn consume_line(&mut self, input: &mut Buffer<'_>, length: usize) {
        if self.counted_bytes == input.consumed().len() {
            self.counted_bytes += length;
            self.newlines += u64::from(input.unread()[..length].ends_with(b"\n"));
        }
        input.consume(length);
    }

    /// Calls [`Buffer::wait_for`], and accounts for the bytes that it drops.
    pub(super) fn wait_for(&mut self, input: &mut Buffer<'_>, count: usize) {
        self.line(input);
        (self.dropped_line_bytes, self.counted_bytes) = (self.column(input) - 1, 0);
        input.wait_for(count);
    }
}

/// Whether a line begins with a document marker (`---`, `...`), alone or before a space.
pub(super) fn starts_with_marker(line: &[u8], marker: &[u8; 3]) -> bool {
    line.strip_prefix(marker)
        .is_some_and(|rest| rest.first().is_none_or(u8::is_ascii_whitespace))
}

/// The number of line breaks in `bytes`.
pub(super) fn count_newlines(bytes: &[u8]) -> u64 {
    match bytes {
        [] => 0,
        _ => memchr::memchr_iter(b'\n', bytes).count() as u64,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_survive_dropping_the_consumed_bytes() {
        let (mut lines, mut input) = (LineCounter::default(), Buffer::default());
        input.append(b"a\nbcd\n\ne");
        let positions = [(); 7].map(|()| {
            input.consume(1);
            lines.wait_for(&mut input, 1);
            (lines.line(&input), lines.column(&input))
        });
        assert_eq!(
            positions,
            [(1, 2), (2, 1), (2, 2), (2, 3), (2, 4), (3, 1), (4, 1)]
        );
    }
}
