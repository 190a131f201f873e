//! Lints and tests the Rust code natively.

use std::process::Command;

use crate::{
    TaskResult, background::BackgroundProcess, context::Context, process, test_counts::TestCounts,
    workspace::Workspace,
};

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

fn test_command(context: &Context, selection: &[&str]) -> Command {
    let mut tests = cargo_with_clippy(context.workspace, &["test", "--no-fail-fast"]);
    tests.args(selection).arg("--").args(&context.test_names);
    tests.envs(context.variables());
    tests
}

/// Starts the slow tests, whose results [`test()`] reports. It returns when the first one runs, because cargo has then
/// released its lock on the target directory, and cannot be blocked by another build.
pub(crate) fn start_tests(context: &Context) -> TaskResult {
    let tests = BackgroundProcess::start(&test_command(context, NON_CORE_TESTS), "running ")
        .map_err(|error| format!("cannot start the native tests with `nice`: {error}"))?;
    context.background_tests.replace(Some(tests));
    process::print_status("Started", "the native tests, which the `cargo` stage reports");
    Ok(())
}

pub(crate) fn test(context: &Context, counts: &mut TestCounts) -> TaskResult {
    let mut run = |selection| {
        process::run_with_line_callback(&mut test_command(context, selection), |line| {
            counts.record_line(line)
        })
    };
    // Run every selection, even if one fails.
    let outcome = run(CORE_UNIT_TESTS).and(run(DOC_TESTS));
    let Some(tests) = context.background_tests.take() else {
        return outcome.and(run(NON_CORE_TESTS));
    };
    process::print_status("Waiting", "for the other native tests");
    let (status, output) = tests
        .wait()
        .map_err(|error| format!("cannot wait for the native tests: {error}"))?;
    print!("{output}");
    output.lines().for_each(|line| counts.record_line(line));
    if !status.success() {
        return Err(format!("the native tests failed ({status})"));
    }
    outcome
}

fn is_diagnostic(message: &str) -> bool {
    message.contains(r#""reason":"compiler-message""#)
}
