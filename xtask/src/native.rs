//! Lints and tests the Rust code natively.

use std::process::Command;

use crate::{TaskResult, context::Context, process, test_counts::TestCounts, workspace::Workspace};

/// The cargo arguments that select the tests of every package except `kubeloupe-core`.
const NON_CORE_TESTS: &[&str] = &["--workspace", "--exclude=kubeloupe-core", "--tests"];

/// The cargo arguments that select the unit tests of `kubeloupe-core`. Cargo compiles that crate a second time for
/// them, and they are too short to need optimisation. `kubeloupe-www` has no library, so selecting it only enables its
/// features of shared dependencies, which cargo then reuses.
const CORE_UNIT_TESTS: &[&str] = &[
    "--package=kubeloupe-core",
    "--package=kubeloupe-www",
    "--lib",
    "--config=profile.test.package.kubeloupe-core.opt-level=0",
];

const DOC_TESTS: &[&str] = &["--workspace", "--doc"];

/// A cargo command that compiles the workspace's own crates with Clippy, so that linting and testing share one build.
fn cargo_with_clippy(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command = process::cargo(workspace, args);
    command.arg(process::NO_INCREMENTAL_FLAG);
    command.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    command
}

pub(crate) fn lint(context: &Context) -> TaskResult {
    let workspace = context.workspace;
    if !context.runs_native_tests {
        let args = ["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"];
        return process::run(&mut process::cargo(workspace, &args));
    }
    let build_args = ["build", "--profile=test", "--lib", "--bins", "--examples"];
    for (args, selection) in [
        (&build_args[..], NON_CORE_TESTS),
        (&["test", "--no-run"], CORE_UNIT_TESTS),
    ] {
        let mut build = cargo_with_clippy(workspace, args);
        process::run(build.args(selection))?;
        // Cargo has no option that denies warnings, so run it again and look for the warnings that it repeats.
        let messages = process::read_stdout(build.args(["--message-format", "json"]))?;
        if messages.lines().any(is_diagnostic) {
            return Err("there are warnings; `cargo xtask test clippy` lists them".into());
        }
    }
    Ok(())
}

/// Lints the optional wasm-bindgen binaries, whose dependencies nothing else needs.
pub(crate) fn lint_bindgen(workspace: &Workspace) -> TaskResult {
    let args = ["clippy", "--package", "xtask", "--bins", "--all-features"];
    process::run(process::cargo(workspace, &args).args(["--", "-D", "warnings"]))
}

pub(crate) fn test(context: &Context, counts: &mut TestCounts) -> TaskResult {
    // Run every selection, even if one fails.
    let results = [CORE_UNIT_TESTS, NON_CORE_TESTS, DOC_TESTS].map(|selection| {
        let mut tests = cargo_with_clippy(context.workspace, &["test", "--no-fail-fast"]);
        tests.args(selection).arg("--").args(&context.test_names);
        tests.envs(context.variables());
        process::run_with_line_callback(&mut tests, |line| counts.record_line(line))
    });
    results.into_iter().collect()
}

fn is_diagnostic(message: &str) -> bool {
    message.contains(r#""reason":"compiler-message""#)
}
