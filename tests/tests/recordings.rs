//! Replays recordings of the real API server and controllers against the simulated ones.
//!
//! The two numbers in each call are the expected counts of recordings and of comparisons.

use kubeloupe_tests::replay::check_recordings;

#[test]
fn api_server_responses_match_recordings() {
    check_recordings("api.jsonl.gz", 551, 3793);
}

#[test]
fn work_queue_matches_recordings() {
    check_recordings("workqueue.jsonl.gz", 161, 4121);
}

#[test]
fn gc_on_random_schedules_matches_recordings() {
    check_recordings("steps.jsonl.gz", 980, 38_543);
}

#[test]
fn gc_on_scripted_scenarios_matches_recordings() {
    check_recordings("designed.jsonl.gz", 67, 1713);
}

#[test]
fn gc_of_older_versions_matches_recordings() {
    check_recordings("designed-older.jsonl.gz", 36, 792);
}

#[test]
fn controller_revision_history_matches_recordings() {
    check_recordings("workloads-revisions-sync.jsonl.gz", 174, 299);
}

#[test]
fn token_bucket_matches_recordings() {
    check_recordings("nodes/token-bucket.jsonl.gz", 101, 4040);
}

#[test]
fn rate_limited_node_queue_matches_recordings() {
    check_recordings("nodes/queue.jsonl.gz", 173, 3545);
}

#[test]
fn taint_eviction_matches_recordings() {
    check_recordings("nodes/taint-eviction.jsonl.gz", 244, 1633);
}

#[test]
fn node_lifecycle_passes_match_recordings() {
    check_recordings("nodes/steps.jsonl.gz", 447, 11196);
}

#[test]
fn lease_circuit_breaker_matches_recordings() {
    check_recordings("nodes/breaker.jsonl.gz", 178, 3878);
}
