use kubeloupe_core::sim::internal::Line;
use kubeloupe_core::sim::{Action, BranchId, Effect, Schedule, World};
use kubeloupe_formats::title::ActionTitle;
use std::sync::Arc;

/// Collects the data that one of the app's views draws. Each new step is reported once; seeking reports nothing.
///
/// Only views that create branches need the last three methods.
pub trait Recorder {
    /// Called before a new step. Returns whether the recorder needs the step's effects. If it does not, a run that was
    /// created with `Run::without_history` skips building them.
    fn before(&mut self, _world: &World, _action: &Action) -> bool {
        true
    }

    /// Whether a run without history also reports the lines of code that this step runs.
    #[doc(hidden)]
    fn needs_lines(&self, _action: &Action) -> bool {
        false
    }

    /// Called after a new step.
    fn record(&mut self, step: &RecordedStep<'_>);

    /// Discards the data of all steps of `branch` after the first `length`.
    fn truncate(&mut self, _branch: BranchId, _length: usize) {}

    /// Called before a new step that differs from the step already recorded at this position. `schedule` is the
    /// schedule that chose the new step, if any.
    fn diverging(&mut self, _world: &World, _action: &Action, _schedule: Option<Schedule>) {}

    /// Called when a diverging step has created a branch, which shares its first `length` steps with `parent`.
    fn branched(&mut self, _parent: BranchId, _length: usize) {}

    /// Called when a branch was removed. The ids of later branches decrease by one.
    fn removed(&mut self, _branch: BranchId) {}
}

/// Records nothing.
impl Recorder for () {
    fn record(&mut self, _step: &RecordedStep<'_>) {}
}

/// A step that was just simulated.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct RecordedStep<'a> {
    pub branch: BranchId,
    /// The number of steps up to and including this one.
    pub position: usize,
    /// The world after the step.
    pub world: &'a World,
    pub action: &'a Action,
    pub effects: &'a [Effect],
    /// See [`Recorder::needs_lines`]. Each line has the number of effects before it.
    #[doc(hidden)]
    pub lines: &'a [(usize, Line)],
    /// Present if the step is an action of the user or the scenario.
    #[doc(hidden)]
    pub title: Option<&'a Arc<ActionTitle>>,
}
