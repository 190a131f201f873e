use crate::{
    TaskResult,
    process::{self, print_status},
    version,
    workspace::Workspace,
};

/// Copies the version, and runs the native tests with `UPDATE_EXPECT`, which overwrites generated files and expected output.
pub(crate) fn run(workspace: &Workspace, filters: &[&str]) -> TaskResult {
    version::copy_to_manifests(workspace)?;
    let mut tests = process::cargo(workspace, &["test", "--workspace", "--no-fail-fast", "--"]);
    process::run(tests.args(filters).env("UPDATE_EXPECT", "1"))?;
    print_status("Blessed", "see `git diff` for what has changed");
    Ok(())
}
