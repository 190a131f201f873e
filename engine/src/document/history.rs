//! Undo and redo.

use super::ChangeName;
use std::rc::Rc;

/// The number of changes that can be undone.
pub(super) const MAX_STEPS: usize = 100;
/// The limit on the sum of the weights.
const MAX_WEIGHT: usize = 5_000_000;

/// The earlier and the undone versions of a document, each with the position on the timeline that was shown.
#[derive(Debug)]
pub struct UndoHistory<D, P = u64> {
    done: Vec<Rc<Version<D, P>>>,
    undone: Vec<Rc<Version<D, P>>>,
}

#[derive(Clone, Debug)]
struct Version<D, P> {
    /// The change that leads from an earlier version, or to an undone one.
    name: ChangeName,
    document: D,
    position: P,
    weight: usize,
}

impl<D: Clone, P: Clone> UndoHistory<D, P> {
    /// Saves the document before a change. Consecutive changes of one setting are undone together.
    pub fn push(&mut self, name: ChangeName, document: D, position: P) {
        self.push_weighted(name, document, position, 0);
    }

    /// Like [`UndoHistory::push`], for a document that can be large. `weight` is its number of objects and names that
    /// the next version does not share.
    pub(crate) fn push_weighted(&mut self, name: ChangeName, document: D, position: P, weight: usize) {
        let continues = matches!(name, ChangeName::Setting(_)) && self.next_undo() == Some(&name);
        if !continues || !self.undone.is_empty() {
            self.done.push(Rc::new(Version {
                name,
                document,
                position,
                weight,
            }));
        }
        self.undone.clear();
        let total_weight =
            |done: &[Rc<Version<D, P>>]| done.iter().map(|version| version.weight).sum::<usize>();
        while self.done.len() > MAX_STEPS || self.done.len() > 1 && total_weight(&self.done) > MAX_WEIGHT {
            self.done.remove(0);
        }
    }

    /// Makes the last change a part of the one before it.
    pub(super) fn forget_last(&mut self) {
        self.done.pop();
    }

    /// Exchanges the current document and position for those before the last change.
    pub fn undo(&mut self, current: D, position: P) -> Option<(D, P)> {
        exchange(&mut self.done, &mut self.undone, current, position)
    }

    /// Reverses [`UndoHistory::undo`].
    pub fn redo(&mut self, current: D, position: P) -> Option<(D, P)> {
        exchange(&mut self.undone, &mut self.done, current, position)
    }

    pub fn next_undo(&self) -> Option<&ChangeName> {
        Some(&self.done.last()?.name)
    }

    pub fn next_redo(&self) -> Option<&ChangeName> {
        Some(&self.undone.last()?.name)
    }

    /// The document before the last change.
    pub fn previous(&self) -> Option<&D> {
        Some(&self.done.last()?.document)
    }

    /// Changes each version, and removes those for which `keep` returns `false`.
    pub fn retain(&mut self, keep: impl Fn(&ChangeName, &mut D) -> bool) {
        for versions in [&mut self.done, &mut self.undone] {
            versions.retain_mut(|version| {
                let Version { name, document, .. } = Rc::make_mut(version);
                keep(name, document)
            });
        }
    }
}

impl<D, P> Default for UndoHistory<D, P> {
    fn default() -> Self {
        UndoHistory {
            done: Vec::new(),
            undone: Vec::new(),
        }
    }
}

impl<D, P> Clone for UndoHistory<D, P> {
    fn clone(&self) -> Self {
        UndoHistory {
            done: self.done.clone(),
            undone: self.undone.clone(),
        }
    }
}

fn exchange<D: Clone, P: Clone>(
    from: &mut Vec<Rc<Version<D, P>>>,
    to: &mut Vec<Rc<Version<D, P>>>,
    current: D,
    position: P,
) -> Option<(D, P)> {
    let mut version = from.pop()?;
    let other = Rc::make_mut(&mut version);
    let restored = (
        std::mem::replace(&mut other.document, current),
        std::mem::replace(&mut other.position, position),
    );
    to.push(version);
    Some(restored)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_are_undone_and_redone_with_their_positions() {
        let mut history = UndoHistory::default();
        history.push(ChangeName::Action, 'a', 1);
        history.push(ChangeName::StartOver, 'b', 2);
        assert_eq!(history.undo('c', 3), Some(('b', 2)));
        assert_eq!(history.next_redo(), Some(&ChangeName::StartOver));
        assert_eq!(history.redo('b', 4), Some(('c', 3)));
        assert_eq!(history.undo('c', 3), Some(('b', 4)));
        history.push(ChangeName::Action, 'b', 5);
        assert_eq!(history.redo('d', 6), None);
    }

    #[test]
    fn dragging_a_slider_is_one_change() {
        let mut history = UndoHistory::default();
        for (setting, value) in [("rate", 1), ("rate", 2), ("period", 3), ("period", 4)] {
            history.push(ChangeName::Setting(setting), value, 0);
        }
        let values = std::iter::from_fn(|| Some(history.undo(0, 0)?.0));
        assert_eq!(Vec::from_iter(values), [3, 1]);
    }

    #[test]
    fn oldest_changes_are_dropped_beyond_the_limits() {
        for (weight, kept) in [(0, MAX_STEPS), (MAX_WEIGHT / 4, 4), (MAX_WEIGHT + 1, 1)] {
            let mut history = UndoHistory::default();
            (0..200).for_each(|value| history.push_weighted(ChangeName::Action, value, 0, weight));
            let values = std::iter::from_fn(|| Some(history.undo(0, 0)?.0));
            assert_eq!(values.last(), Some(200 - kept));
        }
    }
}
