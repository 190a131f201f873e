//! Former names of items in [`crate::apiserver`].

use crate::apiserver::{ApiServer, NameForm};
use crate::model::WatchEvent;
use crate::object::Names;
use alloc::vec::Vec;

#[doc(hidden)]
#[deprecated(note = "renamed to `FailingRequest`")]
pub use crate::apiserver::FailingRequest as Held;

impl NameForm {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `for_kind`")]
    pub fn of(names: &Names, kind: &crate::object::Kind) -> Self {
        Self::for_kind(names, kind)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `has_valid_length`")]
    pub fn fits(self, name: &str) -> bool {
        self.has_valid_length(name)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `has_valid_syntax`")]
    pub fn accepts(self, name: &str) -> bool {
        self.has_valid_syntax(name)
    }
}

impl ApiServer {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `take_watch_events`")]
    pub fn take_log(&mut self) -> Vec<WatchEvent> {
        self.take_watch_events()
    }
}
