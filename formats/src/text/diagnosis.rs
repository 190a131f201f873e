//! Describes the findings, blockers and fixes of a diagnosis.

use super::Lang;
use super::part::{join, object_part};
use crate::wire::condition;
use kubeloupe_core::analyse::diagnosis::{Blocker, Edit, Finding, Link, Outcome, Problem, ReferenceFault};
use kubeloupe_core::analyse::internal::Reason;
use kubeloupe_core::apiserver::{Cause, CauseReason, Cluster};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{GroupError, Name};

/// The display name of an outcome.
pub fn outcome(outcome: Outcome, lang: Lang) -> &'static str {
    match outcome {
        Outcome::Stuck => tr!(lang, finding_outcome_stuck),
        Outcome::WillBeDeleted => tr!(lang, finding_outcome_will_be_deleted),
        Outcome::Slow => tr!(lang, finding_outcome_slow),
        Outcome::Uncollectable => tr!(lang, finding_outcome_uncollectable),
        Outcome::LosesReference => tr!(lang, finding_outcome_loses_reference),
        Outcome::Stays => tr!(lang, finding_outcome_stays),
        Outcome::CannotVerify => tr!(lang, finding_outcome_cannot_verify),
    }
}

/// Describes a finding's problem in one sentence, without naming the object.
pub fn problem(finding: &Finding, cluster: &Cluster, lang: Lang) -> String {
    let related_objects = identity_list(&finding.others, cluster, lang);
    match &finding.problem {
        Problem::Terminating => {
            let blockers: Vec<String> = finding
                .chain
                .iter()
                .filter(|link| link.depth == 0)
                .map(|link| link_text(link, cluster, lang))
                .collect();
            let blockers = join_truncated(&blockers, lang.semicolon(), lang);
            if finding.others.is_empty() {
                tr!(lang, finding_problem_terminating, blockers = blockers)
            } else {
                tr!(
                    lang,
                    finding_problem_terminating_owner_gone,
                    blockers = blockers,
                    owner = related_objects
                )
            }
        }
        // `Follows`: the object is deleted in a cascade, for example after its owner, namespace or CRD.
        Problem::Follows(Reason::NamespaceDeleted) => tr!(lang, finding_problem_namespace_deleted).to_owned(),
        Problem::Follows(Reason::DefinitionDeleted) => tr!(lang, finding_problem_crd_deleted).to_owned(),
        Problem::Follows(Reason::ServiceRemoved) if finding.rule.is_reconciler_rule() => {
            tr!(lang, finding_problem_deleted_by_controller).to_owned()
        }
        Problem::Follows(Reason::ServiceRemoved) => tr!(lang, finding_problem_service_deleted).to_owned(),
        Problem::Follows(Reason::OwnerWaits) => {
            tr!(
                lang,
                finding_problem_owner_deleted_in_foreground,
                owner = related_objects
            )
        }
        Problem::Follows(Reason::Evicted) => {
            tr!(lang, finding_problem_node_not_ready, node = related_objects)
        }
        Problem::Follows(Reason::Deadlock) => tr!(lang, finding_problem_rollout_stalled).to_owned(),
        Problem::Follows(_) => tr!(lang, finding_problem_owner_deleted, owner = related_objects),
        Problem::Reference { reference, fault } => {
            let names = &cluster.names;
            let referenced_owner = format!("{} {}", names.text(reference.kind), names.text(reference.name));
            let kind = kind_text(cluster, reference.api_version, reference.kind);

            let fault = if finding.outcome == Outcome::CannotVerify {
                ReferenceFault::NotInDump
            } else {
                *fault
            };
            fault_text(fault, &referenced_owner, &related_objects, &kind, lang)
        }
        Problem::TwoControllers => tr!(lang, finding_problem_two_controllers).to_owned(),
        Problem::UidNamedTwice(reference) => {
            let names = &cluster.names;
            let referenced_owner = format!("{} {}", names.text(reference.kind), names.text(reference.name));
            tr!(
                lang,
                finding_problem_duplicate_reference_uid,
                owner = referenced_owner
            )
        }
        Problem::SharedUid => tr!(lang, finding_problem_shared_uid, objects = related_objects),
        // An ownership cycle. It is `blocking` if every object in it blocks the deletion of its owner.
        Problem::Circle { blocking } => {
            let owns_itself = finding.others.is_empty();
            match (owns_itself, blocking) {
                (true, _) => tr!(lang, finding_problem_owns_itself).to_owned(),
                (false, false) => tr!(lang, finding_problem_cycle, objects = related_objects),
                (false, true) => tr!(lang, finding_problem_blocking_cycle, objects = related_objects),
            }
        }
    }
}

/// Describes what is wrong with an owner reference. `related_objects` names the objects that the reference partly
/// matches, if any.
fn fault_text(fault: ReferenceFault, owner: &str, related_objects: &str, kind: &str, lang: Lang) -> String {
    match (fault, !related_objects.is_empty()) {
        (ReferenceFault::OtherNamespace, _) => tr!(
            lang,
            finding_fault_other_namespace,
            owner = owner,
            actual = related_objects
        ),
        (ReferenceFault::NamespacedOwner, true) => tr!(
            lang,
            finding_fault_namespaced_owner_found,
            owner = owner,
            actual = related_objects
        ),
        (ReferenceFault::NamespacedOwner, false) => tr!(lang, finding_fault_namespaced_owner, owner = owner),
        (ReferenceFault::WrongKind, _) => tr!(
            lang,
            finding_fault_wrong_kind,
            actual = related_objects,
            kind = kind
        ),
        (ReferenceFault::WrongName, _) => tr!(
            lang,
            finding_fault_wrong_name,
            owner = owner,
            actual = related_objects
        ),
        (ReferenceFault::WrongApiVersion, _) => tr!(
            lang,
            finding_fault_wrong_api_version,
            actual = related_objects,
            kind = kind
        ),
        (ReferenceFault::Recreated, _) => tr!(
            lang,
            finding_fault_recreated,
            owner = owner,
            actual = related_objects
        ),
        (ReferenceFault::WrongUid, _) => tr!(
            lang,
            finding_fault_wrong_uid,
            owner = owner,
            actual = related_objects
        ),
        (ReferenceFault::NoUid, _) => tr!(lang, finding_fault_no_uid, owner = owner),
        (ReferenceFault::UnknownKind, _) => tr!(lang, finding_fault_unknown_kind, owner = owner, kind = kind),
        (ReferenceFault::Absent, _) => tr!(lang, finding_fault_absent, owner = owner),
        (ReferenceFault::NotInDump, _) => tr!(lang, finding_fault_not_in_dump, owner = owner, kind = kind),
    }
}

/// Describes one entry in a finding's chain of blockers: what the entry's object waits for.
pub(crate) fn link_text(link: &Link, cluster: &Cluster, lang: Lang) -> String {
    let names = &cluster.names;
    match &link.blocker {
        // `link.of` is the object that waits. A claim or a volume waits for the object that uses it, not for a dependent.
        Blocker::Dependent(dependent)
            if matches!(
                (names.text(link.of.kind), names.text(dependent.kind)),
                ("PersistentVolumeClaim", "Pod") | ("PersistentVolume", "PersistentVolumeClaim")
            ) =>
        {
            tr!(
                lang,
                finding_blocker_used_by,
                object = object_part(names, *dependent).text()
            )
        }
        other => finding_blocker_text(other, cluster, lang),
    }
}

/// Describes what blocks a deletion.
pub(crate) fn finding_blocker_text(blocker: &Blocker, cluster: &Cluster, lang: Lang) -> String {
    let names = &cluster.names;
    let name_of = |identity: &Identity| join(&[object_part(names, *identity)]);
    match blocker {
        Blocker::Finalizer(finalizer) => {
            tr!(lang, verdict_waits_finalizer, finalizer = names.text(*finalizer))
        }
        Blocker::Dependent(dependent) => tr!(lang, finding_blocker_dependent, object = name_of(dependent)),
        Blocker::UnmappedKind {
            dependent,
            api_version,
            kind,
        } => tr!(
            lang,
            finding_blocker_unmapped_kind,
            object = name_of(dependent),
            kind = kind_text(cluster, *api_version, *kind)
        ),
        Blocker::ScopeMismatch(dependent) => {
            tr!(lang, finding_blocker_scope_mismatch, object = name_of(dependent))
        }
        Blocker::Deadlock(cycle) => {
            let cycle: Vec<String> = cycle.iter().map(name_of).collect();
            tr!(lang, finding_blocker_deadlock, objects = cycle.join(lang.comma()))
        }
        // The API server rejects the patch that would orphan the dependent.
        Blocker::Refusal { dependent, causes } => {
            let causes: Vec<&str> = causes.iter().map(|cause| cause_text(cause, lang)).collect();
            tr!(
                lang,
                finding_blocker_orphaning_rejected,
                object = name_of(dependent),
                reason = causes.join(lang.comma())
            )
        }
        // A custom resource of the CRD that is being deleted.
        Blocker::Instance(instance) => tr!(lang, finding_blocker_custom_resource, object = name_of(instance)),
        // An object in the namespace that is being deleted. With `after_pods`, it is deleted only once the pods are gone.
        Blocker::Content {
            object,
            after_pods: false,
        } => name_of(object),
        Blocker::Content {
            object,
            after_pods: true,
        } => tr!(lang, finding_blocker_content_after_pods, object = name_of(object)),
        Blocker::Discovery(failure) => {
            let group_version = names.text(failure.group_version);
            let error = match failure.error {
                GroupError::Unavailable => tr!(lang, finding_discovery_unavailable),
                GroupError::Stale => tr!(lang, finding_discovery_stale),
                GroupError::Other(error) => names.text(error),
            };
            tr!(
                lang,
                finding_blocker_discovery,
                group = group_version,
                error = error
            )
        }
        Blocker::WholeDiscovery(error) => {
            tr!(
                lang,
                finding_blocker_discovery_of_all_groups,
                error = names.text(*error)
            )
        }
        Blocker::Condition(condition) => {
            let message = condition::message(names, "", condition);
            tr!(
                lang,
                finding_blocker_condition,
                condition = names.text(condition.kind),
                message = message
            )
        }
        Blocker::SpecFinalizer(finalizer) => tr!(
            lang,
            finding_blocker_spec_finalizer,
            finalizer = names.text(*finalizer)
        ),
        Blocker::Grace { node } => tr!(lang, finding_blocker_grace_period, node = names.text(*node)),
        Blocker::SilentNode(node) => tr!(lang, verdict_waits_unreachable_node, node = names.text(*node)),
        Blocker::Unconfirmed(node) => tr!(
            lang,
            finding_blocker_termination_unconfirmed,
            node = names.text(*node)
        ),
        Blocker::NoNode => tr!(lang, verdict_waits_no_node).to_owned(),
        Blocker::NoKubelet => tr!(lang, finding_blocker_no_kubelet).to_owned(),
        Blocker::Controller(Name::KUBERNETES) => tr!(lang, finding_blocker_namespace_controller).to_owned(),
        Blocker::Controller(finalizer) => tr!(
            lang,
            finding_blocker_controller,
            finalizer = names.text(*finalizer)
        ),
        Blocker::Nothing => tr!(lang, finding_blocker_next_update).to_owned(),
    }
}

fn cause_text(cause: &Cause, lang: Lang) -> &'static str {
    match cause.reason {
        CauseReason::FieldValueRequired => tr!(lang, finding_cause_required),
        CauseReason::FieldValueInvalid => tr!(lang, finding_cause_invalid),
        CauseReason::FieldValueNotSupported => tr!(lang, finding_cause_not_supported),
        CauseReason::FieldValueForbidden => tr!(lang, finding_cause_forbidden),
        CauseReason::NamespaceTerminating => tr!(lang, finding_cause_namespace_terminating),
    }
}

/// Instructions for an edit that has no kubectl command.
pub(crate) fn edit_without_command(edit: &Edit, lang: Lang) -> Option<&'static str> {
    match edit {
        Edit::RepairWholeDiscovery => Some(tr!(lang, advice_fix_discovery)),
        Edit::Recreate(_) => Some(tr!(lang, advice_cause_overwritten_uids)),
        _ => None,
    }
}

fn kind_text(cluster: &Cluster, api_version: Name, kind: Name) -> String {
    match api_version {
        Name::EMPTY => cluster.names.text(kind).to_owned(),
        _ => format!("{} {}", cluster.names.text(api_version), cluster.names.text(kind)),
    }
}

fn identity_list(identities: &[Identity], cluster: &Cluster, lang: Lang) -> String {
    let texts: Vec<String> = identities
        .iter()
        .map(|identity| crate::wire::reference::identity_display_name(cluster, identity))
        .collect();
    join_truncated(&texts, lang.comma(), lang)
}

/// Lists the first three items and counts the rest.
fn join_truncated(texts: &[String], separator: &str, lang: Lang) -> String {
    const MAX_NAMED: usize = 3;
    let listed_items = texts[..texts.len().min(MAX_NAMED)].join(separator);
    match texts.len().saturating_sub(MAX_NAMED) {
        0 => listed_items,
        omitted_count => tr!(
            lang,
            common_and_more,
            names = listed_items,
            count = omitted_count.to_string()
        ),
    }
}
