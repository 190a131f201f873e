//! The description of what a move did, from which its caption, animation and trace are built.

use crate::format::Action;
use crate::program::Exit;
use crate::state::ObjectSnapshot;
use kubeloupe_core::apiserver::{Request, Response};
use kubeloupe_core::sim::Change;

pub(crate) struct MoveReport {
    pub event: MoveEvent,
    pub call: Option<Call>,
}

pub(crate) enum MoveEvent {
    /// `exit` is set if the line ended the reconcile.
    LineRan {
        line: usize,
        result: LineResult,
        exit: Option<Exit>,
    },
    /// The operator received a watch event.
    Delivered(Change, ObjectSnapshot),
    /// The garbage collector made a write.
    CollectorWrote,
    /// The next of the puzzle's scripted actions happened.
    ActionPerformed(Action),
    Crashed,
}

/// A request to the API server, with its response.
pub(crate) struct Call {
    pub request: Request,
    pub response: Response,
}

/// What a line did.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LineResult {
    /// The line had an effect, a read found an object, or a condition was true.
    Done,
    /// A read found nothing, a condition was false, or there was nothing to change.
    NoEffect,
    /// The call returned an error, so the reconcile is requeued.
    Error,
    /// The line uses the reconciled object, which is missing or has not been read.
    NoObject,
}

impl MoveReport {
    /// The index of the line that the move ran.
    pub(crate) fn line(&self) -> Option<usize> {
        match self.event {
            MoveEvent::LineRan { line, .. } => Some(line),
            _ => None,
        }
    }
}
