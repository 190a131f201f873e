//! Playback of the planned deletion or of the open scenario.

use super::BATCH_STEPS;
use super::cluster::ClusterStore;
use super::forecast::ForecastStore;
use super::observable::Observable;
use super::shell::{Activity, ShellStore};
use crate::cluster::ObjectId;
use crate::state::{Busy, Chosen, DeletionSession, Frame, PlayerError, Rejection, SharedPosition, Workspace};
use crate::ui::{Job, JobSlot, StepCommand};
use kubeloupe_core::analyse::diagnosis::Fix;
use kubeloupe_core::sim::{Action, Schedule};
use serde_json::Value;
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
    cluster: Rc<ClusterStore>,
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
        cluster: &Rc<ClusterStore>,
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
            cluster: cluster.clone(),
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
            StepCommand::Speed(_) => return,
        };
        self.set_playing(false);
        self.show(target, stepped_from);
    }

    /// Gives access to the run at the shown step. `read` may seek; the position is restored afterwards.
    ///
    /// Returns `None` without a run, and while the simulation is ahead of the source. A new frame follows then.
    pub fn with_run<T>(&self, read: impl FnOnce(&mut DeletionSession) -> T) -> Option<T> {
        self.cluster.read_shown(|_| ())?;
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

    /// Takes back the user's last action in the run, and shows the step before it.
    pub fn undo_action(self: &Rc<Self>) {
        let position = self.action_positions.borrow().last().copied();
        match position {
            None => {}
            Some(0) => self.restart(),
            Some(position) => {
                self.run(|run| run.seek(position));
                self.set_schedule(self.state().schedule);
            }
        }
    }

    /// Shows the start of the open scenario.
    pub fn play_scenario(self: &Rc<Self>) {
        self.play_scenario_at(None);
    }

    pub fn set_all_steps(&self, all_steps: bool) {
        self.state.update(|state| state.all_steps = all_steps);
    }

    /// Chooses the steps after the shown one with another schedule.
    pub fn set_schedule(self: &Rc<Self>, schedule: Schedule) {
        self.use_schedule(schedule);
        self.replace_actions(self.position(), false);
        self.continue_after(DeletionSession::truncate_later_steps);
    }

    /// Takes one of the frame's choices as the next step.
    pub fn choose(self: &Rc<Self>, action: &Action) {
        self.replace_actions(self.position(), true);
        self.continue_after(|run| run.replace_next_step(action));
    }

    /// Lets the next worker take its item and stop before its first request. Otherwise takes one step.
    pub fn step_into(self: &Rc<Self>) {
        match self.run(|run| run.step_into()).flatten() {
            Some(take) => self.choose(&take),
            None => self.step_to(|run| run.position() + 1),
        }
    }

    /// Moves to the end of the sync that is in progress or starts next.
    pub fn step_over(&self) {
        self.step_to(|run| run.step_over());
    }

    /// Moves to the next step at which the clock advances.
    pub fn next_due(&self) {
        self.step_to(|run| run.next_due());
    }

    /// Applies a fix, selects `focus` and plays the effects.
    pub fn apply_fix(self: &Rc<Self>, fix: &Fix, focus: Option<ObjectId>) {
        // Revised findings describe the end of the run, so their fixes apply there.
        if self.forecast.state().revised.is_some() {
            self.show(usize::MAX, None);
        }
        let before = self.position();
        match self.cluster.write(|workspace| workspace.apply(fix)) {
            None => {}
            Some(Err(error)) => self.report(error),
            Some(Ok(position)) => self.play_effects(before, position, focus),
        }
    }

    /// Performs scenario actions at the shown step, selects their target and plays the effects.
    pub(super) fn perform(self: &Rc<Self>, actions: &[Value]) -> Result<(), Rejection> {
        let before = self.position();
        let result = self.cluster.write(|workspace| workspace.perform_all(actions));
        // The actions before a rejected one have taken effect.
        if self.position() != before {
            let target = self.cluster.read(Workspace::last_written).flatten();
            self.play_effects(before, self.position(), target);
        }
        result.unwrap_or(Ok(()))
    }

    fn play_effects(self: &Rc<Self>, before: usize, position: usize, focus: Option<ObjectId>) {
        self.replace_actions(before, true);
        self.cluster.select(focus.or(self.cluster.selected()));
        self.simulate(Vec::new(), position, Some(before));
        self.autoplay();
    }

    /// Starts the planned deletion or the scenario, and shows a position.
    pub(super) fn start(self: &Rc<Self>, position: usize, stepped_from: Option<usize>) {
        let forecast = self.forecast.state();
        if forecast.plays_scenario {
            self.command(StepCommand::Seek(position));
        } else if !forecast.targets.is_empty() && self.begin_deletion(&forecast.targets) {
            self.simulate(Vec::new(), position, stepped_from);
        }
    }

    pub(super) fn start_and_play(self: &Rc<Self>) {
        self.start(1, Some(0));
        self.autoplay();
    }

    fn autoplay(&self) {
        if self.is_simulating() && self.state().schedule != Schedule::Manual {
            self.deferred.borrow_mut().push(StepCommand::Play(true));
        }
    }

    fn begin_deletion(&self, targets: &[ObjectId]) -> bool {
        self.reset();
        let cascade = self.forecast.state().cascade;
        let result = self.cluster.write(|workspace| workspace.watch(targets, cascade));
        result.is_some_and(|result| result.map_err(|error| self.report(error)).is_ok())
    }

    /// Replays the planned deletion up to the position that a link describes.
    pub(super) fn restore(self: &Rc<Self>, saved: SharedPosition) {
        self.use_schedule(saved.schedule);
        let targets = self.forecast.state().targets.clone();
        if let Some(position) = saved.step
            && self.begin_deletion(if saved.deletes { &targets } else { &[] })
        {
            self.simulate(saved.chosen, position, None);
        }
    }

    /// Shows the open scenario at its start, or at the position that a link describes.
    pub(super) fn play_scenario_at(self: &Rc<Self>, saved: Option<SharedPosition>) {
        let started = self
            .cluster
            .read(|workspace| workspace.script().map(|_| workspace.schedule()));
        let Some(schedule) = started.flatten() else { return };
        self.reset();
        self.cluster.write(Workspace::play_script);
        self.publish_scenario();
        self.use_schedule(saved.as_ref().map_or(schedule, |saved| saved.schedule));
        let (chosen, position) = saved.map(|saved| (saved.chosen, saved.step)).unwrap_or_default();
        self.simulate(chosen, position.unwrap_or(0), None);
    }

    fn publish_scenario(&self) {
        let scenario = self.cluster.read(Workspace::told).flatten();
        self.forecast.set_scenario(scenario.map(Rc::new), true);
    }

    /// Discards the run.
    pub(super) fn reset(&self) {
        self.stop_simulating();
        self.deferred.take();
        self.forecast.clear_revision();
        self.replace_actions(0, false);
        self.state
            .update(|state| (state.frame, state.playing) = (None, false));
        self.cluster.write(Workspace::leave);
    }

    pub(super) fn use_schedule(&self, schedule: Schedule) {
        self.state.update(|state| state.schedule = schedule);
    }

    pub(super) fn is_simulating(&self) -> bool {
        self.simulation.is_running()
    }

    /// Stops the simulation. The steps so far can still be played.
    pub(super) fn cancel(self: &Rc<Self>) {
        self.deferred.take();
        self.finish_simulation(self.position(), None);
    }

    pub(super) fn position(&self) -> usize {
        self.run(|run| run.position()).unwrap_or(0)
    }

    /// Forgets the user's actions from `position` on, and records whether there is a new one there.
    fn replace_actions(&self, position: usize, has_acted: bool) {
        let mut positions = self.action_positions.borrow_mut();
        positions.retain(|&earlier| earlier < position);
        positions.extend(has_acted.then_some(position));
        self.state
            .update(|state| state.can_undo_action = !positions.is_empty());
    }

    /// Changes the run at the shown step, and simulates the rest of it again.
    fn continue_after(self: &Rc<Self>, change: impl FnOnce(&mut DeletionSession) -> Result<(), PlayerError>) {
        let before = self.position();
        match self.run(change) {
            None => {}
            Some(Err(error)) => self.report(error),
            Some(Ok(())) => self.simulate(Vec::new(), self.position(), Some(before)),
        }
    }

    /// Takes the `chosen` steps and follows the schedule to the end of the run. Then shows `position`.
    fn simulate(self: &Rc<Self>, chosen: Vec<(usize, Chosen)>, position: usize, stepped_from: Option<usize>) {
        self.set_playing(false);
        self.deferred.take();
        let store = self.clone();
        self.simulation.start(async move |mut job| {
            let mut position = position;
            for (at, step) in &chosen {
                store.advance_to(&mut job, *at).await?;
                if let Err(error) = store.cluster.write(|workspace| workspace.replay(*at, step))? {
                    store.report(error);
                    position = 0;
                    break;
                }
                store.replace_actions(*at, true);
            }
            store.advance_to(&mut job, usize::MAX).await?;
            store.finish_simulation(position, stepped_from);
            Some(())
        });
    }

    /// Simulates until `length` steps are known or the run ends.
    async fn advance_to(&self, job: &mut Job, length: usize) -> Option<()> {
        let schedule = self.state().schedule;
        loop {
            let (result, known) = self.run(|run| (run.run_ahead(schedule, BATCH_STEPS), run.length()))?;
            let has_ended = result.map_err(|error| self.report(error)).unwrap_or(true);
            if has_ended || known >= length {
                return Some(());
            }
            if job.checkpoint().await? {
                let progress = Busy::RunningAhead(known as u64);
                self.shell.set_progress(Activity::Playback, Some(progress));
            }
        }
    }

    fn finish_simulation(self: &Rc<Self>, position: usize, stepped_from: Option<usize>) {
        self.stop_simulating();
        self.show(position, stepped_from);
        let forecast = self.forecast.state();
        if let Some((scenario, positions)) = forecast.played().zip(self.run(|run| run.action_positions())) {
            self.forecast
                .set_scenario(Some(Rc::new(scenario.acting(positions))), true);
        }
        self.forecast.revise();
        for command in self.deferred.take() {
            self.command(command);
        }
    }

    fn stop_simulating(&self) {
        self.simulation.cancel();
        self.shell.set_progress(Activity::Playback, None);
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
            .cluster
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
        self.cluster.write(|workspace| workspace.play(change))?
    }

    fn report(&self, error: PlayerError) {
        self.set_playing(false);
        self.shell
            .report(Rejection::from(error).reason.message(self.shell.language()));
    }
}
