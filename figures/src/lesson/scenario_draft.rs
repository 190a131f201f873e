//! Builds the scenario of a variant or a challenge: the file's scenario with the overrides from `set` fields applied.

use super::action::short_name;
use super::error::too_much_work_error;
use super::format::Overrides;
use super::{LessonError, pod_log, story_cache};
use crate::figure::{
    Appearance, FigureError, Outage, OutageCause, Setup, Story, StoryOptions, StoryRecorder,
};
use kubeloupe_core::controllers::internal::kinds::CRON_JOB;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::document::{
    Document, Operation, Performance, RunMoment, UserAction, read_duration, time_of,
};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::{Run, Session, budget, kubectl};
use kubeloupe_formats::scenario::internal::Start;
use kubeloupe_formats::scenario::{Scenario, Until};
use serde::Deserialize;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::{Arc, OnceLock};

/// An editable scenario as JSON. It records where each override is in the lesson file, so that errors point there.
///
/// A `ScenarioDraft<()>` cannot hold a run, so the public types that contain one are `Send` and `Sync`.
#[derive(Clone)]
pub(super) struct ScenarioDraft<P = RefCell<Option<Rc<Performance<StoryRecorder>>>>> {
    pub options: StoryOptions,
    pub appearance: Appearance,
    /// What the commands so far have reported about their manifests.
    pub command_warnings: Vec<LessonError>,
    /// The variables and files of the commands so far.
    pub shell: kubectl::internal::Shell,
    name: String,
    /// The scenario, and the reader's actions since the last override.
    document: Document<Value>,
    /// Paths in the scenario, each with its path in the lesson file. Later entries take precedence.
    origins: Vec<(String, String)>,
    /// The path in the lesson file of each of the reader's actions.
    action_origins: Vec<String>,
    /// The scenario without the reader's actions, once it has been read.
    base: Arc<OnceLock<Arc<Scenario>>>,
    /// A run that has stopped before the time of the latest command, from which the next command continues.
    performance: P,
}

impl<P> ScenarioDraft<P> {
    /// Converts between a draft that can hold a run and one that cannot. The result has no run.
    pub(super) fn convert<Q: Default>(self) -> ScenarioDraft<Q> {
        ScenarioDraft {
            options: self.options,
            appearance: self.appearance,
            command_warnings: self.command_warnings,
            shell: self.shell,
            name: self.name,
            document: self.document,
            origins: self.origins,
            action_origins: self.action_origins,
            base: self.base,
            performance: Q::default(),
        }
    }
}

impl ScenarioDraft {
    pub(super) fn new(name: &str, tree: Value) -> Self {
        let tree = if tree.is_object() { tree } else { json!({}) };
        ScenarioDraft {
            options: StoryOptions::default(),
            appearance: Appearance::default(),
            command_warnings: Vec::new(),
            shell: kubectl::internal::Shell::default(),
            name: name.to_owned(),
            document: Document::new(tree),
            origins: Vec::new(),
            action_origins: Vec::new(),
            base: Arc::default(),
            performance: RefCell::default(),
        }
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<Value> {
        // `to_scenario` applies these two without reading the file again.
        if key != "until" && key != "expect" {
            self.forget_scenario();
        }
        self.document.scenario.as_object_mut()?.remove(key)
    }

    /// Call this when a field of the scenario changes.
    fn forget_scenario(&mut self) {
        (self.base, self.performance) = Default::default();
    }

    /// A copy that holds no simulated state, for keeping many drafts.
    pub(super) fn without_run(&self) -> Self {
        ScenarioDraft {
            performance: RefCell::default(),
            ..self.clone()
        }
    }

    pub(super) fn has_field(&self, key: &str) -> bool {
        !self.document.scenario[key].is_null()
    }

    /// The scenario without the reader's actions.
    pub(super) fn fields(&self) -> &Value {
        &self.document.scenario
    }

    /// The manifests, as they are written.
    pub(super) fn objects(&self) -> &[Value] {
        self.document.scenario["objects"]
            .as_array()
            .map_or(&[], Vec::as_slice)
    }

    /// The manifests that are listed or created, each after its path in the scenario. Other actions give `null`.
    pub(super) fn manifests(&self) -> impl Iterator<Item = (String, Value)> {
        let listed = (0..)
            .zip(self.objects())
            .map(|(index, object)| (format!("objects[{index}]"), object.clone()));
        let created = (0..)
            .zip(self.actions())
            .map(|(index, action)| (format!("actions[{index}].create"), action["create"].clone()));
        listed.chain(created)
    }

    pub(super) fn set_until(&mut self, time: Time) {
        self.document.scenario["until"] = time.to_string().into();
    }

    /// Adds an action that the lesson's reader takes. `origin` is its path in the lesson file. If the scenario's `until`
    /// is earlier than `at`, the run is extended to `at + until`.
    pub(super) fn add_user_action(&mut self, origin: String, action: Value, at: Time) {
        let index = self
            .document
            .act(RunMoment::at(at), Operation::Requests(vec![action]));
        self.action_origins.insert(index, origin);
        let until = read_duration(&self.document.scenario["until"]);
        if let Some(until) = until.filter(|&until| Time::START + until < at) {
            self.set_until(at + until);
        }
    }

    /// Lets the run reach a time for which a step waits, if nothing but a CronJob would take it there.
    pub(super) fn include_firings(&mut self, time: Time) -> Result<(), LessonError> {
        let scenario = self.to_scenario()?;
        let is_reached = matches!(scenario.until, Until::Time(until) if until >= time)
            || scenario.actions.last().is_some_and(|last| last.at >= time);
        let kind = scenario.cluster.kind_named(CRON_JOB);
        let mut targets = scenario.actions.iter().filter_map(|timed| timed.action.target());
        if is_reached
            || !(scenario.objects.iter().any(|object| Some(object.kind) == kind)
                || targets.any(|target| Some(target.kind) == kind))
        {
            return Ok(());
        }
        let world = self.world_at(time)?;
        let mut cron_jobs = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
        if cron_jobs.any(|cron_job| world.fields(cron_job)["status"]["lastScheduleTime"].is_string()) {
            self.set_until(time);
        }
        Ok(())
    }

    /// The scenario without `until` and the times of its actions, for comparing the actions of two attempts at a
    /// challenge.
    pub(super) fn without_times(&self) -> Value {
        let mut tree = self.to_json();
        tree["until"] = Value::Null;
        for action in tree["actions"]
            .as_array_mut()
            .into_iter()
            .flatten()
            .filter_map(Value::as_object_mut)
        {
            action.remove("at");
        }
        tree
    }

    /// The top-level fields that differ from those of `base`.
    pub(super) fn changes_from(&self, base: &Self) -> Overrides {
        let [own, base] = [self, base].map(Self::to_json);
        let keys = [&own, &base]
            .into_iter()
            .filter_map(Value::as_object)
            .flat_map(|fields| fields.keys());
        let changed_keys = keys.filter(|&key| own[key] != base[key]);
        changed_keys.map(|key| (key.clone(), own[key].clone())).collect()
    }

    /// The path in the file of the first action whose target has the same name as `subject` (`Kind namespace/name`).
    pub(super) fn action_path_for(&self, subject: &str) -> Option<String> {
        let matching_verb = |action: &Value| {
            let mut verbs = action.as_object().into_iter().flatten();
            verbs
                .find(|(_, target)| target["name"] == short_name(subject))
                .map(|(verb, _)| verb.clone())
        };
        let tree = self.to_json();
        let mut actions = tree["actions"].as_array()?.iter().enumerate();
        actions.find_map(|(index, action)| {
            Some(self.path_in_file(&format!("actions[{index}].{}.name", matching_verb(action)?)))
        })
    }

    /// The path in the file of the action at this time that names `subject`, or else of the first one at this time.
    pub(super) fn action_path_at(&self, time: Time, subject: &str) -> Option<String> {
        let (actions, name) = (self.actions(), Value::from(short_name(subject)).to_string());
        let mut indexes = (0..actions.len()).filter(|&index| time_of(&actions[index]) == time);
        let index = indexes
            .clone()
            .find(|&index| actions[index].to_string().contains(&name))
            .or(indexes.next())?;
        Some(self.path_in_file(&format!("actions[{index}]")))
    }

    pub(super) fn set_default(&mut self, key: &str, value: Value) {
        if self.document.scenario[key].is_null() {
            self.document.scenario[key] = value;
            self.forget_scenario();
        }
    }

    /// Applies `overrides` as a JSON merge patch, except that `actions` are appended. `field` is the path of the `set`
    /// field in the lesson file.
    pub(super) fn apply_overrides(
        &mut self,
        field: String,
        overrides: &Overrides,
    ) -> Result<(), LessonError> {
        // Added actions follow those that the reader has taken.
        self.origins.extend(Vec::from_iter(self.action_paths()));
        (self.document, self.action_origins) = (Document::new(self.to_json()), Vec::new());
        self.forget_scenario();
        for (key, value) in overrides {
            let origin = format!("{field}.{key}");
            match (key.as_str(), value) {
                ("files", _) => return Err(files_not_allowed_error(&origin)),
                ("actions", Value::Array(actions)) => {
                    for (index, action) in actions.iter().enumerate() {
                        self.add_action(format!("{origin}[{index}]"), action.clone());
                    }
                }
                _ => {
                    json_patch::merge(&mut self.document.scenario, &json!({ key: value }));
                    self.origins.push((key.clone(), origin));
                }
            }
        }
        self.origins.push((String::new(), field));
        Ok(())
    }

    fn add_action(&mut self, origin: String, action: Value) {
        self.set_default("actions", json!([]));
        if let Value::Array(actions) = &mut self.document.scenario["actions"] {
            self.origins.push((format!("actions[{}]", actions.len()), origin));
            actions.push(action);
        }
    }

    /// A scenario whose only content is `objects`, as its `expect.objects`. `origin` is their path in the lesson file.
    pub(super) fn from_expectations(origin: String, objects: Value) -> Self {
        let mut draft =
            ScenarioDraft::new("", json!({ "start": "listed", "expect": { "objects": objects } }));
        draft.origins.push(("expect.objects".to_owned(), origin));
        draft
    }

    /// The scenario with the reader's actions.
    pub(super) fn to_scenario(&self) -> Result<Scenario, LessonError> {
        self.scenario_of(&self.performance(None)?)
    }

    fn scenario_of(&self, performance: &Performance<StoryRecorder>) -> Result<Scenario, LessonError> {
        let mut scenario = Scenario::clone(performance.primary().scenario().unwrap_or(self.base()?));
        let until = read_duration(&self.document.scenario["until"]);
        scenario.until = until.map_or(Until::Quiescent, |until| Until::Time(Time::START + until));
        if !self.has_field("expect") {
            scenario.expectations.clear();
        }
        Ok(scenario)
    }

    /// The state after all steps up to `time`.
    pub(super) fn world_at(&self, time: Time) -> Result<World, LessonError> {
        let mut run = self.advance_before(time)?.primary().clone();
        run.recorder = StoryRecorder::default();
        budget::advance_to(&mut run, time);
        self.log_pods(run.world());
        Ok(run.world_at(time))
    }

    /// Takes and keeps the steps before `time`. An action at that time precedes the controllers' steps there.
    fn advance_before(&self, time: Time) -> Result<Rc<Performance<StoryRecorder>>, LessonError> {
        let (mut performance, appearance) = (self.performance(Some(time))?, self.full_appearance());
        self.forget_run();
        let setup_of = |performance: &_| {
            Ok::<_, LessonError>(Setup::of(
                &self.scenario_of(performance)?,
                self.options,
                &appearance,
            ))
        };
        if !performance.primary().recorder.has_setup(&setup_of(&performance)?) {
            performance = self.performance(None)?;
            let recorder = StoryRecorder::new(setup_of(&performance)?, performance.primary().world());
            performance.runs_mut()[0].recorder = recorder;
        }
        let run = &mut performance.runs_mut()[0];
        run.recorder.prepare(&appearance);
        budget::advance_to(run, Time(time.0 - 1));
        let performance = Rc::new(performance);
        self.performance.replace(Some(performance.clone()));
        Ok(performance)
    }

    /// Frees the run, once a later draft has taken it over.
    pub(super) fn forget_run(&self) {
        self.performance.take();
    }

    fn full_appearance(&self) -> Appearance {
        Appearance {
            outages: self.outages(),
            ..self.appearance.clone()
        }
    }

    /// Reports the Pods in a state of this scenario's run to [`pod_log::collect`].
    pub(super) fn log_pods(&self, world: &World) {
        pod_log::record(world, || self.default_namespace().unwrap_or_default());
    }

    /// The namespace of commands without `-n`.
    pub(super) fn default_namespace(&self) -> Result<String, LessonError> {
        let base = self.base()?;
        Ok(kubectl::internal::default_namespace(&base.world(base.seed)))
    }

    /// A run with the reader's actions that has not reached `time`.
    fn performance(&self, time: Option<Time>) -> Result<Performance<StoryRecorder>, LessonError> {
        let follow = |mut performance: Performance<StoryRecorder>| {
            performance
                .follow(&self.document.actions)
                .map(|()| performance)
                .ok()
        };
        let earlier = self.performance.borrow().clone();
        let earlier =
            earlier.filter(|earlier| time.is_none_or(|time| earlier.primary().world().now() < time));
        let performance = match earlier.and_then(|earlier| follow(Performance::clone(&earlier))) {
            Some(performance) => performance,
            None => {
                let base = self.base()?;
                let run = Run::without_history(base.world(base.seed), StoryRecorder::default())
                    .with_scenario(base.clone());
                budget::spend_steps(base.objects.len() as u64, run.world(), None);
                follow(Performance::new(Session::new(run), Some(Duration::ZERO)))
                    .expect("the run has not started")
            }
        };
        if let Some((index, error)) = performance.first_error() {
            let field = [&self.action_origins[index], &error.field]
                .map(String::as_str)
                .join(".");
            let mut error = error.clone();
            (error.field, error.place.line) = (field.trim_matches('.').to_owned(), 0);
            error.place.source.clone_from(&self.name);
            return Err(error.into());
        }
        Ok(performance)
    }

    /// Parses and validates the scenario without the reader's actions.
    fn base(&self) -> Result<&Arc<Scenario>, LessonError> {
        if let Some(base) = self.base.get() {
            return Ok(base);
        }
        let file = ScenarioFile::new(&self.name, self.document.scenario.to_string());
        if !budget::spend(300 + file.text.len() as u64 / 8) {
            return Err(too_much_work_error(&self.path_in_file("")));
        }
        let scenario = file.read().map_err(|mut error| {
            error.field = self.path_in_file(&error.field);
            error.place.line = 0;
            LessonError::from(error)
        })?;
        // Settling takes a few steps for each object.
        if Start::settles(&self.document.scenario) {
            budget::spend_steps(
                5 * scenario.objects.len() as u64,
                &scenario.world(scenario.seed),
                None,
            );
        }
        Ok(self.base.get_or_init(|| scenario.into()))
    }

    /// The path of each of the reader's actions in [`Self::file`], and in the lesson file.
    fn action_paths(&self) -> impl DoubleEndedIterator<Item = (String, String)> {
        let own_count = self.document.scenario["actions"].as_array().map_or(0, Vec::len);
        let origins = self.action_origins.iter().enumerate();
        origins.map(move |(index, origin)| (format!("actions[{}]", own_count + index), origin.clone()))
    }

    /// Simulates the scenario to its end. The returned `Story` holds the run's events and draws its pictures.
    pub(super) fn simulate(&self) -> Result<Story, LessonError> {
        let story = self.simulate_undrawn()?;
        self.check_picture(&story).map(|()| story)
    }

    /// Like [`Self::simulate`], but leaves the picture for later. It continues the run of the previous action.
    pub(super) fn simulate_undrawn(&self) -> Result<Story, LessonError> {
        let simulate = |file| {
            // The next action comes after the reader's latest, and the run must not pass its own end.
            let latest = self.document.actions.last().map_or(Time::START, UserAction::time);
            let end = read_duration(&self.document.scenario["until"]).map(|until| Time::START + until);
            let performance = self.advance_before(end.map_or(latest, |end| end.min(latest)))?;
            let scenario = Arc::new(self.scenario_of(&performance)?);
            let mut run = performance.primary().clone();
            run.set_end(scenario.until);
            let story = Story::finish(file, scenario, run, self.options, self.full_appearance());
            story.map_err(|error| self.describe(&error))
        };
        story_cache::find_or(self.file(), simulate).inspect(|story| self.log_pods(story.world()))
    }

    /// `story` is the run of this scenario.
    pub(super) fn check_picture(&self, story: &Story) -> Result<(), LessonError> {
        let error = budget::needs_pictures().then(|| story.picture_error()).flatten();
        error.map_or(Ok(()), |error| Err(self.describe(error)))
    }

    fn describe(&self, error: &FigureError) -> LessonError {
        LessonError::new(self.path_in_file(""), |lang| error.describe(lang))
    }

    /// The causes of outages affect only pictures, so a parsed [`Scenario`] does not have them.
    pub(super) fn outages(&self) -> Vec<Outage> {
        let actions = self.actions();
        let outages = actions.iter().filter_map(|action| {
            let fault = &action["fault"]["nodeOutage"];
            Some(Outage {
                time: time_of(action),
                node: fault["node"].as_str()?.to_owned(),
                cause: OutageCause::deserialize(&fault["cause"]).ok()?,
            })
        });
        outages.collect()
    }

    /// The scenario's actions, and then the reader's.
    pub(super) fn actions(&self) -> Vec<Value> {
        let authored = self.document.scenario["actions"]
            .as_array()
            .into_iter()
            .flatten()
            .cloned();
        authored
            .chain(self.document.actions.iter().flat_map(UserAction::entries))
            .collect()
    }

    pub(super) fn with_expectations_of(&self, other: &Self) -> Self {
        let mut draft = self.clone();
        if other.has_field("expect") {
            draft.document.scenario["expect"] = other.document.scenario["expect"].clone();
            draft.forget_scenario();
        }
        draft
    }

    pub(super) fn file(&self) -> ScenarioFile {
        ScenarioFile::new(&self.name, self.to_json().to_string())
    }

    fn to_json(&self) -> Value {
        let mut tree = self.document.scenario.clone();
        self.document.write_actions(&mut tree);
        tree
    }

    /// Converts the path of a field in this scenario to the path at which it is written in the lesson file.
    pub(super) fn path_in_file(&self, field: &str) -> String {
        let mapped_path = self
            .origins
            .iter()
            .cloned()
            .chain(self.action_paths())
            .rev()
            .find_map(|(path, origin)| {
                let rest = field.strip_prefix(&path)?;
                (rest.is_empty() || rest.starts_with(['.', '['])).then(|| format!("{origin}{rest}"))
            });
        mapped_path.unwrap_or_else(|| field.to_owned())
    }
}

pub(super) fn files_not_allowed_error(field: &str) -> LessonError {
    LessonError::new(field, |lang| tr!(lang, lesson_files_not_allowed).to_owned())
}
