//! Blocked deletions are traced to their causes.
//!
//! The `steps` of a cause are its advice: a read-only confirmation first, then any steps that fix or bypass the cause.
//! The `what` field of a cause or a finding is its description.

use super::*;

#[test]
fn a_mounted_claim_keeps_its_protection_finalizer() {
    let report = diagnose_input("claim-in-use.json");
    assert_eq!(
        report.causes[0].what,
        "Pod shop/db-0 still uses PersistentVolumeClaim shop/data."
    );
    assert_eq!(
        mutating_commands(&report),
        ["kubectl delete pods/db-0 -n shop --cascade=background --wait=false"]
    );
    assert_contains(&report.causes[0].steps[1].warnings[0], "POSSIBLE DATA LOSS");
    assert_eq!(
        report.report.findings[0].fixes[0].fix.edits[0].command,
        *mutating_commands(&report)[0]
    );
}

#[test]
fn a_finished_pod_blocks_claim_deletion_and_data_loss_follows_the_reclaim_policy() {
    for (reclaim_policy, lost_volumes) in [("Delete", &["PersistentVolume c"][..]), ("Retain", &[])] {
        let pod = object(
            "v1 Pod a/p",
            [
                running_pod_fields("n", "c"),
                json!({"status": {"phase": "Succeeded"}}),
            ],
        );
        let report = diagnose(
            claim_and_volume("c", reclaim_policy, deleted_ago(600, &[]))
                .into_iter()
                .chain([pod]),
        );
        assert_eq!(
            report.causes[0].steps[1].effects.as_ref().unwrap().data_loss,
            lost_volumes
        );
    }
}

#[test]
fn data_loss_that_needs_both_of_two_fixes_is_reported_for_each_fix() {
    let owner = object(
        "example.com/v1 Database a/db",
        [deleted_ago(600, &["example.com/a", "example.com/b"])],
    );
    let pod = object("v1 Pod a/p", [running_pod_fields("n", "c"), owned_by(&owner)]);
    let report = diagnose(
        claim_and_volume("c", "Delete", owned_by(&owner))
            .into_iter()
            .chain([owner, pod]),
    );
    assert_eq!(cause_ids(&report), ["finalizer", "finalizer"]);
    for cause in &report.causes {
        let effects = cause.steps[2].effects.as_ref().unwrap();
        // This step alone neither unblocks nor deletes any object.
        assert!(effects.frees.is_empty() && effects.deletes.is_empty());
        assert!(effects.deletes_later.contains(&"Pod a/p".to_owned()));
        assert_eq!(effects.data_loss, ["PersistentVolume c"]);
    }
}

#[test]
fn restoring_argo_cd_deletes_the_resources_of_a_terminating_application() {
    let resource = json!({"kind": "ConfigMap", "namespace": "a", "name": "managed"});
    let fields =
        json!({"spec": {"destination": {"name": "in-cluster"}}, "status": {"resources": [resource]}});
    let application = object(
        "argoproj.io/v1alpha1 Application a/app",
        [
            deleted_ago(600, &["resources-finalizer.argocd.argoproj.io"]),
            fields,
        ],
    );
    let report = diagnose([application, object("v1 ConfigMap a/managed", [])]);
    let deletions_of_step = |step: usize| report.causes[0].steps[step].effects.clone().unwrap().deletes;
    assert_eq!(
        (deletions_of_step(1), deletions_of_step(2)),
        (vec!["ConfigMap a/managed".to_owned()], vec![])
    );
}

#[test]
fn advice_has_no_mutating_command_for_a_bound_volume_and_names_the_finalizer_of_a_released_one() {
    let finalizer = "external-provisioner.volume.kubernetes.io/finalizer";
    let [claim, mut volume] = claim_and_volume("c", "Delete", json!({}));
    merge_fields(
        &mut volume,
        &deleted_ago(600, &["kubernetes.io/pv-protection", finalizer]),
    );
    let report = diagnose([claim, volume.clone()]);
    assert_eq!(
        (cause_ids(&report), mutating_commands(&report).len()),
        (vec!["volume-bound"], 0)
    );
    merge_fields(
        &mut volume,
        &json!({"metadata": {"finalizers": [finalizer]}, "status": {"phase": "Released"}}),
    );
    let report = diagnose([volume]);
    assert_contains(&report.causes[0].what, finalizer);
    assert_eq!(outcomes(&report), ["stuck"]);
}

#[test]
fn advice_fixes_the_webhook_before_removing_the_finalizer() {
    let report = diagnose_input("76-dead-webhook-holds-the-namespace.yaml");
    assert_eq!(
        (cause_ids(&report), outcomes(&report)),
        (vec!["webhook"], vec!["stuck"])
    );
    assert_contains(&report.report.findings[0].what, "validator.longhorn.io");
    assert_contains(mutating_commands(&report)[0], "/longhorn-webhook-validator");
    assert_contains(mutating_commands(&report)[1], "patch nodes.longhorn.io/w1");
}

#[test]
fn a_webhook_is_the_cause_only_if_it_rejects_the_request() {
    for (webhook_fields, expected_cause) in [
        (json!({}), "webhook"),
        (json!({"failurePolicy": "Ignore"}), "finalizer"),
        (
            json!({"objectSelector": {"matchLabels": {"checked": "yes"}}}),
            "finalizer",
        ),
        (
            json!({"namespaceSelector": {"matchLabels": {"checked": "yes"}}}),
            "finalizer",
        ),
        (
            json!({"clientConfig": {"service": {"namespace": "default", "name": "kubernetes"}}}),
            "finalizer",
        ),
    ] {
        let blocked_objects = [
            object("v1 Namespace a", []),
            object("v1 ConfigMap a/c", [deleted_ago(600, &["example.com/a"])]),
        ];
        assert_eq!(
            cause_ids(&diagnose(
                unreachable_webhook(&webhook_fields)
                    .into_iter()
                    .chain(blocked_objects)
            )),
            [expected_cause],
            "{webhook_fields}"
        );
    }
}

#[test]
fn conditions_name_the_finalizer_of_content_that_was_not_dumped() {
    let report = diagnose_input("78-namespace-condition-names-the-finalizer.yaml");
    let finding = &report.report.findings[0];
    // `deleted_for` is how long the object has been terminating.
    assert_eq!(
        (finding.outcome, finding.deleted_for.as_deref()),
        ("stuck", Some("14400s"))
    );
    assert_contains(&finding.what, "edge.example.com/unregister");
    assert_eq!(
        report.causes[0].steps[0].commands,
        ["kubectl get routes.edge.example.com -n edge -o json"]
    );
    // The finding says what to add to the dump in order to verify it.
    assert_contains(finding.missing.as_ref().unwrap(), "-n edge");
    assert!(mutating_commands(&report).is_empty() && !report.to_json().contains("\"Namespace \""));
}

#[test]
fn commands_use_the_kind_when_the_plural_is_unknown() {
    let report = diagnose_input("guessed-plural.json");
    assert_eq!(mutating_commands(&report).len(), 5);
    assert_contains(
        mutating_commands(&report)[4],
        "kubectl patch PodChaos.chaos-mesh.org/a -n shop",
    );
}

#[test]
fn findings_for_a_recorded_cluster_are_grouped_by_cause() {
    let dump = read_dump("dumps/stuck-cluster/everything.json");
    let report = diagnose_dump(&dump, None);
    assert_eq!((report.report.counts[&"stuck"], report.causes.len()), (20, 11));
    assert_eq!(cause_ids(&report)[..3], ["node-down"; 3]);
    let node_down_cause = &report.causes[0];
    assert_eq!(
        node_down_cause.evidence[0],
        "The node's Lease was last renewed 17m ago."
    );
    assert!(
        node_down_cause
            .findings
            .iter()
            .any(|index| report.report.findings[*index].reference == "PersistentVolumeClaim data/data-pg-0")
    );

    let namespace_report = diagnose_dump(&dump, Some("team-x"));
    assert_eq!(
        (cause_ids(&namespace_report), outcomes(&namespace_report).len()),
        (vec!["finalizer", "api-unavailable"], 2)
    );
    assert_contains(&namespace_report.summary[1], "(25)");
}

#[test]
fn recorded_stuck_states_are_traced_to_known_causes() {
    let report = diagnose_dump(&read_dump("dumps/stuck-states/stuck.json.gz"), None);
    for id in [
        "claim-in-use",
        "finalizer",
        "node-down",
        "webhook",
        "cycle",
        "namespace-finalizer",
    ] {
        assert!(cause_ids(&report).contains(&id), "{id}");
    }
    assert!(!cause_ids(&report).contains(&"unexplained"));
    assert!(
        cause_ids(&diagnose_dump(
            &read_dump("dumps/stuck-states/api-unavailable.json.gz"),
            None
        ))
        .contains(&"api-unavailable")
    );
}

#[test]
fn saturated_namespace_queue_settles_despite_a_long_timer() {
    let stuck_objects = (0..400).flat_map(|index| {
        [
            object(&format!("v1 Namespace n{index}"), [deleted_ago(600, &[])]),
            object(
                &format!("v1 ConfigMap n{index}/c"),
                [deleted_ago(600, &["example.com/a"])],
            ),
        ]
    });
    let grace_period_fields = json!({"metadata": {"deletionGracePeriodSeconds": 86_400}});
    let dump = build_dump(stuck_objects.chain([object(
        "v1 Pod a/p",
        [
            running_pod_fields("n", "c"),
            deleted_ago(-86_400, &[]),
            grace_period_fields,
        ],
    )]));
    let report = kubeloupe_formats::diagnosis::Findings::new(&dump).full_report(Lang::En);
    assert!(report.report.quiescent && dump.run_baseline().steps() < 50_000);
    assert_eq!(
        (cause_ids(&report), report.report.counts[&"stuck"]),
        (vec!["finalizer", "in-progress"], 800)
    );
}

#[test]
fn causes_beyond_the_simulation_limit_get_no_mutating_command() {
    let report = diagnose((0..52).map(|index| {
        object(
            &format!("v1 ConfigMap a/c{index}"),
            [deleted_ago(600, &[&format!("example.com/f{index}")])],
        )
    }));
    assert_eq!((report.causes.len(), mutating_commands(&report).len()), (52, 50));
    assert_contains(&report.causes[51].evidence[1], "first 50 causes");
}

#[test]
fn advice_is_to_delete_a_job_that_blocks_its_namespace_because_it_cannot_retry_an_index() {
    for age_s in [60, 600] {
        let spec = json!({"backoffLimitPerIndex": 1, "completions": 1, "template": {"spec": {}}});
        let job = object("batch/v1 Job a/render", [json!({"spec": spec})]);
        let metadata = json!({"deletionGracePeriodSeconds": 0, "labels": {"batch.kubernetes.io/job-completion-index": "0"}});
        let failed_fields =
            json!({"metadata": metadata, "spec": {"nodeName": "n"}, "status": {"phase": "Failed"}});
        let deletion_fields = deleted_ago(age_s, &["batch.kubernetes.io/job-tracking"]);
        let pod = object(
            "v1 Pod a/render-0",
            [failed_fields, deletion_fields, owned_by(&job)],
        );
        let report = diagnose([object("v1 Namespace a", [deleted_ago(age_s, &[])]), job, pod]);
        assert_eq!(cause_ids(&report), ["job-retry"]);
        assert_eq!(
            mutating_commands(&report),
            ["kubectl delete jobs.batch/render -n a --cascade=background --wait=false"]
        );
    }
}

#[test]
fn dependents_that_are_newer_than_a_foreground_deletion_are_its_cause() {
    let diagnose_with = |deleted_s: i64, created_s: i64| {
        let top = object(
            "example.com/v1 Project ci/shop",
            [deleted_ago(deleted_s, &["foregroundDeletion"])],
        );
        let owner = object(
            "example.com/v1 Pipeline ci/build",
            [deleted_ago(deleted_s, &["foregroundDeletion"]), owned_by(&top)],
        );
        let created = json!({"metadata": {"creationTimestamp": timestamp_ago(created_s)}});
        let stage = object("example.com/v1 Stage ci/test", [created, owned_by(&owner)]);
        diagnose([top, owner, stage])
    };
    let report = diagnose_with(601, 1);
    assert_eq!(cause_ids(&report), ["dependents-recreated"]);
    assert_contains(&report.causes[0].what, "creating dependents of Pipeline ci/build");
    assert_contains(
        &report.causes[0].evidence.join(" "),
        "Stage ci/test blocks the deletion, and was created 10m after it began.",
    );
    assert_contains(&report.causes[0].steps[1].what, "Stop the controller");
    // The Project waits for the Pipeline, so it is stuck too.
    assert_eq!(outcomes(&report)[..2], ["stuck", "stuck"]);
    assert_eq!(cause_ids(&diagnose_with(60, 1)), ["dependents-recreated"]);
    // A dependent from before the deletion, one from a lagging cache, and one that the collector should have deleted.
    for (deleted_s, created_s) in [(60, 100), (20, 15), (3600, 3000)] {
        assert!(!cause_ids(&diagnose_with(deleted_s, created_s)).contains(&"dependents-recreated"));
    }
}

const SHARED_UID_CASE: &str = "338-shared-uid-is-blamed-on-the-input.yaml";

#[test]
fn a_uid_that_an_aggregated_api_reuses_explains_why_a_dependent_is_not_collected() {
    let text = String::from_utf8(read_data(&format!("diagnosis/inputs/{SHARED_UID_CASE}"))).unwrap();
    let (items, profile) = text.split_at(text.find("- apiVersion: net.example.org").unwrap());
    let profile_first = items.replace(
        "items:\n",
        &format!("items:\n{}", profile.replace("kind: List\n", "")),
    );
    for text in [text.clone(), profile_first + "kind: List\n"] {
        let report = diagnose_dump(&load_dump(text.as_bytes()), None);
        assert_eq!(
            (cause_ids(&report), outcomes(&report)),
            (vec!["shared-uid"], vec!["uncollectable"])
        );
        let cause = &report.causes[0];
        assert_contains(
            &cause.evidence.concat(),
            "ServiceAccount team/worker and Profile sa.team.worker share a UID",
        );
        assert_eq!(cause.steps[0].commands.len(), 2);
        assert_contains(&cause.steps[1].what, "aggregated API server");
        assert!(mutating_commands(&report).is_empty());
    }
}

#[test]
fn a_reused_uid_is_a_cause_only_if_the_collector_has_work_left() {
    let uid = json!({"metadata": {"uid": "10000000-0000-4000-8000-000000000002"}});
    let profile = object("net.example.org/v3 Profile sa.a.worker", [uid.clone()]);
    let account = |fields| object("v1 ServiceAccount a/worker", [uid.clone(), fields]);
    let causes = |objects: &[Value]| cause_ids(&diagnose(objects.to_vec())).join(" ");
    let dependents = [&account(json!({})), &profile].map(|owner| {
        let id = format!(
            "v1 ConfigMap a/of-{}",
            owner["metadata"]["name"].as_str().unwrap()
        );
        object(&id, [owned_by(owner)])
    });
    assert_eq!(
        causes(&[&[account(json!({})), profile.clone()], &dependents[..]].concat()),
        ""
    );
    let waiting = account(deleted_ago(600, &["foregroundDeletion"]));
    assert_eq!(causes(&[waiting, profile.clone()]), "shared-uid");
    let held = account(deleted_ago(600, &["example.com/hold"]));
    assert_eq!(causes(&[held, profile]), "finalizer");
}

#[test]
fn a_uid_that_no_aggregated_api_can_have_reused_is_taken_as_anonymized() {
    let built_in = (
        "net.example.org/v3\n  kind: Profile",
        "rbac.authorization.k8s.io/v1\n  kind: ClusterRole",
    );
    let third_object = ("000000000009", "000000000002");
    let not_a_uuid = ("10000000-0000-4000-8000-000000000002", "hidden");
    for (old, new) in [built_in, third_object, not_a_uuid] {
        assert_eq!(
            cause_ids(&diagnose_input_with(SHARED_UID_CASE, old, new)),
            ["overwritten-uids"],
            "{new}"
        );
    }
}

#[test]
fn advice_for_the_pod_of_a_recreated_replica_set_is_to_check_the_collector_and_delete_that_pod() {
    let diagnose_at = |time: &str| {
        let path = "diagnosis/inputs/340-stopped-collector-is-a-bad-reference.json";
        let mut list: Value = serde_json::from_slice(&read_data(path)).unwrap();
        let renewal = json!({"spec": {"renewTime": format!("2026-01-02T{time}Z")}});
        let lease = object("coordination.k8s.io/v1 Lease kube-system/clock", [renewal]);
        list["items"].as_array_mut().unwrap().push(lease);
        diagnose_dump(&load_dump(list.to_string().as_bytes()), None)
    };
    let report = diagnose_at("09:20:00");
    let [cause] = &report.causes[..] else {
        panic!("{}", report.to_json())
    };
    assert_contains(&cause.what, "deleted and created again");
    assert_contains(&cause.evidence.concat(), "was created 16m ago");
    assert_contains(&cause.steps[1].what, "kube-controller-manager");
    let [command] = mutating_commands(&report)[..] else {
        panic!("{}", report.to_json())
    };
    assert!(
        command.starts_with("kubectl delete") && command.contains("db-bd6ccd7c8-aaaaa"),
        "{command}"
    );
    assert!(!report.to_json().contains("db-bd6ccd7c8-bbbbb"));

    // The collector may not have had time yet.
    assert!(mutating_commands(&diagnose_at("09:03:46")).is_empty());
}

#[test]
fn a_dependent_that_no_workload_replaces_can_be_given_to_its_recreated_owner() {
    let created_ago = |seconds| json!({"metadata": {"creationTimestamp": timestamp_ago(seconds)}});
    let old_owner = object("v1 ConfigMap a/owner", [json!({"metadata": {"uid": "old"}})]);
    let report = diagnose([
        object("v1 ConfigMap a/owner", [created_ago(600)]),
        object("v1 Secret a/key", [created_ago(900), owned_by(&old_owner)]),
    ]);
    assert_contains(&report.causes[0].steps[1].what, "kube-controller-manager");
    let commands = mutating_commands(&report);
    assert!(
        commands.len() == 2
            && commands
                .iter()
                .all(|command| command.starts_with("kubectl patch"))
    );
}
