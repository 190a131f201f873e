//! The lines of code that a step runs. The listings in `engine` give each id its text and its rule.

use super::gc::Identity;
use super::nodes::{Rate, ZoneKey};
use super::queue::QueueReason;
use crate::object::{Duration, Name};
use alloc::vec::Vec;

/// A line of a listing that has run. It is reported before the effects that it has.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    pub id: &'static str,
    /// The result, if the line is a test.
    pub answer: Option<bool>,
    pub value: LineValue,
}

/// What a [`Line`] has read or computed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum LineValue {
    #[default]
    None,
    /// The responses to the requests that follow.
    Requests,
    /// The items that the following effects add to a queue.
    Queued,
    Count(i64),
    Object {
        kind: Name,
        name: Name,
    },
    Name(Name),
    List(Vec<LineValue>),
    Zone(ZoneKey),
    /// A name from Kubernetes, or the id of a word in the message catalogue.
    Word(&'static str),
    Duration(Duration),
    /// Nodes per second.
    Rate(Rate),
    /// A fraction from 0 to 1.
    Share(Rate),
    Reason(QueueReason),
    /// The creations and deletions that have not been observed.
    Outstanding {
        add: i64,
        del: i64,
    },
}

impl Line {
    pub(crate) fn new(id: &'static str, value: LineValue) -> Self {
        Line {
            id,
            answer: None,
            value,
        }
    }

    pub(crate) fn test(id: &'static str, answer: bool, value: LineValue) -> Self {
        Line {
            id,
            answer: Some(answer),
            value,
        }
    }
}

impl LineValue {
    pub(crate) fn names(names: &[Name]) -> Self {
        LineValue::List(names.iter().copied().map(LineValue::Name).collect())
    }
}

impl From<Identity> for LineValue {
    fn from(Identity { kind, name, .. }: Identity) -> Self {
        LineValue::Object { kind, name }
    }
}
