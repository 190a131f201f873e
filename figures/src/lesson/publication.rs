//! Prepares a scenario and its files for a link, for storage or for a figure, by the rule of [`kubeloupe_formats::privacy`].
//!
//! A file with `steps` or `lesson` is written for publication, so only its `files` and its Secrets are filtered. Any other
//! scenario is filtered whole.

use super::LessonError;
use super::files::{inline_files, with_same_lines};
use super::secret_text::without_secret_values;
use crate::figure::Appearance;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_engine::kubectl;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::privacy::{Disclosure, Filter};
use kubeloupe_formats::scenario::Loader;
use kubeloupe_formats::scenario::internal::{read_tree, read_trees};
use kubeloupe_formats::text::describe_error;
use serde_json::Value;
use std::collections::BTreeMap;

pub struct Publication {
    pub file: ScenarioFile,
    /// The unfiltered scenario, with the objects of all its files.
    pub original: Value,
}

/// `runs` are the clusters of the source's finished runs, whose Pods keep their names. Without any, only the Pods that
/// its objects and its `actions` lead to keep theirs.
pub fn publish(
    source: Source<'_>,
    load: Loader<'_>,
    filter: &mut Filter,
    runs: &[&Cluster],
) -> Result<Publication, LessonError> {
    let read = |text: &str| {
        let bytes = text.as_bytes();
        read_tree(Source { bytes, ..source }, Limits::default())
            .map_err(|cause| LessonError::new("", |lang| describe_error(&cause, lang)))
    };
    let mut text = source.text()?.into_owned();
    let mut own = read(&text)?;
    let is_for_publication = ["steps", "lesson", "puzzle"]
        .iter()
        .any(|key| !own[key].is_null());
    let keeps_text = is_for_publication || filter.disclosure() == Disclosure::Private;
    if keeps_text && let Some(redacted) = without_secret_values(&text, &own) {
        own = read(&redacted)?;
        text = redacted;
    }
    let source = Source {
        bytes: text.as_bytes(),
        ..source
    };
    let inlined = inline_files(source, load)?;
    let mut original = inlined.as_deref().map_or_else(|| Ok(own.clone()), read)?;
    let mut listed = read_listed(&original, load)?;
    filter.reserve(inlined.as_deref().unwrap_or(&text));
    for documents in listed.values() {
        filter.reserve(&documents.to_string());
    }

    let mut file = original.clone();
    if is_for_publication {
        filter.add_own_text(&own);
        filter_inlined(&mut file, &own, filter);
    } else {
        filter.scenario(&mut file);
    }
    let mut files = BTreeMap::new();
    for (name, documents) in &mut listed {
        if let Value::Array(documents) = documents {
            let mut objects = original["objects"].as_array().cloned().unwrap_or_default();
            objects.extend(documents.iter().cloned());
            original["objects"] = objects.into();
            documents.iter_mut().for_each(|document| filter.object(document));
            files.insert(
                name.clone(),
                documents.iter().map(|one| format!("{one}\n")).collect(),
            );
        } else {
            files.insert(name.clone(), documents.as_str().unwrap_or_default().to_owned());
        }
    }

    let names = match runs {
        [] => filter.names_of(&original),
        _ => runs
            .iter()
            .flat_map(|cluster| filter.names_after(cluster))
            .collect(),
    };
    if !names.is_empty() && filter.has_omitted() {
        file["generatedNames"] = Value::from_iter(names);
    }
    let written = if file != own {
        keeps_text.then(|| with_same_lines(source, &own, &file)).flatten()
    } else if keeps_text || text.parse::<Value>().is_ok() {
        Some(text.clone())
    } else {
        let bare = without_comments(&text);
        if bare != text {
            filter.note_omission();
        }
        Some(bare).filter(|bare| read(bare).is_ok_and(|tree| tree == file))
    };
    let file = ScenarioFile {
        name: source.name.to_owned(),
        text: written.unwrap_or_else(|| file.to_string()),
        files,
    };
    Ok(Publication { file, original })
}

/// The documents in each entry of `files`. The collector's graph has only names, so it is kept as text.
fn read_listed(file: &Value, load: Loader<'_>) -> Result<BTreeMap<String, Value>, LessonError> {
    let names = file["files"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str);
    let entries = names.map(|name| {
        let bytes = load(name).map_err(|reason| {
            LessonError::new("files", |lang| {
                tr!(lang, lesson_file_unreadable, name = name, reason = &reason)
            })
        })?;
        if let Ok(text) = (Source { name, bytes: &bytes }).text()
            && text.trim_start().starts_with("strict digraph")
        {
            return Ok((name.to_owned(), text.into_owned().into()));
        }
        let mut documents = read_trees(Source { name, bytes: &bytes }, Limits::default())
            .map_err(|cause| LessonError::new("files", |lang| describe_error(&cause, lang)))?;
        // A folder can also hold the files of other tools.
        documents.retain(|one| {
            one.is_array()
                || ["kind", "items", "object"]
                    .iter()
                    .any(|key| one.get(key).is_some())
        });
        Ok((name.to_owned(), documents.into()))
    });
    entries.collect()
}

/// Filters what `file` has from other files than its `own` text.
fn filter_inlined(file: &mut Value, own: &Value, filter: &mut Filter) {
    let mut pins = Vec::new();
    add_pins(own, &mut pins);
    let added = |list: &'_ mut Value, own: &Value, visit: &mut dyn FnMut(&mut Value)| {
        let items = list.as_array_mut().into_iter().flatten();
        items.skip(own.as_array().map_or(0, Vec::len)).for_each(visit);
    };
    let mut filter_object =
        |object: &mut Value| filter.object_with_pins(object, &|object| pinned(object, &pins));
    if let Some(objects) = file.get_mut("objects") {
        added(objects, &own["objects"], &mut filter_object);
    }
    let read_by_commands = file.pointer_mut("/lesson/files").and_then(Value::as_object_mut);
    for (name, objects) in read_by_commands.into_iter().flatten() {
        added(objects, &own["lesson"]["files"][name], &mut filter_object);
    }
    if let Some(notes) = file.get_mut("imported") {
        added(notes, &own["imported"], &mut |note| filter.import_note(note));
    }
}

/// Adds the pattern and the path of each field that some step pins.
fn add_pins<'v>(value: &'v Value, pins: &mut Vec<(&'v str, &'v str)>) {
    for (objects, paths) in value["pin"].as_object().into_iter().flatten() {
        let paths = paths
            .as_array()
            .map_or(std::slice::from_ref(paths), Vec::as_slice);
        pins.extend(
            paths
                .iter()
                .filter_map(|path| Some((objects.as_str(), path.as_str()?))),
        );
    }
    let children = value.as_array().into_iter().flatten();
    for child in children.chain(value.as_object().into_iter().flat_map(|fields| fields.values())) {
        add_pins(child, pins);
    }
}

/// The values of a manifest that are pinned, in it or in the Pods of its template.
fn pinned<'v>(object: &'v Value, pins: &[(&str, &str)]) -> Vec<&'v Value> {
    let [kind, name] =
        [&object["kind"], &object["metadata"]["name"]].map(|text| text.as_str().unwrap_or_default());
    let values = pins.iter().flat_map(|&(pattern, path)| {
        // The namespace of a manifest is often assumed later.
        let (pinned_kind, pinned_path) = pattern.split_once(' ').unwrap_or((pattern, "*"));
        let pinned_name = pinned_path.rsplit('/').next().unwrap_or_default();
        let is_of_workload = pinned_name == "*"
            || pinned_name
                .strip_prefix(name)
                .is_some_and(|rest| rest.starts_with(['-', '@', '*']));
        let root = if Appearance::matches(&format!("{pinned_kind} {pinned_name}"), &format!("{kind} {name}"))
        {
            object
        } else if pinned_kind == "Pod" && is_of_workload {
            &object["spec"]["template"]
        } else {
            return Vec::new();
        };
        kubectl::internal::find_path(root, &format!(".{}", path.trim_start_matches('.')))
    });
    values.collect()
}

/// It can also cut a `#` within a value, so the caller must check the result.
fn without_comments(text: &str) -> String {
    let lines = text.split('\n').map(|line| {
        let mut marks = line.match_indices('#').map(|(index, _)| index);
        let start =
            marks.find(|&index| !line[..index].ends_with(|character: char| character.is_ascii_graphic()));
        start.map_or(line, |start| line[..start].trim_end())
    });
    Vec::from_iter(lines).join("\n")
}
