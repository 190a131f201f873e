//! Replays recordings of the workload controllers, comparing calls, request bodies, expectations, queues and Events.

use crate::support::data_path;
use kubeloupe_tests::replay::{FORMATS, check_recordings, read_recordings};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Replays the recordings in `workloads-FORMAT_NAME.jsonl.gz`, and checks their format and the numbers of recordings
/// and comparisons.
fn replay(format_name: &str, recording_count: usize, comparison_count: usize) {
    let file = format!("workloads-{format_name}.jsonl.gz");
    assert_eq!(
        check_recordings(file, recording_count, comparison_count).formats,
        [format_name]
    );
}

#[test]
fn expectations_match_recordings() {
    replay("expectations", 180, 3079);
}

#[test]
fn slow_start_batches_match_recordings() {
    replay("slowstart", 190, 7130);
}

#[test]
fn pods_are_deleted_in_the_recorded_order() {
    replay("pod-ranking", 151, 3918);
}

#[test]
fn dependents_are_claimed_as_recorded() {
    replay("claim", 133, 210);
}

#[test]
fn replica_sets_are_synced_as_recorded() {
    replay("replicaset-sync", 432, 1875);
}

#[test]
fn deployments_are_synced_as_recorded() {
    replay("deployment-sync", 580, 2157);
}

/// Checks the test vectors TV-1 to TV-40. Each contains a case or names a recording, and its `shows` field maps JSON
/// pointers into that case to their expected values.
#[test]
fn test_vectors_match_their_expected_values_and_replay() {
    let vectors =
        read_recordings(&data_path("vectors/workloads/tv.jsonl")).expect("the vectors are readable");
    let mut recordings_by_file: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    for vector in &vectors {
        let id = vector["id"].as_str().expect("a vector has an id").to_owned();
        let case = match vector["recording"].as_array().map(Vec::as_slice) {
            None => vector["case"].clone(),
            Some([file, name]) => {
                let file = file.as_str().expect("a recording is in a file");
                let recordings = recordings_by_file.entry(file.to_owned()).or_insert_with(|| {
                    let path = data_path(&format!("recordings/{file}.jsonl.gz"));
                    read_recordings(&path).expect("the recordings are readable")
                });
                let found = recordings.iter().find(|recording| recording["id"] == *name);
                found
                    .unwrap_or_else(|| panic!("{id}: no recording {name}"))
                    .clone()
            }
            Some(_) => panic!("{id}: `recording` must be a file name and an id"),
        };
        let expected_values = vector["shows"].as_object().expect("a vector has expected values");
        assert!(!expected_values.is_empty(), "{id}");
        for (pointer, value) in expected_values {
            assert_eq!(case.pointer(pointer), Some(value), "{id}: {pointer}");
        }
        let format = FORMATS.iter().find(|format| (format.matches)(&case));
        let format = format.unwrap_or_else(|| panic!("{id}: unknown format"));
        // The number of comparisons is not checked, because it can be 0: a vector for an event handler makes no API
        // calls. The replay still checks its queues and expectations.
        (format.replay)(&case).unwrap_or_else(|difference| panic!("{id}: {difference}"));
        seen.insert(id);
    }
    let expected: BTreeSet<String> = (1..=40).map(|number| format!("TV-{number}")).collect();
    assert_eq!(seen, expected);
}
