//! A scenario and the user's changes to it, played with and without expectations.

use super::{Motion, Target, UserAction};
use crate::state::{LensSource, LensState, ScenarioSource};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Fault, HistoryError};
use kubeloupe_core::versions::Switch;
use kubeloupe_core::workloads::EXPECTATIONS_TIMEOUT;
use kubeloupe_engine::kubectl::default_namespace;
use kubeloupe_engine::workloads::{Recording, Sample};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::scenario::{Scenario, TimedAction, Until, read_unresolved_action};
use kubeloupe_formats::{Source, limits::Limits, text::Lang};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::rc::Rc;
use std::sync::Arc;

/// Without expectations, a controller with a stale cache may create and delete Pods forever.
pub const MAX_STEPS: u64 = 40_000;
const MAX_EDITS: usize = 200;
/// How long a scenario with a fixed end continues after a user action.
const FOLLOW_UP: Duration = Duration::from_secs(40);

/// What a link carries besides the source and the position. `None` keeps the scenario's own setting.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Options {
    /// The `namespace/name` of the ReplicaSet to show.
    pub replica_set: String,
    /// Omits the run without expectations.
    pub single: bool,
    pub consistency: Option<bool>,
    pub step_by_request: Option<bool>,
    pub edits: Vec<Edit>,
}

/// A user action and where on the timeline it was taken.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Edit {
    /// `None` once a changed setting has renumbered the steps.
    position: Option<usize>,
    /// In nanoseconds.
    time: i64,
    action: UserAction,
}

/// The origin of one of the scenario's actions.
#[derive(Clone)]
pub(super) enum Origin {
    /// The index among the file's actions, ordered by time.
    File(usize),
    User(Value),
    Wait,
}

pub struct Comparison {
    pub source: LensSource,
    pub file: ScenarioSource,
    pub options: Options,
    pub session: Session<Recording>,
    pub motion: Rc<Motion>,
    /// Whether the user has neither moved nor acted since choosing a ReplicaSet of the open cluster.
    pub is_new: bool,
    /// The kubectl command for the user's last action, if the prompt can run it.
    pub last_command: Option<String>,
    pub(super) origins: Vec<Origin>,
    /// How many of the edits the runs contain.
    applied: usize,
    pub(super) target: Option<Target>,
    /// Whether the way to the target is played.
    pub(super) animated: bool,
}

impl Comparison {
    pub fn new(
        source: LensSource,
        file: ScenarioSource,
        options: Options,
        target: Target,
        lang: Lang,
    ) -> Result<Self, String> {
        check_edits(options.edits.len(), lang)?;
        let mut scenario = file.read(lang)?;
        scenario.max_steps = scenario.max_steps.min(MAX_STEPS);
        if let Some(on) = options.step_by_request {
            scenario.config.set_step_by_request(on);
        }
        if let Some(on) = options.consistency {
            let switch = Switch::RsConsistencyStore;
            scenario
                .config
                .overrides
                .set(switch, on && switch.is_on_in(scenario.config.minor));
        }
        let run = |scenario: Scenario| {
            let world = scenario.world(scenario.seed);
            let recording = Recording::new(&world, options.replica_set.clone());
            Run::new(world, recording).with_scenario(scenario.into())
        };
        let origins = (0..scenario.actions.len()).map(Origin::File).collect();
        let mut session = Session::new(run(scenario.clone()));
        if !options.single {
            session = session.with(run(without_expectations(scenario)));
        }
        Ok(Comparison {
            source,
            file,
            options,
            motion: Motion::jump(&session).into(),
            is_new: matches!(target, Target::Settled),
            last_command: None,
            animated: false,
            session,
            origins,
            applied: 0,
            target: Some(target),
        })
    }

    /// Simulates a few steps. Returns whether all work is done.
    pub fn advance(&mut self) -> Result<bool, HistoryError> {
        // Discarded steps leave interned names behind, and names are ordered by age. Finishing the runs before each edit
        // makes that order independent of when the user clicked.
        if self.session.advance(4)? && self.has_pending_edit() {
            self.apply(self.options.edits[self.applied].clone())?;
            self.applied += 1;
        }
        self.show_target()?;
        Ok(self.is_complete())
    }

    pub fn is_complete(&self) -> bool {
        self.session.is_complete() && !self.has_pending_edit()
    }

    /// Adds an action at the position. Later steps are simulated again, and upcoming actions keep their times.
    pub fn act(&mut self, action: UserAction, lang: Lang) -> Result<(), String> {
        check_edits(self.options.edits.len() + 1, lang)?;
        let position = (!self.is_busy()).then(|| self.session.position());
        // The prompt has no `annotate` or `create`.
        let is_supported = !matches!(action, UserAction::Annotate | UserAction::Quota(_));
        self.last_command = self.command_for(&action, "").filter(|_| is_supported);
        self.options.edits.push(Edit {
            position,
            time: self.time().0,
            action,
        });
        (self.target, self.animated, self.is_new) = (None, true, false);
        Ok(())
    }

    /// The same source and user actions, at the same time, with other settings.
    pub fn reconfigured(&self, mut options: Options, minor: u32, lang: Lang) -> Result<Self, String> {
        options.edits.iter_mut().for_each(|edit| edit.position = None);
        let file = ScenarioSource {
            minor: Some(minor),
            ..self.file.clone()
        };
        let target = self.target.unwrap_or(Target::Time(self.time()));
        Comparison::new(self.source.clone(), file, options, target, lang)
    }

    /// The kubectl command for an action. `pod` names its Pod; if it is empty, the first run's Pod is used.
    pub fn command_for(&self, action: &UserAction, pod: &str) -> Option<String> {
        let (run, mut pods) = (self.session.primary(), self.scenes()[0].pods.iter());
        let own = pods
            .find(|pod| pod.index.is_some() && pod.index == action.pod())
            .filter(|_| pod.is_empty());
        let (names, set) = (&run.world().cluster().names, run.recorder.focused(run.world())?);
        action.command(
            names,
            set,
            own.map_or(pod, |pod| &pod.name),
            self.options.edits.len() + 1,
        )
    }

    /// The replicas that the user has just asked for, while that action is not shown yet.
    pub fn requested_replicas(&self, set: &str) -> Option<i32> {
        match &self.options.edits.last()?.action {
            UserAction::Scale(name, count) if name == set && self.is_busy() => Some(*count),
            _ => None,
        }
    }

    /// The namespace of the shown ReplicaSet.
    pub fn namespace(&self) -> String {
        let focus = self.session.primary().recorder.focus.split_once('/');
        focus.map_or_else(
            || default_namespace(self.session.primary().world()),
            |(namespace, _)| namespace.to_owned(),
        )
    }

    pub fn scenario(&self) -> &Scenario {
        scenario_of(self.session.primary())
    }

    /// How many of the scenario's actions at least one run has performed.
    pub fn actions_done(&self) -> usize {
        self.session
            .runs()
            .iter()
            .map(|run| run.actions_done(run.position()))
            .max()
            .unwrap_or(0)
    }

    /// The counts of a run at a position of the timeline.
    pub fn sample(&self, run: usize, position: usize) -> Sample {
        self.session.runs()[run].recorder.samples[self.session.run_position(run, position)]
    }

    pub fn state(&self) -> LensState<Options> {
        let position = match self.target {
            Some(Target::Position(position)) => position,
            Some(Target::Settled) => usize::MAX,
            _ => self.session.position(),
        };
        LensState {
            source: self.source.clone(),
            position: position as u64,
            options: self.options.clone(),
        }
    }

    pub(super) fn has_pending_edit(&self) -> bool {
        self.applied < self.options.edits.len()
    }

    /// Whether an action has not been shown yet, so that the position is about to change.
    fn is_busy(&self) -> bool {
        self.has_pending_edit() || matches!(self.target, Some(Target::Acted(_)))
    }

    fn apply(
        &mut self,
        Edit {
            position,
            time,
            action,
        }: Edit,
    ) -> Result<(), HistoryError> {
        let position = self.find(position.map_or(Target::Time(Time(time)), Target::Position));
        self.session.seek(position.unwrap_or(usize::MAX))?;
        self.motion = Motion::jump(&self.session).into();
        let (mut at, done) = (self.time().max(Time(time)), self.actions_done());
        let upcoming = &self.scenario().actions[done..];
        let (replaced, origins) = match action {
            UserAction::Cancel(index) if (done..self.origins.len()).contains(&index) => {
                (index..index + 1, Vec::new())
            }
            UserAction::Wait => {
                at = at + EXPECTATIONS_TIMEOUT + Duration::from_secs(1);
                let index = done + upcoming.partition_point(|timed| timed.at <= at);
                (index..index, vec![Origin::Wait])
            }
            _ => (done..done, self.entries(&action, at)),
        };
        // Each run has its own names, so each reads the entries itself.
        let mut scenarios = Vec::new();
        for run in self.session.runs_mut() {
            let mut scenario = scenario_of(run).clone();
            let world = run.world_mut()?;
            let actions = origins.iter().map(|origin| {
                let Origin::User(entry) = origin else {
                    return Some(Action::Fault(Fault::Sleep(at)));
                };
                let text = entry.to_string();
                let source = Source {
                    name: "action",
                    bytes: text.as_bytes(),
                };
                read_unresolved_action(source, world, scenario.epoch, Limits::default()).ok()
            });
            // Only a damaged link has an unreadable action.
            let Some(actions) = actions.collect::<Option<Vec<_>>>() else {
                return Ok(());
            };
            scenario.actions.splice(
                replaced.clone(),
                actions.into_iter().map(|action| TimedAction { at, action }),
            );
            if let Until::Time(end) = &mut scenario.until {
                *end = (at + FOLLOW_UP).max(*end);
            }
            scenarios.push(Arc::new(scenario));
        }
        if !origins.is_empty() && matches!(self.target, None | Some(Target::Acted(_))) {
            self.target = Some(Target::Acted(replaced.start + origins.len()));
        }
        self.origins.splice(replaced, origins);
        self.session.truncate()?;
        self.session
            .runs_mut()
            .iter_mut()
            .zip(scenarios)
            .try_for_each(|(run, scenario)| run.amend(scenario))
    }

    fn entries(&self, action: &UserAction, at: Time) -> Vec<Origin> {
        let run = self.session.primary();
        let Some(set) = run.recorder.focused(run.world()) else {
            return Vec::new();
        };
        let pods = self
            .scenes()
            .iter()
            .filter_map(|scene| Some(scene.replica_sets.first()?.counts.stored as usize))
            .max();
        let mut entries = action.entries(
            &run.world().cluster().names,
            set,
            pods.unwrap_or(0),
            self.applied + 1,
        );
        entries
            .iter_mut()
            .for_each(|entry| entry["at"] = at.to_string().into());
        entries.into_iter().map(Origin::User).collect()
    }
}

fn scenario_of(run: &Run<Recording>) -> &Scenario {
    run.scenario().expect("every run plays a scenario")
}

fn check_edits(count: usize, lang: Lang) -> Result<(), String> {
    if count > MAX_EDITS {
        return Err(tr!(lang, expectations_too_many_actions, count = MAX_EDITS));
    }
    Ok(())
}

fn without_expectations(mut scenario: Scenario) -> Scenario {
    scenario.config.expectations = false;
    scenario.config.overrides.set(Switch::RsConsistencyStore, false);
    for timed in &mut scenario.actions {
        if let Action::Fault(Fault::Expectations(on)) = &mut timed.action {
            *on = false;
        }
    }
    scenario
}
