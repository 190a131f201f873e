//! Evaluates goals: conditions on a run that a lesson step or a challenge shows as met or unmet.

use super::compiled::GoalState;
use super::cursor::Cursor;
use super::error::{check_length, invalid_value_error, one_of_error, requires_error, suggestion};
use super::format::GoalSpec;
use super::pattern::Pattern;
use super::scenario_draft::ScenarioDraft;
use super::text::ReaderLanguage;
use super::{LessonError, Text};
use crate::events::subject_of;
use crate::figure::{Moment, Story};
use kubeloupe_core::object::Time;
use kubeloupe_formats::reference::ObjectRef;
use kubeloupe_formats::result::ExpectationResult;
use kubeloupe_formats::scenario::{Comparison, Expectation, RunOptions, Scenario, ScenarioRun};
use serde_json::{Map, Value};
use std::ops::RangeInclusive;

const MAX_GOALS: usize = 12;
const MAX_OBJECTS: usize = 100;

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
    /// The explanation that is shown once the goal can no longer be met.
    pub explanation: Option<Text>,
    /// The goal's path in the file.
    pub field: String,
    condition: Condition,
}

#[derive(Clone)]
enum Condition {
    /// Entries like those of the scenario's `expect.objects` must hold.
    Expect(Vec<Expectation>),
    /// These objects must not be deleted or replaced.
    ObjectsKept(Vec<ObjectRef>),
    /// The number of matching events must be in `allowed_counts`. `time_filter` and `before` limit which events count.
    Events {
        pattern: Pattern,
        allowed_counts: RangeInclusive<usize>,
        time_filter: Option<Comparison>,
        before: Option<Pattern>,
    },
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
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
        check_length(&format!("{field}.goals"), specs.len(), min..=MAX_GOALS)?;
        let goals = specs.iter().enumerate();
        goals
            .map(|(index, spec)| Goal::new(format!("{field}.goals[{index}]"), spec, scenario))
            .collect()
    }

    fn new(field: String, spec: &GoalSpec, scenario: &Scenario) -> Result<Self, LessonError> {
        let path = |key: &str| format!("{field}.{key}");
        let allowed_counts = match spec.allowed_counts.as_ref().map(ToString::to_string) {
            None => 1..=usize::MAX,
            Some(_) if spec.required_event.is_none() => return Err(requires_error(path("times"), "happens")),
            Some(text) => parse_count_range(&text)
                .ok_or_else(|| invalid_value_error(path("times"), &text, r#"3, "<= 3", ">= 3""#))?,
        };
        for (key, is_set) in [("at", spec.at.is_some()), ("before", spec.before.is_some())] {
            if is_set && spec.required_event.is_none() && spec.forbidden_event.is_none() {
                return Err(requires_error(path(key), "happens"));
            }
        }
        let time_filter = spec.at.as_ref().map(|text| {
            Comparison::parse(text)
                .ok_or_else(|| invalid_value_error(path("at"), text, r#""< 2m", ">= 30s""#))
        });
        let time_filter = time_filter.transpose()?;
        let event_condition = |pattern: &Pattern, allowed_counts| Condition::Events {
            pattern: pattern.clone(),
            allowed_counts,
            time_filter,
            before: spec.before.clone(),
        };
        let condition = match (
            &spec.expect,
            &spec.kept_objects,
            &spec.required_event,
            &spec.forbidden_event,
        ) {
            (Some(objects), None, None, None) => {
                Condition::Expect(read_expectations(path("expect"), objects)?)
            }
            (None, Some(objects), None, None) => {
                check_length(&path("keeps"), objects.len(), 1..=MAX_OBJECTS)?;
                let references = objects
                    .iter()
                    .map(|name| find_object(path("keeps"), name, scenario));
                Condition::ObjectsKept(references.collect::<Result<_, _>>()?)
            }
            (None, None, Some(pattern), None) => event_condition(pattern, allowed_counts),
            (None, None, None, Some(pattern)) => event_condition(pattern, 0..=0),
            _ => return Err(one_of_error(&field, "expect, keeps, happens, never")),
        };
        Ok(Goal {
            text: spec.text.clone(),
            explanation: spec.explanation.clone(),
            field,
            condition,
        })
    }

    /// The goal's event patterns, each with its key in the file.
    pub(super) fn patterns(&self) -> Vec<(&str, &Pattern)> {
        let Condition::Events {
            pattern,
            allowed_counts,
            before,
            ..
        } = &self.condition
        else {
            return Vec::new();
        };
        let key = if *allowed_counts.end() == 0 {
            "never"
        } else {
            "happens"
        };
        before
            .iter()
            .map(|before| ("before", before))
            .chain([(key, pattern)])
            .collect()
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
        let (scenario, current_event): (&Scenario, _) = (story.scenario(), story.event_at(moment));
        let is_at_end = story.event_at(story.last_moment()).position == current_event.position;
        let max_steps = if is_at_end {
            u64::MAX
        } else {
            current_event.position as u64
        };
        let (is_met, is_final) = match &self.condition {
            Condition::Expect(expectations) => (
                check_expectations(scenario, expectations, max_steps)
                    .iter()
                    .all(|result| result.ok),
                false,
            ),
            Condition::ObjectsKept(objects) => {
                let mut run = ScenarioRun::new(scenario, RunOptions::default());
                run.advance(max_steps);
                let is_kept = |reference: &ObjectRef| {
                    let mut originals = scenario.objects.iter();
                    let original = originals.find(|object| reference.matches(&scenario.cluster, object));
                    let uid = original.map(|object| object.meta.uid);
                    let mut objects = run.world().api().objects();
                    objects.any(|object| Some(object.meta.uid) == uid && !object.meta.is_deleting())
                };
                (objects.iter().all(is_kept), true)
            }
            Condition::Events {
                pattern,
                allowed_counts,
                time_filter,
                before,
            } => {
                let past_events = story
                    .events()
                    .iter()
                    .take_while(|event| event.position <= current_event.position);
                let cutoff = past_events
                    .clone()
                    .position(|event| before.as_ref().is_some_and(|before| before.matches(event)));
                let matching_events = past_events
                    .take(cutoff.unwrap_or(usize::MAX))
                    .filter(|event| pattern.matches(event));
                let count = matching_events
                    .filter(|event| time_filter.is_none_or(|time_filter| time_filter.holds(event.time)))
                    .count();
                let is_past_deadline = time_filter.is_some_and(|time_filter| {
                    time_filter.holds(Time::START) && !time_filter.holds(current_event.time)
                });
                (
                    allowed_counts.contains(&count),
                    count > *allowed_counts.end() || is_past_deadline || cutoff.is_some(),
                )
            }
        };
        match (is_met, is_final) {
            (true, _) => Verdict::Met,
            (false, false) => Verdict::NotYetMet,
            (false, true) => Verdict::Failed,
        }
    }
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
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    run.advance(max_steps);
    run.finish().expectations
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

fn parse_count_range(text: &str) -> Option<RangeInclusive<usize>> {
    let (operator, number) = text.split_at(text.find(|character: char| character.is_ascii_digit())?);
    let number = number.trim().parse().ok()?;
    match operator.trim() {
        "" => Some(number..=number),
        "<=" => Some(0..=number),
        ">=" => Some(number..=usize::MAX),
        _ => None,
    }
}
