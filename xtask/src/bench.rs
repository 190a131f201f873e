use std::process::Command;

use crate::{Outcome, chromium::Chromium, dist, npm, process, workspace::Workspace};

/// Measures the budgets; the options go to the benchmark program.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> Outcome {
    if let ["package", others @ ..] = options {
        return package(workspace, others);
    }
    if options == ["figures"] {
        return figures(workspace);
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

/// Measures how the example article's figures load over a slow connection.
fn figures(workspace: &Workspace) -> Outcome {
    dist::package(workspace)?;
    npm::ready(&workspace.browser_tests())?;
    process::run(
        Command::new(npm::node()?)
            .arg(workspace.path("tests/bench/figures.mjs"))
            .env("KUBELOUPE_CHROMIUM", Chromium::ready()?.browser),
    )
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
