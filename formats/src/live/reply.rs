/// What came back for a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// The server answered.
    Answer {
        /// The HTTP status.
        status: u16,
        /// `Retry-After` in seconds.
        retry_after_s: Option<u32>,
        /// The body.
        body: Vec<u8>,
    },
    /// Nobody answered, or the answer broke off.
    Unreachable,
}
