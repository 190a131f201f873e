//! Lints and tests the Rust code natively.

use std::process::Command;

use crate::{Outcome, context::Context, process, tally::Tally, workspace::Workspace};

/// A cargo command that compiles the workspace's own crates with Clippy, so that linting and testing share one build.
fn cargo_with_clippy(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command = process::cargo(workspace, args);
    command.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    command
}

pub(crate) fn lint(context: &Context) -> Outcome {
    let workspace = context.workspace;
    if !context.runs_native_tests {
        let args = ["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"];
        return process::run(&mut process::cargo(workspace, &args));
    }
    let args = ["build", "--workspace", "--all-targets", "--profile", "test"];
    process::run(&mut cargo_with_clippy(workspace, &args))?;
    // `cargo build` has no option that denies warnings, so run it again and look for the warnings that cargo repeats.
    let messages = process::read(cargo_with_clippy(workspace, &args).args(["--message-format", "json"]))?;
    if messages.lines().any(is_diagnostic) {
        return Err("there are warnings; `cargo xtask test clippy` lists them".into());
    }
    Ok(())
}

/// Lints the optional `bindgen` binary, whose dependencies nothing else needs.
pub(crate) fn lint_bindgen(workspace: &Workspace) -> Outcome {
    let args = [
        "clippy",
        "--package",
        "xtask",
        "--bin",
        "bindgen",
        "--features",
        "bindgen",
    ];
    process::run(process::cargo(workspace, &args).args(["--", "-D", "warnings"]))
}

pub(crate) fn test(context: &Context, tally: &mut Tally) -> Outcome {
    let mut tests = cargo_with_clippy(
        context.workspace,
        &["test", "--workspace", "--no-fail-fast", "--"],
    );
    process::run_observed(tests.args(&context.test_names), |line| tally.observe(line))
}

fn is_diagnostic(message: &str) -> bool {
    message.contains(r#""reason":"compiler-message""#)
}
