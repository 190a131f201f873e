//! Reads a step's `reveal` and `focus`.

use super::Scene;
use crate::figure::Staging;
use crate::lesson::LessonError;
use crate::lesson::error::{check_length, unknown_name_error};
use crate::lesson::format::StepSpec;

const MAX_ENTRIES: usize = 12;

/// The entries of `reveal` in these steps and their side branches.
pub(super) fn revealed_in(specs: &[StepSpec]) -> Vec<String> {
    let mut entries = Vec::new();
    for spec in specs {
        entries.extend(spec.revealed_parts.iter().take(MAX_ENTRIES).cloned());
        for option in spec.options.iter().flatten() {
            entries.extend(revealed_in(option.steps.as_deref().unwrap_or_default()));
        }
    }
    entries
}

/// Checks that some picture of the lesson has each part or object that a step names.
pub(super) fn check_names(scenes: &[Scene]) -> Result<(), LessonError> {
    let mut names: Vec<String> = Vec::new();
    let mut unseen_scenes = scenes.iter();
    for (field, entry) in scenes.iter().flat_map(|scene| &scene.staged_names) {
        while !names.iter().any(|name| Staging::matches_subject(entry, name)) {
            let Some(scene) = unseen_scenes.next() else {
                return Err(unknown_name_error(field, entry, names.iter().map(String::as_str)));
            };
            for name in scene.cursor().stageable_names() {
                if !names.contains(&name) {
                    names.push(name);
                }
            }
        }
    }
    Ok(())
}

impl Scene {
    /// Sets the scene's heading and what it hides and dims, and removes what it reveals from `hidden_parts`.
    pub(super) fn stage(
        &mut self,
        spec: &StepSpec,
        hidden_parts: &mut Vec<String>,
    ) -> Result<(), LessonError> {
        for (key, entries) in [("reveal", &spec.revealed_parts), ("focus", &spec.focused_parts)] {
            check_length(&format!("{}.{key}", self.field), entries.len(), 0..=MAX_ENTRIES)?;
            for (index, entry) in entries.iter().enumerate() {
                self.staged_names
                    .push((format!("{}.{key}[{index}]", self.field), entry.clone()));
            }
        }
        self.heading.clone_from(&spec.heading);
        hidden_parts.retain(|part| !spec.revealed_parts.contains(part));
        self.staging = Staging {
            hidden: hidden_parts.clone(),
            focused: spec.focused_parts.clone(),
        };
        Ok(())
    }
}
