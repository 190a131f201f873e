//! Puts the manifests that a figure lists under `files` into its source, which can then be opened anywhere.

use super::LessonError;
use super::script::{MAX_BYTES, is_lesson};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::redact_secret;
use kubeloupe_formats::scenario::{Loader, files_needed, is_short_form, read_tree, read_trees};
use serde_json::Value;

/// The source with the objects of its `files` under `objects`, without the values of Secrets. `None` if it has no files,
/// or is no figure or lesson of an authored cluster.
pub fn inline_files(source: Source<'_>, load: Loader<'_>) -> Result<Option<String>, LessonError> {
    let limits = Limits::default();
    let names = (source.bytes.len() <= MAX_BYTES && is_lesson(source)).then(|| files_needed(source, limits));
    let Some(names) = names.and_then(Result::ok).filter(|names| !names.is_empty()) else {
        return Ok(None);
    };
    let mut file = read_tree(source, limits)?;
    if !is_short_form(source) && file["authored"] != true {
        return Ok(None);
    }
    let (mut objects, mut size) = (
        file["objects"].as_array().cloned().unwrap_or_default(),
        source.bytes.len(),
    );
    for (index, name) in names.iter().enumerate() {
        let field = format!("files[{index}]");
        let bytes = load(name).map_err(|reason| {
            LessonError::new(&field, |lang| {
                tr!(lang, lesson_file_unreadable, name = name, reason = &reason)
            })
            .locate(source)
        })?;
        size += bytes.len();
        if size > MAX_BYTES {
            return Err(LessonError::new(field, |lang| {
                tr!(lang, lesson_file_too_large, max = MAX_BYTES / 1024)
            })
            .locate(source));
        }
        let count = objects.len();
        add_objects(
            read_trees(Source { name, bytes: &bytes }, limits)?.into(),
            &mut objects,
        );
        if objects.len() == count
            || objects[count..]
                .iter()
                .any(|object| !object["kind"].is_string() || object["metadata"]["name"].is_null())
        {
            return Err(LessonError::new(field, |lang| {
                tr!(lang, lesson_file_without_manifests, name = name)
            })
            .locate(source));
        }
    }
    file.as_object_mut().map(|fields| fields.remove("files"));
    file["objects"] = objects.into();

    // Errors keep their lines if the objects can take the place of `files`.
    let (text, mut is_in_files) = (String::from_utf8_lossy(source.bytes), false);
    let lines = text.lines().map(|line| {
        is_in_files = line.starts_with("files:") || is_in_files && !line.starts_with(char::is_alphabetic);
        match line.starts_with("files:") {
            true => format!("objects: {}\n", file["objects"]),
            false => format!("{}\n", if is_in_files { "" } else { line }),
        }
    });
    let text = String::from_iter(lines);
    let is_equal = read_tree(
        Source {
            bytes: text.as_bytes(),
            ..source
        },
        limits,
    )
    .is_ok_and(|tree| tree == file)
        && text.matches("\nobjects:").count() + usize::from(text.starts_with("objects:")) == 1;
    Ok(Some(if is_equal { text } else { file.to_string() }))
}

fn add_objects(mut tree: Value, objects: &mut Vec<Value>) {
    match tree {
        Value::Null => {}
        Value::Array(items) => items.into_iter().for_each(|item| add_objects(item, objects)),
        _ if tree["items"].is_array() && tree["metadata"]["name"].is_null() => {
            add_objects(tree["items"].take(), objects)
        }
        _ => {
            if tree["kind"] == "Secret" {
                redact_secret(&mut tree, "");
                // The last applied configuration repeats the values.
                tree.get_mut("metadata")
                    .and_then(Value::as_object_mut)
                    .map(|metadata| metadata.remove("annotations"));
            }
            objects.push(tree);
        }
    }
}
