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

impl Scene {
    /// Sets what the scene hides and dims, and removes what it reveals from `hidden_parts`.
    pub(super) fn stage(
        &mut self,
        spec: &StepSpec,
        hidden_parts: &mut Vec<String>,
    ) -> Result<(), LessonError> {
        for (key, entries) in [("reveal", &spec.revealed_parts), ("focus", &spec.focused_parts)] {
            check_length(&format!("{}.{key}", self.field), entries.len(), 0..=MAX_ENTRIES)?;
            let parts = || Staging::part_names(self.cursor().story.lens());
            for (index, entry) in entries
                .iter()
                .enumerate()
                .filter(|(_, entry)| !parts().any(|part| part == *entry))
            {
                let subjects = self.cursor().subjects();
                if !subjects
                    .iter()
                    .any(|subject| Staging::matches_subject(entry, subject))
                {
                    let names = parts()
                        .map(|part| part as &str)
                        .chain(subjects.iter().map(String::as_str));
                    return Err(unknown_name_error(
                        &format!("{}.{key}[{index}]", self.field),
                        entry,
                        names,
                    ));
                }
            }
        }
        hidden_parts.retain(|part| !spec.revealed_parts.contains(part));
        self.staging = Staging {
            hidden: hidden_parts.clone(),
            focused: spec.focused_parts.clone(),
        };
        Ok(())
    }
}
