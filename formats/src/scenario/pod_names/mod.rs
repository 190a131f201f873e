//! Resolves the ways in which a file can name a Pod whose name is generated.
//!
//! A *reference* such as `web@2` stands for the second Pod that the workload `web` creates. A *released name* is one
//! that an earlier release generated. Only a run shows which Pods these are, and that run can depend on them. So
//! [`resolve`] runs the file, rewrites it with what it has learnt, and repeats this until the file no longer changes.
//! No other code needs to know about either form.

mod created;
pub(super) mod words;

pub use created::CreatedPod;

use super::v1::{ApproximatedName, Binding, ReleasedNames, has_released_names};
use super::{ExpectedWait, NextStep, Scenario, ScenarioProgress, next_step};
use crate::dump::Note;
use crate::error::WarningKind;
use serde_json::{Value, json};
use std::cmp::Reverse;
use words::{is_reference, rewrite_words};

/// Each run of a figure gets at least one step further, and a figure has at most this many steps.
const MAX_RUNS: usize = 100;
/// The steps that all trial runs of a scenario may take together.
const MAX_STEPS: u64 = 1_000_000;

/// A trial run ends once its objects have doubled and grown by this many more. A ReplicaSet that does not select its own
/// Pods creates them without end, and each makes the next step slower.
const MAX_GROWTH: usize = 2_000;

/// One attempt to run a file.
pub struct Trial<T> {
    pub result: T,
    /// Whether the file ran as its author expects.
    pub is_valid: bool,
    /// The Pods of every simulation that it took, starting with the one that has got furthest.
    pub pods: Vec<CreatedPod>,
}

/// Whether [`resolve`] can change an expanded file.
pub fn needs_resolving(file: &Value) -> bool {
    let mut has_reference = false;
    rewrite_words(file, &mut |word| {
        has_reference |= is_reference(word.text);
        None
    });
    has_reference || has_released_names(file)
}

/// Returns the result of `run` for the resolved form of an expanded file. A name that stands for no Pod is left as it is.
pub fn resolve<T>(file: &Value, run: &mut dyn FnMut(&Value) -> Trial<T>) -> (T, Vec<ApproximatedName>) {
    resolve_with(file, ReleasedNames::of_file(file), run)
}

fn resolve_with<T>(
    file: &Value,
    released: Option<ReleasedNames>,
    run: &mut dyn FnMut(&Value) -> Trial<T>,
) -> (T, Vec<ApproximatedName>) {
    let mut run_until_stable = |bind: &dyn Fn(&[CreatedPod]) -> Option<Binding>| {
        let mut tried = vec![rewritten(file, &[], bind(&[]).as_ref())];
        loop {
            let trial = run(&tried[tried.len() - 1]);
            let binding = bind(&trial.pods);
            let next = rewritten(file, &trial.pods, binding.as_ref());
            if tried.len() > MAX_RUNS || tried.contains(&next) {
                return (trial, binding.unwrap_or_default());
            }
            tried.push(next);
        }
    };
    let (trial, binding) = match released {
        Some(names) => names.best_binding(&mut |bind| run_until_stable(&|pods| Some(bind(pods)))),
        None => run_until_stable(&|_| None),
    };
    (trial.result, binding.approximated())
}

/// The file with the names of `pods` in place of its references, and with the released names that they keep.
fn rewritten(file: &Value, pods: &[CreatedPod], binding: Option<&Binding>) -> Value {
    let kept_names = binding.map_or_else(
        || file["generatedNames"].clone(),
        |binding| json!(binding.kept_names),
    );
    let mut file = rewrite_words(file, &mut |word| {
        let name = match is_reference(word.text) {
            // Workloads in several namespaces can have one name.
            true => {
                &pods
                    .iter()
                    .filter(|pod| pod.reference == word.text)
                    .min_by_key(|pod| {
                        Reverse((word.evidence_for(&pod.namespace), pod.is_in_default_namespace))
                    })?
                    .name
            }
            false => binding?.generated_name_of(word.text)?,
        };
        Some(kept_names[name].as_str().unwrap_or(name).to_owned())
    });
    if binding.is_some() {
        file["generatedNames"] = kept_names;
    }
    file
}

/// The names of the objects that the actions and the expectations are about.
fn mentioned_names(scenario: &Scenario) -> impl Iterator<Item = &str> {
    let names = &scenario.cluster.names;
    let targets = scenario
        .actions
        .iter()
        .filter_map(|timed| Some(names.text(timed.action.target()?.name)));
    let expected = scenario.expectations.iter().flat_map(|expectation| {
        let blockers = expectation.waits_for.iter().filter_map(|wait| match wait {
            ExpectedWait::Object(object) => Some(object),
            _ => None,
        });
        blockers
            .chain([&expectation.object])
            .map(|object| object.name.as_str())
    });
    targets.chain(expected)
}

/// Like [`resolve`], for a scenario that `read` loads. Each approximated name becomes one of its notes. `is_released`
/// says that an earlier release wrote the file, even if it has no released name.
pub fn resolve_scenario<E>(
    file: &Value,
    is_released: bool,
    read: &mut dyn FnMut(&Value) -> Result<Scenario, E>,
) -> Result<Scenario, E> {
    let written = read(file)?;
    let released = ReleasedNames::of_scenario(file, &written, mentioned_names(&written), is_released);
    if released.is_none() && !mentioned_names(&written).any(is_reference) {
        return Ok(written);
    }
    drop(written);
    let mut steps_left = MAX_STEPS;
    let has_released = released.is_some();
    let (scenario, approximated) = resolve_with(file, released, &mut |file| {
        let result = read(file);
        let pods = result
            .as_ref()
            .map(|scenario| created_pods(scenario, &mut steps_left, has_released));
        Trial {
            is_valid: pods.is_ok(),
            pods: pods.unwrap_or_default(),
            result,
        }
    });
    let mut scenario = scenario?;
    scenario.notes.extend(
        approximated
            .into_iter()
            .map(|ApproximatedName { name, reference, .. }| {
                Note::Warning(WarningKind::ApproximatedName { name, reference }.into())
            }),
    );
    Ok(scenario)
}

/// Runs a scenario with at most half of the steps that are left.
fn created_pods(scenario: &Scenario, steps_left: &mut u64, has_released: bool) -> Vec<CreatedPod> {
    let (mut world, mut progress) = (scenario.world(scenario.seed), ScenarioProgress::default());
    world.set_binds_at_start(has_released);
    for _ in 0..scenario.max_steps.min(*steps_left / 2) {
        match next_step(scenario, scenario.until, &world, scenario.schedule, &mut progress) {
            NextStep::Own(action) | NextStep::Asked(action) => _ = world.apply_silently(&action),
            NextStep::End { .. } => break,
        }
        *steps_left -= 1;
        // Released names had no such limit.
        if !has_released && world.api().len() > 2 * scenario.objects.len() + MAX_GROWTH {
            break;
        }
    }
    CreatedPod::all_in(&world)
}
