//! Runs the test vectors V01 to V75, which are test cases for the node controllers written as JSON. Each either names
//! recordings to replay, or contains its own inputs and expected outputs.

use crate::support::data_path;
use kubeloupe_tests::replay::{FORMATS, read_recordings};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

#[test]
fn node_controller_vectors_pass() {
    let text = std::fs::read_to_string(data_path("vectors/nodes.jsonl")).expect("the vectors are readable");
    let mut recordings = BTreeMap::new();
    for file in ["steps", "breaker", "queue", "taint-eviction"] {
        let path = data_path(&format!("recordings/nodes/{file}.jsonl.gz"));
        for recording in read_recordings(&path).expect("the recordings are readable") {
            let id = recording["id"].as_str().unwrap_or_default().to_owned();
            recordings.insert(id, recording);
        }
    }
    let mut seen_ids = BTreeSet::new();
    let mut failures = Vec::new();
    for line in text.lines() {
        let vector: Value = serde_json::from_str(line).expect("each line is a vector");
        let id = vector["vector"]
            .as_str()
            .expect("each vector has an id")
            .to_owned();
        let description = vector["about"].as_str().unwrap_or_default();
        assert!(!description.is_empty() && seen_ids.insert(id.clone()), "{id}");
        let named_recordings = vector["recordings"].as_array().into_iter().flatten();
        let named_recordings = named_recordings.map(|name| recordings.get(name.as_str().unwrap_or_default()));
        let inline_recordings = vector["runs"].as_array().into_iter().flatten().map(Some);
        let mut run_count = 0;
        for recording in named_recordings.chain(inline_recordings) {
            run_count += 1;
            if let Err(difference) = replay(recording) {
                failures.push(format!("{id} ({description}): {difference}"));
            }
        }
        assert!(run_count > 0, "{id} has nothing to run");
    }
    let expected_ids: BTreeSet<String> = (1..=75).map(|number| format!("V{number:02}")).collect();
    assert_eq!(seen_ids, expected_ids);
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

fn replay(recording: Option<&Value>) -> Result<usize, String> {
    let recording = recording.ok_or("there is no such recording")?;
    let format = FORMATS.iter().find(|format| (format.matches)(recording));
    let format = format.ok_or("unknown recording format")?;
    (format.replay)(recording)
}
