use crate::Sources;
use crate::failure::{no_option, not_possible, refused, stopped};
use crate::scenario::{Question, read};
use crate::view::{self, Choice, Out, Plain, Taken};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, BranchId, Effect, HistoryError};
use kubeloupe_engine::{RecordedStep, Recorder, Run, Session};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::reference::ObjectRef;
use kubeloupe_formats::result::{CallResult, EventResult};
use kubeloupe_formats::scenario::{Scenario, Until, parse_duration, read_action};
use kubeloupe_formats::text::{Lang, describe_notes};
use std::sync::Arc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A cluster that is stepped through. It is one line of steps: acting in the past forgets what came after, and a fork
/// keeps it.
#[wasm_bindgen]
#[derive(Clone, Debug)]
pub struct SimulationHandle {
    scenario: Arc<Scenario>,
    session: Session<Logs>,
    lang: Lang,
}

/// The API requests and Events of a run.
#[derive(Clone, Debug)]
struct Logs {
    calls: Log<CallResult>,
    events: Log<EventResult>,
}

impl Recorder for Logs {
    fn record(&mut self, step: &RecordedStep<'_>) {
        let (cluster, time, number) = (step.world.cluster(), step.world.now(), step.position - 1);
        for effect in step.effects {
            match effect {
                Effect::Call(call) => self.calls.record(number, CallResult::of(cluster, call, time)),
                Effect::EventRecorded(event) => {
                    self.events.record(number, EventResult::of(cluster, event, time))
                }
                Effect::Workload(effect) => {
                    if let Some(event) = EventResult::of_workload(cluster, effect, time) {
                        self.events.record(number, event);
                    }
                }
                _ => {}
            }
        }
    }

    fn truncate(&mut self, _: BranchId, length: usize) {
        self.calls.list.retain(|(step, _)| *step < length);
        self.events.list.retain(|(step, _)| *step < length);
    }
}

/// What happened in which step, as far as the limit goes.
#[derive(Clone, Debug)]
struct Log<T> {
    list: Vec<(usize, T)>,
}

impl<T: Plain> Log<T> {
    fn record(&mut self, step: usize, one: T) {
        if (self.list.len() as u64) < Limits::default().get(Limit::Recorded) {
            self.list.push((step, one));
        }
    }

    fn write(&self, before: usize, out: &mut Out<'_>) {
        out.open('[');
        for (_, one) in self.list.iter().take_while(|(step, _)| *step < before) {
            out.next();
            one.write(out);
        }
        out.close(']');
    }
}

#[wasm_bindgen]
impl SimulationHandle {
    /// A simulation of a scenario; the question says how it is read. `manual` schedules leave each step to whoever asks.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, scenario: &[u8], files: &Sources, question: &Question) -> Result<Self, JsValue> {
        let scenario = Arc::new(read(name, scenario, files, question)?);
        let logs = Logs {
            calls: Log { list: Vec::new() },
            events: Log { list: Vec::new() },
        };
        let world = scenario.world(question.seed.unwrap_or(scenario.seed));
        let mut run = Run::new(world, logs).playing(scenario.clone());
        run.schedule = question.schedule.unwrap_or(scenario.schedule);
        Ok(SimulationHandle {
            session: Session::new(run),
            lang: question.lang,
            scenario,
        })
    }

    /// What people should know: what the reader assumed, made up, or left out, a line each.
    pub fn remarks(&self) -> String {
        describe_notes(&self.scenario.notes, self.run().world().cluster(), self.lang).join("\n")
    }

    /// `title` of the scenario.
    pub fn title(&self) -> String {
        self.scenario.title.clone()
    }

    /// The minor version that is simulated, such as `1.37`.
    pub fn kubernetes(&self) -> String {
        format!("1.{}", self.run().world().cluster().minor)
    }

    /// Every step that is possible now, as JSON.
    pub fn enabled(&self) -> String {
        let mut out = self.out();
        let actions = self.run().world().enabled();
        let choices: Vec<Choice<'_>> = actions.iter().map(Choice).collect();
        choices.write(&mut out);
        out.json
    }

    /// Takes the step with this id, one of those that are possible.
    pub fn apply(&mut self, id: &str) -> Result<String, JsValue> {
        let world = self.run().world();
        let action = view::find(world.cluster(), &world.enabled(), id)
            .ok_or_else(|| not_possible(&format!("`{id}` is not possible now"), "notEnabled"))?;
        self.take(&action)
    }

    /// Makes a request or a fault, as the actions of scenario files are written, in JSON and without `at`.
    pub fn request(&mut self, action: &str) -> Result<String, JsValue> {
        let source = Source {
            name: "action",
            bytes: action.as_bytes(),
        };
        let (epoch, lang) = (self.scenario.epoch, self.lang);
        let action = read_action(
            source,
            self.run_mut().world_mut().map_err(of_history)?,
            epoch,
            Limits::default(),
        )
        .map_err(|error| refused(&error, lang))?;
        self.take(&action)
    }

    /// The next step of the schedule and the scenario's actions, as JSON; nothing where there is none.
    pub fn step(&mut self) -> Result<Option<String>, JsValue> {
        let until = self.scenario.until;
        let moved = self.run_mut().step(until).map_err(of_history)?;
        Ok(self
            .run()
            .last_action()
            .filter(|_| moved)
            .map(|action| self.last_step(action)))
    }

    /// Takes steps until there is none, up to `steps` of them: to the end of the scenario, or with `until` to that span
    /// from the start (`90s`). Returns whether that was all.
    pub fn advance(&mut self, steps: u32, until: Option<String>) -> Result<bool, JsValue> {
        let until = match until {
            None => self.scenario.until,
            Some(text) => {
                let span = parse_duration(&text);
                let span = span.ok_or_else(|| no_option("until", &text, &["0s", "90s", "5m", "…"]))?;
                Until::Time(Time::START + span)
            }
        };
        for _ in 0..steps {
            if !self.run_mut().step(until).map_err(of_history)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Goes to the state after as many steps.
    pub fn seek(&mut self, step: usize) -> Result<(), JsValue> {
        if step > self.session.length() {
            return Err(of_history(HistoryError::NoSuchStep));
        }
        self.session.seek(step).map_err(of_history)
    }

    /// A simulation of its own that has taken the first `step` steps of this one.
    pub fn fork(&self, step: usize) -> Result<SimulationHandle, JsValue> {
        let mut fork = self.clone();
        fork.seek(step)?;
        fork.session.truncate().map_err(of_history)?;
        Ok(fork)
    }

    /// How many steps were taken.
    pub fn position(&self) -> usize {
        self.session.position()
    }

    /// How many steps are known: after going back more than were taken.
    pub fn length(&self) -> usize {
        self.session.length()
    }

    /// Virtual time.
    pub fn time(&self) -> String {
        self.run().world().now().to_string()
    }

    /// Whether nothing will ever change.
    #[wasm_bindgen(js_name = isAtRest)]
    pub fn is_at_rest(&self) -> bool {
        self.run().world().is_at_rest()
            && self.scenario.actions.len() <= self.run().actions_done(self.position())
    }

    /// The digest of the whole state.
    pub fn digest(&self) -> String {
        format!("{:032x}", self.run().world().digest())
    }

    /// The view of this name, as JSON; nothing where there is none.
    pub fn view(&self, name: &str) -> Option<String> {
        let mut out = self.out();
        let before = self.session.position();
        match name {
            "calls" => self.run().recorder.calls.write(before, &mut out),
            "events" => self.run().recorder.events.write(before, &mut out),
            name => view::write(self.run().world(), name, &mut out)?,
        }
        Some(out.json)
    }

    /// The stored object that `reference` names (`Kind namespace/name`), as JSON; nothing where there is none.
    pub fn object(&self, reference: &str) -> Option<String> {
        let reference = ObjectRef::parse(reference)?;
        let mut out = self.out();
        let mut stored = self.run().world().api().objects();
        let object = stored.find(|object| reference.names(out.cluster, object))?;
        object.write(&mut out);
        Some(out.json)
    }
}

impl SimulationHandle {
    fn out(&self) -> Out<'_> {
        Out {
            epoch: self.scenario.epoch,
            lang: self.lang,
            at: self.run().world().now(),
            ..Out::of_cluster(self.run().world().cluster())
        }
    }

    fn run(&self) -> &Run<Logs> {
        self.session.primary()
    }

    fn run_mut(&mut self) -> &mut Run<Logs> {
        &mut self.session.runs_mut()[0]
    }

    fn take(&mut self, action: &Action) -> Result<String, JsValue> {
        self.run_mut().overwrite(action).map_err(of_history)?;
        Ok(self.last_step(action))
    }

    fn last_step(&self, action: &Action) -> String {
        let mut out = self.out();
        let taken = Taken {
            number: self.session.position() - 1,
            action,
            effects: self.run().effects(),
        };
        taken.write(&mut out);
        out.json
    }
}

fn of_history(error: HistoryError) -> JsValue {
    match error {
        HistoryError::Rejected(why) => {
            let cluster = kubeloupe_core::apiserver::Cluster::default();
            let mut out = Out::of_cluster(&cluster);
            why.write(&mut out);
            not_possible("this is not possible now", out.json.trim_matches('"'))
        }
        HistoryError::TooManySteps => not_possible(
            "the history holds as many steps as it may; fork it at a later step",
            "tooManySteps",
        ),
        HistoryError::TooManyBranches => stopped("a line of steps has branched"),
        HistoryError::NoSuchStep => not_possible("there is no such step", "noSuchStep"),
    }
}
