//! Compares final states with recordings of a whole kube-controller-manager. The recorder did not control the order in
//! which its controllers ran.

use crate::support::data_path;
use kubeloupe_tests::replay::{
    Order, read_recordings, replay_controller_manager, replay_controller_manager_in_order,
};

/// Recordings whose final state the simulator reaches only in an order of steps other than [`Order::Serial`].
const NON_SERIAL_RECORDINGS: [&str; 12] = [
    "real-0022",
    "real-0041",
    "real-0044",
    "real-0061",
    "real-0096",
    "real-0100",
    "real-0102",
    "real-0117",
    "real-0161",
    "real-0165",
    "real-0178",
    "real-0246",
];

#[test]
fn final_states_match_recordings() {
    let path = data_path("recordings/real.jsonl.gz");
    let recordings = read_recordings(&path).expect("the recordings are readable");
    let mut non_serial_ids = Vec::new();
    let mut compared_count = 0;
    for recording in &recordings {
        let id = recording["id"].as_str().unwrap_or_default();
        if replay_controller_manager_in_order(recording, Order::Serial).is_err() {
            non_serial_ids.push(id);
        }
        match replay_controller_manager(recording) {
            Ok(count) => compared_count += count,
            Err(difference) => panic!("{id}: {difference}"),
        }
    }
    assert_eq!((recordings.len(), compared_count), (192, 4086));
    assert_eq!(non_serial_ids, NON_SERIAL_RECORDINGS);
}
