use crate::{TaskResult, process, workspace::Workspace};

/// Replays recordings of the real controllers against the simulated ones.
pub(crate) fn run(workspace: &Workspace, paths: &[&str]) -> TaskResult {
    if paths.is_empty() {
        return Err("usage: cargo xtask replay PATH…".to_owned());
    }
    let mut replay = process::cargo(
        workspace,
        &[
            "run",
            "--quiet",
            "--release",
            "--package",
            "kubeloupe-tests",
            "--bin",
            "replay",
            "--",
        ],
    );
    // Cargo runs in the workspace root, but the paths are relative to the current directory.
    let current_dir =
        std::env::current_dir().map_err(|error| format!("cannot get the current folder: {error}"))?;
    replay.args(paths.iter().map(|path| current_dir.join(path)));
    process::run(&mut replay)
}
