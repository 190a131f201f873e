//! Normalizes calls, Events and logged errors for comparison, because their order or exact text varies between runs.

use super::check_eq;
use serde_json::{Map, Value, json};

/// Compares logged errors in any order. Only the start of each message is compared, because some of upstream's messages
/// contain pointers or whole objects.
pub(super) fn compare_logged_errors(simulated: &[String], recorded: &[String]) -> Result<(), String> {
    const PREFIXES: [&str; 4] = [
        "ReplicaSet has no controller",
        "couldn't get object from tombstone",
        "tombstone contained object that is not a",
        "user error!",
    ];
    let truncate = |messages: &[String]| -> Vec<String> {
        let mut truncated: Vec<String> = messages
            .iter()
            .map(
                |text| match PREFIXES.iter().find(|prefix| text.starts_with(**prefix)) {
                    Some(&"tombstone contained object that is not a") => {
                        text.split(" cache.").next().unwrap_or(text).to_owned()
                    }
                    Some(&"user error!") | None => text.chars().take(160).collect(),
                    Some(prefix) => (*prefix).to_owned(),
                },
            )
            .collect();
        truncated.sort();
        truncated
    };
    check_eq("reported", truncate(simulated), truncate(recorded))
}

/// Merges equal values into one with a `times` field, and sorts the result.
pub(super) fn merge_duplicates(list: Vec<Value>) -> Value {
    let mut counts: Map<String, Value> = Map::new();
    for value in list {
        let entry = counts
            .entry(value.to_string())
            .or_insert_with(|| json!({ "value": value, "times": 0 }));
        entry["times"] = (entry["times"].as_u64().unwrap_or(0) + 1).into();
    }
    let merged = counts.into_iter().map(|(_, entry)| {
        let mut value = entry["value"].clone();
        if entry["times"] != 1 {
            value["times"] = entry["times"].clone();
        }
        value
    });
    sorted(&merged.collect())
}

pub(super) fn sorted_strings(mut messages: Vec<String>) -> Value {
    messages.sort();
    messages.into()
}

/// Sorts a JSON array by the serialized form of its elements.
pub(super) fn sorted(list: &Value) -> Value {
    let mut elements = list.as_array().cloned().unwrap_or_default();
    elements.sort_by_key(Value::to_string);
    elements.into()
}

/// Rearranges calls as the recordings do. The leading calls that adopt or release pods are sorted by name, with GETs
/// before patches. Consecutive deletions are sorted by name, and equal pod creations are merged.
pub(super) fn normalize_calls(calls: Vec<Value>) -> Value {
    let mut normalized: Vec<Value> = Vec::new();
    let mut deletions: Vec<Value> = Vec::new();
    let flush_deletions = |deletions: &mut Vec<Value>, normalized: &mut Vec<Value>| {
        deletions.sort_by_key(|call| call["name"].as_str().unwrap_or_default().to_owned());
        normalized.append(deletions);
    };
    let is_adoption_or_release = |call: &Value| call["verb"] == "patch" || call["verb"] == "get";
    let claim_call_count = calls
        .iter()
        .take_while(|call| is_adoption_or_release(call))
        .count();
    let mut calls = calls;
    let rest = calls.split_off(claim_call_count);
    calls.sort_by_key(|call| {
        let is_patch = call["verb"] == "patch";
        (is_patch, call["name"].as_str().unwrap_or_default().to_owned())
    });
    for mut call in calls.into_iter().chain(rest) {
        if call["verb"] == "delete" {
            deletions.push(call);
            continue;
        }
        flush_deletions(&mut deletions, &mut normalized);
        if call["verb"] == "create" && call["resource"] == "pods" {
            let is_same_call = |last: &Value| {
                ["verb", "resource", "code", "error", "body"]
                    .iter()
                    .all(|field| last[field] == call[field])
            };
            if let Some(last) = normalized.last_mut()
                && is_same_call(last)
            {
                last["times"] = (last["times"].as_u64().unwrap_or(0) + 1).into();
                if let Some(version) = call.get("lastResourceVersion") {
                    last["lastResourceVersion"] = version.clone();
                }
                continue;
            }
            call["times"] = 1.into();
        }
        normalized.push(call);
    }
    flush_deletions(&mut deletions, &mut normalized);
    normalized.into()
}
