//! The diagnosis finds every problem with its causes and fixes, and reports nothing else.

mod cases;
mod report;
mod vectors;

use crate::support::read_data;
use kubeloupe_core::analyse::diagnosis::{Finding, FixGoal};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::{Config, Schedule, World};
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::diagnosis::internal::{FindingReport, Report};
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::Forecaster;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use std::path::Path;

const MAX_STEPS: u64 = 1_000_000;

/// The controllers that the expected findings of the cases assume.
fn basic_config() -> Config {
    Config {
        controllers: ControllerSet::BASIC,
        ..Config::default()
    }
}

/// A simulated cluster and its diagnosis.
struct DiagnosedWorld {
    name: String,
    world: World,
    findings: Findings,
}

impl DiagnosedWorld {
    fn from_bytes(name: &str, bytes: &[u8], config: Config) -> Self {
        let source = Source { name, bytes };
        let forecaster = Forecaster::read(&[source], config, &Options::default())
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        DiagnosedWorld {
            name: name.to_owned(),
            world: forecaster.world().clone(),
            findings: Findings::new(&forecaster),
        }
    }

    fn from_file(name: &str) -> Self {
        let bytes = read_data(name);
        Self::from_bytes(name, &bytes, Config::default())
    }

    /// Diagnoses the world at the end of a scenario.
    fn after_scenario(path: &Path) -> Self {
        let bytes = std::fs::read(path).expect("the scenario is readable");
        let directory = path.parent().unwrap_or(Path::new(""));
        let mut load = |name: &str| std::fs::read(directory.join(name)).map_err(|error| error.to_string());
        let name = path.to_string_lossy();
        let source = Source {
            name: &name,
            bytes: &bytes,
        };
        let scenario = read_scenario(source, &mut load, Limits::default()).expect("the scenario is valid");
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(MAX_STEPS) {}
        DiagnosedWorld {
            name: path
                .file_name()
                .unwrap_or_default()
                .to_string_lossy()
                .into_owned(),
            world: run.world().clone(),
            findings: Findings::of_world(run.world()),
        }
    }

    fn report(&self) -> Report {
        self.findings.report(Lang::En)
    }

    /// One line per finding: outcome, id, object and root causes.
    fn lines(&self) -> BTreeSet<String> {
        self.report().findings.iter().map(summary_line).collect()
    }

    /// Returns the world after the fix with this index has been applied and the controllers have settled.
    fn after_fix(&self, finding: &Finding, fix_index: usize) -> World {
        let mut world = self.world.clone();
        for action in finding.fixes[fix_index].actions(&self.world) {
            world
                .apply_silently(&action)
                .unwrap_or_else(|error| panic!("{}: {error:?}", self.name));
        }
        assert!(
            world.run_silently(Schedule::Fair, None, MAX_STEPS),
            "{}: not quiescent",
            self.name
        );
        world
    }

    /// Asserts that every fix of every finding achieves its [`FixGoal`]. Returns the number of fixes.
    fn check_fixes(&self) -> usize {
        let mut count = 0;
        for finding in &self.findings.diagnosis().findings {
            for (index, fix) in finding.fixes.iter().enumerate() {
                count += 1;
                let world = self.after_fix(finding, index);
                let stored = stored_object(&world, &finding.object);
                let context = || format!("{}: {}: {fix:?}", self.name, self.summary_line_of(finding));
                match fix.aim {
                    FixGoal::Frees => assert!(stored.is_none(), "not deleted: {}", context()),
                    FixGoal::Keeps => {
                        assert!(
                            stored.is_some_and(|object| !object.meta.is_deleting()),
                            "deleted or terminating: {}",
                            context()
                        );
                    }
                    FixGoal::Repairs => {
                        let new_findings = Findings::of_world(&world);
                        let is_same_problem = |other: &&Finding| {
                            other.object.key() == finding.object.key() && other.problem == finding.problem
                        };
                        let remaining = new_findings.diagnosis().findings.iter().find(is_same_problem);
                        assert!(remaining.is_none(), "not repaired: {}", context());
                    }
                }
            }
        }
        count
    }

    fn summary_line_of(&self, finding: &Finding) -> String {
        let report = self.report();
        let index = self
            .findings
            .diagnosis()
            .findings
            .iter()
            .position(|candidate| candidate == finding);
        summary_line(&report.findings[index.expect("the finding belongs to this diagnosis")])
    }
}

fn stored_object<'w>(world: &'w World, object: &Object) -> Option<&'w Object> {
    let stored = world.api().get(&object.key())?;
    (stored.meta.uid == object.meta.uid).then_some(stored)
}

/// Formats a finding as `outcome id object: root causes`. Each root cause has the blocked object, the type of the
/// blocker, and the finalizer or object that blocks it.
fn summary_line(finding: &FindingReport) -> String {
    // `link.cause` marks a root cause, and `link.of` is the blocked object.
    let mut causes: Vec<String> = finding
        .waits_for
        .iter()
        .filter(|link| link.cause)
        .map(|link| {
            let blocker_name = link
                .finalizer
                .as_deref()
                .or(link.reference.as_deref())
                .unwrap_or_default();
            format!("{} {} {blocker_name}", link.of, link.blocker)
                .trim_end()
                .to_owned()
        })
        .collect();
    causes.sort();
    causes.dedup();
    let causes = causes.join("; ");
    format!(
        "{} {} {}: {causes}",
        finding.outcome, finding.id, finding.reference
    )
    .trim_end_matches([':', ' '])
    .to_owned()
}
