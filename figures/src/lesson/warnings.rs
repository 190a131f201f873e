//! Finds likely mistakes in a file that is valid.

use super::challenge::CHALLENGE_FIELD;
use super::cursor::Cursor;
use super::error::{nearest_name, suggestion};
use super::format::Allowed;
use super::goal::Goal;
use super::pattern::{EventOrTime, Pattern};
use super::run_warnings::{idle_object_warnings, run_warnings};
use super::scenario_draft::ScenarioDraft;
use super::{LessonError, Script};
use crate::figure::{Appearance, Story, Width};
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::events::{matches_wildcard, subject_of};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::internal::read_expanded;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use std::collections::BTreeSet;

/// Event details that are valid in a goal even if they occur in no run of the lesson.
const COMMON_DETAILS: &str = "create update patch delete scale finalize solid dangling waiting graphChanges \
    attemptToDelete attemptToOrphan foregroundDeletion orphan Normal PartialDisruption FullDisruption";
/// The number of warnings is limited, because finding the line of each one parses the file again.
const MAX_WARNINGS: usize = 20;

/// A field that is probably not what its author meant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Warning {
    /// The path of the field.
    pub field: String,
    /// The field's line, or 0 if it is unknown.
    pub line: u64,
    pub message: String,
}

impl Warning {
    pub(super) fn from_errors(warnings: Vec<LessonError>, source: Source<'_>, lang: Lang) -> Vec<Self> {
        let mut distinct_warnings = Vec::new();
        for warning in warnings {
            if distinct_warnings.len() < MAX_WARNINGS && !distinct_warnings.contains(&warning) {
                distinct_warnings.push(warning);
            }
        }
        let located_warnings = distinct_warnings
            .into_iter()
            .map(|warning| warning.locate(source));
        let warnings = located_warnings.map(|warning| Warning {
            message: warning.message(lang).to_owned(),
            field: warning.field,
            line: warning.line,
        });
        warnings.collect()
    }
}

/// The warnings for a scenario that was read from `source` and has no `lesson` section.
pub fn scenario_warnings(source: Source<'_>, scenario: &Scenario, lang: Lang) -> Vec<Warning> {
    let tree = read_expanded(source, Limits::default()).unwrap_or_default();
    let draft = ScenarioDraft::new(source.name, tree);
    let mut warnings = run_warnings(&draft, scenario);
    warnings.extend(idle_object_warnings(&draft, scenario));
    Warning::from_errors(warnings, source, lang)
}

/// The event subjects (such as `Pod shop/web-1`) and details (such as a finalizer) that occur in any run of a lesson.
#[derive(Default)]
pub(super) struct KnownNames {
    subjects: Vec<String>,
    details: Vec<String>,
    /// The same as `subjects`, to find duplicates among thousands.
    subject_set: BTreeSet<String>,
}

impl KnownNames {
    /// Adds the names that occur in one simulated run.
    pub(super) fn add(&mut self, story: &Story) {
        let scenario = story.scenario();
        let drawn_subjects = story
            .draw(usize::MAX, Width::Wide, Lang::En)
            .groups
            .into_iter()
            .filter_map(|group| group.subject);
        let initial_subjects = scenario
            .objects
            .iter()
            .map(|object| subject_of(&scenario.cluster, object));
        let world = story.world();
        for subject in drawn_subjects
            .chain(
                world
                    .api()
                    .objects()
                    .map(|object| subject_of(world.cluster(), object)),
            )
            .chain(initial_subjects)
            .chain(story.events().iter().map(|event| event.subject.clone()))
        {
            if !subject.is_empty() && self.subject_set.insert(subject.clone()) {
                self.subjects.push(subject);
            }
        }
        let finalizers = scenario
            .objects
            .iter()
            .flat_map(|object| object.meta.finalizers.iter());
        let finalizers = finalizers.map(|&name| scenario.cluster.names.text(name));
        let details = story.events().iter().map(|event| event.detail.as_str());
        for detail in details.chain(finalizers).chain(COMMON_DETAILS.split_whitespace()) {
            insert_unique(&mut self.details, detail);
        }
    }

    /// Warns about each name in the lesson that matches nothing.
    pub(super) fn unknown_name_warnings(&self, script: &Script, runs: &[&Cursor]) -> Vec<LessonError> {
        let check_pattern = |field: String, pattern: &Pattern| {
            if pattern.is_named_in(script.view) {
                return self.check_pattern(field, pattern);
            }
            // Prefer a run in which something happens to the subject, so that the warning can offer that event.
            let about_subject = |run: &&&Cursor| {
                let events = run.story.events().iter();
                events
                    .filter(|event| pattern.matches_subject(&event.subject))
                    .count()
            };
            runs.iter()
                .max_by_key(about_subject)?
                .wrong_view_warning(pattern, &field)
        };
        let mut warnings = Vec::new();
        let challenge = script.challenge.iter();
        let goals = script.scenes.iter().flat_map(|scene| {
            let assertions = scene.assertions.iter().map(|assertion| &assertion.check);
            scene.goals.iter().chain(assertions)
        });
        for goal @ Goal { field, .. } in goals.chain(
            challenge
                .clone()
                .flat_map(|challenge| challenge.goals.iter().chain(&challenge.endings)),
        ) {
            for (index, subject) in goal.subject_patterns().enumerate() {
                warnings.extend(self.check_subject(format!("{field}.has[{index}].ref"), subject));
            }
            for (key, pattern) in goal.patterns() {
                warnings.extend(check_pattern(format!("{field}.{key}"), pattern));
            }
        }
        for slider in script.scenes.iter().filter_map(|scene| scene.slider.as_ref()) {
            if let Some(EventOrTime::Event(pattern)) = &slider.spec.at {
                warnings.extend(check_pattern(format!("{}.at", slider.field), pattern));
            }
            if let Some(plot) = &slider.spec.plot {
                for pattern in plot.count.iter().chain(&plot.time) {
                    warnings.extend(check_pattern(format!("{}.plot", slider.field), pattern));
                }
            }
        }
        let allowed = challenge.clone().flat_map(|challenge| &challenge.allowed);
        for finalizer in allowed.clone().flat_map(|allowed| &allowed.finalizers) {
            // The reader may be expected to add it, so warn only if it looks like a misspelling.
            let is_known = self
                .details
                .iter()
                .any(|known| matches_wildcard(finalizer, known));
            if !is_known && nearest_name(finalizer, &self.details).is_some() {
                let field = format!("{CHALLENGE_FIELD}.allow.finalizers");
                warnings.push(unknown_name_warning(field, finalizer, &self.details));
            }
        }
        for (key, patterns) in allowed.flat_map(Allowed::object_lists) {
            let field = format!("{CHALLENGE_FIELD}.allow.{key}");
            warnings.extend(patterns.iter().filter_map(|pattern| {
                self.check_subject(field.clone(), super::harm::split_fields(pattern).0)
            }));
        }
        let option_targets = script
            .branches
            .iter()
            .map(|branch| (&branch.action, &branch.subject));
        // A challenge's *moves* are the actions that the reader can take.
        let move_targets = challenge
            .flat_map(|challenge| &challenge.moves)
            .map(|authored_move| (&authored_move.action, &authored_move.subject_pattern));
        for (action, subject) in option_targets.chain(move_targets) {
            warnings.extend(
                subject
                    .as_ref()
                    .and_then(|subject| self.check_subject(format!("{}.on", action.field), subject)),
            );
        }
        for (index, link) in script.base_scenario.appearance.links.iter().enumerate() {
            for (key, subject) in [("from", &link.from), ("to", &link.to)] {
                warnings.extend(self.check_subject(format!("lesson.links[{index}].{key}"), subject));
            }
        }
        for (index, entry) in script.base_scenario.appearance.hidden_patterns.iter().enumerate() {
            let is_part = matches!(
                (script.view, entry.as_str()),
                (Lens::Nodes | Lens::Deletion, Appearance::LEGEND)
                    | (Lens::Deletion, Appearance::FINALIZERS | Appearance::TAINTS)
                    | (
                        Lens::Nodes,
                        Appearance::RATE_LIMITER | Appearance::WORKLOADS | Appearance::LEASES
                    )
                    | (Lens::Expectations, Appearance::EXPECTATIONS)
            );
            if !is_part
                && !self
                    .subjects
                    .iter()
                    .any(|subject| entry == subject || Appearance::matches(entry, subject))
            {
                let kinds = self
                    .subjects
                    .iter()
                    .filter_map(|subject| Some(subject.split_once(' ')?.0.to_owned()));
                let known_names: Vec<_> = kinds.chain(self.subjects.iter().cloned()).collect();
                warnings.push(unknown_name_warning(
                    format!("lesson.hide[{index}]"),
                    entry,
                    &known_names,
                ));
            }
        }
        warnings
    }

    fn check_pattern(&self, field: String, pattern: &Pattern) -> Option<LessonError> {
        let detail = &pattern.detail;
        let is_unseen = !self.details.iter().any(|known| matches_wildcard(detail, known));
        // A detail that never occurs can be intended, as in a `never` goal, so warn only if it looks like a
        // misspelling.
        let is_likely_mistake = pattern.name == "request" || nearest_name(detail, &self.details).is_some();
        if is_unseen && is_likely_mistake && detail.parse::<u32>().is_err() {
            return Some(unknown_name_warning(field, detail, &self.details));
        }
        self.check_subject(field, &pattern.subject)
    }

    fn check_subject(&self, field: String, subject: &str) -> Option<LessonError> {
        let is_known =
            subject.is_empty() || self.subjects.iter().any(|known| matches_wildcard(subject, known));
        (!is_known).then(|| unknown_name_warning(field, subject, &self.subjects))
    }
}

fn unknown_name_warning(field: String, name: &str, known_names: &[String]) -> LessonError {
    LessonError::new(field, |lang| {
        tr!(lang, lesson_warning_unknown_name, name = name) + &suggestion(name, known_names, lang)
    })
}

fn insert_unique(list: &mut Vec<String>, text: &str) {
    if !text.is_empty() && !list.iter().any(|known| known == text) {
        list.push(text.to_owned());
    }
}
