//! Evaluates the goals of a challenge.

use super::error::{check_length, invalid_value, one_of, requires};
use super::format::GoalSpec;
use super::overrides::ScenarioDraft;
use super::pattern::Pattern;
use super::{LessonError, Text};
use crate::figure::Story;
use kubeloupe_formats::reference::ObjectRef;
use kubeloupe_formats::scenario::{Comparison, Expectation, RunOptions, Scenario, run_scenario};
use std::ops::RangeInclusive;

const MAX_OBJECTS: usize = 100;

/// Whether an attempt meets a goal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GoalStatus {
    pub text: Text,
    /// Whether the goal holds at the end of the run.
    pub met: bool,
}

#[derive(Clone)]
pub(super) struct Goal {
    text: Text,
    condition: Condition,
}

#[derive(Clone)]
enum Condition {
    Expect(Vec<Expectation>),
    Keeps(Vec<ObjectRef>),
    Events {
        pattern: Pattern,
        times: RangeInclusive<usize>,
        at: Option<Comparison>,
    },
}

impl Goal {
    pub(super) fn new(field: &str, spec: GoalSpec, scenario: &Scenario) -> Result<Self, LessonError> {
        let path = |key| format!("{field}.{key}");
        let times = match spec.times.map(|times| times.to_string()) {
            None => 1..=usize::MAX,
            Some(_) if spec.happens.is_none() => return Err(requires(path("times"), "happens")),
            Some(text) => parse_times(&text)
                .ok_or_else(|| invalid_value(path("times"), &text, r#"3, "<= 3", ">= 3""#))?,
        };
        let at = match spec.at {
            None => None,
            Some(_) if spec.happens.is_none() && spec.never.is_none() => {
                return Err(requires(path("at"), "happens"));
            }
            Some(text) => Some(
                Comparison::parse(&text)
                    .ok_or_else(|| invalid_value(path("at"), &text, r#""< 2m", ">= 30s""#))?,
            ),
        };
        let condition = match (spec.expect, spec.keeps, spec.happens, spec.never) {
            (Some(objects), None, None, None) => {
                check_length(&path("expect"), objects.len(), 1..=MAX_OBJECTS)?;
                Condition::Expect(
                    ScenarioDraft::of_expectations(path("expect"), objects.into())
                        .read()?
                        .expectations,
                )
            }
            (None, Some(objects), None, None) => {
                check_length(&path("keeps"), objects.len(), 1..=MAX_OBJECTS)?;
                let find = |name: &String| {
                    ObjectRef::parse(name)
                        .filter(|reference| {
                            scenario
                                .objects
                                .iter()
                                .any(|object| reference.matches(&scenario.cluster, object))
                        })
                        .ok_or_else(|| {
                            LessonError::new(path("keeps"), |lang| {
                                tr!(lang, lesson_no_such_object, name = name)
                            })
                        })
                };
                Condition::Keeps(objects.iter().map(find).collect::<Result<_, _>>()?)
            }
            (None, None, Some(pattern), None) => Condition::Events { pattern, times, at },
            (None, None, None, Some(pattern)) => Condition::Events {
                pattern,
                times: 0..=0,
                at,
            },
            _ => return Err(one_of(field, "expect, keeps, happens, never")),
        };
        Ok(Goal {
            text: spec.say,
            condition,
        })
    }

    pub(super) fn evaluate(&self, story: &Story) -> GoalStatus {
        let scenario: &Scenario = story.scenario();
        let met = match &self.condition {
            Condition::Expect(expectations) => {
                let scenario = Scenario {
                    expectations: expectations.clone(),
                    ..scenario.clone()
                };
                run_scenario(&scenario, RunOptions::default())
                    .expectations
                    .iter()
                    .all(|result| result.ok)
            }
            Condition::Keeps(objects) => objects.iter().all(|reference| {
                let original = scenario
                    .objects
                    .iter()
                    .find(|object| reference.matches(&scenario.cluster, object));
                let uid = original.map(|object| object.meta.uid);
                story
                    .world()
                    .api()
                    .objects()
                    .any(|object| Some(object.meta.uid) == uid && !object.meta.is_deleting())
            }),
            Condition::Events { pattern, times, at } => {
                let events = story
                    .events()
                    .iter()
                    .filter(|event| at.is_none_or(|at| at.holds(event.time)));
                times.contains(&events.filter(|event| pattern.matches(event)).count())
            }
        };
        GoalStatus {
            text: self.text.clone(),
            met,
        }
    }
}

fn parse_times(text: &str) -> Option<RangeInclusive<usize>> {
    let (operator, number) = text.split_at(text.find(|character: char| character.is_ascii_digit())?);
    let number = number.trim().parse().ok()?;
    match operator.trim() {
        "" => Some(number..=number),
        "<=" => Some(0..=number),
        ">=" => Some(number..=usize::MAX),
        _ => None,
    }
}
