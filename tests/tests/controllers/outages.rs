//! Forecasts of replacement pods that do not run, and of the outages that a deletion causes. The dumps from
//! `tests/forecasts` were recorded on Kubernetes 1.34.3.

use super::*;
use kubeloupe_formats::text::Lang;

const BACKGROUND: &[Cascade] = &[Cascade::Background];
const STALLED_ROLLOUT_CASE: &str = "140-stalled-rollout-is-forecast-to-finish";
const LOCAL_VOLUME_CASE: &str = "142-local-volume-on-a-deleted-node";
const SERVICE_ACCOUNT_CASE: &str = "143-replacement-needs-a-deleted-serviceaccount";
const REFERENCED_OBJECT_CASE: &str = "149-deleted-object-is-still-referenced";
const REFERRING_POD: &str = "pod/shop/api-cd775f489-cvj4q";

/// One line per outage: its reason, the affected object and, if there is one, the missing object that it needs.
fn outages(forecast: &Value) -> Vec<String> {
    let outages = forecast["summary"]["outages"].as_array().into_iter().flatten();
    let describe = |outage: &Value| {
        ["reason", "ref", "missing"]
            .map(|key| text(&outage[key]))
            .join(" ")
    };
    outages
        .map(|outage| describe(outage).trim_end().to_owned())
        .collect()
}

#[test]
fn a_stalled_rollout_stays_stalled() {
    let (dump, target) = (load_case(STALLED_ROLLOUT_CASE), "pod/shop/api-fb46c6786-8hpwq");
    let forecast = forecast(&dump, target);
    assert_eq!(forecast["counts"], json!({ "created": 1, "deleted": 1 }));
    assert_mentions(&forecast["summary"]["notReady"], "Pod shop/api-fb46c6786-");
    assert_mentions(
        &forecast["warnings"],
        "no existing pod of the same template is ready",
    );
    let analysis = analyse_deletion(&dump, target, BACKGROUND);
    assert!(!analysis.causes_outage());
    assert!(
        analysis
            .text(Lang::En)
            .contains("Objects re-created: 1 (1 pod does not become ready)")
    );
}

#[test]
fn pods_of_a_re_created_stalled_replica_set_do_not_become_ready() {
    let forecast = forecast(&load_case(STALLED_ROLLOUT_CASE), "rs/shop/api-fb46c6786");
    assert_eq!(forecast["counts"], json!({ "created": 2, "deleted": 2 }));
    assert_eq!(json_list(&forecast["summary"]["notReady"]).len(), 1);
}

#[test]
fn unready_pods_on_a_failed_node_do_not_imply_a_stalled_rollout() {
    let taint = "  spec: {taints: [{key: node.kubernetes.io/unreachable, effect: PreferNoSchedule}]}";
    let forecast = forecast(
        &load_case_with(STALLED_ROLLOUT_CASE, &[("  spec: {}", taint)]),
        "pod/shop/api-fb46c6786-8hpwq",
    );
    assert_eq!(forecast["summary"]["notReady"], Value::Null);
}

#[test]
fn a_new_pod_on_an_unresponsive_node_does_not_start() {
    let dump = load_dump(&read_data("dumps/stuck-cluster/everything.json"));
    let forecast = forecast(&dump, "pod/shop/web-58c44d967-mrlgp");
    assert_mentions(&forecast["warnings"], "a node whose kubelet does not respond");
}

#[test]
fn losing_the_last_ready_pods_is_an_outage() {
    let (dump, target) = (
        load_case("141-last-ready-pods-go-without-a-warning"),
        "rs/shop/api-748bfc54b5",
    );
    let forecast = forecast(&dump, target);
    assert_eq!(forecast["counts"], json!({ "created": 1, "deleted": 3 }));
    assert_eq!(outages(&forecast), ["no-ready-pod Deployment shop/api"]);
    let analysis = analyse_deletion(&dump, target, &Cascade::ALL);
    assert!(analysis.causes_outage());
    for report in [analysis.text(Lang::En), analysis.markdown(Lang::En)] {
        for line in [
            "1 object stops working.",
            "What stops working",
            "Deployment shop/api is left without a ready pod.",
            "--cascade=orphan gives",
        ] {
            assert!(report.contains(line), "{report}");
        }
    }
}

#[test]
fn a_local_volume_on_a_deleted_node_is_at_risk() {
    let dump = load_case(LOCAL_VOLUME_CASE);
    let forecast = forecast(&dump, "node/w2");
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "deleted"),
        ["Node w2", "Pod shop/db-0"]
    );
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "created"),
        ["Pod shop/db-0"]
    );
    assert_eq!(
        forecast["summary"]["claimsAtRisk"],
        json!(["PersistentVolumeClaim shop/data-db-0"])
    );
    assert_mentions(
        &forecast["warnings"],
        "The new Pod shop/db-0 stays Pending: no remaining node",
    );
    assert_eq!(outages(&forecast), ["no-ready-pod StatefulSet shop/db"]);
    assert!(analyse_deletion(&dump, "node/w2", BACKGROUND).loses_data());
    for target in ["node/w1", "pod/shop/db-0"] {
        let analysis = analyse_deletion(&dump, target, BACKGROUND);
        assert!(!analysis.loses_data() && !analysis.causes_outage(), "{target}");
    }
}

#[test]
fn only_storage_on_the_node_itself_is_at_risk() {
    let volume_source = "    local:\n      path: /mnt/ssd-w2\n";
    let csi_edit = (volume_source, "    csi: {driver: disk.example.com}\n");
    let zonal_edits = [
        csi_edit,
        (
            "- key: kubernetes.io/hostname",
            "- key: topology.kubernetes.io/zone",
        ),
        ("            - w2", "            - a"),
    ];
    let host_path_edits = [
        (volume_source, "    hostPath: {path: /data}\n"),
        ("    nodeAffinity:", "    ignored:"),
    ];
    for (replacements, targets, loses_data, causes_outage) in [
        (&[csi_edit][..], "node/w2", true, true),
        (
            &[("kind: PersistentVolume\n", "kind: Other\n")],
            "node/w2",
            true,
            false,
        ),
        (&zonal_edits, "node/w2", false, false),
        (&zonal_edits, "node/w1 node/w2", false, true),
        (&host_path_edits, "node/w2", true, false),
        (&host_path_edits, "node/w1", false, false),
    ] {
        let analysis = analyse_deletion(
            &load_case_with(LOCAL_VOLUME_CASE, replacements),
            targets,
            BACKGROUND,
        );
        let found = (analysis.loses_data(), analysis.causes_outage());
        assert_eq!(found, (loses_data, causes_outage), "{replacements:?} {targets}");
    }
}

#[test]
fn an_operator_finalizer_with_pvc_in_its_name_puts_claims_at_risk() {
    let stateful_set_metadata = "    name: db\n    namespace: shop\n";
    let metadata_with_owner = format!(
        "{stateful_set_metadata}    ownerReferences: [{{apiVersion: db.example.com/v1, kind: Cluster, name: db, uid: c}}]\n"
    );
    for (finalizer, loses_data) in [("example.com/delete-pvc", true), ("example.com/backup", false)] {
        let cluster_item = format!(
            "items:\n- {{apiVersion: db.example.com/v1, kind: Cluster, metadata: {{name: db, namespace: shop, uid: c, finalizers: [{finalizer}]}}}}\n"
        );
        let replacements = [
            (stateful_set_metadata, &*metadata_with_owner),
            ("items:\n", &cluster_item),
            ("Policy: Retain", "Policy: Delete"),
        ];
        let analysis = analyse_deletion(
            &load_case_with(LOCAL_VOLUME_CASE, &replacements),
            "cluster/db",
            BACKGROUND,
        );
        assert_eq!(analysis.loses_data(), loses_data, "{finalizer}");
    }
}

#[test]
fn a_pod_without_its_service_account_is_rejected() {
    let pod = "pod/shop/api-6779f7f687-9ftmj";
    let expected = [
        "no-ready-pod Deployment shop/api",
        "pods-refused Deployment shop/api ServiceAccount shop/api",
    ];
    let account_deleted = forecast(&load_case(SERVICE_ACCOUNT_CASE), &format!("sa/shop/api {pod}"));
    assert_eq!(account_deleted["counts"], json!({ "deleted": 2 }));
    assert_eq!(outages(&account_deleted), expected);
    assert_mentions(
        &account_deleted["warnings"],
        "which is deleted. The API server refuses new pods.",
    );

    let renamed_dump = load_case_with(
        SERVICE_ACCOUNT_CASE,
        &[("serviceAccountName: api", "serviceAccountName: old")],
    );
    let account_missing = forecast(&renamed_dump, pod);
    assert_eq!(account_missing["counts"], json!({ "deleted": 1 }));
    assert_mentions(
        &account_missing["warnings"],
        "ServiceAccount shop/old, which is not in the input",
    );

    let accounts_not_dumped = forecast(
        &load_case_with(SERVICE_ACCOUNT_CASE, &[("kind: ServiceAccount", "kind: Secret")]),
        pod,
    );
    assert_eq!(
        accounts_not_dumped["counts"],
        json!({ "created": 1, "deleted": 1 })
    );
    assert_eq!(accounts_not_dumped["warnings"], json!([]));
}

#[test]
fn admission_rejects_the_pods_of_every_controller() {
    let dump = edited_full_cluster(|object| {
        if let Some(spec) = object.pointer_mut("/spec/template/spec") {
            spec["priorityClassName"] = "gone".into();
        }
        true
    });
    for pod in ["postgres-0", "log-agent-bzqbp", "reindex-kt42k", "legacy-4kq6t"] {
        let forecast = forecast(&dump, &format!("pod/{pod}"));
        assert_eq!(forecast["counts"], json!({ "deleted": 1 }), "{pod}");
        assert_mentions(&forecast["summary"]["outages"], "PriorityClass gone");
    }
}

#[test]
fn a_deleted_object_that_is_still_referenced_is_an_outage() {
    let dump = load_case(REFERENCED_OBJECT_CASE);
    for (target, outage, created_count) in [
        (
            "priorityclass/high",
            "pods-refused Deployment shop/api PriorityClass high",
            0,
        ),
        (
            "sa/shop/api",
            "pods-refused Deployment shop/api ServiceAccount shop/api",
            0,
        ),
        (
            "cm/shop/settings",
            "pods-cannot-start Deployment shop/api ConfigMap shop/settings",
            1,
        ),
    ] {
        let target_only = forecast(&dump, target);
        assert_eq!(target_only["counts"], json!({ "deleted": 1 }));
        assert_eq!(outages(&target_only), [outage]);
        let with_pod = forecast(&dump, &format!("{target} {REFERRING_POD}"));
        assert_eq!(with_pod["summary"]["created"], created_count, "{target}");
        assert_eq!(outages(&with_pod), ["no-ready-pod Deployment shop/api", outage]);
        assert!(!analyse_deletion(&dump, &format!("{target} deploy/api"), BACKGROUND).causes_outage());
    }
}

#[test]
fn references_in_containers_are_found_unless_optional() {
    let image = "        - image: example/api:1\n";
    for (fields, is_outage) in [
        (
            "envFrom:\n          - configMapRef:\n              name: settings",
            true,
        ),
        (
            "env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]",
            true,
        ),
        (
            "envFrom: [{configMapRef: {name: settings, optional: true}}]",
            false,
        ),
        ("envFrom: [{secretRef: {name: settings}}]", false),
        ("env: [{name: A, value: settings}]", false),
    ] {
        let container = format!("{image}          {fields}\n");
        let dump = load_case_with(
            REFERENCED_OBJECT_CASE,
            &[("- configMap:", "- other:"), (image, &container)],
        );
        assert_eq!(
            analyse_deletion(&dump, "cm/settings", BACKGROUND).causes_outage(),
            is_outage,
            "{fields}"
        );
    }
}

#[test]
fn references_of_an_old_replica_set_count_while_it_has_pods() {
    for (replicas, expected) in [
        (0, &[][..]),
        (1, &["pods-cannot-start Deployment store/web ConfigMap store/old"]),
    ] {
        let mut objects = json_list(&read_full_cluster_file("everything")["items"]).to_vec();
        for replica_set in objects
            .iter_mut()
            .filter(|object| object["metadata"]["name"] == "web-54d89748")
        {
            replica_set["spec"]["replicas"] = replicas.into();
            replica_set["spec"]["template"]["spec"]["volumes"] = json!([{ "configMap": { "name": "old" } }]);
        }
        objects.push(json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "old", "namespace": "store" } }));
        let dump = load_dump(json!({ "kind": "List", "items": objects }).to_string().as_bytes());
        assert_eq!(outages(&forecast(&dump, "cm/old")), expected);
    }
}

#[test]
fn values_of_environment_variables_are_discarded_when_a_dump_is_loaded() {
    let image = "        - image: example/api:1\n";
    let env = "          env: [{name: A, value: hunter2}, {name: B, valueFrom: {secretKeyRef: {name: keys, key: b}}}]\n";
    let dump = load_case_with(REFERENCED_OBJECT_CASE, &[(image, &format!("{image}{env}"))]);
    // The manifest fields that were retained for each object, as JSON.
    let mut stored_fields = dump
        .objects()
        .filter_map(|object| dump.cluster().fields(object.meta.uid));
    let containers = r#""env":[{"valueFrom":{"secretKeyRef":{"name":"keys"}}}]"#;
    assert!(stored_fields.any(|fields| fields.contains(containers)));
    assert!(
        !dump
            .cluster()
            .names
            .iter()
            .any(|(_, text)| text.contains("hunter2"))
    );
}

#[test]
fn deleting_a_storage_class_in_use_is_an_outage() {
    assert_eq!(
        outages(&forecast(&load_case(LOCAL_VOLUME_CASE), "storageclass/local")),
        [
            "no-provisioning StatefulSet shop/db StorageClass local",
            "no-provisioning PersistentVolumeClaim shop/data-db-0 StorageClass local"
        ]
    );
}

#[test]
fn a_job_that_fails_is_an_outage() {
    let dump = edited_full_cluster(|object| {
        if let Some(limit) = object.pointer_mut("/spec/backoffLimit") {
            *limit = 0.into();
        }
        true
    });
    assert_eq!(
        outages(&forecast(&dump, "pod/reindex-kt42k")),
        ["job-fails Job batch/reindex"]
    );
    for target in ["job/reindex", "pod/migrate-tn694", "ns/batch"] {
        assert!(
            !analyse_deletion(&dump, target, &Cascade::ALL).causes_outage(),
            "{target}"
        );
    }
}

#[test]
fn a_job_that_fails_by_its_policies_is_an_outage() {
    for (name, target, fails) in [
        ("145-job-ignores-a-disruption", "node/w3", false),
        (
            "146-failed-job-is-removed-by-its-ttl",
            "pod/shop/import-ttckt",
            true,
        ),
        (
            "147-failed-job-pushes-out-cronjob-history",
            "pod/shop/sync-2-hgq8q",
            true,
        ),
        ("150-backoff-limit-per-index", "pod/shop/render-0-gsv4f", true),
    ] {
        let outages = outages(&forecast(&load_case(name), target));
        assert_eq!(
            outages.iter().any(|outage| outage.starts_with("job-fails")),
            fails,
            "{name}"
        );
    }
}

#[test]
fn a_controller_that_is_not_simulated_causes_no_outage() {
    let controllers = ControllerSet::from_names(["garbagecollector", "kubelet"]).expect("known names");
    let source = Source {
        name: "dump",
        bytes: &read_data(&format!("forecasts/{REFERENCED_OBJECT_CASE}.yaml")),
    };
    let dump = Forecaster::read(&[source], Config::for_snapshot(controllers), &Options::default());
    assert!(!analyse_deletion(&dump.expect("a valid dump"), REFERRING_POD, BACKGROUND).causes_outage());
}

#[test]
fn a_config_map_counts_as_missing_only_if_the_dump_lists_all_config_maps() {
    let load_with_config_maps = |should_keep: &dyn Fn(&str) -> bool| {
        edited_full_cluster(|object| {
            object["kind"] != "ConfigMap" || should_keep(text(&object["metadata"]["name"]))
        })
    };
    let full_dump = load_with_config_maps(&|_| true);
    let pod = json_list(&forecast(&full_dump, "deploy/store/web")["objects"])
        .iter()
        .find_map(|object| Some(text(&object["ref"]).strip_prefix("Pod ")?.to_owned()));
    let target = format!("pod/{}", pod.expect("a pod"));

    let config_map_missing = forecast(&load_with_config_maps(&|name| name != "web-config"), &target);
    assert_eq!(
        outages(&config_map_missing),
        ["pods-cannot-start Deployment store/web ConfigMap store/web-config"]
    );
    assert_mentions(&config_map_missing["warnings"], "does not start");

    let partial_dump = edited_full_cluster(|object| {
        if object["kind"] == "ConfigMap" && object["metadata"]["name"] == "web-config" {
            object["metadata"]["name"] = "other".into();
        }
        object["metadata"]["name"] != "kube-root-ca.crt"
    });
    for (dump, is_assumed) in [
        (full_dump, false),
        (load_with_config_maps(&|_| false), false),
        (partial_dump, true),
    ] {
        let forecast = forecast(&dump, &target);
        assert!(outages(&forecast).is_empty());
        let assumptions = forecast["assumptions"].to_string();
        assert_eq!(
            assumptions.contains("needs ConfigMap store/web-config"),
            is_assumed
        );
    }
}

/// `--fail-on outage` fails if the forecast has an outage under any of the requested propagation policies.
#[test]
fn fail_on_outage_is_met_only_under_the_orphan_policy() {
    let analysis = analyse_deletion(
        &load_case(REFERENCED_OBJECT_CASE),
        "deploy/api cm/settings",
        &Cascade::ALL,
    );
    assert_eq!(analysis.policies_meeting_condition("outage"), ["orphan"]);
    assert!(analysis.policies_meeting_condition("not-simulated").is_empty());
}

#[test]
fn warning_about_a_new_pod_is_printed_once_for_all_policies() {
    let report = analyse_deletion(
        &load_case(STALLED_ROLLOUT_CASE),
        "pod/shop/api-fb46c6786-8hpwq",
        &Cascade::ALL,
    )
    .text(Lang::En);
    assert_eq!(
        report.matches("assumed not to become ready").count(),
        1,
        "{report}"
    );
}
