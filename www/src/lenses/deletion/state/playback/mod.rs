//! Plays the open document.

mod interventions;
mod lines;
mod simulation;

use super::forecast::ForecastStore;
use super::workspace::WorkspaceStore;
use crate::lenses::deletion::model::{DeletionSession, Frame, Rejection, Workspace};
use crate::state::Lens;
use crate::store::{DocumentStore, Observable, ShellStore, Stores, TimelineController};
use crate::ui::{JobSlot, Move, StepCommand, StepTarget};
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::document::RunMoment;
use kubeloupe_engine::document::SkippedAction;
use kubeloupe_engine::lenses::code::TracedLine;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct PlaybackState {
    /// The shown step. `None` until the run has started.
    pub frame: Option<Rc<Frame>>,
    /// If a moment within the shown step is shown, the number of its requests that have been sent.
    pub request_count: Option<usize>,
    /// The line of that step at which the user has stopped in the Code tab.
    pub line: Option<TracedLine>,
    /// Whether the user chose to stop at every step that is drawn, instead of only at key steps.
    pub all_steps: bool,
    pub schedule: Schedule,
    /// Whether the user has done anything that the forecast does not cover.
    pub has_acted: bool,
    pub skipped: Vec<SkippedAction>,
}

impl PlaybackState {
    /// Whether playback stops at every step. With a manual schedule, it always does.
    pub fn shows_all_steps(&self) -> bool {
        self.all_steps || self.schedule == Schedule::Manual
    }

    /// If a moment within the shown step is shown, the number of its effects that have happened.
    pub fn effect_count(&self) -> Option<usize> {
        let at_request = || Some(self.frame.as_ref()?.effect_count_after(self.request_count?));
        self.line
            .as_ref()
            .map(|line| line.visit().effect_count)
            .or_else(at_request)
    }

    /// Whether the initial state is shown, so that the user can draw.
    pub fn is_editing(&self) -> bool {
        self.frame
            .as_ref()
            .is_none_or(|frame| frame.position == 0 && !frame.scripted)
    }
}

pub struct PlaybackStore {
    pub(super) state: Observable<PlaybackState>,
    shell: Rc<ShellStore>,
    workspace: Rc<WorkspaceStore>,
    forecast: Rc<ForecastStore>,
    /// Simulates the run to its end, so that the timeline has its length.
    simulation: JobSlot,
    timeline: Rc<TimelineController>,
    /// The moves that arrived during the simulation.
    deferred: RefCell<Vec<Move>>,
    document: Rc<DocumentStore>,
    /// The document's moment when this lens last showed or changed it.
    moment: Cell<RunMoment>,
    /// The position to show when the simulation ends, instead of that moment, and the position to move there from.
    destination: Cell<(Option<usize>, Option<usize>)>,
    revision: Cell<u64>,
    /// Whether the run was started by playing the previewed deletion.
    plays_preview: Cell<bool>,
    /// Whether the run that is being simulated was started in the Code tab.
    starts_at_first_line: Cell<bool>,
    /// The position and request count before a reload, until the user moves.
    pub restored_request: Cell<Option<(usize, usize)>>,
}

impl PlaybackStore {
    pub(super) fn new(shared: &Stores, workspace: &Rc<WorkspaceStore>, forecast: &Rc<ForecastStore>) -> Self {
        PlaybackStore {
            state: Observable::new(PlaybackState {
                frame: None,
                request_count: None,
                line: None,
                all_steps: false,
                schedule: Schedule::Fair,
                has_acted: false,
                skipped: Vec::new(),
            }),
            shell: shared.shell.clone(),
            timeline: shared.lenses.timeline.clone(),
            workspace: workspace.clone(),
            forecast: forecast.clone(),
            simulation: JobSlot::default(),
            deferred: RefCell::default(),
            document: shared.document.clone(),
            moment: Cell::default(),
            destination: Cell::default(),
            revision: Cell::new(0),
            plays_preview: Cell::new(false),
            starts_at_first_line: Cell::new(false),
            restored_request: Cell::new(None),
        }
    }

    pub fn state(&self) -> Rc<PlaybackState> {
        self.state.get()
    }

    pub fn command(&self, command: StepCommand) {
        self.timeline.command(command);
    }

    /// Moves through the run. `Next` and `End` start it if necessary.
    pub fn go(self: &Rc<Self>, to: Move) {
        if self.is_simulating() {
            // Playback asks again with its next tick.
            if !self.timeline.is_playing(Lens::Deletion) {
                self.deferred.borrow_mut().push(to);
            }
            return;
        }
        let moved_by = |offset: isize| {
            let framing = self.shell.state().framing(self.forecast.state().played_file());
            let state = self.state();
            let position = self.run(|run| match (state.schedule, state.all_steps) {
                (Schedule::Manual, _) => run.position().saturating_add_signed(offset),
                (_, true) => run.drawn_position(offset),
                (_, false) => run.visible_key_position(offset, &framing),
            });
            position.unwrap_or(0)
        };
        // From an earlier line of a step at which playback stops, Next first completes that step.
        let is_unfinished = self
            .state()
            .line
            .as_ref()
            .is_some_and(TracedLine::is_before_result);
        if to == Move::Next
            && is_unfinished
            && (self.state().shows_all_steps() || self.run(|run| run.is_at_key_step()) == Some(true))
        {
            return self.set_line(None);
        }
        // The steps of an element are whole steps, each with its event.
        let orphan_stops = || {
            let frame = self.state().frame.clone().filter(|_| self.shell.host.is_page());
            frame.map_or(0, |frame| frame.orphan_stops())
        };
        match (self.state().request_count, to) {
            (Some(count), Move::Next) => {
                return self.set_request_count((count < orphan_stops()).then_some(count + 1));
            }
            (Some(count @ 2..), Move::Back) if count <= orphan_stops() => {
                return self.set_request_count(Some(count - 1));
            }
            _ => {}
        }
        match (self.run(|run| run.position()), to) {
            (None, Move::Next) => self.start(1, Some(0)),
            (None, Move::End) => self.start(usize::MAX, None),
            (None, Move::Back | Move::To(_)) => {}
            (from, Move::Next) => {
                self.show(moved_by(1), from);
                self.set_request_count((orphan_stops() > 0).then_some(1));
            }
            (_, Move::Back) => self.show(moved_by(-1), None),
            (_, Move::End) => self.show(usize::MAX, None),
            (_, Move::To(position)) => self.show(position, None),
        }
    }

    /// Shows a step of the list or one of its operations. This starts the run if necessary.
    pub fn seek(self: &Rc<Self>, target: StepTarget) {
        if self.state().frame.is_none() {
            return self.start(target.position as usize, None);
        }
        self.command(StepCommand::Seek(target.position as usize));
        self.set_request_count(target.request_count);
    }

    fn set_request_count(&self, count: Option<usize>) {
        self.restored_request.take();
        self.state
            .update(|state| (state.request_count, state.line) = (count, None));
    }

    /// Gives access to the run at the shown step. `read` may seek; the position is restored afterwards.
    ///
    /// Returns `None` without a run, and while the simulation is ahead of the source. A new frame follows then.
    pub fn with_run<T>(&self, read: impl FnOnce(&mut DeletionSession) -> T) -> Option<T> {
        self.workspace.read_shown(|_| ())?;
        self.run(|run| {
            let position = run.position();
            if self.is_simulating() {
                run.seek(position).ok()?;
            }
            let result = read(run);
            if run.position() != position {
                run.seek(position).ok()?;
            }
            Some(result)
        })?
    }

    /// Removes the user's actions, and returns to the start.
    pub fn start_over(&self) {
        if !self.document.get().actions.is_empty() || self.position() > 0 {
            self.document.change(|editor| editor.start_over());
        }
    }

    pub fn set_all_steps(&self, all_steps: bool) {
        self.state.update(|state| state.all_steps = all_steps);
    }

    /// Moves to the end of the sync that is in progress or starts next.
    pub fn step_over(&self) {
        self.step_to(|run| run.step_over());
    }

    /// Moves to the next step at which the clock advances.
    pub fn next_due(&self) {
        self.step_to(|run| run.position_after_clock_advance());
    }

    /// Computes the shown frame again.
    pub fn refresh(&self) {
        if let Some(frame) = self.state().frame.as_ref().filter(|_| !self.is_simulating()) {
            self.display(frame.position, None);
        }
    }

    /// Discards the run.
    pub fn reset(&self) {
        self.stop_simulating();

        self.deferred.take();
        self.forecast.clear_revision();
        self.plays_preview.set(false);
        self.pause();
        self.state.update(|state| {
            (
                state.frame,
                state.request_count,
                state.line,
                state.has_acted,
                state.skipped,
            ) = Default::default()
        });
        self.workspace.write(Workspace::end_run);
    }

    pub fn is_simulating(&self) -> bool {
        self.simulation.is_running()
    }

    pub fn position(&self) -> usize {
        self.run(|run| run.position()).unwrap_or(0)
    }

    fn step_to(&self, target: fn(&DeletionSession) -> usize) {
        if let Some((before, target)) = self.run(|run| (run.position(), target(run))) {
            self.pause();
            self.show(target, Some(before));
        }
    }

    /// Moves to a position, in every lens.
    fn show(&self, position: usize, stepped_from: Option<usize>) {
        if self.state().line.is_some() {
            self.state.update(|state| state.line = None);
        }
        self.display(position, stepped_from);
        if let Some(moment) = self.run(|run| run.moment()) {
            self.moment.set(moment);
            self.document.set_moment(moment);
        }
    }

    fn display(&self, position: usize, stepped_from: Option<usize>) {
        let revision = self.revision.get() + 1;
        self.revision.set(revision);
        let restored = self.restored_request.get();
        let restored = restored.filter(|restored| restored.0 == position);
        if position > 0 {
            self.restored_request.set(restored);
        }
        let request_count = restored.map(|restored| restored.1);
        match self
            .workspace
            .write(|workspace| workspace.show(position, stepped_from, revision))
        {
            Some(Ok(frame)) => {
                let line = self.line_at(position);
                self.state.update(|state| {
                    (state.frame, state.request_count, state.line) = (frame.map(Rc::new), request_count, line)
                });
            }
            Some(Err(error)) => self.report(error),
            None => {}
        }
    }

    fn pause(&self) {
        self.timeline.pause(Lens::Deletion);
    }

    fn run<T>(&self, change: impl FnOnce(&mut DeletionSession) -> T) -> Option<T> {
        self.workspace.write(|workspace| workspace.play(change))?
    }

    fn report(&self, error: impl Into<Rejection>) {
        self.pause();
        self.shell
            .report(error.into().reason.message(self.shell.language()));
    }
}
