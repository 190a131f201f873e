//! Runs the stages of `cargo xtask test` and `cargo xtask release`, and prints a summary.

use std::{
    sync::atomic::{AtomicBool, Ordering},
    thread,
    time::{Duration, Instant},
};

use crate::{
    TaskResult, context::Context, modules::Profile, npm, stage::Stage, test_counts::TestCounts,
    workspace::Workspace,
};

struct StageResult {
    stage: Stage,
    outcome: TaskResult,
    test_counts: TestCounts,
    elapsed: Duration,
}

impl StageResult {
    /// The numbers of passed and failed tests. A stage without a test runner counts as one test.
    fn counts(&self) -> (u64, u64) {
        match self.outcome {
            Ok(()) if self.stage.has_tests() => (self.test_counts.passed, self.test_counts.failed),
            Ok(()) => (1, 0),
            Err(_) => (self.test_counts.passed, self.test_counts.failed.max(1)),
        }
    }
}

/// Runs the stages that `args` selects, or else `defaults`.
pub(crate) fn run(workspace: &Workspace, defaults: &[Stage], args: &[&str]) -> TaskResult {
    let (options, filters): (Vec<&str>, Vec<&str>) = args.iter().partition(|arg| arg.starts_with('-'));
    if let Some(option) = options.iter().find(|option| **option != "--keep-going") {
        return Err(format!(
            "unknown option `{option}`; the only option is --keep-going"
        ));
    }
    let keep_going = !options.is_empty();
    let (stages, test_names) = select_stages_and_tests(defaults, &filters);
    let context = Context {
        workspace,
        test_names,
        runs_native_tests: stages.contains(&Stage::Native),
        profile: if stages.contains(&Stage::Dist) {
            Profile::Optimised
        } else {
            Profile::Quick
        },
    };
    if stages.iter().any(|stage| stage.runs_node_tests()) {
        npm::check_node_for_tests()?;
    }
    // Install all tools before stages run in parallel, because rustup and npm do not support concurrent installations.
    stages
        .iter()
        .try_for_each(|stage| stage.install_tools(workspace))?;

    let has_failed = AtomicBool::new(false);
    let run_all = |stages: Vec<Stage>| -> Vec<StageResult> {
        let stages = stages
            .into_iter()
            .take_while(|_| keep_going || !has_failed.load(Ordering::Relaxed));
        let results = stages.map(|stage| run_stage(&context, stage));
        results
            .inspect(|result| _ = has_failed.fetch_or(result.outcome.is_err(), Ordering::Relaxed))
            .collect()
    };
    // The optimised build has long single-threaded phases, so the stages before it run in parallel with it.
    let (parallel_stages, rest) =
        stages.split_at(stages.iter().position(|stage| *stage == Stage::Dist).unwrap_or(0));
    let (background_stage, rest) = rest.split_at(1);
    let mut results = thread::scope(|scope| {
        let background = scope.spawn(|| run_all(background_stage.to_vec()));
        let mut results = run_all(parallel_stages.to_vec());
        results.extend(background.join().map_err(|_| "a stage panicked")?);
        TaskResult::Ok(results)
    })?;
    results.extend(run_all(rest.to_vec()));
    summarise(&stages, &results)
}

fn run_stage(context: &Context, stage: Stage) -> StageResult {
    let name = stage.name();
    println!("\n==> {name}: {}", stage.title());
    let start = Instant::now();
    let mut test_counts = TestCounts::default();
    let outcome = stage.run(context, &mut test_counts);
    let elapsed = start.elapsed();
    match &outcome {
        Ok(()) => println!("<== {name} passed in {:.1} s", elapsed.as_secs_f64()),
        Err(message) => println!(
            "<== {name} failed after {:.1} s: {message}",
            elapsed.as_secs_f64()
        ),
    }
    StageResult {
        stage,
        outcome,
        test_counts,
        elapsed,
    }
}

/// Splits `filters` into stages and parts of test names. If all filters are parts of test names, the stages are those
/// in `defaults` that have tests.
fn select_stages_and_tests<'a>(defaults: &[Stage], filters: &[&'a str]) -> (Vec<Stage>, Vec<&'a str>) {
    let is_stage = |filter: &&str| Stage::ALL.iter().any(|stage| stage.name() == *filter);
    let (stage_names, test_names): (Vec<&str>, Vec<&str>) = filters.iter().copied().partition(is_stage);
    let is_selected = |stage: &Stage| {
        if stage_names.is_empty() {
            defaults.contains(stage) && (test_names.is_empty() || stage.has_tests())
        } else {
            stage_names.contains(&stage.name())
        }
    };
    (Stage::ALL.into_iter().filter(is_selected).collect(), test_names)
}

fn summarise(stages: &[Stage], results: &[StageResult]) -> TaskResult {
    println!("\n==> summary");
    for &stage in stages {
        let name = stage.name();
        let Some(result) = results.iter().find(|result| result.stage == stage) else {
            println!("{name:>8}  not run");
            continue;
        };
        let (passed, failed) = result.counts();
        let status = if result.outcome.is_ok() {
            "passed"
        } else {
            "FAILED"
        };
        let seconds = result.elapsed.as_secs_f64();
        println!("{name:>8}  {status}  {seconds:>7.1} s  {passed} passed, {failed} failed");
    }
    println!();
    for line in results
        .iter()
        .flat_map(|result| &result.test_counts.summary_lines)
    {
        println!("{line}");
    }
    println!("{}", totals(results));
    results.iter().try_for_each(|result| result.outcome.clone())
}

fn totals(results: &[StageResult]) -> String {
    let passed: u64 = results.iter().map(|result| result.counts().0).sum();
    let failed: u64 = results.iter().map(|result| result.counts().1).sum();
    format!("{passed} passed, {failed} failed")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stage_that_fails_before_any_test_counts_as_failed() {
        let results =
            [(Stage::Format, Ok(())), (Stage::Node, Err("crashed".to_owned()))].map(|(stage, outcome)| {
                StageResult {
                    stage,
                    outcome,
                    test_counts: TestCounts::default(),
                    elapsed: Duration::ZERO,
                }
            });
        assert_eq!(totals(&results), "1 passed, 1 failed");
    }

    #[test]
    fn each_stage_belongs_to_either_the_test_or_the_release_command() {
        let (test, release) = (
            select_stages_and_tests(&Stage::TEST, &[]).0,
            select_stages_and_tests(&Stage::RELEASE, &[]).0,
        );
        for stage in Stage::ALL {
            assert_ne!(test.contains(&stage), release.contains(&stage), "{stage:?}");
        }
    }

    #[test]
    fn test_command_accepts_the_names_of_release_stages() {
        let (stages, _) = select_stages_and_tests(&Stage::TEST, &["trunk", "dist", "no_std", "doc"]);
        assert_eq!(stages, [Stage::Doc, Stage::NoStd, Stage::Dist, Stage::Trunk]);
    }

    #[test]
    fn filter_is_a_stage_or_part_of_a_test_name() {
        assert_eq!(
            select_stages_and_tests(&Stage::TEST, &["e2e", "orphan"]),
            (vec![Stage::Browser], vec!["orphan"])
        );
        let (stages, names) = select_stages_and_tests(&Stage::TEST, &["orphan"]);
        assert_eq!(names, ["orphan"]);
        assert_eq!(stages, [Stage::Native, Stage::Wasm, Stage::Node, Stage::Browser]);
    }
}
