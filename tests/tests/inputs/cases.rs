//! Reads each case of `tests/inputs/*.json` at once, in slices and as a stream of chunks. Every method must give the
//! objects, skipped parts and notes that the case lists. A [`Note`] is a warning about the input.
//!
//! Fields of a case:
//!
//! - `inputs`: each has a `name`, and `text`, `file` or `tar`. `as` lists transformations of the bytes, in order.
//!   `found` marks a file that was found in a folder instead of being named by the user.
//! - `objects`: all objects, in order.
//! - `owners`: by object, the objects that its owner references resolve to by uid, or `-` for none.
//! - `uids`, `versions`: uid and resourceVersion, by object.
//! - `notes`: a substring of each expected note.
//! - `first`: a substring of the first note.
//! - `silent`: there are no notes other than `notes` and `leftOut`.
//! - `leftOut`: all parts of the input that are skipped. Only the given fields are compared.
//! - `failing`: the group versions whose discovery fails.
//! - `graphs`: the names of the inputs that are DOT graphs.
//! - `limits`: limits to override.
//! - `error`, `at`: a substring of the error message, and its document and line.
//! - `incomplete`: some input is reported as missing.

use super::SLICE_SIZES;
use super::bytes::{Input, build_input};
use crate::support::{data_path, json_list};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{DiscoveryFailure, Name, Object};
use kubeloupe_formats::LoadError;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::dump::{Dump, Note, Options};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::result::SkippedInput;
use kubeloupe_formats::text::internal::describe_note;
use kubeloupe_formats::text::{Lang, describe_notes};
use serde_json::{Value, json};
use std::collections::BTreeSet;

struct ReadResult {
    cluster: Cluster,
    dump: Result<Dump, LoadError>,
}

#[test]
fn input_cases_give_the_expected_result_for_any_slice_size() {
    let folder = data_path("inputs");
    let mut case_files: Vec<_> = std::fs::read_dir(&folder)
        .expect("the folder is readable")
        .map(|entry| entry.expect("the entry is readable").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "json"))
        .collect();
    case_files.sort();
    assert!(case_files.len() >= 6, "{case_files:?}");
    let (mut failures, mut count) = (Vec::new(), 0);
    for case_file in case_files {
        let text = std::fs::read_to_string(&case_file).expect("the file is readable");
        let cases: Value =
            serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", case_file.display()));
        let cases = cases.as_object().expect("the file maps names to cases");
        assert!(!cases.is_empty(), "{}", case_file.display());
        for (name, case) in cases {
            count += 1;
            if let Err(difference) = check_case(case) {
                let file_stem = case_file.file_stem().unwrap_or_default().to_string_lossy();
                failures.push(format!("{file_stem}: {name}:\n  {difference}"));
            }
        }
    }
    assert!(
        failures.is_empty(),
        "{} of {count} inputs failed\n\n{}",
        failures.len(),
        failures.join("\n\n")
    );
}

fn check_case(case: &Value) -> Result<(), String> {
    let known_fields = [
        "why",
        "inputs",
        "objects",
        "owners",
        "uids",
        "versions",
        "notes",
        "silent",
        "leftOut",
        "failing",
        "graphs",
        "limits",
        "error",
        "at",
        "incomplete",
        "first",
    ];
    for field in case.as_object().into_iter().flatten().map(|(field, _)| field) {
        if !known_fields.contains(&field.as_str()) {
            return Err(format!("unknown field {field}"));
        }
    }
    let inputs: Vec<Input> = json_list(&case["inputs"]).iter().map(build_input).collect();
    let mut first_description: Option<String> = None;
    for (slice_size, streamed) in SLICE_SIZES
        .into_iter()
        .flat_map(|slice_size| [(slice_size, false), (slice_size, true)])
    {
        let result = read(&inputs, limits(&case["limits"]), slice_size, streamed)?;
        let description = result.describe();
        match &first_description {
            None => {
                compare(case, &result)?;
                first_description = Some(description);
            }
            Some(first_description) if *first_description != description => {
                return Err(format!(
                    "slices of {slice_size} (streamed: {streamed}) give\n{description}\n  instead of\n{first_description}"
                ));
            }
            Some(_) => {}
        }
    }
    Ok(())
}

fn read(inputs: &[Input], limits: Limits, slice_size: usize, streamed: bool) -> Result<ReadResult, String> {
    let options = Options {
        limits,
        ..Options::default()
    };
    let mut reader = DumpReader::new(built_in_cluster(37), options);
    let mut added_bytes = 0;
    for Input {
        name,
        bytes,
        is_from_folder,
    } in inputs
    {
        added_bytes += bytes.len() as u64;
        if streamed {
            reader.add_streamed(name, bytes.len() as u64, *is_from_folder);
        } else if *is_from_folder {
            reader.add_from_folder(name, bytes);
        } else {
            reader.add(name, bytes);
        }
    }
    let mut bytes_read = 0;
    let mut chunks: Vec<_> = inputs
        .iter()
        .map(|input| input.bytes.chunks(slice_size))
        .collect();
    loop {
        while let Some(source) = reader.awaited_source() {
            reader.supply(chunks[source].next().unwrap_or_default());
        }
        match reader.advance(slice_size) {
            Err(_) => break,
            Ok(progress) => {
                if progress.added != added_bytes || progress.read < bytes_read || progress.read > added_bytes
                {
                    return Err(format!("invalid progress: {progress:?} after {bytes_read}"));
                }
                bytes_read = progress.read;
                if progress.done {
                    if bytes_read != added_bytes {
                        return Err(format!("done, but {progress:?}"));
                    }
                    break;
                }
            }
        }
    }
    let (cluster, dump) = reader.finish();
    Ok(ReadResult { cluster, dump })
}

fn compare(case: &Value, result: &ReadResult) -> Result<(), String> {
    let dump = match (&result.dump, case["error"].as_str()) {
        (Err(error), Some(expected)) => {
            let message = error.to_string();
            let position = json!([error.place.document, error.place.line]);
            return if !message.contains(expected) {
                Err(format!("rejected with `{message}`, not with `{expected}`"))
            } else if !case["at"].is_null() && case["at"] != position {
                Err(format!("rejected at {position}: {message}"))
            } else {
                Ok(())
            };
        }
        (Err(error), None) => return Err(format!("rejected: {error}")),
        (Ok(_), Some(_)) => return Err(format!("read: {:?}", result.references())),
        (Ok(dump), None) => dump,
    };
    let mut mismatches = Vec::new();
    let mut check_equal = |label: &str, actual: Value, expected: &Value| {
        if !expected.is_null() && actual != *expected {
            mismatches.push(format!("{label}: {actual}, expected {expected}"));
        }
    };
    let is_incomplete = dump.notes.iter().any(Note::is_missing_input);
    let may_be_incomplete = case["failing"].is_array()
        || json_list(&case["leftOut"])
            .iter()
            .any(|omission| omission["reason"] == "file");
    if !may_be_incomplete || case["incomplete"] == true {
        check_equal(
            "incomplete",
            json!(is_incomplete),
            &json!(case["incomplete"] == true),
        );
    }
    if let Some(substring) = case["first"].as_str() {
        let lines = describe_notes(&dump.notes, &result.cluster, Lang::En);
        check_equal(&lines[0], json!(lines[0].contains(substring)), &json!(true));
    }
    check_equal("objects", json!(result.references()), &case["objects"]);
    for (object, owners) in case["owners"].as_object().into_iter().flatten() {
        check_equal(
            &format!("owners of {object}"),
            json!(result.owners(object)),
            owners,
        );
    }
    let field_of_object = |object: &str, get_value: fn(&ReadResult, &Object) -> Value| {
        let found = dump
            .objects
            .iter()
            .find(|candidate| result.reference(candidate) == object);
        found.map_or(Value::Null, |found| get_value(result, found))
    };
    for (object, uid) in case["uids"].as_object().into_iter().flatten() {
        check_equal(
            &format!("uid of {object}"),
            field_of_object(object, |result, object| result.text(object.meta.uid).into()),
            uid,
        );
    }
    for (object, version) in case["versions"].as_object().into_iter().flatten() {
        let actual = field_of_object(object, |_, object| object.meta.resource_version.into());
        check_equal(&format!("version of {object}"), actual, version);
    }
    let failing_groups: BTreeSet<&str> = result
        .cluster
        .discovery_failure
        .iter()
        .flat_map(|failure| match failure {
            DiscoveryFailure::Groups(groups) => groups.to_vec(),
            DiscoveryFailure::Whole(_) => Vec::new(),
        })
        .map(|group| result.text(group.group_version))
        .collect();
    let expected = case.get("failing").cloned().unwrap_or(json!([]));
    check_equal("failing", json!(failing_groups), &expected);
    let graphs: Vec<&str> = dump.graphs.iter().map(|graph| graph.source.as_str()).collect();
    check_equal(
        "graphs",
        json!(graphs),
        &case.get("graphs").cloned().unwrap_or(json!([])),
    );
    let messages: Vec<String> = dump
        .notes
        .iter()
        .map(|note| describe_note(note, &result.cluster, Lang::En))
        .collect();
    for note in json_list(&case["notes"]) {
        if !messages
            .iter()
            .any(|message| message.contains(note.as_str().unwrap_or_default()))
        {
            mismatches.push(format!("no note contains {note}: {messages:?}"));
        }
    }
    let skipped_inputs = SkippedInput::of_notes(&dump.notes, &result.cluster);
    let expected = json_list(&case["leftOut"]);
    if skipped_inputs.len() != expected.len()
        || !skipped_inputs
            .iter()
            .zip(expected)
            .all(|(actual, expected)| has_fields(actual, expected))
    {
        mismatches.push(format!(
            "skipped {}, expected {}",
            json!(skipped_inputs),
            case["leftOut"]
        ));
    }
    let other_note_count = messages.len() - skipped_inputs.len();
    if case["silent"] == true && other_note_count != json_list(&case["notes"]).len() {
        mismatches.push(format!("unexpected notes: {messages:?}"));
    }
    for lang in Lang::ALL {
        let lines = describe_notes(&dump.notes, &result.cluster, lang);
        if lines.len() > messages.len() || lines.is_empty() != messages.is_empty() {
            mismatches.push(format!("the notes are summarized as {lines:?}"));
        }
    }
    if mismatches.is_empty() {
        Ok(())
    } else {
        Err(mismatches.join("\n  "))
    }
}

fn has_fields(actual: &SkippedInput, expected: &Value) -> bool {
    let actual = json!(actual);
    let fields = expected.as_object().into_iter().flatten();
    fields.into_iter().all(|(field, value)| actual[field] == *value)
}

impl ReadResult {
    fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }

    fn reference(&self, object: &Object) -> String {
        let kind = self.text(self.cluster.kinds.get(object.kind).kind);
        match (self.text(object.meta.namespace), self.text(object.meta.name)) {
            ("", name) => format!("{kind} {name}"),
            (namespace, name) => format!("{kind} {namespace}/{name}"),
        }
    }

    fn objects(&self) -> &[Object] {
        self.dump.as_ref().map_or(&[], |dump| &dump.objects)
    }

    fn references(&self) -> Vec<String> {
        self.objects()
            .iter()
            .map(|object| self.reference(object))
            .collect()
    }

    /// The objects that the owner references of `object` resolve to by uid.
    fn owners(&self, object: &str) -> Vec<String> {
        let found = self
            .objects()
            .iter()
            .filter(|candidate| self.reference(candidate) == object);
        found
            .flat_map(|object| object.meta.owner_references.iter())
            .map(|reference| {
                let owner = self
                    .objects()
                    .iter()
                    .find(|candidate| candidate.meta.uid == reference.uid);
                owner.map_or("-".to_owned(), |owner| self.reference(owner))
            })
            .collect()
    }

    /// Describes the whole result, for comparison.
    fn describe(&self) -> String {
        match &self.dump {
            Err(error) => error.to_string(),
            Ok(dump) => {
                let notes: Vec<String> = dump
                    .notes
                    .iter()
                    .map(|note| describe_note(note, &self.cluster, Lang::Zh))
                    .collect();
                let objects: Vec<String> = dump
                    .objects
                    .iter()
                    .map(|object| format!("{} {:?} {:?}", self.reference(object), object.meta, object.facts))
                    .collect();
                format!("{objects:#?}\n{notes:#?}\n{:?}", dump.epoch)
            }
        }
    }
}

fn limits(overrides: &Value) -> Limits {
    overrides
        .as_object()
        .into_iter()
        .flatten()
        .fold(Limits::default(), |limits, (name, value)| {
            let limit = Limit::ALL.into_iter().find(|limit| format!("{limit:?}") == *name);
            limits.with(
                limit.expect("a limit of that name"),
                value.as_u64().expect("a number"),
            )
        })
}
