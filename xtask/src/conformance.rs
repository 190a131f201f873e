//! Builds and starts the conformance suite in `tests/conformance`, which parses its own options.

use std::{env, process::Command};

use crate::{Outcome, npm, process, setup, workspace::Workspace};

const SUITE: &str = "tests/conformance";

/// Compares forecasts and diagnoses with a real control plane.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> Outcome {
    setup::packages(workspace)?;
    let bundle = workspace.target().join("conformance/suite.cjs");
    process::run(
        Command::new(npm::bin(&workspace.engine_package(), "esbuild"))
            .arg(workspace.path(SUITE).join("main.ts"))
            .args([
                "--bundle",
                "--platform=node",
                "--external:playwright-core",
                "--log-level=warning",
            ])
            .arg(format!("--outfile={}", bundle.display())),
    )?;
    // The suite runs `xtask dist` itself, after it has checked its options and found the binaries.
    let xtask = env::current_exe().map_err(|error| format!("cannot locate xtask: {error}"))?;
    process::run(
        Command::new(npm::node()?)
            .arg(bundle)
            .args(options)
            .env("NODE_PATH", workspace.browser_tests().join("node_modules"))
            .env("KUBELOUPE_ROOT", workspace.root())
            .env("KUBELOUPE_XTASK", xtask),
    )
}

/// Type-checks the suite, so that the gate covers it without a control plane.
pub(crate) fn type_check(workspace: &Workspace) -> Outcome {
    let tsc = npm::bin(&workspace.engine_package(), "tsc");
    process::run(Command::new(tsc).arg("--project").arg(workspace.path(SUITE)))
}
