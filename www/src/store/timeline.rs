//! The one controller of playback. It interprets every command, and asks the lens that is shown to move.

use super::{Observable, ShellStore};
use crate::state::Lens;
use crate::ui::{Move, StepCommand, Timeline, prefers_reduced_motion};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::Callback;

pub struct TimelineController {
    /// The lens that plays.
    pub playing: Observable<Option<Lens>>,
    /// Receives each change of the shown timeline.
    pub on_step: RefCell<Callback<Timeline>>,
    shell: Rc<ShellStore>,
    timelines: RefCell<[(Timeline, Callback<Move>); Lens::ALL.len()]>,
    /// The position to show once the timeline of the shown lens is complete.
    pending_position: Cell<Option<usize>>,
    /// See [`TimelineController::step`].
    is_stepping: Cell<bool>,
}

impl TimelineController {
    pub(super) fn new(shell: &Rc<ShellStore>) -> Self {
        TimelineController {
            playing: Observable::default(),
            on_step: RefCell::default(),
            shell: shell.clone(),
            timelines: RefCell::default(),
            pending_position: Cell::new(None),
            is_stepping: Cell::new(false),
        }
    }

    /// Drops the callbacks, which refer to the stores.
    pub(super) fn clear(&self) {
        self.timelines.take();
        self.on_step.take();
    }

    pub fn register(&self, lens: Lens, timeline: Timeline, on_move: Callback<Move>) {
        self.timelines.borrow_mut()[lens as usize] = (timeline, on_move);
    }

    /// The timeline of the lens that is shown.
    pub fn shown(&self) -> Timeline {
        self.timelines.borrow()[self.shell.state().lens as usize].0
    }

    pub fn command(&self, command: StepCommand) {
        let lens = self.shell.state().lens;
        let (timeline, on_move) = self.timelines.borrow()[lens as usize].clone();
        let (playing, next) = command.interpret(timeline, self.is_playing(lens));
        self.set_playing(playing);
        // A relative move can follow before the lens has rendered.
        if let Some(Move::To(position)) = next {
            self.timelines.borrow_mut()[lens as usize].0.position = position.min(timeline.length);
        }
        next.inspect(|&next| self.step(|| on_move.emit(next)));
    }

    /// Makes a move. An action that it takes, as Next does with a suggestion, does not start playback.
    pub fn step(&self, make_move: impl FnOnce()) {
        let was_stepping = self.is_stepping.replace(true);
        make_move();
        self.is_stepping.set(was_stepping);
    }

    pub(super) fn is_stepping(&self) -> bool {
        self.is_stepping.get()
    }

    /// Whether the shown lens plays, and whether an action may make it start.
    pub(super) fn readiness(&self) -> (bool, bool) {
        let may_start = !self.is_stepping.get() && !prefers_reduced_motion();
        (self.is_playing(self.shell.state().lens), may_start)
    }

    pub fn is_playing(&self, lens: Lens) -> bool {
        *self.playing.get() == Some(lens)
    }

    /// Starts or stops playback in the lens that is shown.
    pub(super) fn set_playing(&self, playing: bool) {
        self.playing.set(playing.then_some(self.shell.state().lens));
    }

    pub fn pause(&self, lens: Lens) {
        if self.is_playing(lens) {
            self.playing.set(None);
        }
    }

    /// Reports a change of the shown timeline.
    pub fn report(&self, timeline: Timeline) {
        let on_step = self.on_step.borrow().clone();
        on_step.emit(timeline);
        self.seek_if_complete();
    }

    pub fn seek_when_complete(&self, position: usize) {
        self.pending_position.set(Some(position));
        self.seek_if_complete();
    }

    fn seek_if_complete(&self) {
        if self.shown().complete
            && let Some(position) = self.pending_position.take()
        {
            self.command(StepCommand::Seek(position));
        }
    }
}
