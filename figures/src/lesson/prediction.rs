//! Predictions: questions about what happens next. Their answers are derived from the run's later events.

use super::cursor::Cursor;
use super::error::{
    check_length, check_unique, invalid_value_error, one_of_error, requires_error, unknown_name_error,
};
use super::format::{AnswerSpec, StepSpec};
use super::pattern::Pattern;
use super::{LessonError, Text};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::lenses::events::KeyEvent;
use kubeloupe_engine::text::format_duration;
use kubeloupe_formats::scenario::internal::parse_duration;
use std::collections::BTreeSet;

const MAX_CHOICES: usize = 30;
/// The author is warned if the nearest choice differs from the event's time both by more than 25% and by more than this
/// duration.
const MIN_TIME_TOLERANCE: Duration = Duration::from_secs(2);

/// A multiple-choice question that the run answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Prediction {
    /// Whether the reader selects any number of choices instead of one.
    pub multiple: bool,
    /// The possible answers.
    pub choices: Vec<Choice>,
    /// The author's explanation of the correct answer.
    pub why: Text,
}

/// A possible answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    pub label: Text,
    /// The object, such as `Pod shop/web-1`, that the reader can click in the picture to select this choice.
    pub subject: Option<String>,
    /// Whether this answer matches what happens in the run.
    pub correct: bool,
    /// An explanation for a reader who gets this choice wrong.
    pub(super) reason: Option<Text>,
    /// The time that the label states, if the label is a generated one. `Some(None)` is "never".
    pub(super) label_time: Option<Option<Duration>>,
}

/// What a question asks for. Each variant corresponds to the [`StepSpec`] field of the same name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QuestionKind {
    All,
    Next,
    Time,
    Count,
    Detail,
}

struct Question<'a> {
    /// The paths of the pattern's field and of `choices` in the lesson file, for errors.
    field: String,
    choices_field: String,
    pattern: &'a Pattern,
    cursor: &'a Cursor,
    earlier_events: &'a [KeyEvent],
    later_events: &'a [KeyEvent],
    /// What the reader can select in the picture, such as `Pod shop/web-1`.
    drawn_subjects: Vec<String>,
}

impl Prediction {
    /// Rejects the fields of a question in a step without `ask`.
    pub(super) fn reject_fields(field: &str, spec: &StepSpec) -> Result<(), LessonError> {
        let kind = question_kinds(spec)
            .into_iter()
            .find(|(.., pattern)| pattern.is_some());
        let unexpected_key = (kind.map(|(key, ..)| key))
            .or(spec.before.as_ref().map(|_| "before"))
            .or(spec.choices.as_ref().map(|_| "choices"))
            .or(spec.explanation.as_ref().map(|_| "why"));
        unexpected_key.map_or(Ok(()), |key| Err(requires_error(format!("{field}.{key}"), "ask")))
    }

    /// Builds a step's prediction from the events after `cursor`. `field` is the step's path in the lesson file.
    /// Also returns the index of the event by which the answer is visible.
    pub(super) fn from_step(
        field: &str,
        spec: &StepSpec,
        cursor: &Cursor,
        warnings: &mut Vec<LessonError>,
    ) -> Result<(Self, usize), LessonError> {
        let kinds = question_kinds(spec);
        let mut specified_kinds = kinds
            .iter()
            .filter_map(|&(key, kind, pattern)| Some((key, kind, pattern.as_ref()?)));
        let (Some((key, kind, pattern)), None) = (specified_kinds.next(), specified_kinds.next()) else {
            return Err(one_of_error(field, &kinds.map(|(key, ..)| key).join(", ")));
        };
        let explanation = spec
            .explanation
            .clone()
            .ok_or_else(|| requires_error(format!("{field}.ask"), "why"))?;
        let (earlier_events, mut later_events) = cursor.split_events();
        if let Some(end_pattern) = &spec.before {
            let end = later_events.iter().position(|event| end_pattern.matches(event));
            later_events = &later_events[..end.ok_or_else(|| {
                cursor.not_found_error(
                    end_pattern,
                    format!("{field}.before"),
                    earlier_events,
                    later_events,
                )
            })?];
        }
        let question = Question {
            field: format!("{field}.{key}"),
            choices_field: format!("{field}.choices"),
            pattern,
            cursor,
            earlier_events,
            later_events,
            drawn_subjects: cursor.subjects(),
        };
        let authored_values = spec
            .choices
            .as_ref()
            .map(|choices| choices.iter().map(|choice| choice.value.to_string()).collect());
        let is_about_subjects = matches!(kind, QuestionKind::All | QuestionKind::Next);
        let values = authored_values
            .or_else(|| is_about_subjects.then(|| question.default_subjects()))
            .ok_or_else(|| requires_error(question.field.clone(), "choices"))?;
        // An event of another view must not silently become the answer "none" or "never".
        let wrong_view = cursor.wrong_view_warning(pattern, &question.field);
        let explain = |error| wrong_view.clone().unwrap_or(error);
        warnings.extend(wrong_view.clone());
        question
            .check_subjects(if is_about_subjects { &values } else { &[] })
            .map_err(explain)?;
        if spec.choices.is_none() && values.len() < 2 {
            let error = LessonError::new(&question.field, |lang| {
                tr!(lang, lesson_too_few_subjects).to_owned()
            });
            return Err(explain(error));
        }
        check_length(&question.choices_field, values.len(), 2..=MAX_CHOICES).map_err(explain)?;
        check_unique(&question.choices_field, values.iter())?;
        let mut choices = match kind {
            QuestionKind::All => values
                .iter()
                .map(|subject| question.subject_choice(subject))
                .collect(),
            QuestionKind::Next => question.next_subject_choices(&values)?,
            QuestionKind::Time => question.time_choices(&values, warnings)?,
            QuestionKind::Count => question
                .choices_with_answer(&values, &question.matching_events().count().to_string(), None)
                .map_err(explain)?,
            QuestionKind::Detail => {
                let event = question
                    .matching_events()
                    .next()
                    .ok_or_else(|| question.not_found_error())?;
                question.choices_with_answer(&values, &event.detail, Some(event))?
            }
        };
        apply_authored_texts(
            &mut choices,
            spec.choices.as_deref().unwrap_or_default(),
            kind == QuestionKind::All,
        );
        let is_listed = |event: &KeyEvent| !is_about_subjects || values.contains(&event.subject);
        let is_match = |event: &KeyEvent| pattern.matches(event) && is_listed(event);
        let deciding_event = match kind {
            QuestionKind::All | QuestionKind::Count => later_events.iter().rposition(is_match),
            QuestionKind::Next | QuestionKind::Time | QuestionKind::Detail => {
                later_events.iter().position(is_match)
            }
        };
        // If nothing matches, the picture rests before the event that ends the question.
        let end = spec.before.as_ref().and(
            cursor
                .story
                .events()
                .get(earlier_events.len() + later_events.len()),
        );
        let deciding_event = deciding_event.or_else(|| {
            later_events
                .iter()
                .rposition(|event| end.is_some_and(|end| event.position < end.position))
        });
        let deciding_event = earlier_events.len() + deciding_event.unwrap_or(later_events.len());
        let prediction = Prediction {
            multiple: kind == QuestionKind::All,
            choices,
            why: explanation,
        };
        Ok((prediction, deciding_event.min(cursor.story.last_moment().event)))
    }
}

pub(super) fn question_kinds(spec: &StepSpec) -> [(&'static str, QuestionKind, &Option<Pattern>); 5] {
    [
        ("all", QuestionKind::All, &spec.all),
        ("next", QuestionKind::Next, &spec.next),
        ("time", QuestionKind::Time, &spec.time),
        ("count", QuestionKind::Count, &spec.count),
        ("detail", QuestionKind::Detail, &spec.detail),
    ]
}

/// Applies the author's labels and reasons. If the question has a single correct answer and the author wrote a reason
/// for any choice, all reasons that were generated from the run are dropped.
fn apply_authored_texts(choices: &mut [Choice], specs: &[AnswerSpec], multiple: bool) {
    let keeps_generated_reasons = multiple || specs.iter().all(|spec| spec.explanation.is_none());
    for (choice, spec) in choices.iter_mut().zip(specs) {
        choice.reason = spec
            .explanation
            .clone()
            .or(choice.reason.take().filter(|_| keeps_generated_reasons));
        if let Some(label) = &spec.label {
            (choice.label, choice.label_time) = (label.clone(), None);
        }
    }
}

impl Question<'_> {
    fn matching_events(&self) -> impl Iterator<Item = &KeyEvent> {
        self.later_events
            .iter()
            .filter(|event| self.pattern.matches(event))
    }

    fn not_found_error(&self) -> LessonError {
        self.cursor.not_found_error(
            self.pattern,
            self.field.clone(),
            self.earlier_events,
            self.later_events,
        )
    }

    /// Rejects a misspelled subject, which would otherwise turn into the answer "never" or "none".
    fn check_subjects(&self, choices: &[String]) -> Result<(), LessonError> {
        let event_subjects = self
            .earlier_events
            .iter()
            .chain(self.later_events)
            .map(|event| &event.subject);
        let known_subjects = event_subjects.chain(&self.drawn_subjects).map(String::as_str);
        let reject_unknown_name = |field, name| {
            Err(unknown_name_error(
                field,
                name,
                known_subjects.clone().filter(|subject| !subject.is_empty()),
            ))
        };
        if !known_subjects
            .clone()
            .any(|subject| self.pattern.matches_subject(subject))
        {
            return reject_unknown_name(&self.field, &self.pattern.subject);
        }
        match choices
            .iter()
            .find(|&choice| !known_subjects.clone().any(|subject| subject == choice))
        {
            Some(choice) => reject_unknown_name(&self.choices_field, choice),
            None => Ok(()),
        }
    }

    /// The default choices: the drawn objects that still exist, and the subjects of the matching events.
    fn default_subjects(&self) -> Vec<String> {
        let exists = |subject: &&str| {
            let mut subject_events = self
                .earlier_events
                .iter()
                .filter(|event| event.subject == *subject);
            subject_events
                .rfind(|event| matches!(event.name, "created" | "removed"))
                .is_none_or(|event| event.name == "created")
        };
        let subjects = self
            .drawn_subjects
            .iter()
            .map(String::as_str)
            .filter(exists)
            .chain(self.matching_events().map(|event| event.subject.as_str()));
        let subjects =
            subjects.filter(|subject| !subject.is_empty() && self.pattern.matches_subject(subject));
        BTreeSet::from_iter(subjects)
            .into_iter()
            .map(str::to_owned)
            .collect()
    }

    fn subject_choice(&self, subject: &str) -> Choice {
        let event = self.matching_events().find(|event| event.subject == subject);
        let last_important_event = || {
            self.later_events
                .iter()
                .rfind(|event| event.subject == subject && event.important)
        };
        let reason = match event.or_else(last_important_event) {
            Some(event) => reason_from_event(event),
            None => Text::sentence(|lang| tr!(lang, lesson_reason_unaffected, subject = subject)),
        };
        Choice {
            label: Text::literal(|_| subject.to_owned()),
            subject: Some(subject.to_owned()),
            correct: event.is_some(),
            reason: Some(reason),
            label_time: None,
        }
    }

    fn next_subject_choices(&self, subjects: &[String]) -> Result<Vec<Choice>, LessonError> {
        let event = self
            .matching_events()
            .find(|event| subjects.contains(&event.subject));
        let event = event
            .or_else(|| self.matching_events().next())
            .ok_or_else(|| self.not_found_error())?;
        let mut choices = self.choices_with_answer(subjects, &event.subject, Some(event))?;
        for (choice, subject) in choices.iter_mut().zip(subjects) {
            choice.subject = Some(subject.clone());
        }
        Ok(choices)
    }

    fn time_choices(
        &self,
        values: &[String],
        warnings: &mut Vec<LessonError>,
    ) -> Result<Vec<Choice>, LessonError> {
        let parse = |value: &String| match parse_duration(value) {
            Some(duration) if duration.0 >= 0 => Ok(Some(duration)),
            _ if value == "never" => Ok(None),
            _ => Err(invalid_value_error(
                self.choices_field.clone(),
                value,
                "30s, 1m30s, never",
            )),
        };
        let times = values.iter().map(parse).collect::<Result<Vec<_>, _>>()?;
        let event = self.matching_events().next();
        let nearest_time = event.and_then(|event| {
            times
                .iter()
                .flatten()
                .copied()
                .min_by_key(|time| time.0.abs_diff((event.time - Time::START).0))
        });
        if !times.contains(&nearest_time) {
            return Err(self.not_found_error());
        }
        if let Some((event, nearest_time)) = event.zip(nearest_time) {
            let actual = event.time - Time::START;
            if nearest_time.0.abs_diff(actual.0) as i64 > (actual.0 / 4).max(MIN_TIME_TOLERANCE.0) {
                warnings.push(LessonError::new(&self.choices_field, |lang| {
                    let [actual, nearest] = [actual, nearest_time].map(|time| format_duration(lang, time));
                    tr!(
                        lang,
                        lesson_warning_no_close_choice,
                        actual = actual,
                        nearest = nearest
                    )
                }));
            }
        }
        let choices = times.iter().map(|&time| {
            let label = Text::literal(|lang| match time {
                Some(time) => format_duration(lang, time),
                None => tr!(lang, lesson_choice_never).to_owned(),
            });
            Choice {
                label_time: Some(time),
                ..single_answer_choice(label, time == nearest_time, event)
            }
        });
        Ok(choices.collect())
    }

    fn choices_with_answer(
        &self,
        values: &[String],
        answer: &str,
        event: Option<&KeyEvent>,
    ) -> Result<Vec<Choice>, LessonError> {
        if !values.iter().any(|value| value == answer) {
            return Err(LessonError::new(&self.choices_field, |lang| {
                tr!(lang, lesson_answer_not_in_choices, answer = answer)
            }));
        }
        let to_choice =
            |value: &String| single_answer_choice(Text::literal(|_| value.clone()), value == answer, event);
        Ok(values.iter().map(to_choice).collect())
    }
}

/// A choice of a question that has one correct answer. `event` is the event that determines the answer, if any.
fn single_answer_choice(label: Text, correct: bool, event: Option<&KeyEvent>) -> Choice {
    let reason = correct.then(|| match event {
        Some(event) => reason_from_event(event),
        None => Text::sentence(|lang| tr!(lang, lesson_reason_answer, answer = label.plain(lang))),
    });
    Choice {
        label,
        subject: None,
        correct,
        reason,
        label_time: None,
    }
}

fn reason_from_event(event: &KeyEvent) -> Text {
    Text::sentence(|lang| {
        let time = format_duration(lang, event.time - Time::START);
        tr!(
            lang,
            lesson_reason_event,
            time = time,
            caption = event.caption(lang)
        )
    })
}
