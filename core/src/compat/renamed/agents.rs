//! Former names of items in [`crate::agents`].

use crate::agents::{Agents, SendRequest};
use crate::model::Agent;
use crate::object::{Name, Time};

#[doc(hidden)]
#[deprecated(note = "renamed to `SendRequest`")]
pub type Ask<'a> = SendRequest<'a>;

impl Agents {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_timer`")]
    pub fn next(&self) -> Option<(Time, Agent)> {
        self.next_timer()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `suspend`")]
    pub fn hold(&mut self, agent: Agent, node: Name) {
        self.suspend(agent, node);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `resume`")]
    pub fn release(&mut self, node: Name, now: Time) {
        self.resume(node, now);
    }
}
