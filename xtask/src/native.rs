//! Lints and tests the Rust code natively.

use std::process::Command;

use crate::{
    TaskResult,
    background::BackgroundProcess,
    context::{Context, NativeTests},
    files, process,
    test_counts::TestCounts,
    workspace::Workspace,
};

/// Selects every package except `kubeloupe-core`. The selection decides the features of dependencies, so all builds
/// that use it share those.
const NON_CORE: &[&str] = &["--workspace", "--exclude=kubeloupe-core"];

const INTEGRATION_SUITES: &[&str] = &["--test=engine", "--test=suite"];

/// Parts of the names of the integration tests that go through the whole course, or through the figures of every
/// release. They take half of the suites' time, so the `unit` stage runs them instead of `integration`.
const SWEEPS: [&str; 6] = [
    "built_in_",
    "challenge_",
    "kubectl::lessons::",
    "lesson_",
    "operator_figures::",
    "upgrade::",
];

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
    if context
        .native_tests
        .is_none_or(|tests| tests == NativeTests::Integration)
    {
        let args = ["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"];
        return process::run(&mut process::cargo(workspace, &args));
    }
    let build_args = [
        "build",
        "--profile=test",
        "--lib",
        "--bins",
        "--examples",
        "--tests",
    ];
    for (args, selection) in [
        (&build_args[..], NON_CORE),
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

pub(crate) fn compile_integration_suites(workspace: &Workspace) -> TaskResult {
    process::run(
        cargo_with_clippy(workspace, &["test", "--no-run"])
            .args(NON_CORE)
            .args(INTEGRATION_SUITES),
    )
}

/// `filters` are the arguments of the test programs that select tests.
fn test_command(context: &Context, selection: &[&str], filters: &[&str]) -> Command {
    let mut tests = cargo_with_clippy(context.workspace, &["test", "--no-fail-fast"]);
    tests.args(selection).arg("--").args(filters);
    tests.envs(context.variables());
    tests
}

/// The cargo arguments that select all test targets of [`NON_CORE`] except the integration suites.
fn other_targets(workspace: &Workspace) -> TaskResult<Vec<String>> {
    let mut targets = Vec::from(["--lib", "--bins", "--examples"].map(String::from));
    for package in files::list(workspace.root())? {
        // Each of these folders is one suite.
        if !["engine", "tests"].contains(&&*files::name(&package)) && package.join("tests").is_dir() {
            for file in files::list(&package.join("tests"))? {
                targets.extend(
                    files::name(&file)
                        .strip_suffix(".rs")
                        .map(|name| format!("--test={name}")),
                );
            }
        }
    }
    Ok(targets)
}

/// The commands that take most of a stage's time. A test that is selected by its name counts as no sweep.
fn slow_commands(context: &Context, tests: NativeTests) -> TaskResult<Vec<Command>> {
    let command =
        |targets: &[&str], filters: &[&str]| test_command(context, &[NON_CORE, targets].concat(), filters);
    let names = &context.test_names;
    let others = other_targets(context.workspace)?;
    let others = Vec::from_iter(others.iter().map(String::as_str));
    Ok(match (tests, names.is_empty()) {
        (NativeTests::Integration, true) => vec![command(
            INTEGRATION_SUITES,
            SWEEPS.map(|name| ["--skip", name]).as_flattened(),
        )],
        (NativeTests::Integration, false) => vec![command(INTEGRATION_SUITES, names)],
        (NativeTests::Unit, true) => vec![command(&others, &[]), command(INTEGRATION_SUITES, &SWEEPS)],
        (NativeTests::Unit, false) => vec![command(&others, names)],
        _ => vec![command(&["--tests"], names)],
    })
}

/// Starts the slow tests, whose results [`test()`] reports. It returns when they run, because cargo has then released
/// its lock on the target directory, and cannot be blocked by another build.
pub(crate) fn start_tests(context: &Context, tests: NativeTests) -> TaskResult {
    for command in slow_commands(context, tests)? {
        let started = BackgroundProcess::start(&command, "running ")
            .map_err(|error| format!("cannot start the native tests with `nice`: {error}"))?;
        context.background_tests.borrow_mut().push(started);
    }
    process::print_status("Started", "the native tests, which a later stage reports");
    Ok(())
}

/// Runs every part of the stage, even if one fails.
pub(crate) fn test(context: &Context, tests: NativeTests, counts: &mut TestCounts) -> TaskResult {
    let mut commands = Vec::new();
    if tests != NativeTests::Integration {
        commands.extend(
            [CORE_UNIT_TESTS, DOC_TESTS]
                .map(|selection| test_command(context, selection, &context.test_names)),
        );
    }
    let started = context.background_tests.take();
    if started.is_empty() {
        commands.extend(slow_commands(context, tests)?);
    }
    let mut outcome = Ok(());
    for mut command in commands {
        outcome = outcome.and(process::run_with_line_callback(&mut command, |line| {
            counts.record_line(line)
        }));
    }
    for background in started {
        process::print_status("Waiting", "for the native tests");
        let (status, output) = background
            .wait()
            .map_err(|error| format!("cannot wait for the native tests: {error}"))?;
        print!("{output}");
        output.lines().for_each(|line| counts.record_line(line));
        if !status.success() {
            outcome = Err(format!("the native tests failed ({status})"));
        }
    }
    outcome
}

fn is_diagnostic(message: &str) -> bool {
    message.contains(r#""reason":"compiler-message""#)
}
