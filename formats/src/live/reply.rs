/// The outcome of an HTTP request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// The server responded.
    Answer {
        status: u16,
        /// `Retry-After` in seconds.
        retry_after_s: Option<u32>,
        body: Vec<u8>,
    },
    /// There was no response, or it was cut off.
    Unreachable,
}
