//! Replays recordings of stored pod templates, and looks them up for the recordings that refer to them.

use super::{check_eq, template_from_json, value_from_json};
use crate::replay::hash::RECORDED_MINOR;
use crate::replay::read_recordings;
use kubeloupe_core::hash::internal::{Form, prepare};
use serde_json::Value;
use std::io;
use std::path::{Path, PathBuf};

/// Checks that decoding and re-encoding a stored template leaves it unchanged, except for fields that only older
/// versions have.
pub fn replay_stored(recording: &Value) -> Result<usize, String> {
    let recorded = &recording["storedTemplate"];
    let template = template_from_json(recorded).map_err(|error| format!("{error:?}"))?;
    let prepared = prepare(&template, Form::Stored, RECORDED_MINOR).map_err(|error| format!("{error:?}"))?;
    let mut expected = value_from_json(recorded);
    // Remove the fields that this Kubernetes version does not have.
    for path in &prepared.unknown {
        remove_field(&mut expected, path);
    }
    check_eq("re-encoded template", prepared.to_api_value(), expected)?;
    Ok(1)
}

/// Removes the field at `path`, such as `spec.containers[0].name`.
fn remove_field(value: &mut kubeloupe_core::hash::internal::Value, path: &str) {
    use kubeloupe_core::hash::internal::Value;
    let (segment, rest) = match path.split_once('.') {
        Some((segment, rest)) => (segment, Some(rest)),
        None => (path, None),
    };
    let (name, index) = match segment
        .strip_suffix(']')
        .and_then(|segment| segment.split_once('['))
    {
        Some((name, index)) => (name, index.parse::<usize>().ok()),
        None => (segment, None),
    };
    let Value::Map(fields) = value else { return };
    match (rest, index, fields.get_mut(name)) {
        (None, ..) => {
            fields.remove(name);
        }
        (Some(rest), Some(index), Some(Value::List(elements))) => {
            if let Some(element) = elements.get_mut(index) {
                remove_field(element, rest);
            }
        }
        (Some(rest), None, Some(value)) => remove_field(value, rest),
        _ => {}
    }
}

/// Adds `storedTemplate` to each hash recording that lacks it.
///
/// Templates are looked up by `id` in the `stored-templates` file next to `path`, then in the repository's copy.
pub(in crate::replay) fn attach_stored_templates(recordings: &mut [Value], path: &Path) -> io::Result<()> {
    let lacks_template =
        |recording: &Value| recording["hashes"].is_array() && recording.get("storedTemplate").is_none();
    if !recordings.iter().any(lacks_template) {
        return Ok(());
    }
    let bundled_folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("recordings/hash");
    let folders = [path.parent().unwrap_or(Path::new(".")).to_owned(), bundled_folder];
    let mut stored_templates = Vec::new();
    for folder in folders {
        let files = ["stored-templates.jsonl", "stored-templates.jsonl.gz"].map(|name| folder.join(name));
        let existing_files: Vec<PathBuf> = files.into_iter().filter(|file| file.exists()).collect();
        for file in existing_files {
            stored_templates.extend(read_recordings(&file)?);
        }
    }
    for recording in recordings
        .iter_mut()
        .filter(|recording| lacks_template(recording))
    {
        if let Some(row) = stored_templates.iter().find(|row| row["id"] == recording["id"]) {
            recording["storedTemplate"] = row["storedTemplate"].clone();
        }
    }
    Ok(())
}
