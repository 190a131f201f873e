//! The `assert` field of a step: what its caption claims about the run, checked for the author.

use super::cursor::Cursor;
use super::error::{check_length, not_allowed_error};
use super::format::parse_at;
use super::goal::Goal;
use super::{LessonError, taint_race};
use serde_json::{Map, Value};

const MAX_ASSERTIONS: usize = 12;
/// The fields of a goal that are text for the reader.
pub(super) const TEXT_FIELDS: [&str; 3] = ["say", "why", "hint"];

pub(super) struct Assertion {
    pub check: Goal,
    /// The indexes of the variants in which the check must hold.
    variants: Vec<usize>,
}

impl Assertion {
    /// Reads the list at `field`. `select_variants` receives the path and the value of an entry's `in`.
    pub(super) fn read_list(
        field: &str,
        specs: &[Map<String, Value>],
        cursors: &[Cursor],
        select_variants: &dyn Fn(String, Option<String>) -> Result<Vec<usize>, LessonError>,
    ) -> Result<Vec<Self>, LessonError> {
        check_length(field, specs.len(), 0..=MAX_ASSERTIONS)?;
        let assertions = specs.iter().enumerate().map(|(index, spec)| {
            let (field, mut spec) = (format!("{field}[{index}]"), spec.clone());
            if let Some(key) = TEXT_FIELDS.iter().find(|key| spec.contains_key(**key)) {
                return Err(not_allowed_error(format!("{field}.{key}")));
            }
            let variant_field = format!("{field}.in");
            let name = parse_at(&variant_field, &spec.remove("in").unwrap_or_default())?;
            let variants = select_variants(variant_field, name)?;
            spec.insert("say".into(), "-".into());
            let spec = parse_at(&field, &Value::Object(spec))?;
            let check = Goal::new(field, &spec, cursors[variants[0]].story.scenario())?;
            Ok(Assertion { check, variants })
        });
        assertions.collect()
    }

    /// An error for each variant in which the check does not hold. A check that names times covers the whole run. Any
    /// other covers the run up to the displayed moment.
    pub(super) fn failures(&self, cursors: &[Cursor], variant_names: &[String]) -> Vec<LessonError> {
        let failures = self.variants.iter().filter_map(|&variant| {
            let story = &cursors[variant].story;
            let moment = match self.check.names_times() {
                true => story.last_moment(),
                false => cursors[variant].moment,
            };
            (!self.check.is_met(story, moment)).then(|| {
                let error = LessonError::new(&self.check.field, |lang| {
                    let found = self.check.describe_findings(story, moment, lang);
                    let time = story.event_at(moment).time.to_string();
                    match variant_names.get(variant) {
                        Some(name) => tr!(
                            lang,
                            lesson_check_assertion_in,
                            variant = name,
                            time = time,
                            found = found
                        ),
                        None => tr!(lang, lesson_check_assertion, time = time, found = found),
                    }
                });
                taint_race::explain(error, &cursors[variant], |other| {
                    self.check
                        .is_met(other, other.moment_at(story.event_at(moment).time))
                })
            })
        });
        failures.collect()
    }
}
