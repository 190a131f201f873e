//! Chooses the ReplicaSet to draw: that of the latest action, or else the first one that the action affects.

use super::recording::{Recording, queue_key, replicas, stored_replica_sets};
use super::run_view::{is_related, shown_replica_sets};
use crate::lenses::events::stored_owner;
use crate::recorder::RecordedStep;
use kubeloupe_core::controllers::workloads::{WorkloadEffectKind, controller_of};
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::{Actor, Effect, World};
use std::sync::Arc;

/// The focus from a position on.
#[derive(Clone)]
pub(super) struct FocusChange {
    pub position: usize,
    key: String,
    /// Whether the latest action has yet to affect a ReplicaSet.
    is_open: bool,
    is_terminating: bool,
    action_count: usize,
}

pub(super) fn find<'w>(world: &'w World, key: &str) -> Option<&'w Arc<Object>> {
    let (names, key) = (&world.cluster().names, key.split_once('/'));
    stored_replica_sets(world)
        .find(|set| key.is_none_or(|key| key == (names.text(set.meta.namespace), names.text(set.meta.name))))
}

/// A ReplicaSet itself, the controller of a Pod, or the largest ReplicaSet of a Deployment.
fn replica_set_of<'w>(world: &'w World, object: &'w Arc<Object>) -> Option<&'w Arc<Object>> {
    match object.facts {
        Facts::ReplicaSet(_) => Some(object),
        Facts::Pod(_) => stored_owner(world, controller_of(object)?, object.meta.namespace)
            .filter(|owner| replicas(owner).is_some()),
        Facts::Deployment(_) => {
            let own = stored_replica_sets(world)
                .filter(|set| controller_of(set).is_some_and(|owner| owner.uid == object.meta.uid));
            own.max_by_key(|set| replicas(set))
        }
        _ => None,
    }
}

/// The ReplicaSet that a step is about, and whether the step changes its number of Pods.
fn subject<'s>(step: &RecordedStep<'s>) -> Option<(&'s Arc<Object>, bool)> {
    let (world, names) = (step.world, &step.world.cluster().names);
    let subjects = step.effects.iter().filter_map(|effect| match effect {
        Effect::Workload(effect) if effect.by == Actor::ReplicaSetController && effect.key != Name::EMPTY => {
            let scales = matches!(
                effect.what,
                WorkloadEffectKind::ExpectsCreations(_) | WorkloadEffectKind::ExpectsDeletions(_)
            );
            Some((find(world, names.text(effect.key))?, scales))
        }
        Effect::Written { before, after, .. }
            if step.title.is_some() || !matches!(after.facts, Facts::Deployment(_)) =>
        {
            let state = |object: &Object| (replicas(object), object.meta.is_deleting());
            Some((
                replica_set_of(world, after)?,
                step.title.is_some() || before.as_deref().map(state) != Some(state(after)),
            ))
        }
        _ => None,
    });
    let named = step
        .title
        .and_then(|action| replica_set_of(world, world.api().get(&action.subject?)?));
    named
        .map(|set| (set, true))
        .or_else(|| subjects.clone().find(|subject| subject.1))
        .or_else(|| subjects.clone().next())
}

impl Recording {
    /// The `namespace/name` of the ReplicaSet that is drawn at a position.
    pub fn focus_at(&self, position: usize) -> &str {
        let change = self
            .focus_changes
            .iter()
            .rfind(|change| change.position <= position);
        change
            .map(|change| &change.key)
            .filter(|key| !key.is_empty())
            .unwrap_or(&self.focus)
    }

    /// That ReplicaSet in `world`, which is the state at `position`.
    pub fn focused_at<'w>(&self, world: &'w World, position: usize) -> Option<&'w Arc<Object>> {
        find(world, self.focus_at(position))
    }

    /// The number of steps of actions up to a position.
    pub fn action_count_at(&self, position: usize) -> usize {
        self.focus_changes
            .iter()
            .rfind(|change| change.position <= position)
            .map_or(0, |change| change.action_count)
    }

    /// Keeps the focus on [`Recording::focus`] after this many steps of actions, because the user has chosen it then.
    #[must_use]
    pub fn chosen_after(self, action_count: usize) -> Self {
        Recording {
            chosen_after: action_count,
            ..self
        }
    }

    /// The name of the focused ReplicaSet, if it is Terminating after the last recorded step.
    pub(super) fn terminating_focus(&self) -> Option<&str> {
        let change = self.focus_changes.last().filter(|change| change.is_terminating)?;
        Some(self.focus_at(change.position).split_once('/')?.1)
    }

    /// Moves the focus if the step calls for that. Returns whether the step is about a ReplicaSet that is not drawn.
    pub(super) fn follow(&mut self, step: &RecordedStep<'_>) -> bool {
        let (world, position, subject) = (step.world, step.position, subject(step));
        let was_terminating = self
            .focus_changes
            .last()
            .is_some_and(|change| change.is_terminating);
        if subject.is_none() && step.title.is_none() && !was_terminating {
            return false;
        }
        let action_count = self.action_count_at(position) + usize::from(step.title.is_some());
        let was_open = step.title.is_some() || self.focus_changes.last().is_some_and(|change| change.is_open);
        let (focus, mut key) = (
            self.focused_at(world, position),
            self.focus_at(position).to_owned(),
        );
        let is_among = |set: &Object, focus: Option<&Arc<Object>>| {
            focus.is_some_and(|focus| {
                shown_replica_sets(world, focus)
                    .iter()
                    .any(|shown| shown.meta.uid == set.meta.uid)
            })
        };
        let changed = subject.filter(|subject| subject.1).map(|subject| subject.0);
        if action_count > 0 && action_count == self.chosen_after {
            key.clone_from(&self.focus);
        } else if let Some(set) = changed {
            // The menus act on the focused ReplicaSet, which a rollout may have emptied.
            let is_outdated = step.title.is_some() && focus.is_some_and(|focus| replicas(focus) == Some(0));
            if (is_outdated || !is_among(set, focus))
                && (was_open || focus.is_none_or(|focus| is_related(focus, set)))
            {
                key = queue_key(&world.cluster().names, set);
            }
        }
        let is_open = was_open && changed.is_none();
        let is_terminating = find(world, &key).is_some_and(|set| set.meta.is_deleting());
        if step.title.is_some()
            || (is_open, is_terminating) != (was_open, was_terminating)
            || key != self.focus_at(position)
        {
            self.focus_changes.push(FocusChange {
                position,
                key,
                is_open,
                is_terminating,
                action_count,
            });
        }
        let is_focused = |set: &Object| queue_key(&world.cluster().names, set) == self.focus_at(position);
        step.title.is_none()
            && subject
                .is_some_and(|(set, _)| !is_focused(set) && !is_among(set, self.focused_at(world, position)))
    }
}
