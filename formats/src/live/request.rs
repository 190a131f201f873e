/// A GET request for the caller to send.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The id of the request. Pass it to [`LiveReader::handle_reply`](super::LiveReader::handle_reply) with the
    /// response.
    pub ticket: RequestId,
    /// The path and query, without a scheme or host.
    pub path: String,
    /// The Accept header.
    pub accept: &'static str,
    /// How long to wait before sending the request, in milliseconds.
    pub delay_ms: u32,
}

/// Matches a response to its [`Request`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RequestId(pub(super) u32);
