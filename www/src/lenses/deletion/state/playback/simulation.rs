//! Makes the run follow the document, and simulates it to its end in the background.

use super::PlaybackStore;
use crate::lenses::deletion::model::Workspace;
use crate::lenses::deletion::state::BATCH_STEPS;
use crate::state::{Busy, ClusterDocument, Lens};
use crate::store::Activity;
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::document::Operation;
use std::rc::Rc;

impl PlaybackStore {
    /// Shows the document at its moment. The workspace must have been loaded from it.
    pub fn follow(self: &Rc<Self>) {
        let (document, moment) = (self.document.get(), self.document.moment());
        let is_hidden = self.shell.state().lens != Lens::Deletion;
        // The element reports the verdict of a scenario file in every lens.
        let needs_verdict = !self.shell.host.is_page()
            && document.scenario.file().is_some()
            && self.forecast.state().scenario.is_none();
        if is_hidden && !needs_verdict {
            return self.stop_simulating();
        }

        let is_changed = match self.workspace.write(|workspace| workspace.follow(&document)) {
            Some(Ok(is_changed)) => is_changed,
            Some(Err(error)) => return self.report(error),
            None => return,
        };
        self.follow_forecast(&document, is_changed);
        if is_hidden {
            return;
        }
        self.follow_settings(&document);
        let has_moved = self.moment.replace(moment) != moment;
        let is_shown = self
            .state()
            .frame
            .as_ref()
            .is_some_and(|frame| frame.complete || self.state().schedule == Schedule::Manual);
        match self.run(|_| ()) {
            None if is_changed => self.reset(),
            Some(()) if is_changed || has_moved || !(is_shown || self.is_simulating()) => self.simulate(),
            _ => {}
        }
    }

    /// Gives the forecast the scenario that is played, or the deletion with which the run starts.
    fn follow_forecast(&self, document: &ClusterDocument, is_changed: bool) {
        let (forecast, plays_file) = (
            self.forecast.state(),
            self.run(|run| run.is_scripted()) == Some(true),
        );
        if document.scenario.file().is_some()
            && (forecast.scenario.is_none() || forecast.plays_scenario != plays_file)
        {
            let scenario = self.workspace.read(Workspace::open_scenario).flatten();
            self.forecast.set_scenario(scenario.map(Rc::new), plays_file);
            if !plays_file {
                self.forecast.plan(forecast.targets.to_vec());
            }
        }
        let first = document.actions.first().filter(|_| is_changed && !plays_file);
        if let Some((targets, cascade)) = self
            .workspace
            .read(|workspace| workspace.planned_deletion(first?))
            .flatten()
        {
            self.forecast.set_cascade(cascade);
            if *forecast.targets != targets {
                self.forecast.plan(targets);
            }
        }
    }

    fn follow_settings(&self, document: &ClusterDocument) {
        let latest = document
            .actions
            .iter()
            .rev()
            .find_map(|action| match action.operation {
                Operation::Schedule(schedule) => Some(schedule),
                _ => None,
            });
        let schedule = latest
            .or(document.scenario.settings.first_schedule())
            .or(self.workspace.read(Workspace::schedule));
        let has_acted = self.run(|run| run.has_acted()) == Some(true);
        self.state.update(|state| {
            state.schedule = schedule.unwrap_or(Schedule::Fair);
            state.has_acted = has_acted;
        });
    }

    /// Stops the simulation. The steps so far can still be played.
    pub fn cancel(self: &Rc<Self>) {
        self.deferred.take();
        self.destination.take();
        self.finish_simulation();
    }

    fn simulate(self: &Rc<Self>) {
        self.deferred.take();
        self.destination.take();
        let store = self.clone();
        self.simulation.start(async move |mut job| {
            loop {
                let (result, length) = store.run(|run| (run.run_ahead(BATCH_STEPS), run.length()))?;
                if result.map_err(|error| store.report(error)).unwrap_or(true) {
                    store.finish_simulation();
                    return Some(());
                }
                if job.checkpoint().await? {
                    store
                        .shell
                        .set_progress(Activity::Playback, Some(Busy::RunningAhead(length as u64)));
                }
            }
        });
    }

    fn finish_simulation(self: &Rc<Self>) {
        self.stop_simulating();
        let skipped = self.run(|run| run.skipped_actions()).unwrap_or_default();
        self.state.update(|state| state.skipped = skipped);
        match self.destination.take() {
            (Some(position), stepped_from) => self.show(position, stepped_from),
            (None, stepped_from) => {
                let position = self.run(|run| run.position_of(self.moment.get())).flatten();
                self.display(position.unwrap_or(self.position()), stepped_from);
            }
        }
        self.forecast.revise();
        if self.state().schedule == Schedule::Manual {
            self.pause();
        }
        self.deferred.take().into_iter().for_each(|to| self.go(to));
    }

    pub(super) fn stop_simulating(&self) {
        self.simulation.cancel();
        self.shell.set_progress(Activity::Playback, None);
    }
}
