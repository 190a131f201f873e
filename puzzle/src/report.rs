//! The description of what a move did, from which its caption, animation and trace are built.

use crate::format::Action;
use crate::program::Exit;
use crate::state::ObjectSnapshot;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::apiserver::{Request, Response};

pub(crate) struct MoveReport {
    pub event: MoveEvent,
    pub call: Option<Call>,
}

pub(crate) enum MoveEvent {
    /// The run starts with a new object, instead of the level's state.
    StartedEmpty,
    /// The operator took the object from its work queue.
    Dequeued,
    /// `later_lines` are the lines without a call that followed. `exit` is set if the reconcile ended.
    LineRan {
        line: usize,
        result: LineResult,
        later_lines: Vec<(usize, LineResult)>,
        exit: Option<Exit>,
    },
    /// The operator received a watch event.
    Delivered(Change, ObjectSnapshot),
    /// The garbage collector made a write.
    CollectorWrote,
    /// A user or another controller acted.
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
    /// The call was made, but its response was lost, so the reconcile is requeued.
    ResponseLost,
    /// The line uses the reconciled object, which is missing or has not been read.
    NoObject,
}

impl MoveReport {
    /// The indexes of the first and the last line that the move ran.
    pub(crate) fn lines(&self) -> Option<(usize, usize)> {
        match &self.event {
            MoveEvent::LineRan {
                line, later_lines, ..
            } => Some((*line, later_lines.last().map_or(*line, |&(last, _)| last))),
            _ => None,
        }
    }

    /// The index of the line with which the move ended the reconcile.
    pub(crate) fn exit_line(&self) -> Option<usize> {
        let has_exit = matches!(self.event, MoveEvent::LineRan { exit: Some(_), .. });
        self.lines().filter(|_| has_exit).map(|(_, last)| last)
    }
}
