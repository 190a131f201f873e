//! Runs a scenario and records its result.

use super::narration::Narration;
use super::owners::{OwnerChange, owner_changes};
use super::unfinished::{RunReport, UnfinishedWork, drain_impact};
use super::{
    CallResult, EventResult, NamespaceSyncRecorder, NodeResult, RejectionResult, ScenarioResult, StepResult,
    ZoneResult, node_results, scenario_result, zone_result,
};
use crate::dump::Note;
use crate::limits::{Limit, Limits};
use crate::manifest::describe_run_note;
use crate::scenario::{NextStep, Scenario, ScenarioProgress, next_step};
use crate::survival::{Survival, Verdict};
use crate::text::{Lang, describe_note, zone_name};
use crate::title::PendingTitle;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{Forecast, ForecastQuery, Observer};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::Command;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Action, Actor, Effect, Fault, Schedule, World};
use std::borrow::Cow;

/// Options for running a scenario.
#[derive(Clone, Copy, Debug, Default)]
pub struct RunOptions {
    /// Whether to record every step with its effects.
    pub trace: bool,
    /// Overrides the scenario's schedule.
    pub schedule: Option<Schedule>,
    /// Overrides the scenario's seed.
    pub seed: Option<u64>,
    pub limits: Limits,
}

/// A running scenario. It advances a few steps at a time, so that the caller can report progress.
#[derive(Clone, Debug)]
pub struct ScenarioRun<'s> {
    scenario: Cow<'s, Scenario>,
    schedule: Schedule,
    world: World,
    observer: Observer,
    progress: ScenarioProgress,
    step_count: u64,
    end_reason: Option<EndReason>,
    /// The time of the most recent action from the scenario file.
    last_action_at: Time,
    calls: CappedList<CallResult>,
    rejections: CappedList<RejectionResult>,
    namespace_syncs: NamespaceSyncRecorder,
    events: CappedList<EventResult>,
    nodes: CappedList<NodeResult>,
    zones: CappedList<ZoneResult>,
    owner_changes: CappedList<OwnerChange>,
    narration: Narration,
    trace: Option<CappedList<StepResult>>,
    /// Present if an action concerns a node.
    survival: Option<Survival>,
}

/// A list that stops growing at [`Limit::Recorded`] and counts the omitted entries.
#[derive(Clone, Debug)]
struct CappedList<T> {
    entries: Vec<T>,
    limit: u64,
    omitted_count: u64,
}

impl<T> CappedList<T> {
    fn new(limits: &Limits) -> Self {
        CappedList {
            entries: Vec::new(),
            limit: limits.get(Limit::Recorded),
            omitted_count: 0,
        }
    }

    fn push(&mut self, make_entry: impl FnOnce() -> T) {
        if (self.entries.len() as u64) < self.limit {
            self.entries.push(make_entry());
        } else {
            self.omitted_count += 1;
        }
    }
}

/// How a run ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EndReason {
    /// The cluster reached a steady state.
    Quiescent,
    /// The run reached its time limit or step limit.
    LimitReached,
}

impl<'s> ScenarioRun<'s> {
    /// Creates a run without taking a step.
    pub fn new(scenario: &'s Scenario, options: RunOptions) -> Self {
        Self::from_cow(Cow::Borrowed(scenario), options)
    }

    /// Like [`Self::new`], but takes ownership of the scenario.
    pub fn owned(scenario: Scenario, options: RunOptions) -> ScenarioRun<'static> {
        ScenarioRun::from_cow(Cow::Owned(scenario), options)
    }

    fn from_cow(scenario: Cow<'s, Scenario>, options: RunOptions) -> Self {
        let world = scenario.world(options.seed.unwrap_or(scenario.seed));
        let concerns_node = scenario.actions.iter().any(|timed| match timed.action.target() {
            Some(target) => scenario.cluster.is_kind(target.kind, ("", "Node")),
            None => matches!(timed.action, Action::Fault(Fault::Nodes(_))),
        });
        let mut survival = concerns_node.then(Survival::default);
        if let Some(survival) = &mut survival {
            survival.note_skipped_input(&scenario.notes);
            survival.sample(&world, 0, Time::START);
        }
        ScenarioRun {
            survival,
            schedule: options.schedule.unwrap_or(scenario.schedule),
            scenario,
            observer: Observer::new(&world),
            world,
            progress: ScenarioProgress::default(),
            step_count: 0,
            end_reason: None,
            last_action_at: Time::START,
            calls: CappedList::new(&options.limits),
            rejections: CappedList::new(&options.limits),
            namespace_syncs: NamespaceSyncRecorder::default(),
            events: CappedList::new(&options.limits),
            nodes: CappedList::new(&options.limits),
            zones: CappedList::new(&options.limits),
            owner_changes: CappedList::new(&options.limits),
            narration: Narration::default(),
            trace: options.trace.then(|| CappedList::new(&options.limits)),
        }
    }

    /// Takes up to `steps` steps. Returns whether the run has ended.
    pub fn advance(&mut self, steps: u64) -> bool {
        for _ in 0..steps {
            if self.end_reason.is_some() {
                break;
            }
            self.step();
        }
        if let Some(survival) = self.survival.as_mut().filter(|_| self.end_reason.is_some()) {
            survival.sample(&self.world, self.step_count as usize, self.world.now());
        }
        self.end_reason.is_some()
    }

    /// The number of steps taken so far.
    pub fn steps(&self) -> u64 {
        self.step_count
    }

    /// The current state of the simulated cluster.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the result. A run that has not ended is reported as not quiescent.
    pub fn finish(&self) -> ScenarioResult {
        let mut result = scenario_result(&self.scenario, &self.world, &self.observer, &self.forecast());
        let rejections = self.rejections.entries.iter();
        result
            .notes
            .extend(rejections.map(|rejection| rejection.note(Lang::En)));
        let (run_notes, cluster) = (self.world.run_notes().iter(), self.world.cluster());
        result
            .notes
            .extend(run_notes.map(|note| describe_run_note(note, cluster, Lang::En)));
        result.notes.extend(self.taint_race_note());
        result.refused.clone_from(&self.rejections.entries);
        result.namespaces = self.namespace_syncs.finish(&self.world);
        result.calls.clone_from(&self.calls.entries);
        result.events.clone_from(&self.events.entries);
        result.nodes.clone_from(&self.nodes.entries);
        result.zones.clone_from(&self.zones.entries);
        result.trace = self.trace.as_ref().map(|trace| trace.entries.clone());
        let omitted_note = Note::Omitted {
            calls: self.calls.omitted_count,
            events: self.events.omitted_count,
            steps: self.trace.as_ref().map_or(0, |trace| trace.omitted_count),
            nodes: self.nodes.omitted_count + self.zones.omitted_count,
        };
        if !matches!(
            omitted_note,
            Note::Omitted {
                calls: 0,
                events: 0,
                steps: 0,
                nodes: 0
            }
        ) {
            let text = describe_note(&omitted_note, self.world.cluster(), Lang::En);
            result.notes.push(text);
        }
        result
    }

    /// Like [`Self::finish`], with the unfinished rollouts and the pods that cannot start.
    pub fn report(&self) -> RunReport {
        let mut unfinished = UnfinishedWork::of(
            &self.scenario,
            &self.world,
            &self.owner_changes.entries,
            self.is_quiescent(),
        );
        unfinished.workloads = self.verdicts().map(|verdict| verdict.report()).collect();
        unfinished.workload_notes = self
            .survival
            .iter()
            .flat_map(|survival| survival.notes(Lang::En))
            .collect();
        RunReport {
            result: self.finish(),
            unfinished,
        }
    }

    fn verdicts(&self) -> impl Iterator<Item = Verdict<'_>> {
        self.survival
            .iter()
            .flat_map(|survival| survival.verdicts(usize::MAX, self.world.now()))
    }

    /// How each drain ends, the result of each workload, the reasons for surprising outcomes, and what else is unfinished.
    pub fn describe_unfinished(&self, lang: Lang) -> Vec<String> {
        let (world, is_quiescent) = (&self.world, self.is_quiescent());
        let work = UnfinishedWork::of(&self.scenario, world, &[], is_quiescent);
        let mut sentences = self.describe_drains(lang);
        sentences.extend(self.verdicts().map(|verdict| verdict.sentence(lang)));
        sentences.extend(self.survival.iter().flat_map(|survival| survival.notes(lang)));
        for surprises in self.narration.describe_surprises(world, lang) {
            sentences.extend(super::unfinished_text::abbreviate(surprises, lang));
        }
        sentences.extend(super::unfinished_text::describe_unfinished(
            world,
            is_quiescent,
            &work,
            &self.events.entries,
            lang,
        ));
        sentences
    }

    /// The titles of the actions, and the collector's decisions that an action has overtaken, as a JSON list.
    pub fn describe_actions(&self, lang: Lang) -> String {
        self.narration.to_json(lang)
    }

    /// How each drain ends and what holds it, in the words of a forecast.
    pub fn describe_drains(&self, lang: Lang) -> Vec<String> {
        crate::forecast::describe_drains(&drain_impact(&self.world, self.is_quiescent()), lang)
    }

    fn is_quiescent(&self) -> bool {
        self.end_reason == Some(EndReason::Quiescent)
    }

    /// Explains the first race between the taint loop and a health check that stopped a zone's evictions (ND-4).
    fn taint_race_note(&self) -> Option<String> {
        let &(at, zone) = self.world.nodes()?.races().first()?;
        let time = at.to_string();
        if !self.world.config().nodes.taint_during_pass {
            let zone = zone_name(zone, &self.world.cluster().names);
            return Some(tr!(Lang::En, note_avoided_taint, time = time, zone = zone));
        }
        // The loop can spend its token on a node that its cache still shows as ready, and then taints none.
        let tainted = self.nodes.entries.iter().find(|entry| {
            let is_no_execute = entry
                .taint
                .as_ref()
                .is_some_and(|taint| taint.ends_with("NoExecute"));
            entry.at == time && entry.change == "taint" && is_no_execute
        })?;
        Some(tr!(Lang::En, note_taint_race, time = time, node = &tainted.node))
    }

    /// The outcome for every object so far, as a forecast without deletion targets.
    pub fn forecast(&self) -> Forecast {
        let quiescent = self.is_quiescent();
        Forecast {
            question: ForecastQuery {
                delete: Vec::new(),
                cascade: Cascade::ApiDefault,
            },
            verdicts: self.observer.verdicts(&self.world, quiescent, None),
            // A request counts towards the end time even if it wrote nothing.
            end: if quiescent {
                self.world.last_write().max(self.last_action_at)
            } else {
                self.world.now()
            },
            quiescent,
            unchanged: Vec::new(),
            steps: self.step_count,
            digest: self.world.digest(),
        }
    }

    fn step(&mut self) {
        if self.step_count >= self.scenario.max_steps {
            self.end_reason = Some(EndReason::LimitReached);
            return;
        }
        match next_step(
            &self.scenario,
            self.scenario.until,
            &self.world,
            self.schedule,
            &mut self.progress,
        ) {
            // `Own` is a step that the simulation takes by itself, and `Asked` is an action from the scenario file.
            NextStep::Own(action) => self.apply(&action),
            NextStep::Asked(action) => {
                self.last_action_at = self.world.now();
                self.apply(&action);
            }
            NextStep::End { sleep, quiescent } => {
                if let Some(action) = sleep {
                    self.apply(&action);
                }
                self.end_reason = Some(if quiescent {
                    EndReason::Quiescent
                } else {
                    EndReason::LimitReached
                });
            }
        }
    }

    fn apply(&mut self, action: &Action) {
        let (mut effects, earlier) = (Effects::default(), self.world.now());
        let title = PendingTitle::new(&self.world, action);
        if self.world.apply_with(action, &mut effects).is_err() {
            // Only a schedule that chooses an impossible action gets here. Report the state reached so far.
            self.end_reason = Some(EndReason::LimitReached);
            return;
        }
        let at = self.world.now();
        self.observer.record(&self.world, effects.as_slice());
        if let Some(survival) = &mut self.survival {
            if at != earlier {
                survival.sample(&self.world, self.step_count as usize, earlier);
            }
            survival.observe(action, effects.as_slice());
        }
        self.step_count += 1;
        let counts = [self.step_count as usize, self.calls.entries.len()];
        self.narration
            .record(title, counts, &self.world, effects.as_slice());
        self.namespace_syncs.record(effects.as_slice(), at);
        let cluster = self.world.cluster();
        // A drain sends its requests as a client, and an eviction manager as a kubelet.
        let caller = match *action {
            Action::Sync { controller, .. } => Some(controller),
            Action::Command {
                command: Command::Drain(_),
                ..
            } => Some(ControllerId::Drain),
            Action::Command {
                command: Command::UseMemory(_),
                ..
            } => Some(ControllerId::NodePressure),
            _ => None,
        };
        for effect in effects.as_slice() {
            match effect {
                Effect::Call(call) => {
                    self.calls.push(|| {
                        let result = CallResult::of(cluster, call, at);
                        CallResult {
                            by: caller.map_or(result.by, ControllerId::name),
                            ..result
                        }
                    });
                    if call.by == Actor::Client
                        && let Some(rejection) = RejectionResult::of(cluster, call, at)
                    {
                        self.rejections.push(|| rejection);
                    }
                }
                Effect::EventRecorded(record) => self.events.push(|| EventResult::of(cluster, record, at)),
                Effect::Workload(effect) => {
                    if let Some(event) = EventResult::of_workload(cluster, effect, at) {
                        self.events.push(|| event);
                    }
                }
                _ => {}
            }
            for change in owner_changes(cluster, effect, at) {
                self.owner_changes.push(|| change);
            }
            for change in node_results(cluster, effect, at) {
                self.nodes.push(|| change);
            }
            if let Some(change) = zone_result(cluster, effect, at) {
                self.zones.push(|| change);
            }
        }
        if let Some(trace) = &mut self.trace {
            trace.push(|| StepResult::of(cluster, self.step_count - 1, at, action, effects.as_slice()));
        }
    }
}

/// Runs a scenario to its end.
pub fn run_scenario(scenario: &Scenario, options: RunOptions) -> ScenarioResult {
    let mut run = ScenarioRun::new(scenario, options);
    while !run.advance(u64::MAX) {}
    run.finish()
}
