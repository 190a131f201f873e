use crate::{Outcome, process, workspace::Workspace};

/// Generates `core/src/hash/schema/table.rs` from the per-version tables in `tests/schema`.
pub(crate) fn run(workspace: &Workspace) -> Outcome {
    let package = ["--package", "kubeloupe-tests", "--bin", "schema"];
    process::run(process::cargo(workspace, &["run", "--quiet"]).args(package))
}
