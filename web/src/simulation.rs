//! Step-by-step control of a simulation.

use crate::Sources;
use crate::error::{input_error, internal_error, js_error, rejected_error};
use crate::options::CommandOptions;
use crate::scenario::parse_scenario;
use crate::value::{JSON_COMPATIBLE_SERIALIZER, to_js, to_json};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, BranchId, Effect, HistoryError};
use kubeloupe_engine::view::{Context, Rejection, Step, ToView, find_action};
use kubeloupe_engine::{RecordedStep, Recorder, Run, Session};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::result::{CallResult, EventResult, MetricsResult};
use kubeloupe_formats::scenario::internal::{parse_duration, read_actions, resolve_action};
use kubeloupe_formats::scenario::{Scenario, Until};
use kubeloupe_formats::survival::{Survival, Verdict};
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_formats::tr;
use serde::{Serialize, Serializer};
use std::sync::Arc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// An interactive simulation. Its history is linear: going back to an earlier step and applying a different action
/// discards the later steps. Use `fork` to keep them.
#[wasm_bindgen]
#[derive(Clone, Debug)]
pub struct SimulationHandle {
    scenario: Arc<Scenario>,
    /// Holds the simulation's only run, with its history.
    session: Session<Logs>,
    lang: Lang,
}

/// The API requests and Events of a run.
#[derive(Clone, Debug)]
struct Logs {
    calls: Log<CallResult>,
    events: Log<EventResult>,
    /// The workloads' history up to a position. Following it slows every step, so it is extended only on request.
    survival: Option<(usize, Survival)>,
}

impl Recorder for Logs {
    fn record(&mut self, step: &RecordedStep<'_>) {
        let (cluster, time, step_index) = (step.world.cluster(), step.world.now(), step.position - 1);
        for effect in step.effects {
            match effect {
                Effect::Call(call) => self.calls.record(step_index, CallResult::of(cluster, call, time)),
                Effect::EventRecorded(event) => self
                    .events
                    .record(step_index, EventResult::of(cluster, event, time)),
                Effect::Workload(effect) => {
                    if let Some(event) = EventResult::of_workload(cluster, effect, time) {
                        self.events.record(step_index, event);
                    }
                }
                _ => {}
            }
        }
    }

    fn truncate(&mut self, _: BranchId, length: usize) {
        self.calls.entries.retain(|(step, _)| *step < length);
        self.events.entries.retain(|(step, _)| *step < length);
        self.survival.take_if(|(position, _)| *position > length);
    }
}

/// Entries with their step numbers. Entries beyond [`Limit::Recorded`] are dropped.
#[derive(Clone, Debug)]
struct Log<T> {
    entries: Vec<(usize, T)>,
}

impl<T> Log<T> {
    fn record(&mut self, step: usize, entry: T) {
        if (self.entries.len() as u64) < Limits::default().get(Limit::Recorded) {
            self.entries.push((step, entry));
        }
    }

    fn entries_before(&self, position: usize) -> impl Iterator<Item = &T> {
        let entries = self.entries.iter().take_while(move |(step, _)| *step < position);
        entries.map(|(_, entry)| entry)
    }
}

#[wasm_bindgen]
impl SimulationHandle {
    /// Reads a scenario with the given options. With the `manual` schedule, the caller chooses every step.
    #[wasm_bindgen(constructor)]
    pub fn new(
        name: &str,
        scenario: &[u8],
        files: &Sources,
        options: &CommandOptions,
    ) -> Result<Self, JsValue> {
        let scenario = Arc::new(parse_scenario(name, scenario, files, options)?);
        let logs = Logs {
            calls: Log { entries: Vec::new() },
            events: Log { entries: Vec::new() },
            survival: None,
        };
        let world = scenario.world(options.seed.unwrap_or(scenario.seed));
        let mut run = Run::new(world, logs).with_scenario(scenario.clone());
        run.schedule = options.schedule.unwrap_or(scenario.schedule);
        Ok(SimulationHandle {
            session: Session::new(run),
            lang: options.lang,
            scenario,
        })
    }

    /// Notes on what was assumed, synthesized or skipped while the scenario was read, one per line.
    #[wasm_bindgen(js_name = remarks)]
    pub fn notes(&self) -> String {
        describe_notes(&self.scenario.notes, self.run().world().cluster(), self.lang).join("\n")
    }

    /// The scenario's `title`.
    pub fn title(&self) -> String {
        self.scenario.title.clone()
    }

    /// The minor version that is simulated, such as `1.37`.
    #[wasm_bindgen(js_name = kubernetes)]
    pub fn kubernetes_version(&self) -> String {
        format!("1.{}", self.run().world().cluster().minor)
    }

    /// Applies the action that has this id in the `enabled` view (the actions that are possible now), and returns the
    /// step.
    #[wasm_bindgen(js_name = applyValue)]
    pub fn apply_value(&mut self, id: &str) -> Result<JsValue, JsValue> {
        to_js(&self.apply_by_id(id)?)
    }

    /// Applies an API request or injects a fault, and returns the step. `action` is a scenario action in JSON, without
    /// `at`. A fault of a zone can take one step for each node, of which the last is returned.
    #[wasm_bindgen(js_name = requestValue)]
    pub fn request_value(&mut self, action: &str) -> Result<JsValue, JsValue> {
        to_js(&self.apply_request(action)?)
    }

    /// Takes the next step and returns it, or `null` at the end.
    #[wasm_bindgen(js_name = stepValue)]
    pub fn step_value(&mut self) -> Result<JsValue, JsValue> {
        to_js(&self.next_step()?)
    }

    /// Takes up to `steps` steps towards the end of the scenario, or towards `until`, a duration since the start such
    /// as `90s`. Returns whether that end was reached.
    pub fn advance(&mut self, steps: u32, until: Option<String>) -> Result<bool, JsValue> {
        let until = match until {
            None => self.scenario.until,
            Some(text) => {
                let duration = parse_duration(&text);
                let duration = duration.ok_or_else(|| {
                    js_error(&tr!(self.lang, error_invalid_duration, value = text), "option")
                })?;
                Until::Time(Time::START + duration)
            }
        };
        for _ in 0..steps {
            if !self.run_mut().step(until).map_err(history_error(self.lang))? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Moves to the state after `step` steps.
    pub fn seek(&mut self, step: usize) -> Result<(), JsValue> {
        if step > self.session.length() {
            return Err(history_error(self.lang)(HistoryError::NoSuchStep));
        }
        self.session.seek(step).map_err(history_error(self.lang))
    }

    /// Returns an independent simulation with the first `step` steps of this one.
    pub fn fork(&self, step: usize) -> Result<SimulationHandle, JsValue> {
        let mut fork = self.clone();
        fork.seek(step)?;
        fork.session.truncate().map_err(history_error(self.lang))?;
        Ok(fork)
    }

    /// The number of steps up to the current state.
    pub fn position(&self) -> usize {
        self.session.position()
    }

    /// The number of steps in the history. After seeking backwards, it exceeds `position`.
    pub fn length(&self) -> usize {
        self.session.length()
    }

    /// The current virtual time.
    pub fn time(&self) -> String {
        self.run().world().now().to_string()
    }

    /// Whether the cluster is quiescent and the scenario has no actions left.
    #[wasm_bindgen(js_name = isAtRest)]
    pub fn is_quiescent(&self) -> bool {
        self.run().world().is_quiescent()
            && self.scenario.actions.len() <= self.run().actions_done(self.position())
    }

    /// A hash of the whole state.
    pub fn digest(&self) -> String {
        format!("{:032x}", self.run().world().digest())
    }

    /// One part of the state, such as `objects`, `graph` or `queues`, or `undefined` if the name is unknown.
    #[wasm_bindgen(js_name = viewValue)]
    pub fn view_value(&self, name: &str) -> Result<JsValue, JsValue> {
        let view = self
            .serialize_view(name, &JSON_COMPATIBLE_SERIALIZER)
            .transpose()?;
        Ok(view.unwrap_or(JsValue::UNDEFINED))
    }

    /// What node failures and drains have done to each workload so far, as a JSON list with the worst first.
    pub fn workloads(&mut self) -> Result<String, JsValue> {
        let survival = self.survival().map_err(history_error(self.lang))?;
        let verdicts = survival.verdicts(usize::MAX, self.run().world().now());
        Ok(to_json(&Vec::from_iter(verdicts.iter().map(Verdict::report))))
    }

    /// What the results of [`Self::workloads`] assume.
    #[wasm_bindgen(js_name = workloadNotes)]
    pub fn workload_notes(&mut self) -> Result<Vec<String>, JsValue> {
        let survival = self.survival().map_err(history_error(self.lang))?;
        Ok(survival.notes(self.lang))
    }

    /// The stored object named `Kind namespace/name`, or `null`.
    #[wasm_bindgen(js_name = objectValue)]
    pub fn object_value(&self, reference: &str) -> Result<JsValue, JsValue> {
        to_js(&self.view_context().object(reference))
    }
}

/// Methods for Rust callers that return JSON instead of JavaScript values. Exporting them to JavaScript would link a
/// second serializer for every view.
impl SimulationHandle {
    /// The actions that are possible now.
    pub fn enabled_actions(&self) -> String {
        to_json(&self.view_context().enabled())
    }

    /// See [`Self::apply_value`].
    pub fn apply(&mut self, id: &str) -> Result<String, JsValue> {
        Ok(to_json(&self.apply_by_id(id)?))
    }

    /// See [`Self::request_value`].
    pub fn request(&mut self, action: &str) -> Result<String, JsValue> {
        Ok(to_json(&self.apply_request(action)?))
    }

    /// See [`Self::step_value`].
    pub fn step(&mut self) -> Result<Option<String>, JsValue> {
        Ok(self.next_step()?.as_ref().map(to_json))
    }

    /// See [`Self::view_value`].
    pub fn view(&self, name: &str) -> Option<String> {
        let mut json = Vec::new();
        self.serialize_view(name, &mut serde_json::Serializer::new(&mut json))?
            .ok()?;
        String::from_utf8(json).ok()
    }

    /// See [`Self::object_value`].
    pub fn object(&self, reference: &str) -> Option<String> {
        self.view_context().object(reference).as_ref().map(to_json)
    }
}

impl SimulationHandle {
    fn view_context(&self) -> Context<'_> {
        Context::new(self.run().world(), self.scenario.epoch, self.lang)
    }

    fn serialize_view<S: Serializer>(&self, name: &str, serializer: S) -> Option<Result<S::Ok, S::Error>> {
        let context = self.view_context();
        Some(match name {
            "objects" => serializer.collect_seq(context.objects()),
            "graph" => serializer.collect_seq(context.graph()),
            "events" => serializer.collect_seq(self.run().recorder.events.entries_before(self.position())),
            "calls" => serializer.collect_seq(self.run().recorder.calls.entries_before(self.position())),
            "enabled" => context.enabled().serialize(serializer),
            "queues" => context.queues().serialize(serializer),
            "absentOwners" => context.absent_owners().serialize(serializer),
            "informers" => context.informers().serialize(serializer),
            "zones" => context.zones().serialize(serializer),
            "nodes" => context.nodes().serialize(serializer),
            "evictions" => context.evictions().serialize(serializer),
            "expectations" => context.expectations().serialize(serializer),
            "nextDue" => context.next_due().serialize(serializer),
            "metrics" => MetricsResult::of(self.run().world()).serialize(serializer),
            _ => return None,
        })
    }

    fn run(&self) -> &Run<Logs> {
        self.session.primary()
    }

    fn run_mut(&mut self) -> &mut Run<Logs> {
        &mut self.session.runs_mut()[0]
    }

    fn apply_by_id(&mut self, id: &str) -> Result<Step, JsValue> {
        let action = find_action(&self.view_context(), id).ok_or_else(|| {
            rejected_error(&tr!(self.lang, error_action_not_enabled, id = id), "notEnabled")
        })?;
        self.apply_action(&action)
    }

    fn apply_request(&mut self, action: &str) -> Result<Step, JsValue> {
        let source = Source {
            name: "action",
            bytes: action.as_bytes(),
        };
        let (epoch, lang) = (self.scenario.epoch, self.lang);
        let world = self.run_mut().world_mut().map_err(history_error(lang))?;
        let actions = read_actions(source, world, epoch).map_err(|error| input_error(&error, lang))?;
        let mut last_step = None;
        for timed_action in actions {
            while let Some(action) = self.step_before_request(timed_action.after_steps) {
                self.apply_action(&action)?;
            }
            let action = resolve_action(self.run().world(), &timed_action.action);
            last_step = Some(self.apply_action(&action)?);
        }
        last_step.ok_or_else(|| internal_error("a request has no action"))
    }

    /// The next step that precedes a request with this `afterSteps`, which never delays it to a later time.
    fn step_before_request(&self, after_steps: u32) -> Option<Action> {
        let world = self.run().world();
        let action = (world.steps_since_input() < after_steps).then(|| world.next(self.run().schedule))??;
        (action != Action::Advance).then_some(action)
    }

    /// Follows the workloads up to the position, by replaying the steps that no earlier call has seen.
    fn survival(&mut self) -> Result<Survival, HistoryError> {
        let end = self.position();
        let run = &mut self.session.runs_mut()[0];
        let known = run
            .recorder
            .survival
            .take()
            .filter(|(position, _)| *position <= end);
        let (start, mut survival) = known.unwrap_or_default();
        run.seek(start)?;
        if start == 0 {
            survival = Survival::default();
            survival.note_skipped_input(&self.scenario.notes);
            survival.sample(run.world(), 0, Time::START);
        }
        for position in start..end {
            let earlier = run.world().now();
            run.seek(position + 1)?;
            if run.world().now() != earlier {
                survival.sample(run.world(), position, earlier);
            }
            if let Some(action) = run.last_action() {
                survival.observe(action, run.effects());
            }
        }
        // The last sample can fall between two steps of one instant, so later calls must not build on it.
        run.recorder.survival = Some((end, survival.clone()));
        survival.sample(run.world(), end, run.world().now());
        Ok(survival)
    }

    fn next_step(&mut self) -> Result<Option<Step>, JsValue> {
        let until = self.scenario.until;
        let advanced = self.run_mut().step(until).map_err(history_error(self.lang))?;
        let action = self.run().last_action().filter(|_| advanced);
        Ok(action.map(|action| self.last_step(action)))
    }

    fn apply_action(&mut self, action: &Action) -> Result<Step, JsValue> {
        self.run_mut()
            .apply_discarding_later_steps(action)
            .map_err(history_error(self.lang))?;
        Ok(self.last_step(action))
    }

    fn last_step(&self, action: &Action) -> Step {
        (self.position() - 1, action, self.run().effects()).to_view(&self.view_context())
    }
}

/// Returns a function for `map_err` that converts a [`HistoryError`] to a JavaScript error in `lang`.
fn history_error(lang: Lang) -> impl Fn(HistoryError) -> JsValue {
    move |error| match error {
        HistoryError::Rejected(reason) => {
            let reason = Rejection::from(reason).to_string();
            rejected_error(&tr!(lang, error_action_rejected, reason = reason), &reason)
        }
        HistoryError::TooManySteps => rejected_error(tr!(lang, error_too_many_steps), "tooManySteps"),
        HistoryError::TooManyBranches => internal_error("a linear history has branched"),
        HistoryError::NoSuchStep => rejected_error(tr!(lang, error_no_such_step), "noSuchStep"),
    }
}
