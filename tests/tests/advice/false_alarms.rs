//! Healthy, partial and anonymized dumps get no false alarm and no mutating command.

use super::*;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::ObjectOutcome;
use kubeloupe_formats::dump::Note;

#[test]
fn one_object_in_two_api_groups_is_not_reported() {
    for name in [
        "74-one-object-in-two-api-groups.yaml",
        "event-in-two-groups.json",
        "namespace-and-project.json",
    ] {
        assert_eq!(diagnose_input(name).report.findings, [], "{name}");
    }
    let project = object(
        "project.openshift.io/v1 Project a",
        [json!({"metadata": {"uid": "Namespace--a"}})],
    );
    let dependent = object("v1 ConfigMap a/c", [owned_by(&project)]);
    assert_eq!(
        diagnose([project, object("v1 Namespace a", []), dependent])
            .report
            .findings,
        []
    );
}

#[test]
fn uid_shared_by_all_objects_is_reported_once_and_causes_no_finding() {
    let dump = read_dump("diagnosis/inputs/75-uids-blanked-before-sharing.yaml");
    assert_eq!(diagnose_dump(&dump, None).report.findings, []);
    assert_eq!(
        dump.notes()
            .iter()
            .filter(|note| matches!(note, Note::SharedUid(_)))
            .count(),
        1
    );

    let object_with_shared_uid = |id, fields| object(id, [fields, json!({"metadata": {"uid": "hidden"}})]);
    let owner = object_with_shared_uid("v1 ConfigMap a/owner", deleted_ago(600, &["example.com/a"]));
    let orphan = object_with_shared_uid(
        "v1 ConfigMap a/orphan",
        owned_by(&object_with_shared_uid("v1 ConfigMap a/renamed", json!({}))),
    );
    let report = diagnose([
        object_with_shared_uid("v1 Secret a/s", owned_by(&owner)),
        owner,
        orphan,
    ]);
    assert_eq!(
        (outcomes(&report), mutating_commands(&report).len()),
        (vec!["stuck", "cannot verify"], 0)
    );
}

#[test]
fn a_missing_owner_cannot_be_verified_if_the_dump_does_not_show_whether_its_kind_is_served() {
    for name in [
        "../../forecasts/80-kind-not-dumped-is-called-not-served.yaml",
        "owner-kind-not-dumped.json",
        "one-other-definition.json",
        "aggregated-owner.json",
    ] {
        let report = diagnose_input(name);
        assert_eq!(
            (outcomes(&report), mutating_commands(&report).len()),
            (vec!["cannot verify"], 0),
            "{name}"
        );
        assert!(!report.to_json().contains("not served"), "{name}");
    }
}

#[test]
fn recorded_deletions_in_progress_are_not_stuck() {
    assert_eq!(
        diagnose_dump(&read_dump("dumps/stuck-states/healthy.json.gz"), None)
            .report
            .findings,
        []
    );
    for seconds in [1, 8, 33] {
        let report = diagnose_dump(
            &read_dump(&format!("dumps/stuck-states/mid-deletion-{seconds}s.json.gz")),
            None,
        );
        // `deleting` is the number of terminating objects.
        assert!(
            report.report.deleting > 0
                && !outcomes(&report).contains(&"stuck")
                && mutating_commands(&report).is_empty(),
            "{seconds}"
        );
    }
}

#[test]
fn finalizer_counts_as_stuck_after_30_seconds() {
    for (seconds, outcome, command_count) in [(8, "slow", 0), (29, "slow", 0), (30, "stuck", 1)] {
        let report = diagnose([
            object("v1 Namespace a", [deleted_ago(60, &[])]),
            object("v1 ConfigMap a/c", [deleted_ago(seconds, &["example.com/a"])]),
        ]);
        assert_eq!(
            (outcomes(&report), mutating_commands(&report).len()),
            (vec![outcome; 2], command_count)
        );
    }
}

#[test]
fn a_stale_lease_does_not_make_a_deletion_look_recent() {
    let report = diagnose([object(
        "v1 ConfigMap a/c",
        [deleted_ago(-3600, &["example.com/a"])],
    )]);
    assert_eq!(outcomes(&report), ["stuck"]);
    assert_contains(&report.causes[0].evidence[0], "--now");
}

#[test]
fn an_old_deletion_without_a_visible_blocker_is_reported_as_unexplained() {
    assert_eq!(
        cause_ids(&diagnose([object(
            "v1 ConfigMap a/c",
            [deleted_ago(3600, &["foregroundDeletion"])]
        )])),
        ["unexplained"]
    );
}

#[test]
fn an_unused_claim_does_not_block_its_namespace() {
    let pod = object("v1 Pod a/p", [running_pod_fields("n", "other")]);
    let dump = build_dump(
        claim_and_volume("c", "Retain", json!({}))
            .into_iter()
            .chain([pod]),
    );
    let forecast = dump.forecast(&[dump.resolve_target("ns/a", None).unwrap()], Cascade::Background);
    // A verdict is the predicted outcome for one object.
    assert_eq!(
        forecast
            .verdicts
            .iter()
            .filter(|verdict| verdict.fate == ObjectOutcome::Deleted)
            .count(),
        3
    );
}

#[test]
fn an_owner_missing_from_the_dump_leads_to_no_command_that_deletes_pods() {
    let missing_owner = owned_by(&object("v1 ConfigMap a/filtered", []));
    let pods = [
        object("v1 Pod a/user", [running_pod_fields("n0", "c")]),
        object(
            "v1 Pod a/lost",
            [running_pod_fields("n1", "none"), missing_owner.clone()],
        ),
    ];
    let other_objects = [
        object("v1 ConfigMap a/other", []),
        node("n0", "True", "z"),
        node("n1", "Unknown", "z"),
    ];
    let report = diagnose(
        claim_and_volume("c", "Delete", missing_owner)
            .into_iter()
            .chain(pods)
            .chain(other_objects),
    );
    assert!(cause_ids(&report).contains(&"claim-in-use") && cause_ids(&report).contains(&"node-down"));
    assert_eq!(mutating_commands(&report), [""; 0]);
}
