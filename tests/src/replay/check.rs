use super::{Report, replay_file};
use std::path::Path;

/// Replays a file under `tests/recordings` and asserts that every recording matches.
///
/// The expected counts of recordings and comparisons make sure that neither can shrink unnoticed.
///
/// # Panics
/// Panics if a count is wrong, or with the first difference of each recording that does not match.
pub fn check_recordings(
    file: impl AsRef<Path>,
    expected_recordings: usize,
    expected_comparisons: usize,
) -> Report {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("recordings")
        .join(file);
    let report = replay_file(&path).expect("the recordings are readable");
    let failures = report
        .failures
        .iter()
        .map(|failure| format!("{}: {}\n", failure.id, failure.difference));
    assert!(report.failures.is_empty(), "{}", failures.collect::<String>());
    assert_eq!(
        (report.passed, report.comparisons),
        (expected_recordings, expected_comparisons),
        "{}",
        path.display()
    );
    report
}
