//! Evaluates goals: conditions on a run that a lesson step or a challenge shows as met or unmet.

use super::action::parse_duration_field;
use super::compiled::GoalState;
use super::cursor::Cursor;
use super::error::{
    check_length, invalid_value_error, one_of_error, requires_error, sentence_separator, suggestion,
};
use super::event_check::{EventCheck, Tally};
use super::format::{GoalSpec, Scalar};
use super::object_check::ObjectCheck;
use super::pattern::Pattern;
use super::scenario_draft::ScenarioDraft;
use super::text::ReaderLanguage;
use super::{LessonError, Text};
use crate::figure::{Moment, Story};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_engine::lenses::events::subject_of;
use kubeloupe_formats::result::ExpectationResult;
use kubeloupe_formats::scenario::internal::{Expectation, ScenarioRun};
use kubeloupe_formats::scenario::{RunOptions, Scenario};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::{Map, Value};
use std::cell::OnceCell;
use std::ops::RangeInclusive;

const MAX_GOALS: usize = 12;
const MAX_OBJECTS: usize = 100;
const MAX_LISTED_TIMES: usize = 12;

/// Whether an attempt meets a goal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GoalStatus {
    pub text: Text,
    /// Whether the goal holds at the moment in the picture.
    pub met: bool,
}

#[derive(Clone)]
pub(super) struct Goal {
    pub text: Text,
    /// The explanation that is shown once the goal can no longer be met, or if the chosen settings do not meet it.
    pub explanation: Option<Text>,
    /// Shown when only this goal is unmet, and waiting does not meet it.
    pub hint: Option<Text>,
    /// The goal's path in the file.
    pub field: String,
    condition: Condition,
}

#[derive(Clone)]
enum Condition {
    /// Entries like those of the scenario's `expect.objects` must hold.
    Expect(Vec<Expectation>),
    /// The checks must hold, and must have held at the time, if there is one.
    Objects(Vec<ObjectCheck>, Option<Time>),
    /// These objects must not be deleted or replaced.
    ObjectsKept(Vec<ObjectRef>),
    Events(Box<EventCheck>),
}

/// What a run so far means for a goal.
#[derive(Clone, Copy, Hash)]
pub(super) struct Progress {
    pub verdict: Verdict,
    /// Whether the effect of later events depends on the time at which they happen.
    pub depends_on_time: bool,
    /// The events that were counted, while further ones can change the verdict.
    tally: Option<Tally>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Verdict {
    Met,
    NotYetMet,
    /// The goal can no longer be met.
    Failed,
}

impl Goal {
    /// Reads the `goals` of the step or challenge at `field`, which must have at least `min` of them.
    pub(super) fn read_list(
        field: &str,
        specs: &[GoalSpec],
        min: usize,
        scenario: &Scenario,
    ) -> Result<Vec<Self>, LessonError> {
        Self::read_at(&format!("{field}.goals"), specs, min, scenario)
    }

    /// Like [`Self::read_list`], for the list at `field`.
    pub(super) fn read_at(
        field: &str,
        specs: &[GoalSpec],
        min: usize,
        scenario: &Scenario,
    ) -> Result<Vec<Self>, LessonError> {
        check_length(field, specs.len(), min..=MAX_GOALS)?;
        let goals = specs.iter().enumerate();
        goals
            .map(|(index, spec)| Goal::new(format!("{field}[{index}]"), spec, scenario))
            .collect()
    }

    pub(super) fn new(field: String, spec: &GoalSpec, scenario: &Scenario) -> Result<Self, LessonError> {
        let path = |key: &str| format!("{field}.{key}");
        if spec.allowed_counts.is_some() && spec.required_event.is_none() {
            return Err(requires_error(path("times"), "happens"));
        }
        if spec.deadline.is_some() && spec.object_checks.is_none() {
            return Err(requires_error(path("by"), "has"));
        }
        let allowed_counts = read_count_range(path("times"), spec.allowed_counts.as_ref())?;
        for (key, is_set) in [
            ("at", spec.at.is_some()),
            ("before", spec.before.is_some()),
            ("after", spec.after.is_some()),
            ("except", spec.except.is_some()),
        ] {
            if is_set && spec.required_event.is_none() && spec.forbidden_event.is_none() {
                return Err(requires_error(path(key), "happens"));
            }
        }
        let event_condition = |pattern, counts| {
            EventCheck::new(&field, spec, pattern, counts).map(|check| Condition::Events(check.into()))
        };
        let condition = match (
            &spec.expect,
            &spec.object_checks,
            &spec.kept_objects,
            &spec.required_event,
            &spec.forbidden_event,
        ) {
            (Some(objects), None, None, None, None) => {
                Condition::Expect(read_expectations(path("expect"), objects)?)
            }
            (None, Some(checks), None, None, None) => {
                let deadline = spec
                    .deadline
                    .as_ref()
                    .map(|text| parse_duration_field(path("by"), text))
                    .transpose()?;
                Condition::Objects(
                    ObjectCheck::read_list(&path("has"), checks)?,
                    deadline.map(|time| Time::START + time),
                )
            }
            (None, None, Some(objects), None, None) => {
                check_length(&path("keeps"), objects.len(), 1..=MAX_OBJECTS)?;
                let references = objects
                    .iter()
                    .map(|name| find_object(path("keeps"), name, scenario));
                Condition::ObjectsKept(references.collect::<Result<_, _>>()?)
            }
            (None, None, None, Some(pattern), None) => event_condition(pattern, allowed_counts)?,
            (None, None, None, None, Some(pattern)) => event_condition(pattern, 0..=0)?,
            _ => return Err(one_of_error(&field, "expect, has, keeps, happens, never")),
        };
        Ok(Goal {
            text: spec.text.clone(),
            explanation: spec.explanation.clone(),
            hint: spec.hint.clone(),
            field,
            condition,
        })
    }

    /// The goal's event patterns, each with its key in the file.
    pub(super) fn patterns(&self) -> Vec<(&str, &Pattern)> {
        match &self.condition {
            Condition::Events(check) => check.patterns(),
            Condition::Expect(_) | Condition::Objects(..) | Condition::ObjectsKept(_) => Vec::new(),
        }
    }

    /// Whether the goal counts only events at certain times.
    pub(super) fn names_times(&self) -> bool {
        matches!(&self.condition, Condition::Events(check) if check.times.is_some())
    }

    /// Tells an author what the run has instead of what the goal asks for.
    pub(super) fn describe_findings(&self, story: &Story, moment: Moment, lang: Lang) -> String {
        let (scenario, position) = (story.scenario(), story.event_at(moment).position as u64);
        let findings = match &self.condition {
            Condition::Events(check) => {
                let pattern = &check.pattern;
                let events = story.events().iter().filter(|event| pattern.matches(event));
                let times = Vec::from_iter(events.map(|event| event.time.to_string()));
                let (count, times) = (
                    times.len(),
                    times[..times.len().min(MAX_LISTED_TIMES)].join(lang.comma()),
                );
                vec![tr!(
                    lang,
                    lesson_check_found_events,
                    event = pattern.to_string(),
                    count = count,
                    times = times
                )]
            }
            Condition::Objects(checks, _) => {
                let run = run_steps(scenario, position);
                Vec::from_iter(checks.iter().map(|check| {
                    let count = check.count(run.world(), scenario.epoch);
                    tr!(
                        lang,
                        lesson_check_found_objects,
                        objects = &check.subject_pattern,
                        count = count
                    )
                }))
            }
            Condition::Expect(expectations) => {
                let results = check_expectations(scenario, expectations, position).into_iter();
                Vec::from_iter(
                    results
                        .filter(|result| !result.ok)
                        .map(|result| describe_mismatch(&result, lang)),
                )
            }
            Condition::ObjectsKept(_) => vec![tr!(lang, lesson_check_found_deleted).to_owned()],
        };
        findings.join(sentence_separator(lang))
    }

    /// The `ref` of each entry of `has`.
    pub(super) fn subject_patterns(&self) -> impl Iterator<Item = &String> {
        let checks = match &self.condition {
            Condition::Objects(checks, _) => &checks[..],
            Condition::Expect(_) | Condition::ObjectsKept(_) | Condition::Events(_) => &[],
        };
        checks.iter().map(|check| &check.subject_pattern)
    }

    pub(super) fn is_met(&self, story: &Story, moment: Moment) -> bool {
        self.verdict(story, moment) == Verdict::Met
    }

    /// The goal's state at the cursor's displayed moment. If the state changes during the cursor's animation, the result
    /// includes the simulation step at which it does.
    pub(super) fn state(&self, cursor: &Cursor, language: &ReaderLanguage) -> GoalState {
        let (story, from, to) = (&*cursor.story, cursor.animation_start, cursor.moment);
        let verdict = self.verdict(story, to);
        let position = (from != to && self.verdict(story, from) != verdict).then(|| {
            let moments = Vec::from_iter((from.event + 1..=to.event).map(Moment::at_event));
            let first_changed = moments.partition_point(|&moment| self.verdict(story, moment) != verdict);
            story
                .event_at(moments.get(first_changed).copied().unwrap_or(to))
                .position
        });
        GoalState {
            text: language.rich_text(&self.text),
            met: verdict == Verdict::Met,
            failed: verdict == Verdict::Failed,
            position,
        }
    }

    fn verdict(&self, story: &Story, moment: Moment) -> Verdict {
        // The result is discarded, and a goal that is met causes no further runs.
        if kubeloupe_engine::budget::is_exhausted() {
            return Verdict::Met;
        }
        self.progress(story, moment, None).verdict
    }

    /// `known_world` is the state at `moment`. Without it, a goal that needs that state simulates the run again.
    pub(super) fn progress(&self, story: &Story, moment: Moment, known_world: Option<&World>) -> Progress {
        let (scenario, current_event): (&Scenario, _) = (story.scenario(), story.event_at(moment));
        let is_at_end = story.event_at(story.last_moment()).position == current_event.position;
        let max_steps = if is_at_end {
            u64::MAX
        } else {
            current_event.position as u64
        };
        let replayed_run = OnceCell::new();
        let replay = || run_steps(scenario, max_steps);
        let known_world = known_world.or(is_at_end.then(|| story.world()));
        let world = || known_world.unwrap_or_else(|| replayed_run.get_or_init(replay).world());
        let (mut depends_on_time, mut open_tally) = (false, None);
        let (is_met, is_final) = match &self.condition {
            Condition::Expect(expectations) => {
                depends_on_time = expectations.iter().any(|expectation| expectation.at.is_some());
                let results = check_expectations(scenario, expectations, max_steps);
                (results.iter().all(|result| result.ok), false)
            }
            Condition::Objects(checks, deadline) => {
                let all_hold = |world: &World| checks.iter().all(|check| check.holds(world, scenario.epoch));
                let passed_deadline = deadline.filter(|deadline| *deadline <= current_event.time);
                depends_on_time = passed_deadline != *deadline;
                let is_late = passed_deadline.is_some_and(|deadline| !all_hold(&story.world_at(deadline)));
                (!is_late && all_hold(world()), is_late)
            }
            Condition::ObjectsKept(objects) => {
                let is_kept = |reference: &ObjectRef| {
                    let mut originals = scenario.objects.iter();
                    let original = originals.find(|object| reference.matches(&scenario.cluster, object));
                    let uid = original.map(|object| object.meta.uid);
                    let mut objects = world().api().objects();
                    objects.any(|object| Some(object.meta.uid) == uid && !object.meta.is_deleting())
                };
                (objects.iter().all(is_kept), true)
            }
            Condition::Events(check) => {
                let past_count = story
                    .events()
                    .partition_point(|event| event.position <= current_event.position);
                let (tally, allowed) = (
                    check.tally(&story.events()[..past_count], current_event.time),
                    &check.allowed_counts,
                );
                let is_closed = tally.is_closed || tally.count > *allowed.end();
                let stays_met = *allowed.end() == usize::MAX && tally.count >= *allowed.start();
                if !is_closed && !stays_met {
                    (depends_on_time, open_tally) = (check.depends_on_time(current_event.time), Some(tally));
                }
                (allowed.contains(&tally.count), is_closed)
            }
        };
        let verdict = match (is_met, is_final) {
            (true, _) => Verdict::Met,
            (false, false) => Verdict::NotYetMet,
            (false, true) => Verdict::Failed,
        };
        Progress {
            verdict,
            depends_on_time,
            tally: open_tally,
        }
    }
}

fn run_steps(scenario: &Scenario, max_steps: u64) -> ScenarioRun<'_> {
    let mut run = ScenarioRun::new(scenario, RunOptions::default());
    kubeloupe_engine::budget::advance(&mut run, max_steps);
    run
}

pub(super) fn describe_mismatch(result: &ExpectationResult, lang: Lang) -> String {
    let (object, expected, actual) = (&result.reference, &result.expected, &result.actual);
    tr!(
        lang,
        lesson_check_expectation,
        object = object,
        expected = expected,
        actual = actual
    )
}

/// Reads entries in the form of a scenario's `expect.objects`.
pub(super) fn read_expectations(
    field: String,
    objects: &[Map<String, Value>],
) -> Result<Vec<Expectation>, LessonError> {
    check_length(&field, objects.len(), 1..=MAX_OBJECTS)?;
    Ok(ScenarioDraft::from_expectations(field, objects.to_vec().into())
        .to_scenario()?
        .expectations)
}

/// Checks entries of `expect.objects` against the state after at most `max_steps` simulation steps.
pub(super) fn check_expectations(
    scenario: &Scenario,
    expectations: &[Expectation],
    max_steps: u64,
) -> Vec<ExpectationResult> {
    if expectations.is_empty() {
        return Vec::new();
    }
    let scenario = Scenario {
        expectations: expectations.to_vec(),
        ..scenario.clone()
    };
    run_steps(&scenario, max_steps).finish().expectations
}

fn find_object(field: String, name: &str, scenario: &Scenario) -> Result<ObjectRef, LessonError> {
    let (cluster, objects) = (&scenario.cluster, || scenario.objects.iter());
    let exists = |reference: &ObjectRef| objects().any(|object| reference.matches(cluster, object));
    ObjectRef::parse(name).filter(exists).ok_or_else(|| {
        let known_subjects: Vec<_> = objects().map(|object| subject_of(cluster, object)).collect();
        LessonError::new(field, |lang| {
            tr!(lang, lesson_no_such_object, name = name) + &suggestion(name, &known_subjects, lang)
        })
    })
}

/// Reads `3`, `"<= 3"` or `">= 3"`. The default is at least one.
pub(super) fn read_count_range(
    field: String,
    value: Option<&Scalar>,
) -> Result<RangeInclusive<usize>, LessonError> {
    let Some(text) = value.map(ToString::to_string) else {
        return Ok(1..=usize::MAX);
    };
    parse_count_range(&text).ok_or_else(|| invalid_value_error(field, &text, r#"3, "<= 3", ">= 3""#))
}

pub(super) fn parse_count_range(text: &str) -> Option<RangeInclusive<usize>> {
    let (operator, number) = text.split_at(text.find(|character: char| character.is_ascii_digit())?);
    let number = number.trim().parse().ok()?;
    match operator.trim() {
        "" => Some(number..=number),
        "<=" => Some(0..=number),
        ">=" => Some(number..=usize::MAX),
        _ => None,
    }
}
