//! Finds the admission policies that may refuse a request. Their CEL expressions are not evaluated, so a match counts as
//! an obstacle only if the snapshot also shows that the request has not succeeded.

use super::obstacles::{Obstacle, ObstacleKind, deletion_age};
use super::view::{SnapshotView, array_items, str_or_empty};
use super::webhooks::{ADMISSION_GROUP, selectors_match};
use kubeloupe_core::Set;
use kubeloupe_core::apiserver::internal::FailingRequest;
use kubeloupe_core::controllers::internal::{GroupKind, rule_matches};
use kubeloupe_core::object::{Duration, Name, Object};
use serde_json::Value;
use std::sync::Arc;

const POLICY: GroupKind = (ADMISSION_GROUP, "ValidatingAdmissionPolicy");
const BINDING: GroupKind = (ADMISSION_GROUP, "ValidatingAdmissionPolicyBinding");

/// How long the garbage collector may take to delete the dependents of an owner that is deleted in the foreground.
const COLLECTOR_TIMEOUT: Duration = Duration::from_secs(30);

/// A ValidatingAdmissionPolicyBinding with the `Deny` action.
#[derive(Clone, Debug)]
pub(crate) struct DenyBinding {
    pub(crate) binding: Arc<Object>,
    pub(crate) policy_name: String,
    /// `false` if the snapshot lacks the policy, whose constraints are then assumed to match.
    pub(crate) has_policy: bool,
    /// The policy's `matchConstraints` and the binding's `matchResources`.
    matchers: [Value; 2],
}

impl DenyBinding {
    pub(crate) fn matches(&self, view: &SnapshotView<'_>, operation: &str, object: &Object) -> bool {
        let matches_request = |rule: &Value| {
            let names = array_items(&rule["resourceNames"]);
            rule_matches(view.cluster, rule, operation, object.kind)
                && (names.is_empty() || names.iter().any(|name| name == view.text(object.meta.name)))
        };
        self.matchers.iter().all(|matcher| {
            let rules = array_items(&matcher["resourceRules"]);
            (rules.is_empty() || rules.iter().any(matches_request))
                && !array_items(&matcher["excludeResourceRules"])
                    .iter()
                    .any(matches_request)
                && selectors_match(view, matcher, object)
        })
    }
}

pub(crate) fn deny_bindings(view: &SnapshotView<'_>) -> Vec<DenyBinding> {
    let policy_kind = view.cluster.kind_named(POLICY);
    let has_all_policies = view.list(POLICY).next().is_some()
        || policy_kind.is_some_and(|kind| view.listed_kinds.contains(&kind));
    let bindings = view.list(BINDING).filter_map(|binding| {
        let spec = &view.fields(binding)["spec"];
        let policy_name = str_or_empty(&spec["policyName"]);
        let policy = view.get_by_name(POLICY, "", policy_name);
        let policy_fields = policy.map(|policy| view.fields(policy)).unwrap_or_default();
        let denies = array_items(&spec["validationActions"])
            .iter()
            .any(|action| action == "Deny");
        // The API server ignores a binding whose policy does not exist.
        (denies && (policy.is_some() || !has_all_policies)).then(|| DenyBinding {
            binding: binding.clone(),
            policy_name: policy_name.to_owned(),
            has_policy: policy.is_some(),
            matchers: [
                policy_fields["spec"]["matchConstraints"].clone(),
                spec["matchResources"].clone(),
            ],
        })
    });
    bindings.collect()
}

/// The bindings that match the DELETE of a dependent that is not terminating, although all its owners wait for it.
pub(super) fn find_policy_obstacles(view: &SnapshotView<'_>) -> Vec<Obstacle> {
    let bindings = deny_bindings(view);
    if bindings.is_empty() {
        return Vec::new();
    }
    // Without a Lease, the time of the snapshot is an estimate, and any deletion may be older than it seems.
    let has_clock = view.list(("coordination.k8s.io", "Lease")).next().is_some();
    let waiting_owners = view.objects().filter(|owner| {
        owner.meta.is_deleting()
            && owner.meta.has_finalizer(Name::FOREGROUND_DELETION)
            && (!has_clock || deletion_age(owner) >= COLLECTOR_TIMEOUT)
    });
    let waiting_uids: Set<Name> = waiting_owners.map(|owner| owner.meta.uid).collect();
    let overdue_dependents = view.objects().filter(|object| {
        let references = &object.meta.owner_references;
        !object.meta.is_deleting()
            && !references.is_empty()
            && references
                .iter()
                .all(|reference| waiting_uids.contains(&reference.uid))
    });
    let overdue_dependents: Vec<_> = overdue_dependents.collect();
    let obstacles = bindings.into_iter().map(|binding| {
        let matched = overdue_dependents
            .iter()
            .filter(|object| binding.matches(view, "DELETE", object));
        Obstacle {
            blocked_requests: matched
                .map(|&object| (object.clone(), FailingRequest::Delete))
                .collect(),
            kind: ObstacleKind::Policy(binding),
        }
    });
    obstacles
        .filter(|obstacle| !obstacle.blocked_requests.is_empty())
        .collect()
}
