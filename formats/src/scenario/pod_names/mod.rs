//! Resolves the ways in which a file can name a Pod whose name is generated.
//!
//! A *reference* such as `web@2` stands for the second Pod that the workload `web` creates. A *released name* is one
//! that an earlier release generated. Only a run shows which Pods these are, and that run can depend on them. So
//! [`resolve`] runs the file, rewrites it with what it has learnt, and repeats this until the file no longer changes.
//! No other code needs to know about either form.

mod created;
mod released;
mod words;

pub use created::CreatedPod;
pub(crate) use released::ApproximatedName;

use super::{ExpectedWait, NextStep, Scenario, ScenarioProgress, next_step};
use crate::dump::Note;
use crate::error::WarningKind;
use released::{Binding, Release, ReleasedNames, is_released_name};
use serde_json::{Value, json};
use std::cmp::{Ordering, Reverse};
use words::{is_reference, rewrite_words};

/// Each run of a figure gets at least one step further, and a figure has at most this many steps.
const MAX_RUNS: usize = 100;
/// If a file fails with the Pod that is nearest to a released name, this many other Pods are tried.
const MAX_OTHER_PODS: usize = 3;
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

/// Whether [`resolve`] can change a file in the long form.
pub fn needs_resolving(file: &Value) -> bool {
    let mut has_reference = false;
    rewrite_words(file, &mut |word| {
        has_reference |= is_reference(word.text);
        None
    });
    has_reference || has_released_names(file)
}

/// Whether a file in the long form names a Pod as release 0.1.2 or 0.1.3 did.
pub fn has_released_names(file: &Value) -> bool {
    ReleasedNames::of(file, false).is_some()
}

/// Returns the result of `run` for the resolved form of a file in the long form. A name that stands for no Pod is left
/// as it is. `is_released` says that an earlier release wrote the file, even if it has no released name.
pub fn resolve<T>(
    file: &Value,
    is_released: bool,
    run: &mut dyn FnMut(&Value) -> Trial<T>,
) -> (T, Vec<ApproximatedName>) {
    let released = ReleasedNames::of(file, is_released);
    let bind = |pods: &[CreatedPod], guess| released.as_ref().map(|names| names.bind(pods, guess));
    let mut resolve_as = |guess| {
        let mut tried = vec![rewritten(file, &[], bind(&[], guess).as_ref())];
        loop {
            let trial = run(&tried[tried.len() - 1]);
            let binding = bind(&trial.pods, guess);
            let next = rewritten(file, &trial.pods, binding.as_ref());
            if tried.len() > MAX_RUNS || tried.contains(&next) {
                return (trial, binding.unwrap_or_default());
            }
            tried.push(next);
        }
    };

    let mut release = Release::V0_1_3;
    let mut best = resolve_as((release, 0));
    // A file does not say which release it was written for, so the one that explains it best is taken.
    let may_be_older =
        released.is_some() && !is_released && best.0.pods.iter().any(|pod| pod.newer_writes > 0);
    let is_certain = best.0.is_valid
        && bind(&best.0.pods, (Release::V0_1_2, 0)).is_none_or(|other| other.distance > best.1.distance);
    if may_be_older && !is_certain {
        let older = resolve_as((Release::V0_1_2, 0));
        let rank = |(trial, binding): &(Trial<T>, Binding)| {
            (binding.distance > 0, !trial.is_valid, binding.distance)
        };
        match rank(&older).cmp(&rank(&best)) {
            Ordering::Less => (best, release) = (older, Release::V0_1_2),
            Ordering::Equal => best.1.doubt_differences_from(&older.1),
            Ordering::Greater => {}
        }
    }
    if !best.0.is_valid && best.1.distance > 0 {
        let mut others = (1..=MAX_OTHER_PODS).map(|rank| resolve_as((release, rank)));
        best = others
            .find(|other| other.0.is_valid && other.1.distance > 0)
            .unwrap_or(best);
    }
    (best.0.result, best.1.approximated())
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

/// Whether an action or an expectation has a reference, or what can be a released name.
pub(super) fn has_unresolved_name(scenario: &Scenario) -> bool {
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
    let generated = &scenario.cluster.contents.generated;
    let may_be_released = generated.replacements.is_empty();
    targets
        .chain(expected)
        .any(|name| is_reference(name) || may_be_released && is_released_name(name))
}

/// Like [`resolve`], for a scenario that `read` parses. Each approximated name becomes one of its notes.
pub fn resolve_scenario<E>(
    file: &Value,
    is_released: bool,
    read: &mut dyn FnMut(&Value) -> Result<Scenario, E>,
) -> Result<Scenario, E> {
    if !is_released && !needs_resolving(file) {
        return read(file);
    }
    let mut steps_left = MAX_STEPS;
    // Released names had no such limit.
    let limits_growth = ReleasedNames::of(file, is_released).is_none();
    let (scenario, approximated) = resolve(file, is_released, &mut |file| {
        let result = read(file);
        let pods = result
            .as_ref()
            .map(|scenario| created_pods(scenario, &mut steps_left, limits_growth));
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
fn created_pods(scenario: &Scenario, steps_left: &mut u64, limits_growth: bool) -> Vec<CreatedPod> {
    let (mut world, mut progress) = (scenario.world(scenario.seed), ScenarioProgress::default());
    for _ in 0..scenario.max_steps.min(*steps_left / 2) {
        match next_step(scenario, scenario.until, &world, scenario.schedule, &mut progress) {
            NextStep::Own(action) | NextStep::Asked(action) => _ = world.apply_silently(&action),
            NextStep::End { .. } => break,
        }
        *steps_left -= 1;
        if limits_growth && world.api().len() > 2 * scenario.objects.len() + MAX_GROWTH {
            break;
        }
    }
    CreatedPod::all_in(&world)
}
