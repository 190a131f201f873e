//! A partial dump hides neither data loss nor a blocked deletion.

use super::*;

/// Diagnoses one object without a Lease, so that the current time is unknown.
fn diagnose_at_unknown_time(object: &Value) -> FullReport {
    diagnose_dump(&load_dump(object.to_string().as_bytes()), None)
}

/// A terminating pod whose 30-second grace period ended `seconds_since_end` seconds ago. A negative value means that
/// the grace period has not ended yet.
fn terminating_pod(seconds_since_end: i64) -> Value {
    object(
        "v1 Pod a/p",
        [
            running_pod_fields("n", "c"),
            deleted_ago(seconds_since_end, &[]),
            json!({"metadata": {"deletionGracePeriodSeconds": 30}}),
        ],
    )
}

#[test]
fn deleting_a_claim_is_data_loss_even_while_a_pod_may_block_the_deletion() {
    for pod in [
        None,
        Some(object("v1 Pod a/backup", [running_pod_fields("n", "c")])),
    ] {
        let owner = object(
            "example.com/v1 Database a/db",
            [deleted_ago(600, &["example.com/a"])],
        );
        let report = diagnose(
            claim_and_volume("c", "Delete", owned_by(&owner))
                .into_iter()
                .chain([owner])
                .chain(pod),
        );
        assert_eq!(
            report.causes[0].steps[2].effects.as_ref().unwrap().data_loss,
            ["PersistentVolume c"]
        );
    }
}

#[test]
fn a_claim_that_will_be_garbage_collected_has_a_warning() {
    let missing_owner = owned_by(&object("v1 Pod a/gone", []));
    let report = diagnose(
        claim_and_volume("c", "Delete", missing_owner)
            .into_iter()
            .chain([object("v1 Pod a/p", [running_pod_fields("n", "other")])]),
    );
    assert_eq!(cause_ids(&report), ["owner-absent"]);
    assert_contains(
        &report.causes[0].steps[0].warnings[0],
        "destroys the data in PersistentVolume c",
    );
}

#[test]
fn a_mounted_claim_that_was_not_dumped_is_at_risk_when_its_namespace_is_deleted() {
    let report = diagnose([
        object("v1 Namespace a", [deleted_ago(700, &[])]),
        terminating_pod(600),
    ]);
    assert_eq!(
        report.causes[0].steps[2].effects.as_ref().unwrap().data_loss,
        ["PersistentVolumeClaim a/c"]
    );
}

#[test]
fn a_deletion_is_reported_as_slow_if_the_current_time_is_unknown() {
    let [claim, _] = claim_and_volume("c", "Delete", deleted_ago(0, &[]));
    for object in [terminating_pod(0), claim] {
        let report = diagnose_at_unknown_time(&object);
        assert_eq!(outcomes(&report), ["slow"]);
        assert_contains(&report.summary[1], "--now");
        assert!(!report.summary[0].contains("none is blocked"));
    }
}

#[test]
fn a_stale_lease_alone_leads_to_no_forced_deletion_during_the_grace_period() {
    let lease = object(
        "coordination.k8s.io/v1 Lease kube-node-lease/n",
        [json!({"spec": {"renewTime": timestamp_ago(90)}})],
    );
    let report = diagnose([node("n", "True", "z"), lease, terminating_pod(-20)]);
    assert_eq!(
        (cause_ids(&report), mutating_commands(&report).len()),
        (vec!["node-down"], 0)
    );
}

#[test]
fn a_pod_long_blocked_by_the_job_finalizer_is_stuck_and_an_openshift_project_gets_no_mutating_command() {
    let pod = object(
        "v1 Pod a/p",
        [
            deleted_ago(7200, &["batch.kubernetes.io/job-tracking"]),
            json!({"status": {"phase": "Succeeded"}}),
        ],
    );
    let report = diagnose([
        pod,
        object("project.openshift.io/v1 Project b", [deleted_ago(7200, &[])]),
    ]);
    assert_eq!(
        (
            cause_ids(&report),
            outcomes(&report),
            mutating_commands(&report).len()
        ),
        (vec!["finalizer", "unexplained"], vec!["stuck"; 2], 1)
    );
}
