//! Runs the garbage collector's test vectors in `tests/vectors/gc`.

use crate::support::data_path;

#[test]
fn garbage_collector_vectors_pass() {
    let directory = data_path("vectors/gc");
    let vectors = kubeloupe_tests::vectors::read_vectors(&directory).expect("vectors are readable");
    let mut failures = Vec::new();
    for (name, vector) in &vectors {
        if let Err(difference) = kubeloupe_tests::vectors::run(vector) {
            failures.push(format!("{name}: {difference}"));
        }
    }
    let (failed_count, total) = (failures.len(), vectors.len());
    assert!(
        failures.is_empty(),
        "{failed_count} of {total} vectors failed\n\n{}",
        failures.join("\n\n")
    );
}
