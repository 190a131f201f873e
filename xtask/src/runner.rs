//! Runs the selected stages one after another, and prints a summary with their times.

use std::{
    cell::RefCell,
    time::{Duration, Instant},
};

use crate::{
    TaskResult,
    context::Context,
    cpu_time,
    modules::Profile,
    native,
    selection::Selection,
    stage::{Stage, Tier},
    test_counts::TestCounts,
    workspace::Workspace,
};

/// The time that a task took. The CPU time is unknown on some systems.
#[derive(Clone, Copy, Default)]
struct Times {
    elapsed: Duration,
    cpu: Option<Duration>,
}

impl Times {
    fn of<T>(task: impl FnOnce() -> T) -> (T, Self) {
        let (start, cpu_before) = (Instant::now(), cpu_time::of_children());
        let result = task();
        let cpu = cpu_time::of_children().zip(cpu_before);
        let times = Self {
            elapsed: start.elapsed(),
            cpu: cpu.map(|(after, before)| after - before),
        };
        (result, times)
    }

    /// Pads each number to `width`.
    fn describe(self, width: usize) -> String {
        let elapsed = format!("{:width$.1} s", self.elapsed.as_secs_f64());
        match self.cpu {
            Some(cpu) => format!("{elapsed}, {:width$.1} s of CPU time", cpu.as_secs_f64()),
            None => elapsed,
        }
    }
}

struct StageResult {
    stage: Stage,
    outcome: TaskResult,
    test_counts: TestCounts,
    times: Times,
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

/// Runs the stages that `args` selects, or else those of `tier`.
pub(crate) fn run(workspace: &Workspace, tier: Tier, args: &[&str]) -> TaskResult {
    let Selection {
        stages,
        test_files,
        test_names,
        keeps_going,
    } = Selection::parse(workspace, tier, args)?;
    let context = Context {
        workspace,
        test_names: test_names.iter().map(String::as_str).collect(),
        test_files,
        native_tests: stages.iter().find_map(|stage| stage.native_tests()),
        background_tests: RefCell::default(),
        profile: if tier == Tier::Test && !stages.contains(&Stage::Dist) {
            Profile::Quick
        } else {
            Profile::Optimised
        },
        is_exhaustive: tier == Tier::Release,
    };
    if !context.test_names.is_empty() {
        println!(
            "Running only the tests whose names contain `{}`.",
            context.test_names.join("` or `")
        );
    }
    cpu_time::adopt_orphans();
    let mut results = Vec::new();
    let (set_up, total_times) = Times::of(|| {
        // A tool that cannot be installed is reported before the first build, which takes minutes.
        let (outcome, times) =
            Times::of(|| stages.iter().try_for_each(|stage| stage.install_tools(workspace)));
        outcome?;
        for &stage in &stages {
            let has_passed = results.iter().all(|result: &StageResult| result.outcome.is_ok());
            // Once the native tests are built, they use the cores that later builds leave idle.
            let is_built = results
                .iter()
                .any(|result| matches!(result.stage, Stage::Compile | Stage::Lint));
            if matches!(stage, Stage::Mechanisms | Stage::Wasm | Stage::Dist)
                && has_passed
                && is_built
                && context.background_tests.borrow().is_empty()
                && !results.iter().any(|result| result.stage.is_native())
                && let Some(tests) = context.native_tests
            {
                native::start_tests(&context, tests)?;
            }
            let has_started = stage.is_native() && !context.background_tests.borrow().is_empty();
            if keeps_going || has_passed || has_started {
                results.push(run_stage(&context, stage));
            }
        }
        TaskResult::Ok(times)
    });
    summarise(&stages, &results, set_up?, total_times);
    results.iter().try_for_each(|result| result.outcome.clone())?;
    if !context.test_names.is_empty() && results.iter().all(|result| result.test_counts.passed == 0) {
        return Err(format!(
            "`{}` is neither a stage nor part of the name of a test in these stages; check its spelling. The stages are: {}",
            context.test_names.join("` or `"),
            Stage::ALL.map(Stage::name).join(", ")
        ));
    }
    Ok(())
}

fn run_stage(context: &Context, stage: Stage) -> StageResult {
    let (name, title) = stage.name_and_title();
    println!("\n==> {name}: {title}");
    let mut test_counts = TestCounts::default();
    let (outcome, times) = Times::of(|| {
        let outcome = stage.run(context, &mut test_counts);
        if context.background_tests.borrow().is_empty() {
            cpu_time::reap_orphans();
        }
        outcome
    });
    match &outcome {
        Ok(()) => println!("<== {name} passed in {}", times.describe(0)),
        Err(message) => println!("<== {name} failed after {}: {message}", times.describe(0)),
    }
    StageResult {
        stage,
        outcome,
        test_counts,
        times,
    }
}

fn summarise(stages: &[Stage], results: &[StageResult], set_up_times: Times, total_times: Times) {
    println!();
    for line in results
        .iter()
        .flat_map(|result| &result.test_counts.summary_lines)
    {
        println!("{line}");
    }
    println!("\n==> summary");
    println!("{:>11}          {}", "set-up", set_up_times.describe(7));
    for &stage in stages {
        let name = stage.name();
        let Some(result) = results.iter().find(|result| result.stage == stage) else {
            println!("{name:>11}  not run");
            continue;
        };
        let (passed, failed) = result.counts();
        let status = match result.outcome {
            Ok(()) if passed == 0 => "no test",
            Ok(()) => "passed",
            Err(_) => "FAILED",
        };
        let times = result.times.describe(7);
        println!("{name:>11}  {status:<7} {times}  {passed} passed, {failed} failed");
    }
    println!("{:>11}          {}\n", "total", total_times.describe(7));
    println!("{}", totals(results));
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
                    times: Times::default(),
                }
            });
        assert_eq!(totals(&results), "1 passed, 1 failed");
    }
}
