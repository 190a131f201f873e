//! Builds and starts the conformance suite in `tests/conformance`, which parses its own options.

use std::{env, process::Command};

use crate::{TaskResult, npm, process, suite, workspace::Workspace};

pub(crate) const SUITE_FOLDER: &str = "tests/conformance";

/// Compares forecasts and diagnoses with a real control plane.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> TaskResult {
    npm::install_packages(workspace)?;
    let bundle = suite::bundle(workspace, SUITE_FOLDER)?;
    // The suite runs `xtask dist` itself, after it has checked its options and found the binaries.
    let xtask = env::current_exe().map_err(|error| format!("cannot locate xtask: {error}"))?;
    process::run(
        Command::new(npm::find_node()?)
            .arg(bundle)
            .args(options)
            .env("NODE_PATH", workspace.browser_tests_dir().join("node_modules"))
            .env("KUBELOUPE_ROOT", workspace.root())
            .env("KUBELOUPE_XTASK", xtask),
    )
}
