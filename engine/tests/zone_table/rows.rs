//! The result and the cause of each row.

use super::*;
use crate::scheduler::{ZONE, workload, yaml};
use serde_json::json;

#[track_caller]
fn assert_rows(report: &Value, expected: &[[&str; 3]]) {
    let rows = report["workloads"].as_array().unwrap().iter().map(|one| {
        let [reference, result, cause] = ["ref", "result", "cause"].map(|key| one[key].as_str().unwrap());
        [reference.rsplit(['/', ' ']).next().unwrap(), result, cause]
    });
    assert_eq!(Vec::from_iter(rows), expected, "{report:#}");
}

#[test]
fn each_workload_gets_its_worst_zone_and_the_worst_comes_first() {
    let table = table(&[
        workload("DaemonSet", "agent", 0, ""),
        workload("Deployment", "web", 3, &spread("web", HONORED)),
        workload("Deployment", "front", 2, ""),
        workload("Deployment", "api", 3, &spread("api", STRICT)),
        workload("Deployment", "cart", 1, ""),
        workload("Deployment", "mail", 1, ""),
        workload("Deployment", "search", 1, ""),
        workload("Deployment", "files", 1, &mounts("data")),
        workload("Deployment", "held", 1, "schedulingGates: [{name: hold}]"),
        yaml(CLAIM),
        yaml("{apiVersion: example.com/v1, kind: Broker, metadata: {name: queue}, spec: {replicas: 3}}"),
        yaml("{apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule, metadata: {name: alerts}}"),
    ]);
    let report = report(&table, false);
    assert_rows(
        &report,
        &[
            ["files", "down", "only-pod"],
            ["cart", "interrupted", "only-pod"],
            ["mail", "interrupted", "only-pod"],
            ["search", "interrupted", "only-pod"],
            ["held", "unready", "never-started"],
            ["api", "degraded", "required"],
            ["queue", "unknown", "operator"],
            ["front", "stayed-up", "no-rule"],
            ["web", "stayed-up", "required"],
            ["agent", "degraded", "daemon"],
        ],
    );
    assert_eq!(
        report["summary"],
        "4 of 9 workloads can go down when a zone fails. 1 never started. 1 cannot be judged from the input. 1 stays up only in this placement. 1 stays up with fewer Pods. 4 go down during an upgrade. 3 survive an upgrade only in this placement."
    );
    let singles = &table.groups(En)[1];
    assert_eq!(
        (singles.rows.len(), singles.cells[0].result.as_str()),
        (3, "Down for about 6 minutes")
    );
    let is_unsafe = |name| {
        entry(&report, name)["conditions"]
            .as_array()
            .unwrap()
            .contains(&"unsafe".into())
    };
    assert_eq!(
        ["held", "queue", "front", "api", "web", "agent"].map(is_unsafe),
        [true, true, true, false, false, false]
    );
}

#[test]
fn only_a_rule_about_zones_makes_a_row_green() {
    let host =
        "topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor";
    for (spec, cause) in [
        (spread("web", HONORED), "A rule keeps"),
        (
            spread(
                "web",
                &format!("topologyKey: {ZONE}, whenUnsatisfiable: ScheduleAnyway"),
            ),
            "only a preference",
        ),
        (spread("web", host), "do not concern zones"),
        (
            spread("web", HONORED).replace("maxSkew: 1", "maxSkew: 3"),
            "Its maxSkew allows",
        ),
        (spread("other", HONORED), "does not match its Pods"),
        (
            spread("web", HONORED).replace(
                "{matchLabels: {app: web}}",
                "{matchExpressions: [{key: app, operator: Exists}]}",
            ),
            "also counts other workloads",
        ),
    ] {
        let report = report(
            &table(&[
                workload("Deployment", "web", 3, &spec),
                workload("Deployment", "side", 3, ""),
            ]),
            false,
        );
        let web = entry(&report, "web");
        assert!(web["message"].as_str().unwrap().contains(cause), "{web}");
        assert_eq!(web["spreadRequired"], cause == "A rule keeps", "{spec}");
    }
}

#[test]
fn required_spread_agrees_with_the_real_scheduler() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/recordings/zone-spread");
    let read = |name: &str| std::fs::read_to_string(format!("{folder}/{name}")).unwrap();
    let recording: Value = read("recording.json").parse().unwrap();
    let workloads = recording["workloads"].as_object().unwrap();
    let differences = workloads.iter().filter_map(|(name, real)| {
        let report = report(&table_of_text(&read(&format!("{name}.yaml"))).unwrap(), false);
        let app = entry(&report, "app");
        (app["spreadRequired"] != real["required"]).then(|| json!([name, real["required"], app["cause"]]))
    });
    assert_eq!(workloads.len(), 24);
    // A constraint that also counts other workloads is never taken for a guarantee, although `minDomains` can make it one.
    assert_eq!(
        Vec::from_iter(differences),
        [json!(["min-domains", true, "selector-shared"])]
    );
}

#[test]
fn assumptions_create_no_safety() {
    let pooled = format!("nodeSelector: {{pool: fast}}, {}", spread("pooled", HONORED));
    let shared = format!("{}, {}", mounts("absent"), spread("shared", HONORED));
    let table = table(&[
        workload("Deployment", "shared", 3, &shared),
        workload("Deployment", "single", 1, &mounts("missing")),
        workload("Deployment", "pooled", 3, &pooled),
    ]);
    let report = report(&table, false);
    assert_eq!(entry(&report, "shared")["result"], "unknown");
    assert!(
        entry(&report, "single")["conditions"]
            .as_array()
            .unwrap()
            .contains(&"interruption".into())
    );
    assert!(
        entry(&report, "pooled")["message"]
            .as_str()
            .unwrap()
            .contains("exist in several zones")
    );
    assert_eq!(
        entry(&report, "pooled")["conditions"],
        json!(["unsafe", "upgrade"])
    );
    assert!(
        table
            .rows
            .iter()
            .all(|row| row.tone(Column::Zone) != kubeloupe_engine::zone_table::Tone::Good)
    );
}

#[test]
fn row_and_patch_name_a_node_label_that_is_only_assumed() {
    for (key, has_patch, conditions) in [
        ("topology.kubernets.io/zone", false, json!(["unsafe", "upgrade"])),
        (
            "failure-domain.beta.kubernetes.io/zone",
            false,
            json!(["unsafe", "upgrade"]),
        ),
        (
            "topology.kubernetes.io/zones",
            true,
            json!(["interruption", "degraded", "unsafe", "upgrade"]),
        ),
    ] {
        let spread = spread("web", HONORED).replace(ZONE, key);
        let table = table(&[workload("Deployment", "web", 3, &spread)]);
        assert_ne!(
            table.rows[0].tone(Column::Zone),
            kubeloupe_engine::zone_table::Tone::Good
        );
        let sentence = format!("the Nodes have the label {key}.");
        assert!(table.groups(En)[0].cells[0].cause.contains(&sentence), "{key}");
        assert_eq!(entry(&report(&table, false), "web")["conditions"], conditions);
        let offer = run_to_completion(table.offer(0, Column::Zone, &mut WorkBudget::default()));
        assert_eq!(
            offer.is_ok_and(|patch| patch.result(En).contains(&sentence)),
            has_patch
        );
    }
}

#[test]
fn autoscaled_workload_is_judged_at_its_minimum_and_after_a_scale_down() {
    let rule = spread("web", &format!("{HONORED}, matchLabelKeys: [pod-template-hash]"));
    for (min, result, cause, remedy) in [
        (1, "interrupted", "autoscaler", "minimum to 5"),
        (2, "stayed-up", "scale-down", "minimum to 5"),
        (4, "stayed-up", "scale-down", "minimum to 5"),
        (5, "stayed-up", "required", ""),
    ] {
        let objects = [
            workload("Deployment", "web", 6, &rule),
            autoscaler("web", min, 10),
        ];
        let report = report(&table(&objects), true);
        assert_rows(&report, &[["web", result, cause]]);
        let web = entry(&report, "web");
        assert_eq!((&web["desired"], meets(web, "unsafe")), (&json!(min), min < 5));
        assert!(web["remedy"].as_str().unwrap_or("").contains(remedy), "{web}");
        assert_eq!(web["patch"]["diff"][2] == "+ minReplicas: 5", min < 5, "{web}");
    }
}

#[test]
fn one_pod_in_each_zone_survives_any_scale_down() {
    let rule = format!(
        "affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{{topologyKey: {ZONE}, labelSelector: {{matchLabels: {{app: web}}}}}}]}}}}"
    );
    let objects = [workload("Deployment", "web", 2, &rule), autoscaler("web", 2, 10)];
    assert_rows(
        &report(&table(&objects), false),
        &[["web", "stayed-up", "required"]],
    );
}

#[test]
fn stateful_set_is_unsafe_below_an_integer_budget_or_without_half_of_its_pods() {
    let in_two_zones = format!(
        "affinity: {{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: {{nodeSelectorTerms: [{{matchExpressions: [{{key: {ZONE}, operator: In, values: [zone-a, zone-b]}}]}}]}}}}}}, "
    );
    for (kind, replicas, zones, limit, lowest, is_unsafe) in [
        ("StatefulSet", 3, "", "minAvailable: 2", 2, false),
        ("StatefulSet", 3, &*in_two_zones, "minAvailable: 2", 1, true),
        ("StatefulSet", 3, &*in_two_zones, "maxUnavailable: 1", 1, true),
        ("StatefulSet", 3, &*in_two_zones, "minAvailable: 1", 1, false),
        ("StatefulSet", 6, "", "minAvailable: 5", 4, true),
        ("StatefulSet", 6, "", "maxUnavailable: 1", 4, false),
        ("StatefulSet", 6, "", "minAvailable: 80%", 4, false),
        ("Deployment", 3, &*in_two_zones, "minAvailable: 2", 1, false),
    ] {
        let spec = format!("{zones}{}", spread("db", HONORED));
        let report = report(
            &table(&[workload(kind, "db", replicas, &spec), budget("db", limit)]),
            false,
        );
        let db = entry(&report, "db");
        assert_eq!(
            json!([db["lowest"], meets(db, "unsafe"), db["cause"] == "below-budget"]),
            json!([lowest, is_unsafe, is_unsafe]),
            "{limit}: {db}"
        );
    }
}

#[test]
fn row_says_when_only_an_assumed_disk_keeps_it_down() {
    let report = report(
        &table(&[workload("Deployment", "web", 1, &mounts("data")), yaml(CLAIM)]),
        false,
    );
    let message = entry(&report, "web")["message"].as_str().unwrap();
    assert!(message.contains("only assumed to be zonal"), "{message}");
}

#[test]
fn input_without_a_workload_or_past_the_limit_has_no_table() {
    assert_eq!(table_of_text(CLAIM).err(), Some(TableError::NoWorkloads));
    assert!(table_of_text("").is_err());
    let large = table_of_text(&workload("Deployment", "web", 2001, "").to_string());
    assert!(large.err().unwrap().describe(En).contains("2,000"));
}

#[test]
fn reports_keep_names_as_text_and_have_no_private_values() {
    let env = "containers: [{env: [{name: TOKEN, value: hunter2}], args: [hunter2]}]";
    let table = table(&[
        workload("Deployment", "web", 1, env),
        yaml("{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {key: hunter2}}"),
        yaml(
            "{apiVersion: example.com/v1, kind: Broker, metadata: {name: 'a|[b](c)<i>'}, spec: {password: hunter2}}",
        ),
    ]);
    let (report, markdown) = (
        report(&table, true),
        table.markdown(&ReportOptions::default(), En),
    );
    assert!(entry(&report, "web")["patch"].is_object());
    assert!(!format!("{report}{markdown}").contains("hunter2"));
    assert!(
        !markdown.contains("[b](c)") && !markdown.contains("a|") && !markdown.contains("<i>"),
        "{markdown}"
    );
}

#[test]
fn spread_that_a_rollout_can_undo_is_not_green() {
    let with_keys = format!("{HONORED}, matchLabelKeys: [pod-template-hash]");
    for (fields, max_surge, cause) in [
        (HONORED, "25%", "required"),
        (HONORED, "100%", "rollout"),
        (&with_keys, "100%", "required"),
    ] {
        let mut web = workload("Deployment", "web", 2, &spread("web", fields));
        web["spec"]["strategy"]["rollingUpdate"]["maxSurge"] = max_surge.into();
        let report = report(&table(&[web]), true);
        assert_rows(&report, &[["web", "stayed-up", cause]]);
        let web = entry(&report, "web");
        assert_eq!(web["spreadRequired"], true);
        assert_eq!(
            [web["patch"].is_object(), meets(web, "unsafe")],
            [cause == "rollout"; 2],
            "{web}"
        );
    }
}

#[test]
fn what_defeats_a_required_spread_is_named_and_fails_a_pipeline() {
    let spread = spread("web", HONORED);
    let web = |more: &str| workload("Deployment", "web", 2, &format!("{spread}, {more}"));
    let paused = "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, spec: {minReplicaCount: 2, scaleTargetRef: {name: web}},
        metadata: {name: web, annotations: {autoscaling.keda.sh/paused-replicas: '1'}}}";
    let pinned = workload(
        "DaemonSet",
        "web",
        0,
        &format!("nodeSelector: {{{ZONE}: zone-a}}"),
    );
    for (objects, result, cause) in [
        (
            vec![web(
                "volumes: [{name: data, awsElasticBlockStore: {volumeID: a}}]",
            )],
            "unknown",
            "inline-disk",
        ),
        (vec![web("schedulerName: other")], "unknown", "unsimulated"),
        (vec![web("hostname: a"), yaml(paused)], "interrupted", "only-pod"),
        (vec![pinned], "down", "one-zone"),
    ] {
        let report = report(&table(&objects), true);
        assert_rows(&report, &[["web", result, cause]]);
        let web = entry(&report, "web");
        assert!(
            web["conditions"].as_array().unwrap().contains(&"unsafe".into()) && web["patch"].is_null(),
            "{web}"
        );
    }
}

#[test]
fn remedy_names_the_obstacle() {
    let near_db = format!(
        "affinity: {{podAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{{topologyKey: {ZONE}, labelSelector: {{matchLabels: {{app: db}}}}}}]}}}}"
    );
    let web = |replicas, spec: &str| workload("Deployment", "web", replicas, spec);
    let quota =
        yaml("{apiVersion: v1, kind: ResourceQuota, metadata: {name: pods}, spec: {hard: {pods: '1'}}}");
    let volume = yaml(&format!(
        "{{apiVersion: v1, kind: PersistentVolume, metadata: {{name: disk, labels: {{{ZONE}: zone-a}}}},
          spec: {{capacity: {{storage: 1Gi}}, accessModes: [ReadWriteOnce], storageClassName: standard, csi: {{driver: a, volumeHandle: a}}}}}}"
    ));
    for (objects, remedy) in [
        (
            vec![web(3, &spread("web", &format!("{HONORED}, minDomains: 3")))],
            "Lower minDomains",
        ),
        (
            vec![web(2, &near_db), workload("Deployment", "db", 1, "")],
            "the affinity",
        ),
        (vec![web(1, ""), quota], "quota"),
        (vec![web(1, ""), autoscaler("web", 1, 3)], "autoscaler"),
        (
            vec![
                workload("StatefulSet", "web", 1, &mounts("data")),
                yaml(CLAIM),
                volume,
            ],
            "Replicate the data",
        ),
    ] {
        let report = report(&table(&objects), false);
        assert!(
            entry(&report, "web")["remedy"].as_str().unwrap().contains(remedy),
            "{report:#}"
        );
    }
}

#[test]
fn workload_has_a_row_unless_it_states_zero_replicas() {
    let template = workload("Deployment", "report", 1, "restartPolicy: Never")["spec"]["template"].take();
    let cron = json!({
        "apiVersion": "batch/v1", "kind": "CronJob", "metadata": { "name": "report" },
        "spec": { "schedule": "0 3 * * *", "jobTemplate": { "spec": { "template": template } } },
    });
    let report = report(
        &table(&[
            cron,
            workload(
                "DaemonSet",
                "agent",
                0,
                "nodeSelector: {kubernetes.io/os: windows}",
            ),
            workload("Deployment", "off", 0, ""),
            workload("Deployment", "twice", 3, &spread("twice", HONORED)),
            workload("Deployment", "twice", 1, ""),
        ]),
        false,
    );
    assert_rows(
        &report,
        &[
            ["twice", "unknown", "duplicate"],
            ["report", "unknown", "idle"],
            ["agent", "unknown", "idle"],
        ],
    );
    assert_eq!(
        ["twice", "report", "agent"].map(|name| meets(entry(&report, name), "unsafe")),
        [true, false, false]
    );
}
