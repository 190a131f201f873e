//! Runs the test vectors in `tests/vectors/gc`.
//!
//! A file contains one vector or a list of them. A vector is a test case written as JSON: a small cluster and a list of
//! steps. Each step is an object with one field, whose name is the verb and whose value holds the arguments.
//!
//! The `bench` field selects the test harness, which is the module that defines the verbs: `discovery`, `dot` or
//! `queue`. The default is `collector`, which covers the garbage collector's graph and queues, the API server and
//! namespaces.

mod calls;
mod collector;
mod discovery;
mod dot;
mod expect;
mod notation;
mod queue;
mod requests;
mod view;

use serde_json::Value;
use std::path::{Path, PathBuf};

/// Reads the vectors in the `.json` files of `directory`. Each is returned with a `file: id` label for messages.
pub fn read_vectors(directory: &Path) -> Result<Vec<(String, Value)>, String> {
    let mut files: Vec<PathBuf> = Vec::new();
    let entries =
        std::fs::read_dir(directory).map_err(|error| format!("{}: {error}", directory.display()))?;
    for entry in entries {
        let path = entry.map_err(|error| error.to_string())?.path();
        if path.extension().is_some_and(|extension| extension == "json") {
            files.push(path);
        }
    }
    files.sort();
    let mut vectors = Vec::new();
    for file in files {
        let name = file
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned();
        let text = std::fs::read_to_string(&file).map_err(|error| format!("{name}: {error}"))?;
        let content: Value = serde_json::from_str(&text).map_err(|error| format!("{name}: {error}"))?;
        match content {
            Value::Array(list) => vectors.extend(list.into_iter().map(|vector| with_label(&name, vector))),
            vector => vectors.push(with_label(&name, vector)),
        }
    }
    Ok(vectors)
}

fn with_label(file: &str, vector: Value) -> (String, Value) {
    let id = vector["id"].as_str().unwrap_or("?").to_owned();
    (format!("{file}: {id}"), vector)
}

/// Runs one vector. A vector marked `known_failure` must fail.
pub fn run(vector: &Value) -> Result<(), String> {
    let result = match vector["bench"].as_str() {
        None => collector::run(vector),
        Some("discovery") => discovery::run(vector),
        Some("dot") => dot::run(vector),
        Some("queue") => queue::run(vector),
        Some(other) => Err(format!("unknown bench {other}")),
    };
    match (vector["known_failure"].as_str(), result) {
        (None, result) => result,
        (Some(_), Err(_)) => Ok(()),
        (Some(reason), Ok(())) => Err(format!("the vector passes; remove known_failure ({reason})")),
    }
}

/// Runs the steps of a vector in order, and names the step that failed in the error message.
fn for_each_step(
    vector: &Value,
    mut step: impl FnMut(&str, &Value) -> Result<(), String>,
) -> Result<(), String> {
    let steps = vector["steps"].as_array().ok_or("no steps")?;
    for (index, entry) in steps.iter().enumerate() {
        let fields = entry
            .as_object()
            .ok_or_else(|| format!("step {index} is not an object"))?;
        let mut fields = fields.iter();
        let (Some((verb, args)), None) = (fields.next(), fields.next()) else {
            return Err(format!("step {index} must have exactly one field: {entry}"));
        };
        step(verb, args).map_err(|difference| format!("step {index} {entry}:\n    {difference}"))?;
    }
    Ok(())
}

/// Reads an array of strings, treating `null` as empty.
fn strings(list: &Value) -> Result<Vec<String>, String> {
    match list {
        Value::Null => Ok(Vec::new()),
        Value::Array(list) => {
            let to_owned_string = |item: &Value| {
                item.as_str()
                    .map(str::to_owned)
                    .ok_or(format!("{item} is not a string"))
            };
            list.iter().map(to_owned_string).collect()
        }
        other => Err(format!("{other} is not an array")),
    }
}

/// Parses a duration such as `200ms` or `30s` into nanoseconds.
fn parse_duration_ns(text: &Value) -> Result<i64, String> {
    let text = text.as_str().ok_or_else(|| format!("{text} is not a duration"))?;
    let (digits, nanos_per_unit) = match text.strip_suffix("ms") {
        Some(digits) => (digits, 1_000_000),
        None => (
            text.strip_suffix('s').ok_or("a duration must end in ms or s")?,
            1_000_000_000,
        ),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let whole: i64 = whole.parse().map_err(|_| format!("{text} is not a duration"))?;
    let mut nanos = whole * nanos_per_unit;
    let mut place_value = nanos_per_unit;
    for digit in fraction.chars() {
        place_value /= 10;
        nanos += i64::from(digit.to_digit(10).ok_or("invalid digit in a duration")?) * place_value;
    }
    Ok(nanos)
}

fn check_eq<T: PartialEq + std::fmt::Debug>(label: &str, actual: &T, expected: &T) -> Result<(), String> {
    if actual == expected {
        Ok(())
    } else {
        Err(format!(
            "{label}:\n      actual   {actual:?}\n      expected {expected:?}"
        ))
    }
}
