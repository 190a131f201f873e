//! The stable ids and symbols that diagnosis reports use for the enums of `kubeloupe_core`.

use kubeloupe_core::analyse::diagnosis::{Blocker, Edit, FixGoal, Outcome, Problem, ReferenceFault};
use kubeloupe_core::analyse::internal::Reason;

/// The id of a problem. An id never changes its meaning.
pub(super) fn problem_id(problem: &Problem) -> &'static str {
    match problem {
        Problem::Terminating => "terminating",
        // `Follows`: the object is deleted in a cascade, for example from its namespace.
        Problem::Follows(Reason::NamespaceDeleted) => "follows-namespace",
        Problem::Follows(Reason::DefinitionDeleted) => "follows-definition",
        Problem::Follows(Reason::ServiceRemoved) => "follows-service",
        Problem::Follows(Reason::Evicted) => "pod-on-failed-node",
        Problem::Follows(Reason::Refused) => "eviction-refused",
        Problem::Follows(Reason::Deadlock) => "rollout-stalled",
        Problem::Follows(_) => "follows-owner",
        Problem::Reference { fault, .. } => fault_id(*fault),
        Problem::TwoControllers => "two-controllers",
        Problem::UidNamedTwice(_) => "uid-named-twice",
        Problem::SharedUid => "shared-uid",
        // The object is part of an ownership cycle.
        Problem::Circle { blocking: false } => "circle",
        Problem::Circle { blocking: true } => "blocking-circle",
    }
}

fn fault_id(fault: ReferenceFault) -> &'static str {
    match fault {
        ReferenceFault::OtherNamespace => "owner-in-other-namespace",
        ReferenceFault::NamespacedOwner => "namespaced-owner",
        ReferenceFault::WrongKind => "owner-kind-wrong",
        ReferenceFault::WrongName => "owner-name-wrong",
        ReferenceFault::WrongApiVersion => "owner-api-version-wrong",
        ReferenceFault::Recreated => "owner-recreated",
        ReferenceFault::WrongUid => "owner-uid-wrong",
        ReferenceFault::NoUid => "owner-without-uid",
        ReferenceFault::UnknownKind => "owner-kind-unknown",
        ReferenceFault::Absent => "owner-absent",
        ReferenceFault::NotInDump => "owner-not-in-dump",
    }
}

pub(super) fn outcome_id(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Stuck => "stuck",
        Outcome::WillBeDeleted => "will be deleted",
        Outcome::Slow => "slow",
        Outcome::Uncollectable => "uncollectable",
        Outcome::LosesReference => "loses reference",
        Outcome::Stays => "stays",
        Outcome::CannotVerify => "cannot verify",
    }
}

/// The symbol for an outcome. Symbols differ in shape, so that they work without colour.
pub(super) fn outcome_symbol(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Stuck => "■",
        Outcome::WillBeDeleted => "✕",
        Outcome::Slow => "◐",
        Outcome::Uncollectable => "▲",
        Outcome::LosesReference => "◆",
        Outcome::Stays => "●",
        Outcome::CannotVerify => "?",
    }
}

pub(super) fn blocker_id(blocker: &Blocker) -> &'static str {
    match blocker {
        Blocker::Finalizer(_) => "finalizer",
        Blocker::Dependent(_) => "dependent",
        Blocker::UnmappedKind { .. } => "unmapped-kind",
        Blocker::ScopeMismatch(_) => "scope-mismatch",
        Blocker::Deadlock(_) => "deadlock",
        Blocker::Refusal { .. } => "refusal",
        Blocker::Instance(_) => "instance",
        Blocker::Content { .. } => "content",
        Blocker::Discovery(_) | Blocker::WholeDiscovery(_) => "discovery",
        Blocker::Condition(_) => "condition",
        Blocker::SpecFinalizer(_) => "spec-finalizer",
        Blocker::Grace { .. } => "grace",
        Blocker::SilentNode(_) => "silent-node",
        Blocker::Unconfirmed(_) => "unconfirmed",
        Blocker::NoNode => "no-node",
        Blocker::NoKubelet => "no-kubelet",
        Blocker::Controller(_) => "controller",
        Blocker::Nothing => "nothing",
    }
}

pub(super) fn fix_goal_id(goal: FixGoal) -> &'static str {
    match goal {
        FixGoal::Frees => "frees",
        FixGoal::Keeps => "keeps",
        FixGoal::Repairs => "repairs",
    }
}

pub(super) fn edit_id(edit: &Edit) -> &'static str {
    match edit {
        Edit::RemoveFinalizers { .. } => "remove-finalizers",
        Edit::References { .. } => "change-references",
        Edit::Finalize { .. } => "finalize",
        Edit::Delete { .. } => "delete",
        Edit::Recreate(_) => "recreate",
        Edit::RepairDiscovery(_) | Edit::RepairWholeDiscovery => "repair-discovery",
    }
}
