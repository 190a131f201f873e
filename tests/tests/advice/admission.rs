//! Deletions that an admission policy or a reserved device blocks.

use super::*;

const POLICY: &str = "190-policy-blocked-deletion-is-called-normal.yaml";
const DEVICE: &str = "191-device-claim-in-use-is-blamed-on-its-controller.yaml";

#[test]
fn policy_that_matches_an_overdue_delete_is_the_cause() {
    let report = diagnose_input(POLICY);
    assert_eq!(
        (cause_ids(&report), outcomes(&report)),
        (vec!["admission-policy"], vec!["stuck"])
    );
    let cause = &report.causes[0];
    assert_contains(&cause.what, "keep-claims probably refuses");
    assert_contains(
        &cause.evidence[0],
        "matches DELETE of PersistentVolumeClaim attic/data-trunk-0",
    );
    assert_contains(&cause.steps[1].warnings.concat(), "DATA LOSS");
    assert_eq!(
        cause.steps[1].effects.as_ref().unwrap().frees,
        ["StatefulSet attic/trunk"]
    );
    assert!(mutating_commands(&report).is_empty());
}

#[test]
fn binding_whose_policy_was_not_read_is_reported() {
    let report = diagnose_input_with(
        POLICY,
        "kind: ValidatingAdmissionPolicy\n",
        "kind: MutatingAdmissionPolicy\n",
    );
    assert_eq!(cause_ids(&report), ["admission-policy"]);
    assert_contains(
        &report.causes[0].evidence[0],
        "does not include that ValidatingAdmissionPolicy",
    );
}

#[test]
fn policy_that_cannot_refuse_the_delete_is_not_blamed() {
    for (old, new) in [
        ("- Deny", "- Warn"),
        ("- DELETE", "- CREATE"),
        ("policyName: keep-claims", "policyName: absent"),
        (
            "app: trunk\n      example.com/keep",
            "app: trunk\n      example.com/other",
        ),
    ] {
        assert_eq!(
            cause_ids(&diagnose_input_with(POLICY, old, new)),
            ["in-progress"],
            "{new}"
        );
    }
}

#[test]
fn recent_deletion_is_not_blamed_on_a_policy() {
    let causes = |age_s| {
        let owner = object(
            "v1 ConfigMap a/owner",
            [deleted_ago(age_s, &["foregroundDeletion"])],
        );
        let spec = json!({"spec": {"policyName": "keep", "validationActions": ["Deny"]}});
        let binding = object(
            "admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding keep",
            [spec],
        );
        diagnose([
            object("v1 Secret a/dependent", [owned_by(&owner)]),
            owner,
            binding,
        ])
        .causes[0]
            .id
    };
    assert_eq!([causes(2), causes(60)], ["in-progress", "admission-policy"]);
}

#[test]
fn other_causes_name_the_policy_that_matches_the_pending_request() {
    let spec = json!({"spec": {"policyName": "keep", "validationActions": ["Deny"]}});
    let binding = object(
        "admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding keep",
        [spec],
    );
    let report = diagnose([
        object("v1 ConfigMap a/old", [deleted_ago(600, &["orphan"])]),
        binding.clone(),
    ]);
    assert_eq!(cause_ids(&report), ["unexplained"]);
    assert_contains(
        &report.causes[0].evidence.concat(),
        "may match UPDATE of ConfigMap a/old",
    );

    let dependent = object("v1 Secret a/left", [owned_by(&object("v1 ConfigMap a/gone", []))]);
    let report = diagnose([dependent, object("v1 ConfigMap a/other", []), binding]);
    assert_eq!(cause_ids(&report), ["owner-absent"]);
    assert_contains(
        &report.causes[0].evidence.concat(),
        "may match DELETE of Secret a/left",
    );
}

#[test]
fn reserved_resource_claim_names_its_pod() {
    let report = diagnose_input(DEVICE);
    assert_eq!(cause_ids(&report), ["claim-in-use"]);
    let cause = &report.causes[0];
    assert_contains(
        &cause.what,
        "Pod lathe/turner-54675dd949-jxxv6 still uses ResourceClaim",
    );
    assert_contains(&cause.evidence[0], "status.reservedFor");
    assert_eq!(
        mutating_commands(&report),
        ["kubectl delete pods/turner-54675dd949-jxxv6 -n lathe --cascade=background --wait=false"]
    );
}

#[test]
fn resource_claim_keeps_its_finalizer_for_a_pod_outside_the_input() {
    let reservation = json!({"status": {"reservedFor": [{"resource": "pods", "name": "user", "uid": "1"}]}});
    let deletion = deleted_ago(600, &["resource.kubernetes.io/delete-protection"]);
    let report = diagnose([object(
        "resource.k8s.io/v1 ResourceClaim a/card",
        [deletion, reservation],
    )]);
    assert_eq!(cause_ids(&report), ["claim-users-unknown"]);
    assert!(mutating_commands(&report).is_empty());
}
