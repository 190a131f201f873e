//! What the user, the shell and the jobs do to the state.

use super::options::Changes;
use super::{
    FaultKind, FaultPlan, FaultTarget, LoadedScenario, MAX_SECONDS, NodesState, Options, Preset, Report,
    RunRequest, Settings, TimedRequest, has_nodes,
};
use crate::cluster::Source;
use crate::state::{LensSource, LensState};
use kubeloupe_core::object::Time;
use kubeloupe_formats::scenario::Topology;
use serde_json::{Value, json};
use std::rc::Rc;

/// A run continues for at least this long after the user acts, which is enough for a default toleration to expire.
const MINUTES_AFTER_ACTION: i64 = 7;

impl NodesState {
    /// Follows a change of the simulated version or the open cluster.
    pub fn follow(&mut self, minor: u32, cluster: Option<Rc<Source>>, is_sample: bool) {
        self.change_source(|state| {
            state.minor = minor;
            state.follow_cluster(cluster, is_sample);
        });
    }

    pub fn restore(&mut self, saved: LensState<Options>) {
        self.open(saved.source, saved.options);
        // Discard the results even if the run is the same: its captions may predate the loading of a language.
        (self.results, self.openings) = (Default::default(), self.openings + 1);
        (self.cursor, self.is_restored) = (Time(saved.position.try_into().unwrap_or(i64::MAX)), true);
    }

    pub fn open_preset(&mut self, preset: Preset) {
        self.open(LensSource::Preset(preset.slug.to_owned()), preset.options());
    }

    pub fn generate(&mut self, topology: Topology) {
        if !self.preset().is_some_and(Preset::is_generated) {
            self.open_preset(Preset::DEFAULT);
        }
        self.change_source(|state| state.options.generate = Some(topology));
    }

    pub fn use_cluster(&mut self) {
        if self.source != LensSource::Cluster {
            self.open(LensSource::Cluster, Options::default());
        }
    }

    pub fn set_replaces(&mut self, replaces: bool) {
        self.change_source(|state| state.options.replaces = Some(replaces));
    }

    /// Adds a fault at the shown time. It replaces a preset's faults if they are unchanged and none has started.
    pub fn inject(&mut self, kind: FaultKind, target: FaultTarget) {
        if self.loaded.is_some() {
            let at = self.extend_run();
            if self.faults().iter().all(|fault| fault.at > at) {
                self.options.faults.get_or_insert_default();
            }
            self.add_fault(FaultPlan { at, kind, target });
        }
    }

    pub fn add_fault(&mut self, fault: FaultPlan) {
        if self.loaded.is_some() {
            let faults = self.options.faults.insert(self.faults());
            faults.insert(faults.partition_point(|other| other.at <= fault.at), fault);
        }
    }

    pub fn remove_fault(&mut self, index: usize) {
        if self.loaded.is_some() {
            remove(self.options.faults.insert(self.faults()), index);
        }
    }

    /// Adds the scenario actions of a kubectl command at the shown time.
    pub fn add_requests(&mut self, actions: Vec<Value>) {
        for action in actions {
            let at = self.extend_run().0;
            self.options.requests.push(TimedRequest { at, action });
        }
    }

    /// Starts a drain at the shown time, or stops the one that is running.
    pub fn toggle_drain(&mut self, node: usize) {
        let Some(history) = self.report(self.options.side).map(|report| &report.history) else {
            return;
        };
        let name = &history.roster.nodes[node].name;
        let action = match history.is_draining(node, self.cursor()) {
            true => json!({ "stopDrain": { "node": name } }),
            false => {
                json!({ "drain": { "node": name, "ignoreDaemonSets": true, "deleteEmptyDirData": true, "force": true } })
            }
        };
        self.add_requests(vec![action]);
    }

    pub fn remove_request(&mut self, index: usize) {
        remove(&mut self.options.requests, index);
    }

    /// Restores the scenario's faults and duration, and discards the user's commands.
    pub fn start_over(&mut self) {
        self.discarded = Some((self.cursor, self.options.clone()));
        (self.options.faults, self.options.requests, self.options.until) = Default::default();
        self.jump_to(Time::START);
    }

    /// Reverses [`NodesState::start_over`].
    pub fn undo_start_over(&mut self) {
        if let Some((
            time,
            Options {
                faults,
                requests,
                until,
                ..
            },
        )) = self.discarded.take()
        {
            (self.options.faults, self.options.requests, self.options.until) = (faults, requests, until);
            self.jump_to(time);
        }
    }

    /// Changes the settings of the run that is shown.
    pub fn set_settings(&mut self, settings: Settings) {
        self.options.changes[self.options.side] = Changes::between(self.base_settings(), settings);
    }

    pub fn compare(&mut self, compares: bool) {
        (self.options.compares, self.options.side) = (compares, usize::from(compares));
        (self.options.changes[1], self.results[1]) = match compares {
            true => (self.options.changes[0].clone(), self.results[0].clone()),
            false => Default::default(),
        };
    }

    pub fn set_loaded(&mut self, generation: u32, loaded: Result<Rc<LoadedScenario>, String>) {
        match loaded {
            _ if generation != self.generation => {}
            Ok(loaded) => self.loaded = Some(loaded),
            Err(error) => self.fail(error),
        }
    }

    pub fn fail(&mut self, error: String) {
        (self.error, self.results) = (Some(error), [None, None]);
    }

    fn open(&mut self, source: LensSource, options: Options) {
        self.change_source(|state| (state.source, state.options, state.discarded) = (source, options, None));
        self.jump_to(Time::START);
    }

    /// Makes a change, and loads the scenario again if it depends on that change.
    fn change_source(&mut self, change: impl FnOnce(&mut Self)) {
        let inputs = |state: &Self| {
            let cluster = state
                .cluster
                .clone()
                .filter(|_| state.source == LensSource::Cluster);
            (
                state.source.clone(),
                state.minor,
                cluster,
                state.options.generate,
                state.options.replaces,
            )
        };
        let before = inputs(self);
        change(self);
        if inputs(self) != before {
            self.generation += 1;
            (self.loaded, self.error, self.results) = Default::default();
        }
    }

    /// Shows a dump with Nodes once the user opens it, and a sample once the open cluster has no Nodes.
    fn follow_cluster(&mut self, cluster: Option<Rc<Source>>, is_sample: bool) {
        let previous = std::mem::replace(&mut self.cluster, cluster.clone());
        // An edit or another version replaces the source too, and a restored cluster can arrive after the lens's state.
        let is_new = |cluster: &Rc<Source>| {
            previous
                .as_ref()
                .map_or(!self.is_restored, |old| old.name != cluster.name)
        };
        let Some(cluster) = cluster.filter(is_new) else {
            return;
        };
        if !is_sample && cluster.controllers.is_some() && has_nodes(&cluster) {
            self.open(LensSource::Cluster, Options::default());
        } else if self.source == LensSource::Cluster {
            self.open_preset(Preset::DEFAULT);
        }
    }

    /// Leaves time for the effects of an action at the shown time, which it returns.
    fn extend_run(&mut self) -> Time {
        let cursor = self.cursor();
        let seconds = (cursor.0 / Time::from_secs(60).0 + 1 + MINUTES_AFTER_ACTION) * 60;
        if self
            .planned_end()
            .is_some_and(|end| end < Time::from_secs(seconds))
        {
            self.options.until = Some(seconds.min(MAX_SECONDS));
        }
        self.seek(cursor);
        cursor
    }

    pub fn accept_report(&mut self, side: usize, request: RunRequest, report: Report) {
        let is_useful = report.is_complete
            || report.history.end() >= self.cursor
            || self.results[side].as_ref().is_none_or(|old| old.0 == request);
        if is_useful && self.request(side).as_ref() == Some(&request) {
            (self.results[side], self.error) = (Some((request, report)), None);
            if self.awaits_step {
                self.step_forward();
            }
        }
    }
}

fn remove<T>(items: &mut Vec<T>, index: usize) {
    if index < items.len() {
        items.remove(index);
    }
}
