//! Former names of items in [`crate::live`].

use crate::live::{LiveError, LiveReader, LiveSnapshot, Reply, RequestId};

#[doc(hidden)]
#[deprecated(note = "renamed to `InvalidBase`")]
pub use crate::live::InvalidBase as NotABase;

#[doc(hidden)]
#[deprecated(note = "renamed to `InvalidNamespace`")]
pub use crate::live::InvalidNamespace as NotANamespace;

#[doc(hidden)]
#[deprecated(note = "renamed to `LiveReader`")]
pub type LiveReading = LiveReader;

#[doc(hidden)]
#[deprecated(note = "renamed to `LiveSnapshot`")]
pub type LiveRead = LiveSnapshot;

#[doc(hidden)]
#[deprecated(note = "renamed to `RequestId`")]
pub type Ticket = RequestId;

impl LiveReader {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_done`")]
    pub fn is_over(&self) -> bool {
        self.is_done()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `handle_reply`")]
    pub fn answer(&mut self, ticket: RequestId, reply: Reply) -> Result<(), LiveError> {
        self.handle_reply(ticket, reply)
    }
}
