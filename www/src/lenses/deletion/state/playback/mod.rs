//! Playback of the planned deletion or of the open scenario.

mod interventions;
mod simulation;

use super::forecast::ForecastStore;
use super::workspace::WorkspaceStore;
use crate::lenses::deletion::model::{DeletionSession, Frame, Workspace};
use crate::store::Observable;
use crate::store::ShellStore;
use crate::text::history_error;
use crate::ui::{JobSlot, StepCommand};
use kubeloupe_core::sim::HistoryError;
use kubeloupe_core::sim::Schedule;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct PlaybackState {
    /// The shown step. `None` until the run has started.
    pub frame: Option<Rc<Frame>>,
    pub playing: bool,
    /// Whether the user chose to stop at every step instead of only at key steps.
    pub all_steps: bool,
    pub schedule: Schedule,
    /// Whether the user has acted in this run.
    pub can_undo_action: bool,
}

impl PlaybackState {
    /// Whether playback stops at every step. With a manual schedule, it always does.
    pub fn shows_all_steps(&self) -> bool {
        self.all_steps || self.schedule == Schedule::Manual
    }

    /// Whether a user action edits the initial state, instead of being a request at the shown step.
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
    /// The commands that arrived during the simulation.
    deferred: RefCell<Vec<StepCommand>>,
    /// The positions at which the user acted, in ascending order.
    action_positions: RefCell<Vec<usize>>,
    revision: Cell<u64>,
}

impl PlaybackStore {
    pub(super) fn new(
        shell: &Rc<ShellStore>,
        workspace: &Rc<WorkspaceStore>,
        forecast: &Rc<ForecastStore>,
    ) -> Self {
        PlaybackStore {
            state: Observable::new(PlaybackState {
                frame: None,
                playing: false,
                all_steps: false,
                schedule: Schedule::Fair,
                can_undo_action: false,
            }),
            shell: shell.clone(),
            workspace: workspace.clone(),
            forecast: forecast.clone(),
            simulation: JobSlot::default(),
            deferred: RefCell::default(),
            action_positions: RefCell::default(),
            revision: Cell::new(0),
        }
    }

    pub fn state(&self) -> Rc<PlaybackState> {
        self.state.get()
    }

    /// Moves through the run. `Next`, `Play` and `End` start it if necessary.
    pub fn command(self: &Rc<Self>, command: StepCommand) {
        let state = self.state();
        if matches!(command, StepCommand::Tick(_)) && !state.playing {
            return;
        }
        if self.is_simulating() {
            return self.deferred.borrow_mut().push(command);
        }
        let Some(position) = self.run(|run| run.position()) else {
            match command {
                StepCommand::Next => self.start(1, Some(0)),
                StepCommand::End => self.start(usize::MAX, None),
                StepCommand::Play(true) => self.start_and_play(),
                _ => {}
            }
            return;
        };
        let moved_by = |offset: isize| {
            let key_step = self.run(|run| run.key_position(offset));
            key_step
                .filter(|_| !state.shows_all_steps())
                .unwrap_or(position.saturating_add_signed(offset))
        };
        let (target, stepped_from) = match command {
            StepCommand::Play(playing) => return self.set_playing(playing),
            StepCommand::Tick(steps) => {
                return self.show(moved_by(steps.try_into().unwrap_or(isize::MAX)), Some(position));
            }
            StepCommand::Next => (moved_by(1), Some(position)),
            StepCommand::Back => (moved_by(-1), None),
            StepCommand::Start => (0, None),
            StepCommand::End => (usize::MAX, None),
            StepCommand::Seek(target) => (target, None),
        };
        self.set_playing(false);
        self.show(target, stepped_from);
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

    /// Returns to the initial state. A scenario returns to its step 0.
    pub fn stop(self: &Rc<Self>) {
        if self.forecast.state().plays_scenario {
            self.play_scenario();
        } else {
            self.reset();
        }
    }

    /// Starts the run again without the user's actions.
    pub fn restart(self: &Rc<Self>) {
        self.stop();
        if !self.forecast.state().plays_scenario {
            self.start(0, None);
        }
    }

    /// Shows the start of the open scenario.
    pub fn play_scenario(self: &Rc<Self>) {
        self.play_scenario_at(None);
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
            self.show(frame.position, None);
        }
    }

    /// Discards the run.
    pub fn reset(&self) {
        self.stop_simulating();
        self.deferred.take();
        self.forecast.clear_revision();
        self.replace_actions(0, false);
        self.state
            .update(|state| (state.frame, state.playing) = (None, false));
        self.workspace.write(Workspace::end_run);
    }

    pub fn use_schedule(&self, schedule: Schedule) {
        self.state.update(|state| state.schedule = schedule);
    }

    pub fn is_simulating(&self) -> bool {
        self.simulation.is_running()
    }

    pub fn position(&self) -> usize {
        self.run(|run| run.position()).unwrap_or(0)
    }

    fn step_to(&self, target: fn(&DeletionSession) -> usize) {
        if let Some((before, target)) = self.run(|run| (run.position(), target(run))) {
            self.set_playing(false);
            self.show(target, Some(before));
        }
    }

    fn show(&self, position: usize, stepped_from: Option<usize>) {
        let revision = self.revision.get() + 1;
        self.revision.set(revision);
        match self
            .workspace
            .write(|workspace| workspace.show(position, stepped_from, revision))
        {
            Some(Ok(frame)) => self.state.update(|state| state.frame = frame.map(Rc::new)),
            Some(Err(error)) => self.report(error),
            None => {}
        }
    }

    fn set_playing(&self, playing: bool) {
        if self.state().playing != playing {
            self.state.update(|state| state.playing = playing);
        }
    }

    fn run<T>(&self, change: impl FnOnce(&mut DeletionSession) -> T) -> Option<T> {
        self.workspace.write(|workspace| workspace.play(change))?
    }

    fn report(&self, error: HistoryError) {
        self.set_playing(false);
        self.shell.report(history_error(self.shell.language(), error));
    }
}
