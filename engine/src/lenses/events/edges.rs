use kubeloupe_core::Map;
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::ReferenceClass;

/// How a garbage collector worker last classified an owner reference.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum EdgeState {
    /// No worker has checked it.
    #[default]
    Unclassified,
    /// The owner exists and does not wait for its dependents.
    Solid,
    /// The owner does not exist.
    Dangling,
    /// The owner is being deleted in the foreground.
    Waiting,
}

impl EdgeState {
    /// The name in lesson files and style sheets.
    pub fn name(self) -> &'static str {
        match self {
            EdgeState::Unclassified => "unclassified",
            EdgeState::Solid => "solid",
            EdgeState::Dangling => "dangling",
            EdgeState::Waiting => "waiting",
        }
    }
}

impl From<ReferenceClass> for EdgeState {
    fn from(class: ReferenceClass) -> Self {
        match class {
            ReferenceClass::Solid => EdgeState::Solid,
            ReferenceClass::Dangling => EdgeState::Dangling,
            ReferenceClass::Waiting => EdgeState::Waiting,
        }
    }
}

/// The classification of every owner reference at every position of a run. It maps the UIDs of a dependent and its
/// owner to a list of state changes, each with the position at which it happened.
#[derive(Clone, Debug, Default)]
pub struct EdgeStates(Map<(Name, Name), Vec<(usize, EdgeState)>>);

impl EdgeStates {
    /// The state of the reference between two UIDs after `position` steps.
    pub fn at(&self, position: usize, dependent: Name, owner: Name) -> EdgeState {
        let mut changes = self.0.get(&(dependent, owner)).into_iter().flatten();
        changes
            .rfind(|change| change.0 <= position)
            .map_or(EdgeState::Unclassified, |change| change.1)
    }

    /// Records a classification. Returns whether it differs from the previous one.
    pub(crate) fn set(&mut self, position: usize, dependent: Name, owner: Name, state: EdgeState) -> bool {
        let changes = self.0.entry((dependent, owner)).or_default();
        let changed = changes.last().is_none_or(|last| last.1 != state);
        if changed {
            changes.push((position, state));
        }
        changed
    }

    pub(crate) fn truncate(&mut self, length: usize) {
        for changes in self.0.values_mut() {
            changes.retain(|change| change.0 <= length);
        }
    }
}
