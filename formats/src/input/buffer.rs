use std::borrow::Cow;

/// The bytes of a source that have arrived and are not consumed yet.
#[derive(Debug, Default)]
pub(super) struct Buffer<'a> {
    bytes: Cow<'a, [u8]>,
    offset: usize,
    /// How many bytes were dropped from the front.
    dropped_bytes: u64,
    /// How many unread bytes the consumer waits for.
    needed_bytes: usize,
    closed: bool,
}

impl<'a> Buffer<'a> {
    /// A source that is already complete.
    pub(super) fn complete(bytes: Cow<'a, [u8]>) -> Self {
        Buffer {
            bytes,
            closed: true,
            ..Buffer::default()
        }
    }

    pub(super) fn append(&mut self, bytes: &[u8]) {
        self.bytes.to_mut().extend_from_slice(bytes);
    }

    /// Records that no more bytes will be appended.
    pub(super) fn close(&mut self) {
        self.closed = true;
    }

    pub(super) fn is_closed(&self) -> bool {
        self.closed
    }

    /// Whether the consumer cannot continue until more bytes arrive.
    pub(super) fn is_waiting(&self) -> bool {
        !self.closed && self.unread().len() < self.needed_bytes
    }

    #[inline]
    pub(super) fn unread(&self) -> &[u8] {
        &self.as_slice()[self.offset..]
    }

    /// The consumed bytes that [`Self::wait_for`] has not dropped yet.
    #[inline]
    pub(super) fn consumed(&self) -> &[u8] {
        &self.as_slice()[..self.offset]
    }

    pub(super) fn consume(&mut self, count: usize) {
        self.offset += count;
        self.needed_bytes = 0;
    }

    /// How many bytes were consumed in total.
    pub(super) fn position(&self) -> u64 {
        self.dropped_bytes + self.offset as u64
    }

    /// How many bytes have arrived in total.
    pub(super) fn received(&self) -> u64 {
        self.dropped_bytes + self.bytes.len() as u64
    }

    /// Drops the consumed bytes, and records that the consumer needs `count` unread bytes to continue. Does not block.
    pub(super) fn wait_for(&mut self, count: usize) {
        self.bytes.to_mut().drain(..self.offset);
        self.dropped_bytes += self.offset as u64;
        (self.offset, self.needed_bytes) = (0, count);
    }

    /// Returns `true` if at least `count` unread bytes are available, or if no more will arrive. Otherwise calls
    /// [`Self::wait_for`] and returns `false`.
    pub(super) fn ensure_available(&mut self, count: usize) -> bool {
        let ready = self.closed || self.unread().len() >= count;
        if !ready {
            self.wait_for(count);
        }
        ready
    }

    /// Returns the buffered bytes. Unlike `Cow::deref`, this is inlined when optimising for size.
    #[inline]
    fn as_slice(&self) -> &[u8] {
        match &self.bytes {
            Cow::Borrowed(bytes) => bytes,
            Cow::Owned(bytes) => bytes,
        }
    }
}
