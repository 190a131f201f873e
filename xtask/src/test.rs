use std::{
    thread,
    time::{Duration, Instant},
};

use crate::{
    Outcome,
    process::say,
    stage::{Gate, Stage},
    tally::Tally,
    workspace::Workspace,
};

/// How one stage has ended.
struct Ended {
    stage: Stage,
    status: Status,
    tally: Tally,
    took: Duration,
}

enum Status {
    Passed,
    Failed(String),
}

impl Ended {
    fn failure(&self) -> Option<&String> {
        match &self.status {
            Status::Failed(message) => Some(message),
            Status::Passed => None,
        }
    }

    /// The numbers of passed and failed tests. A stage without a test runner counts as one test.
    fn counts(&self) -> (u64, u64) {
        match self.status {
            Status::Passed if self.stage.has_tests() => (self.tally.passed, self.tally.failed),
            Status::Passed => (1, 0),
            Status::Failed(_) => (self.tally.passed, self.tally.failed.max(1)),
        }
    }
}

/// A stage for a second thread, and the stages that run meanwhile. Compilation has long single-threaded phases, and
/// the two sides use different build directories.
const CONCURRENT: [(Stage, &[Stage]); 2] = [
    (
        Stage::Dist,
        &[Stage::Lint, Stage::Doc, Stage::Native, Stage::NoStd],
    ),
    (Stage::Node, &[Stage::Wasm, Stage::Trunk]),
];

/// Runs the gate: every stage, or those that the filters choose.
pub(crate) fn run(workspace: &Workspace, args: &[&str]) -> Outcome {
    let keep_going = args.contains(&"--keep-going");
    let filters: Vec<&str> = args
        .iter()
        .copied()
        .filter(|arg| *arg != "--keep-going")
        .collect();
    if let Some(option) = filters.iter().find(|filter| filter.starts_with('-')) {
        return Err(format!(
            "test does not know `{option}`; it knows --keep-going, and filters"
        ));
    }
    let (stages, names) = chosen(&filters);
    let mut gate = Gate {
        workspace,
        names,
        has_dist: false,
    };
    let mut ended: Vec<Ended> = Vec::new();
    for &stage in &stages {
        if ended.iter().any(|ended| ended.stage == stage) {
            continue;
        }
        if filters.is_empty()
            && let Some(&(background, others)) = CONCURRENT.iter().find(|(_, others)| others[0] == stage)
        {
            ended.extend(run_concurrently(&gate, background, others, keep_going)?);
        } else {
            ended.push(run_stage(&gate, stage, &[stage]));
        }
        gate.has_dist = ended
            .iter()
            .any(|ended| ended.stage == Stage::Dist && ended.failure().is_none());
        if !keep_going && ended.iter().any(|ended| ended.failure().is_some()) {
            break;
        }
    }
    summarise(&stages, &ended)
}

/// Runs `background` on a second thread and `others` on this one.
fn run_concurrently(
    gate: &Gate,
    background: Stage,
    others: &[Stage],
    keep_going: bool,
) -> Outcome<Vec<Ended>> {
    // rustup does not support concurrent installations.
    others.iter().try_for_each(|stage| stage.set_up(gate.workspace))?;
    thread::scope(|scope| {
        // The set-up of `wasm` installs wasm-bindgen, which saves `dist` from compiling its own.
        let thread = scope.spawn(|| run_stage(gate, background, &[Stage::Wasm, background]));
        let name = background.name();
        let mut ended = Vec::new();
        for &stage in others {
            ended.push(run_stage(gate, stage, &[]));
            if !keep_going && ended.iter().any(|ended| ended.failure().is_some()) {
                break;
            }
        }
        if !thread.is_finished() {
            say("Waiting", &format!("for the {name} stage to finish"));
        }
        ended.push(thread.join().map_err(|_| format!("the {name} stage panicked"))?);
        Ok(ended)
    })
}

/// Installs the tools of the stages in `set_up`, then runs `stage`.
fn run_stage(gate: &Gate, stage: Stage, set_up: &[Stage]) -> Ended {
    let name = stage.name();
    println!("\n==> {name}: {}", stage.title());
    let start = Instant::now();
    let mut tally = Tally::default();
    let outcome = set_up
        .iter()
        .try_for_each(|stage| stage.set_up(gate.workspace))
        .and_then(|()| stage.run(gate, &mut tally));
    let took = start.elapsed();
    match &outcome {
        Ok(()) => println!("<== {name} passed in {:.1} s", took.as_secs_f64()),
        Err(message) => println!("<== {name} failed after {:.1} s: {message}", took.as_secs_f64()),
    }
    Ended {
        stage,
        status: outcome.map_or_else(Status::Failed, |()| Status::Passed),
        tally,
        took,
    }
}

/// A filter that names a stage chooses it; any other is part of a test's name, and without a stage chooses all that have tests.
fn chosen<'a>(filters: &[&'a str]) -> (Vec<Stage>, Vec<&'a str>) {
    let is_stage = |filter: &str| Stage::ALL.iter().any(|stage| stage.name() == filter);
    let (stages, names): (Vec<&str>, Vec<&str>) =
        filters.iter().copied().partition(|filter| is_stage(filter));
    let wanted = |stage: &Stage| match (stages.is_empty(), names.is_empty()) {
        (true, true) => true,
        (true, false) => stage.has_tests(),
        (false, _) => stages.contains(&stage.name()),
    };
    (Stage::ALL.into_iter().filter(wanted).collect(), names)
}

fn summarise(stages: &[Stage], ended: &[Ended]) -> Outcome {
    println!("\n==> summary");
    for &stage in stages {
        let name = stage.name();
        let Some(ended) = ended.iter().find(|ended| ended.stage == stage) else {
            println!("{name:>8}  not run");
            continue;
        };
        let (passed, failed) = ended.counts();
        let details = format!(
            "{:>7.1} s  {passed} passed, {failed} failed",
            ended.took.as_secs_f64()
        );
        match ended.status {
            Status::Passed => println!("{name:>8}  passed  {details}"),
            Status::Failed(_) => println!("{name:>8}  FAILED  {details}"),
        }
    }
    println!();
    for line in ended.iter().flat_map(|ended| &ended.tally.closing) {
        println!("{line}");
    }
    println!("{}", totals(ended));
    match ended.iter().find_map(Ended::failure) {
        None => Ok(()),
        Some(message) => Err(message.clone()),
    }
}

fn totals(ended: &[Ended]) -> String {
    let passed: u64 = ended.iter().map(|ended| ended.counts().0).sum();
    let failed: u64 = ended.iter().map(|ended| ended.counts().1).sum();
    format!("{passed} passed, {failed} failed")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stage_that_fails_before_any_test_counts_as_failed() {
        let ended = [
            (Stage::Format, Status::Passed),
            (Stage::Node, Status::Failed("crashed".to_owned())),
        ]
        .map(|(stage, status)| Ended {
            stage,
            status,
            tally: Tally::default(),
            took: Duration::ZERO,
        });
        assert_eq!(totals(&ended), "1 passed, 1 failed");
    }

    #[test]
    fn without_filters_every_stage_runs() {
        assert_eq!(chosen(&[]).0, Stage::ALL);
    }

    #[test]
    fn a_filter_is_a_stage_or_a_part_of_a_name() {
        assert_eq!(chosen(&["e2e", "orphan"]), (vec![Stage::Browser], vec!["orphan"]));
        let (stages, names) = chosen(&["orphan"]);
        assert_eq!(names, ["orphan"]);
        assert_eq!(stages, [Stage::Native, Stage::Wasm, Stage::Node, Stage::Browser]);
    }
}
