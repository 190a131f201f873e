use super::{Action, Effects, Rejected, Step, World};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A world together with the actions applied to it, which can be rewound to any step.
///
/// Applying a new action at an earlier step starts a new branch, and the original steps stay on the old branch. A state
/// is identified by a branch and a position: the number of steps from the start.
#[derive(Clone, Debug)]
pub struct History {
    start: World,
    branches: Vec<Branch>,
    current: BranchId,
    position: usize,
    world: World,
    limits: HistoryLimits,
}

/// Limits on the size of a [`History`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HistoryLimits {
    /// The most steps in one branch, excluding inherited steps.
    pub steps: usize,
    /// The most branches.
    pub branches: usize,
    /// The most copies of the world per branch. Rewinding replays from the nearest copy.
    pub checkpoints: usize,
}

impl Default for HistoryLimits {
    fn default() -> Self {
        HistoryLimits {
            steps: 1_000_000,
            branches: 256,
            checkpoints: 24,
        }
    }
}

/// The index of a branch in a [`History`]. The root branch is 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct BranchId(pub usize);

#[derive(Clone, Debug, Default)]
struct Branch {
    /// The parent branch and the position at which this one forks from it.
    parent: Option<(BranchId, usize)>,
    actions: Vec<Action>,
    /// Copies of the world, each with its position.
    checkpoints: Vec<(usize, World)>,
    checkpoint_interval: usize,
}

/// An error from an operation on a [`History`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HistoryError {
    /// The world rejected the action.
    Rejected(Rejected),
    /// The branch has reached `HistoryLimits::steps`.
    TooManySteps,
    /// The history has reached `HistoryLimits::branches`.
    TooManyBranches,
    /// There is no such step or branch.
    NoSuchStep,
}

impl core::fmt::Display for HistoryError {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        core::fmt::Debug::fmt(self, f)
    }
}

impl core::error::Error for HistoryError {}

const INITIAL_CHECKPOINT_INTERVAL: usize = 256;

impl History {
    /// Creates a history that starts at `world`, with the default limits.
    pub fn new(world: World) -> Self {
        Self::with_limits(world, HistoryLimits::default())
    }

    /// The world at the current position.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The number of steps from the start to the current state.
    pub fn position(&self) -> usize {
        self.position
    }

    /// The number of steps in the current branch, including those inherited from its ancestors.
    pub fn len(&self) -> usize {
        self.fork_position_of(self.current) + self.branches[self.current.0].actions.len()
    }

    /// Whether the current branch has no steps.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The current branch.
    pub fn branch(&self) -> BranchId {
        self.current
    }

    /// Applies an action at the current position.
    ///
    /// If the position is before the end of the current branch, this switches to the branch that already has this
    /// action at that position, or else starts a new branch.
    pub fn apply(&mut self, action: &Action) -> Result<Step, HistoryError> {
        let is_replay = self.position < self.len();
        if is_replay && self.action(self.position) != Some(action) {
            let Some(existing_branch) = self.branch_with_action(action) else {
                return self.apply_on_new_branch(action);
            };
            let step = self.world.apply(action).map_err(HistoryError::Rejected)?;
            self.current = existing_branch;
            self.position += 1;
            return Ok(step);
        }
        if !is_replay && self.branches[self.current.0].actions.len() >= self.limits.steps {
            return Err(HistoryError::TooManySteps);
        }
        let step = self.world.apply(action).map_err(HistoryError::Rejected)?;
        if !is_replay {
            self.branches[self.current.0].actions.push(action.clone());
        }
        self.position += 1;
        if !is_replay {
            self.save_checkpoint_if_due();
        }
        Ok(step)
    }

    /// Moves to the state after `position` steps of the current branch.
    pub fn seek(&mut self, position: usize) -> Result<(), HistoryError> {
        if position > self.len() {
            return Err(HistoryError::NoSuchStep);
        }
        let (checkpoint_position, world) = self.nearest_checkpoint(position);
        let can_replay_from_current = self.position <= position && self.position >= checkpoint_position;
        if !can_replay_from_current {
            // Names and kinds are only ever added, so the newest tables are valid for every earlier state. Whether a
            // kind is served does depend on the state.
            let newest_cluster = self.world.cluster().clone();
            self.world = world.clone();
            let cluster = self.world.cluster_mut();
            cluster.take_names_of(&newest_cluster);
            if cluster.kinds.len() < newest_cluster.kinds.len() {
                Arc::make_mut(&mut cluster.kinds).declare_missing_from(&newest_cluster.kinds);
            }
            self.position = checkpoint_position;
        }
        while self.position < position {
            self.replay_step(&mut Effects::off())?;
        }
        Ok(())
    }

    /// Moves to `position` in `branch`, or to the end of the branch if it is shorter.
    pub fn switch(&mut self, branch: BranchId, position: usize) -> Result<(), HistoryError> {
        if branch.0 >= self.branches.len() {
            return Err(HistoryError::NoSuchStep);
        }
        let prefix_len = self.common_prefix_len(branch);
        if self.position > prefix_len {
            self.seek(prefix_len)?;
        }
        self.current = branch;
        self.seek(position.min(self.len()))
    }
}

#[doc(hidden)]
impl History {
    /// Creates a history that starts at `world`.
    pub fn with_limits(world: World, limits: HistoryLimits) -> Self {
        let root = Branch {
            checkpoint_interval: INITIAL_CHECKPOINT_INTERVAL,
            ..Branch::default()
        };
        let current = BranchId::default();
        History {
            start: world.clone(),
            branches: alloc::vec![root],
            current,
            position: 0,
            world,
            limits,
        }
    }

    /// The world at the current position, for interning names. Change its state only through [`History::apply`].
    pub fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    /// Takes the recorded step at the current position again, and adds what it does to `effects`.
    pub fn replay_step(&mut self, effects: &mut Effects) -> Result<(), HistoryError> {
        let action = self.action(self.position).cloned();
        self.world
            .apply_with(&action.ok_or(HistoryError::NoSuchStep)?, effects)
            .map_err(HistoryError::Rejected)?;
        self.position += 1;
        Ok(())
    }

    pub fn limits(&self) -> HistoryLimits {
        self.limits
    }

    /// Every branch, with its parent and the position at which it forks. The root branch has no parent.
    pub fn branches(&self) -> impl ExactSizeIterator<Item = (BranchId, Option<(BranchId, usize)>)> {
        self.branches
            .iter()
            .enumerate()
            .map(|(index, branch)| (BranchId(index), branch.parent))
    }

    /// The action of step `number` in the current branch.
    pub fn action(&self, number: usize) -> Option<&Action> {
        let mut branch = self.current;
        loop {
            let fork_position = self.fork_position_of(branch);
            if number >= fork_position {
                return self.branches[branch.0].actions.get(number - fork_position);
            }
            branch = self.branches[branch.0].parent?.0;
        }
    }

    /// The actions from the start to the current position. A link that shares a state encodes this list.
    pub fn path(&self) -> Vec<Action> {
        (0..self.position)
            .filter_map(|number| self.action(number).cloned())
            .collect()
    }

    /// The position at which the branch forks from its parent, or 0 for the root.
    fn fork_position_of(&self, branch: BranchId) -> usize {
        self.branches[branch.0]
            .parent
            .map_or(0, |(_, fork_position)| fork_position)
    }

    /// The branch that has `action` at the current position.
    fn branch_with_action(&self, action: &Action) -> Option<BranchId> {
        let owning_branch = self.branch_at_position(self.position);
        let offset = self.position - self.fork_position_of(owning_branch);
        if self.branches[owning_branch.0].actions.get(offset) == Some(action) {
            return Some(owning_branch);
        }
        let forks_here_with_action = |branch: &Branch| {
            branch.parent == Some((owning_branch, self.position)) && branch.actions.first() == Some(action)
        };
        self.branches
            .iter()
            .position(forks_here_with_action)
            .map(BranchId)
    }

    /// Discards the steps of the current branch after the current position, except those that other branches inherit.
    ///
    /// If that empties a branch other than the root, it is removed and its id is returned. Its parent becomes the
    /// current branch, and all higher ids decrease by one.
    pub fn discard_later_steps(&mut self) -> Option<BranchId> {
        let branch = self.current;
        let forks = self.branches.iter().filter_map(|other| other.parent);
        let retained_len = forks
            .filter(|(parent, _)| *parent == branch)
            .map(|(_, fork_position)| fork_position)
            .fold(self.position, usize::max);
        let own_len = retained_len.saturating_sub(self.fork_position_of(branch));
        if let Some((parent, _)) = self.branches[branch.0].parent.filter(|_| own_len == 0) {
            self.branches.remove(branch.0);
            for (parent_id, _) in self.branches.iter_mut().filter_map(|other| other.parent.as_mut()) {
                parent_id.0 -= usize::from(parent_id.0 > branch.0);
            }
            self.current = parent;
            return Some(branch);
        }
        let current_branch = &mut self.branches[branch.0];
        current_branch.actions.truncate(own_len);
        current_branch
            .checkpoints
            .retain(|(position, _)| *position <= retained_len);
        None
    }

    /// Removes a branch and its descendants, and returns their former ids in ascending order.
    ///
    /// The remaining branches are renumbered without gaps. If the current branch is removed, the history moves to the
    /// position at which `branch` forked. The root branch cannot be removed.
    pub fn remove(&mut self, branch: BranchId) -> Result<Vec<BranchId>, HistoryError> {
        let fork = self
            .branches
            .get(branch.0)
            .and_then(|branch_data| branch_data.parent);
        let (parent, fork_position) = fork.ok_or(HistoryError::NoSuchStep)?;
        // A branch always has a higher id than its parent.
        let mut removed = alloc::vec![branch];
        for (index, other) in self.branches.iter().enumerate().skip(branch.0 + 1) {
            if other.parent.is_some_and(|(parent, _)| removed.contains(&parent)) {
                removed.push(BranchId(index));
            }
        }
        if removed.contains(&self.current) {
            self.switch(parent, fork_position)?;
        }
        for id in removed.iter().rev() {
            self.branches.remove(id.0);
        }
        let renumber = |old: BranchId| BranchId(old.0 - removed.iter().filter(|id| id.0 < old.0).count());
        for (parent_id, _) in self.branches.iter_mut().filter_map(|other| other.parent.as_mut()) {
            *parent_id = renumber(*parent_id);
        }
        self.current = renumber(self.current);
        Ok(removed)
    }

    fn apply_on_new_branch(&mut self, action: &Action) -> Result<Step, HistoryError> {
        if self.branches.len() >= self.limits.branches {
            return Err(HistoryError::TooManyBranches);
        }
        let step = self.world.apply(action).map_err(HistoryError::Rejected)?;
        let parent = self.branch_at_position(self.position);
        let branch = Branch {
            parent: Some((parent, self.position)),
            actions: alloc::vec![action.clone()],
            checkpoints: Vec::new(),
            checkpoint_interval: INITIAL_CHECKPOINT_INTERVAL,
        };
        self.branches.push(branch);
        self.current = BranchId(self.branches.len() - 1);
        self.position += 1;
        Ok(step)
    }

    /// The current branch or the ancestor that owns the state at `position`. A fork point belongs to the parent.
    fn branch_at_position(&self, position: usize) -> BranchId {
        let mut branch = self.current;
        while let Some((parent, fork_position)) = self.branches[branch.0].parent {
            if position > fork_position {
                break;
            }
            branch = parent;
        }
        branch
    }

    /// Saves a copy of the world at regular intervals. If there are too many copies, drops every second one and doubles
    /// the interval.
    fn save_checkpoint_if_due(&mut self) {
        let branch = &mut self.branches[self.current.0];
        if !branch.actions.len().is_multiple_of(branch.checkpoint_interval) {
            return;
        }
        branch.checkpoints.push((self.position, self.world.clone()));
        if branch.checkpoints.len() > self.limits.checkpoints {
            branch.checkpoint_interval *= 2;
            let mut count = 0;
            branch.checkpoints.retain(|_| {
                count += 1;
                count % 2 == 0
            });
        }
    }

    /// The latest checkpoint of the current branch at or before `position`, with its position.
    fn nearest_checkpoint(&self, position: usize) -> (usize, &World) {
        let mut branch = self.current;
        loop {
            let checkpoints = self.branches[branch.0].checkpoints.iter().rev();
            let mut candidates = checkpoints.filter(|(checkpoint_position, _)| {
                *checkpoint_position <= position && self.branch_at_position(*checkpoint_position) == branch
            });
            if let Some((checkpoint_position, world)) = candidates.next() {
                return (*checkpoint_position, world);
            }
            match self.branches[branch.0].parent {
                Some((parent, _)) => branch = parent,
                None => return (0, &self.start),
            }
        }
    }

    /// The number of initial steps that the current branch shares with `other`.
    fn common_prefix_len(&self, other: BranchId) -> usize {
        let shorter_len = self.len().min({
            let fork_position = self.fork_position_of(other);
            fork_position + self.branches[other.0].actions.len()
        });
        (0..shorter_len)
            .find(|&number| self.branch_of_step(self.current, number) != self.branch_of_step(other, number))
            .unwrap_or(shorter_len)
    }

    /// The branch that owns step `number` of `tip`: `tip` itself or one of its ancestors.
    fn branch_of_step(&self, tip: BranchId, number: usize) -> BranchId {
        let mut branch = tip;
        while let Some((parent, fork_position)) = self.branches[branch.0].parent {
            if number >= fork_position {
                break;
            }
            branch = parent;
        }
        branch
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Cluster, Create, Request, Target, Verb};
    use crate::object::{
        CrdFacts, DefaultPolicy, Facts, Kind, KindId, KindSource, Name, Object, ObjectMeta, Scope,
        ServedVersion, Time, builtin_kinds,
    };
    use crate::sim::{Config, Fault, InformerId, Schedule, Watcher};
    use alloc::boxed::Box;
    use alloc::format;

    fn sleep(seconds: i64) -> Action {
        Action::Fault(Fault::Sleep(Time::from_secs(seconds)))
    }

    /// Seeks to `position` and sleeps until `seconds` after the start. Returns the index of the resulting branch.
    fn sleep_from(history: &mut History, position: usize, seconds: i64) -> usize {
        history.seek(position).expect("the position exists");
        history.apply(&sleep(seconds)).expect("the time is in the future");
        history.branch().0
    }

    #[test]
    fn repeated_action_reuses_its_branch_and_discarding_removes_an_empty_branch() {
        let mut history = History::new(World::new(Config::default(), Cluster::default(), 1));
        assert_eq!(
            [sleep_from(&mut history, 0, 1), sleep_from(&mut history, 1, 2)],
            [0, 0]
        );
        assert_eq!(sleep_from(&mut history, 1, 3), 1);
        assert_eq!(sleep_from(&mut history, 1, 4), 2);
        // All three actions already exist at this position, so no branch is added.
        assert_eq!(
            [2, 3, 4, 3].map(|seconds| sleep_from(&mut history, 1, seconds)),
            [0, 1, 2, 1]
        );

        history.seek(1).expect("the position exists");
        assert_eq!(history.discard_later_steps(), Some(BranchId(1)));
        assert_eq!((history.branch(), history.len()), (BranchId(0), 2));
        assert_eq!(sleep_from(&mut history, 1, 4), 1);

        history.switch(BranchId(0), 0).expect("the branch exists");
        assert_eq!(history.discard_later_steps(), None);
        // The first step is kept, because the other branch inherits it.
        assert_eq!((history.len(), history.branches().len()), (1, 2));
    }

    /// Declares a kind, creates its CRD and an instance, and runs until quiescent. Returns the position and the digest.
    fn define_custom_kind(history: &mut History, kind_name: &str) -> (usize, u128) {
        let cluster = history.world_mut().cluster_mut();
        let names = Arc::make_mut(&mut cluster.names);
        let group = names.intern("example.com");
        let plural = names.intern(&format!("{kind_name}s"));
        let (kind, crd_name) = (
            names.intern(kind_name),
            names.intern(&format!("{kind_name}s.example.com")),
        );
        let versions = alloc::vec![ServedVersion {
            api_version: names.intern("example.com/v1"),
            served: true,
        }];
        let kind_id = Arc::make_mut(&mut cluster.kinds).declare(Kind {
            group,
            kind,
            resource: plural,
            versions,
            scope: Scope::Cluster,
            known_from: KindSource::Objects,
            custom: true,
            default_policy: DefaultPolicy::DeleteDependents,
            graceful: false,
            has_generation: true,
            monitored: true,
        });
        assert!(!cluster.kinds.get(kind_id).is_served());
        let names = &cluster.names;
        let crd_kind = cluster
            .kinds
            .ids()
            .find(|&id| names.text(cluster.kinds.get(id).kind) == "CustomResourceDefinition");
        let crd_kind = crd_kind.expect("a built-in kind");
        let create = |kind: KindId, name: Name, facts: Facts| {
            let api_version = history.world().cluster().kinds.get(kind).preferred_api_version();
            let meta = ObjectMeta {
                name,
                ..ObjectMeta::default()
            };
            let object = Object { kind, meta, facts };
            Action::Client(Box::new(Request {
                target: Target {
                    name: Name::EMPTY,
                    ..Target::object(object.key(), api_version)
                },
                verb: Verb::Create(Box::new(Create::new(object))),
            }))
        };
        let defined_kind = Some(kind_id);
        let actions = [
            create(
                crd_kind,
                crd_name,
                Facts::Crd(CrdFacts {
                    defines: defined_kind,
                }),
            ),
            create(kind_id, kind, Facts::None),
        ];
        for action in &actions {
            history
                .apply(action)
                .expect("client requests are always accepted");
        }
        while let Some(action) = history.world().next(Schedule::Fair) {
            history.apply(&action).expect("the scheduled action is enabled");
        }
        let world = history.world();
        assert!(world.api().objects().any(|object| object.kind == kind_id));
        assert!(
            world
                .informers()
                .get(InformerId {
                    watcher: Watcher::GarbageCollector,
                    kind: kind_id
                })
                .is_some()
        );
        (history.position(), world.digest())
    }

    #[test]
    fn kind_declared_later_is_known_at_every_step_but_served_only_after_its_crd() {
        let mut cluster = Cluster {
            minor: 37,
            ..Cluster::default()
        };
        cluster.kinds = Arc::new(builtin_kinds(Arc::make_mut(&mut cluster.names), 37));
        let mut history = History::new(World::new(Config::default(), cluster, 1));
        history.apply(&sleep(1)).expect("the time is in the future");
        let (widgets_end, widgets_digest) = define_custom_kind(&mut history, "widget");
        history.seek(1).expect("the position exists");
        let (gadgets_end, gadgets_digest) = define_custom_kind(&mut history, "gadget");
        assert_ne!(widgets_digest, gadgets_digest);
        for (branch, end, digest) in [(0, widgets_end, widgets_digest), (1, gadgets_end, gadgets_digest)] {
            history.switch(BranchId(branch), 1).expect("the branch exists");
            let kinds = &history.world().cluster().kinds;
            let custom_kinds = kinds.ids().filter(|&id| kinds.get(id).custom);
            assert_eq!(
                custom_kinds
                    .map(|id| kinds.get(id).is_served())
                    .collect::<Vec<_>>(),
                [false, false]
            );
            history.seek(end).expect("the steps replay");
            assert_eq!(history.world().digest(), digest);
            let kinds = &history.world().cluster().kinds;
            let custom_kinds = kinds.ids().filter(|&id| kinds.get(id).custom);
            assert_eq!(
                custom_kinds
                    .map(|id| kinds.get(id).is_served())
                    .collect::<Vec<_>>(),
                [branch == 0, branch == 1]
            );
        }
    }

    #[test]
    fn removing_a_branch_removes_only_it_and_its_descendants() {
        let mut history = History::new(World::new(Config::default(), Cluster::default(), 1));
        let root = [sleep_from(&mut history, 0, 1), sleep_from(&mut history, 1, 2)];
        let child = [sleep_from(&mut history, 1, 3), sleep_from(&mut history, 2, 4)];
        let nested = sleep_from(&mut history, 2, 5);
        let sibling = sleep_from(&mut history, 1, 6);
        assert_eq!((root, child, nested, sibling), ([0, 0], [1, 1], 2, 3));
        history.switch(BranchId(2), 3).expect("the branch exists");
        assert_eq!(history.len(), 3);
        let removed = history.remove(BranchId(1)).expect("the branch is not the root");
        assert_eq!(removed, [BranchId(1), BranchId(2)]);
        // The current branch was removed, so the history moves to the fork point.
        assert_eq!((history.branch(), history.position()), (BranchId(0), 1));
        assert_eq!(history.branches().len(), 2);
        history
            .switch(BranchId(1), 2)
            .expect("the sibling branch remains");
        assert_eq!(history.len(), 2);
        assert_eq!(history.action(1), Some(&sleep(6)));
        assert_eq!(history.world().now(), Time::from_secs(6));
        // The current branch stays current when it is renumbered.
        assert_eq!(
            [sleep_from(&mut history, 1, 7), sleep_from(&mut history, 1, 8)],
            [2, 3]
        );
        assert_eq!(history.remove(BranchId(1)), Ok(alloc::vec![BranchId(1)]));
        assert_eq!(
            (history.branch(), history.action(1)),
            (BranchId(2), Some(&sleep(8)))
        );
        // Neither the root branch nor an unknown branch can be removed.
        assert_eq!(history.remove(BranchId(0)), Err(HistoryError::NoSuchStep));
        assert_eq!(history.remove(BranchId(9)), Err(HistoryError::NoSuchStep));
    }
}
