//! A scenario and the user's changes to it, played with and without expectations.

use super::{MenuAction, Motion, Target};
use crate::state::{LensSource, LensState, ScenarioSource};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Fault, HistoryError};
use kubeloupe_core::versions::Switch;
use kubeloupe_core::workloads::EXPECTATIONS_TIMEOUT;
use kubeloupe_engine::document::{Document, Operation, UserAction};
use kubeloupe_engine::kubectl::default_namespace;
use kubeloupe_engine::workloads::{Recording, Sample};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::rc::Rc;

/// Without expectations, a controller with a stale cache may create and delete Pods forever.
pub const MAX_STEPS: u64 = 40_000;
const MAX_ACTIONS: usize = 200;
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
    /// The menu actions that are not in the document yet, because the runs have not reached their steps. The links of
    /// earlier releases have only these.
    pub edits: Vec<Edit>,
}

/// A menu action and where on the timeline it was taken.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Edit {
    /// `None` once a changed setting has renumbered the steps.
    position: Option<usize>,
    /// In nanoseconds.
    time: i64,
    action: MenuAction,
}

pub struct Comparison {
    pub source: LensSource,
    pub file: ScenarioSource,
    pub document: Document<Options>,
    pub session: Session<Recording>,
    pub motion: Rc<Motion>,
    /// Whether the user has neither moved nor acted since choosing a ReplicaSet of the open cluster.
    pub is_new: bool,
    /// The kubectl command for the user's last action, if the prompt can run it.
    pub last_command: Option<String>,
    /// How many of the document's actions the runs contain.
    applied: usize,
    pub(super) target: Option<Target>,
    /// Whether the way to the target is played.
    pub(super) animated: bool,
}

impl Comparison {
    pub fn new(
        source: LensSource,
        file: ScenarioSource,
        document: Document<Options>,
        target: Target,
        lang: Lang,
    ) -> Result<Self, String> {
        let options = &document.scenario;
        check_count(document.actions.len() + options.edits.len(), lang)?;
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
        let mut session = Session::new(run(scenario.clone()));
        if !options.single {
            session = session.with(run(without_expectations(scenario)));
        }
        Ok(Comparison {
            source,
            file,
            document,
            motion: Motion::jump(&session).into(),
            is_new: matches!(target, Target::Settled),
            last_command: None,
            animated: false,
            session,
            applied: 0,
            target: Some(target),
        })
    }

    /// Simulates a few steps. Returns whether all work is done.
    pub fn advance(&mut self) -> Result<bool, HistoryError> {
        // Discarded steps leave interned names behind, and names are ordered by age. Finishing the runs before each edit
        // makes that order independent of when the user clicked.
        if self.session.advance(4)? && self.has_pending_edit() {
            self.perform_next()?;
        }
        self.show_target()?;
        Ok(self.is_complete())
    }

    pub fn is_complete(&self) -> bool {
        self.session.is_complete() && !self.has_pending_edit()
    }

    /// Adds an action at the position. Later steps are simulated again, and upcoming actions keep their times.
    pub fn act(&mut self, action: MenuAction, lang: Lang) -> Result<(), String> {
        check_count(self.action_count() + 1, lang)?;
        let position = (!self.is_busy()).then(|| self.session.position());
        // The prompt cannot create a quota.
        let is_supported = !matches!(action, MenuAction::Quota(_));
        self.last_command = self.command_for(&action, "").filter(|_| is_supported);
        self.document.scenario.edits.push(Edit {
            position,
            time: self.time().0,
            action,
        });
        (self.target, self.animated, self.is_new) = (None, true, false);
        Ok(())
    }

    /// The same source and user actions, at the same time, with other settings.
    pub fn reconfigured(&self, options: Options, minor: u32, lang: Lang) -> Result<Self, String> {
        let mut document = self.document.clone();
        document.scenario = Options {
            edits: document.scenario.edits,
            ..options
        };
        document
            .scenario
            .edits
            .iter_mut()
            .for_each(|edit| edit.position = None);
        document.forget_steps();
        let file = ScenarioSource {
            minor: Some(minor),
            ..self.file.clone()
        };
        let target = self.target.unwrap_or(Target::Time(self.time()));
        Comparison::new(self.source.clone(), file, document, target, lang)
    }

    /// The kubectl command for an action. `pod` names its Pod; if it is empty, the first run's Pod is used.
    pub fn command_for(&self, action: &MenuAction, pod: &str) -> Option<String> {
        let (run, mut pods) = (self.session.primary(), self.scenes()[0].pods.iter());
        let own = pods
            .find(|pod| pod.index.is_some() && pod.index == action.pod())
            .filter(|_| pod.is_empty());
        let (names, set) = (&run.world().cluster().names, run.recorder.focused(run.world())?);
        action.command(
            names,
            set,
            own.map_or(pod, |pod| &pod.name),
            self.action_count() + 1,
        )
    }

    /// The replicas that the user has just asked for, while that action is not shown yet.
    pub fn requested_replicas(&self, set: &str) -> Option<i32> {
        let scale = &self
            .document
            .actions
            .last()
            .and_then(|action| action.requests().first())
            .unwrap_or_default()["scale"];
        match self.options().edits.last().map(|edit| &edit.action) {
            Some(MenuAction::Scale(name, count)) if name == set => Some(*count),
            None if self.is_busy() && scale["name"] == set => scale["replicas"].as_i64()?.try_into().ok(),
            _ => None,
        }
    }

    pub fn options(&self) -> &Options {
        &self.document.scenario
    }

    /// The number of the user's actions.
    pub fn action_count(&self) -> usize {
        self.document.actions.len() + self.options().edits.len()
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

    /// The counts of a run at a position of the timeline.
    pub fn sample(&self, run: usize, position: usize) -> Sample {
        self.session.runs()[run].recorder.samples[self.session.run_position(run, position)]
    }

    pub fn state(&self) -> LensState<Document<Options>> {
        let position = match self.target {
            Some(Target::Position(position)) => position,
            Some(Target::Settled) => usize::MAX,
            _ => self.session.position(),
        };
        LensState {
            source: self.source.clone(),
            position: position as u64,
            options: self.document.clone(),
        }
    }

    pub(super) fn has_pending_edit(&self) -> bool {
        self.applied < self.action_count()
    }

    /// Whether an action has not been shown yet, so that the position is about to change.
    fn is_busy(&self) -> bool {
        self.has_pending_edit() || matches!(self.target, Some(Target::Acted(_)))
    }

    /// Performs the document's next action. If there is none, the next menu action is added to it first.
    fn perform_next(&mut self) -> Result<(), HistoryError> {
        let edit =
            (self.applied == self.document.actions.len()).then(|| self.document.scenario.edits.remove(0));
        let mut action = match &edit {
            Some(edit) => UserAction::at(Time(edit.time), Operation::Wait),
            None => self.document.actions[self.applied].clone(),
        };
        action.step = edit.as_ref().map_or(action.step, |edit| edit.position);
        let position = self.session.position_of(&action);
        self.session.seek(position)?;
        self.motion = Motion::jump(&self.session).into();
        if let Some(edit) = edit {
            let at = self.time().max(action.time());
            action = match edit.action {
                MenuAction::Cancel(index) => UserAction::at(at, Operation::Cancel(index)),
                MenuAction::Wait => UserAction::at(
                    at + EXPECTATIONS_TIMEOUT + Duration::from_secs(1),
                    Operation::Wait,
                ),
                other => UserAction::at(at, Operation::Requests(self.requests(&other))),
            };
            action.step = Some(position);
            self.document.actions.push(action);
        }
        let action = &mut self.document.actions[self.applied];
        self.applied += 1;
        if let Some(count) = self.session.perform(action, FOLLOW_UP)?
            && (action.operation == Operation::Wait || !action.requests().is_empty())
            && matches!(self.target, None | Some(Target::Acted(_)))
        {
            self.target = Some(Target::Acted(count));
        }
        Ok(())
    }

    fn requests(&self, action: &MenuAction) -> Vec<Value> {
        let run = self.session.primary();
        let Some(set) = run.recorder.focused(run.world()) else {
            return Vec::new();
        };
        let pods = self
            .scenes()
            .iter()
            .filter_map(|scene| Some(scene.replica_sets.first()?.counts.stored as usize))
            .max();
        action.entries(
            &run.world().cluster().names,
            set,
            pods.unwrap_or(0),
            self.applied + 1,
        )
    }
}

fn scenario_of(run: &Run<Recording>) -> &Scenario {
    run.scenario().expect("every run plays a scenario")
}

fn check_count(count: usize, lang: Lang) -> Result<(), String> {
    if count > MAX_ACTIONS {
        return Err(tr!(lang, expectations_too_many_actions, count = MAX_ACTIONS));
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
