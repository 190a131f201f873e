//! Former names of items in [`crate::namespace`].

use crate::model::{Response, WorkerId};
use crate::namespace::{NamespaceContext, NamespaceController};

impl NamespaceController {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_busy`")]
    pub fn is_at_work(&self) -> bool {
        self.is_busy()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `handle_response`")]
    pub fn answer(&mut self, worker: WorkerId, response: &Response, cx: &mut NamespaceContext<'_>) {
        self.handle_response(worker, response, cx);
    }
}
