//! Attaches each step of a lesson to an event in every variant.

use super::error::{check_length, one_of, requires, unknown_name};
use super::format::StepSpec;
use super::pattern::Pattern;
use super::{LessonError, Prediction, Text, Variant};

const MAX_STEPS: usize = 100;

/// One page of a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The caption or the question.
    pub text: Text,
    /// For each variant, the index of the event to draw.
    pub events: Vec<usize>,
    /// The variant that the step is about. A prediction always has one.
    pub variant: Option<usize>,
    /// The possible answers, if the step is a question.
    pub prediction: Option<Prediction>,
}

pub(super) fn resolve(specs: Vec<StepSpec>, variants: &[Variant]) -> Result<Vec<Step>, LessonError> {
    check_length("lesson.steps", specs.len(), 1..=MAX_STEPS)?;
    let mut shown = vec![0; variants.len()];
    let mut steps = Vec::new();
    for (index, spec) in specs.iter().enumerate() {
        let field = format!("lesson.steps[{index}]");
        let text = spec
            .say
            .clone()
            .xor(spec.ask.clone())
            .ok_or_else(|| one_of(&field, "say, ask"))?;
        let named = spec
            .variant
            .as_ref()
            .map(|name| find_variant(format!("{field}.in"), name, variants));
        let mut variant = named.transpose()?;
        match (&spec.at, spec.nth) {
            (Some(at), nth) => advance(
                &field,
                at,
                nth.map_or(1, usize::from),
                variant,
                variants,
                &mut shown,
            )?,
            (None, Some(_)) => return Err(requires(format!("{field}.nth"), "at")),
            (None, None) => {}
        }
        let asked = variant.unwrap_or(0);
        let prediction = Prediction::of_step(&field, spec, &variants[asked].story, shown[asked])?;
        if prediction.is_some() {
            variant = Some(asked);
        }
        steps.push(Step {
            text,
            events: shown.clone(),
            variant,
            prediction,
        });
    }
    Ok(steps)
}

fn find_variant(field: String, name: &str, variants: &[Variant]) -> Result<usize, LessonError> {
    if variants[0].label.is_none() {
        return Err(requires(field, "variants"));
    }
    let names = || variants.iter().map(|variant| variant.name.as_str());
    names()
        .position(|known| known == name)
        .ok_or_else(|| unknown_name(&field, name, names()))
}

/// Moves each variant (or `only` one) to its `nth` next match. The others catch up to just before that time, which
/// leaves their simultaneous events for later steps.
fn advance(
    field: &str,
    pattern: &Pattern,
    nth: usize,
    only: Option<usize>,
    variants: &[Variant],
    shown: &mut [usize],
) -> Result<(), LessonError> {
    let (mut now, mut others) = (None, Vec::new());
    for (index, variant) in variants.iter().enumerate() {
        let events = variant.story.events();
        // Search after the shown event, unless it is `start` or `end`, which several steps can match.
        let from = if shown[index] == 0 {
            0
        } else {
            (shown[index] + 1).min(events.len() - 1)
        };
        let found = (from..events.len())
            .filter(|&at| pattern.matches(&events[at]))
            .nth(nth - 1);
        match found.filter(|_| only.is_none_or(|only| only == index)) {
            Some(at) => (shown[index], now) = (at, now.max(Some(events[at].time))),
            None => others.push(index),
        }
    }
    let Some(now) = now else {
        let index = only.unwrap_or(0);
        let (earlier, later) = variants[index].story.events().split_at(shown[index] + 1);
        return Err(pattern.not_found(format!("{field}.at"), earlier, later));
    };
    for index in others {
        let passed = variants[index]
            .story
            .events()
            .iter()
            .rposition(|event| event.time < now);
        shown[index] = shown[index].max(passed.unwrap_or(0));
    }
    Ok(())
}
