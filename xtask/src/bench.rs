use std::process::Command;

use crate::{Outcome, dist, npm, process, workspace::Workspace};

/// Measures the budgets; the options go to the benchmark program.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> Outcome {
    if let ["package", others @ ..] = options {
        return package(workspace, others);
    }
    let mut bench = process::cargo(
        workspace,
        &[
            "run",
            "--quiet",
            "--release",
            "--package",
            "kubeloupe-tests",
            "--bin",
            "bench",
            "--",
        ],
    );
    process::run(bench.args(options))
}

/// Times the npm package's CLI, alternating with the `dist` folders of other builds.
fn package(workspace: &Workspace, others: &[&str]) -> Outcome {
    dist::package(workspace)?;
    process::run(
        Command::new(npm::node()?)
            .arg(workspace.path("tests/bench/package.mjs"))
            .arg(workspace.target().join("bench-dump.json"))
            .arg(workspace.engine_package().join("dist"))
            .args(others),
    )
}
