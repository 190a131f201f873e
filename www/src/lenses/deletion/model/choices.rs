//! Identifies the steps that the user can choose, so that a link can repeat a choice.

use kubeloupe_core::Map;
use kubeloupe_core::analyse::diagnosis::Fix;
use kubeloupe_core::sim::Action;
use kubeloupe_engine::{Recorder, Run};
use kubeloupe_formats::result::StepResult;

/// The run's choices at its position, followed by the actions of the fixes, each with its id. Repeats of an id get the
/// suffixes ` #2`, ` #3` and so on.
pub(super) fn candidates(run: &Run<impl Recorder>, fixes: &[Fix]) -> impl Iterator<Item = (String, Action)> {
    let (world, mut candidates) = (run.world(), run.choices());
    candidates.extend(fixes.iter().flat_map(|fix| fix.actions(world)));
    let mut seen: Map<String, usize> = Map::default();
    candidates.into_iter().map(move |action| {
        let id = StepResult::of(world.cluster(), 0, world.now(), &action, &[]).action;
        let count = seen.entry(id.clone()).or_default();
        *count += 1;
        (if *count == 1 { id } else { format!("{id} #{count}") }, action)
    })
}
