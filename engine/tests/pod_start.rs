//! What a Pod needs in order to start, when it becomes ready, and what its cause names if it cannot start.

use crate::scheduler::{ZONE, cluster, finish, workload};
use crate::upgrade::read_strictly;
use crate::zone_recordings::pods_by_app;
use kubeloupe_engine::kubectl;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::Width;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::internal::parse_duration;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

const ASSUME_ADVICE: &str =
    " Add `assume: true` to the scenario to supply what its objects refer to and lack.";

const FAILURE: &str = "actions: [{at: 10s, fault: {zoneOutage: {zone: zone-a}}}]";
const USES_CLAIM: &str = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";

fn pods(scenario: &Scenario) -> Value {
    pods_by_app(scenario, finish(scenario).world())
}

fn report(scenario: &Scenario) -> Value {
    finish(scenario).report().to_json().parse().unwrap()
}

fn output(scenario: &Scenario, command: &str) -> String {
    let run = finish(scenario);
    let context = kubectl::Context {
        world: run.world(),
        epoch: scenario.epoch,
        namespace: "default",
        lang: Lang::En,
    };
    kubectl::run(context, command).output.trim().to_owned()
}

fn figure(text: &str) -> Scenario {
    ScenarioFile::new("", read_strictly(text).unwrap().scenario(usize::MAX, 0))
        .read()
        .unwrap()
}

fn seconds_down(scenario: &Scenario) -> i64 {
    parse_duration(report(scenario)["workloads"][0]["downFor"].as_str().unwrap())
        .unwrap()
        .0
        / 1_000_000_000
}

fn claim(name: &str, class: &str) -> Value {
    json!({
        "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": { "name": name },
        "spec": { "storageClassName": class, "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "1Gi" } } },
    })
}

fn volume(name: &str) -> Value {
    json!({
        "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": name },
        "spec": {
            "storageClassName": "local", "accessModes": ["ReadWriteOnce"], "capacity": { "storage": "1Gi" },
            "csi": { "driver": "example.com", "volumeHandle": name },
        },
    })
}

fn local_volume(name: &str, node: &str) -> Value {
    let (mut volume, requirement) = (
        volume(name),
        json!({ "key": "kubernetes.io/hostname", "operator": "In", "values": [node] }),
    );
    volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"] =
        json!([{ "matchExpressions": [requirement] }]);
    volume
}

fn local_class() -> Value {
    json!({
        "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": { "name": "local" },
        "provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer",
    })
}

fn database(replicas: u32, spec: &str, claims: &[Value]) -> Value {
    let mut set = workload("StatefulSet", "db", replicas, spec);
    set["spec"]["podManagementPolicy"] = "Parallel".into();
    set["spec"]["volumeClaimTemplates"] = claims.into();
    set
}

#[test]
fn claim_template_replaces_the_volume_of_its_name() {
    for spec in [USES_CLAIM, "volumes: [{name: data, emptyDir: {}}]"] {
        let scenario = cluster(&[database(1, spec, &[claim("data", "standard")])], "");
        assert_eq!(pods(&scenario)["db"], json!({ "ready zone-a": 1 }));
        assert_eq!(
            output(&scenario, "kubectl get pod db-0 -o jsonpath={.spec.volumes}"),
            r#"[{"name":"data","persistentVolumeClaim":{"claimName":"data-db-0"}}]"#
        );
    }
}

#[test]
fn each_replica_gets_its_own_local_volume() {
    let mut objects = vec![local_class(), database(4, "", &[claim("data", "local")])];
    objects.extend(["a", "b", "c"].map(|zone| local_volume(zone, &format!("zone-{zone}-02"))));
    let scenario = cluster(&objects, "");
    let db = &pods(&scenario)["db"];
    for key in ["ready zone-a", "ready zone-b", "ready zone-c", "pending"] {
        assert_eq!(db[key], 1, "{db}");
    }
    assert!(
        db.to_string()
            .contains("12 node(s) didn't find available persistent volumes to bind"),
        "{db}"
    );
    assert_eq!(output(&scenario, "kubectl get pvc").matches("Bound").count(), 3);
}

#[test]
fn pod_with_two_claims_waits_for_a_node_with_two_volumes() {
    let objects = [
        local_class(),
        local_volume("a", "zone-a-01"),
        local_volume("b", "zone-b-01"),
        database(1, "", &[claim("data", "local"), claim("log", "local")]),
    ];
    assert_eq!(pods(&cluster(&objects, ""))["db"]["pending"], 1);
    let fields = format!(
        "actions: [{{at: 10s, create: {}}}]",
        local_volume("c", "zone-b-01")
    );
    assert_eq!(
        pods(&cluster(&objects, &fields))["db"],
        json!({ "ready zone-b": 1 })
    );
}

#[test]
fn written_volume_is_confined_only_by_its_labels() {
    for (labels, state) in [
        (json!({}), "ready zone-b"),
        (json!({ ZONE: "zone-a" }), "pending"),
        (json!({ ZONE: "zone-c" }), "ready zone-c"),
        (
            json!({ "failure-domain.beta.kubernetes.io/zone": "zone-a__zone-c" }),
            "ready zone-c",
        ),
    ] {
        let (mut volume, mut claim) = (volume("pvc-a1"), claim("data", "local"));
        (volume["metadata"]["labels"], claim["metadata"]["uid"]) = (labels, "a1".into());
        let db = &pods(&cluster(
            &[volume, claim, workload("Deployment", "db", 1, USES_CLAIM)],
            FAILURE,
        ))["db"];
        assert_eq!(db[state], 1, "{db}");
        assert_eq!(
            db.to_string().contains("8 node(s) had no available volume zone"),
            state == "pending"
        );
    }
}

#[test]
fn every_spelling_of_a_zonal_disk_gives_one_outage() {
    for start in [
        "zones: 2\ntree: |",
        "tree: |\n  Zone/zone-a nodes=4\n  Zone/zone-b nodes=4",
    ] {
        for mark in ["", "volume=Delete"] {
            let text = format!(
                "{start}\n  Deployment/db replicas=1 claim=data\n  PersistentVolumeClaim/data {mark}\nsteps:\n- fail: zone-a\n"
            );
            assert_eq!(
                report(&figure(&text))["workloads"][0]["cause"],
                "volume",
                "{text}"
            );
            let db = report(&figure(&(text + "- recover: zone-a")))["workloads"][0].to_string();
            assert!(db.contains("Was down for"), "{db}");
        }
    }
}

#[test]
fn outage_counts_once_whenever_the_zone_returns() {
    let objects = [database(1, "", &[claim("data", "standard")])];
    for time in 500..510 {
        let fields = FAILURE.replace(
            ']',
            &format!(", {{at: {time}s, fault: {{zoneRecovers: {{zone: zone-a}}}}}}]"),
        );
        let db = report(&cluster(&objects, &fields))["workloads"][0].to_string();
        assert!(db.contains("Was down for"), "{time}: {db}");
    }
}

#[test]
fn missing_secret_blocks_only_a_pod_that_mounts_it() {
    let mount = "[{name: setup, image: setup, volumeMounts: [{name: tls, mountPath: /tls}]}]";
    let volumes =
        "volumes: [{name: spare, configMap: {name: spare}}, {name: tls, secret: {secretName: tls}}]";
    for kind in ["Pod", "Deployment", "StatefulSet"] {
        assert_eq!(
            pods(&cluster(&[workload(kind, "web", 1, volumes)], ""))["web"]["ready zone-a"],
            1
        );
        for list in ["containers", "initContainers"] {
            let scenario = cluster(
                &[workload(kind, "web", 1, &format!("{volumes}, {list}: {mount}"))],
                "",
            );
            assert_eq!(
                report(&scenario)["pendingPods"][0]["message"],
                format!("Secret tls is missing.{ASSUME_ADVICE}")
            );
            assert!(output(&scenario, "kubectl get events").contains(r#"secret "tls" not found"#));
        }
    }
}

#[test]
fn drawn_volume_counts_as_mounted() {
    let mark = r#"spec.volumes=[{"name":"tls","secret":{"secretName":"tls"}}]"#;
    let text = format!(
        "tree: |\n  Deployment/web replicas=1 spec.template.{mark}\nsteps:\n- create: |\n    Pod/tool {mark}"
    );
    assert_eq!(
        report(&figure(&text))["pendingPods"]
            .to_string()
            .matches("Secret tls is missing")
            .count(),
        2
    );
}

#[test]
fn template_keeps_every_request() {
    let node = json!({
        "apiVersion": "v1", "kind": "Node", "metadata": { "name": "zone-a-gpu", "labels": { ZONE: "zone-a" } },
        "status": { "allocatable": { "example.com/gpu": 1, "ephemeral-storage": "200Gi" } },
    });
    for resource in ["example.com/gpu: 1", "ephemeral-storage: 150Gi"] {
        for kind in ["Deployment", "StatefulSet"] {
            let spec = format!("containers: [{{resources: {{limits: {{{resource}}}}}}}]");
            let model = &pods(&cluster(&[node.clone(), workload(kind, "model", 2, &spec)], ""))["model"];
            assert_eq!([&model["ready zone-a"], &model["pending"]], [1, 1], "{model}");
        }
    }
}

#[test]
fn created_node_takes_its_share_of_pods() {
    let scenario = figure(
        "tree: |\n  Node/a-1\n  Node/b-1\n  Deployment/web replicas=2\nsteps:\n- create: Node/c-1\n- kubectl: kubectl scale deployment web --replicas=9",
    );
    assert_eq!(
        pods(&scenario)["web"],
        json!({ "ready a": 3, "ready b": 3, "ready c": 3 })
    );
}

#[test]
fn created_node_has_a_platform_and_the_size_of_its_zone() {
    let spec = "nodeSelector: {kubernetes.io/os: linux}, containers: [{resources: {requests: {cpu: 1}}}]";
    let node = json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "new-1", "labels": { ZONE: "b" } } });
    let fields = format!("zones: {{a: 1, b: {{nodes: 1, cpu: 2}}}}, actions: [{{at: 10s, create: {node}}}]");
    let web = &pods(&cluster(&[workload("Deployment", "web", 9, spec)], &fields))["web"];
    assert_eq!([&web["ready new"], &web["pending"]], [2, 1], "{web}");
}

#[test]
fn pod_is_ready_after_its_longest_delay() {
    let drain = "{at: 10s, drain: {node: zone-a-01}}";
    let uncordon = "{at: 110s, patch: {kind: Node, name: zone-a-01, spec: {unschedulable: false}}}";
    for (startup, readiness, pod_start, expected) in [
        // The first run of a startup probe comes before the container exists, and the second one period later.
        (0, 0, 2, 10),
        (0, 60, 2, 60),
        (40, 30, 2, 40),
        (0, 5, 12, 12),
        (0, 15, 10, 20),
    ] {
        let probe = |delay: u32| json!({ "tcpSocket": { "port": 80 }, "initialDelaySeconds": delay });
        let container = json!({ "startupProbe": probe(startup), "readinessProbe": probe(readiness), "livenessProbe": probe(90) });
        let objects = [workload(
            "Deployment",
            "web",
            1,
            &format!("containers: [{container}]"),
        )];
        let with = |fields: String| {
            cluster(
                &objects,
                &format!("latency: {{podStart: {pod_start}s}}, {fields}"),
            )
        };
        assert_eq!(seconds_down(&with(format!("actions: [{drain}]"))), expected);
        assert_eq!(
            seconds_down(&with(format!(
                "zones: {{zone-a: 1}}, actions: [{drain}, {uncordon}]"
            ))),
            100 + expected
        );
        assert_eq!(
            report(&with(FAILURE.into()))["workloads"][0]["cause"],
            "replaced-after"
        );
    }
}

#[test]
fn request_does_not_cancel_the_start_of_a_pod_with_a_reused_name() {
    let spec = "terminationGracePeriodSeconds: 1, containers: [{readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 5}}]";
    let set = database(1, spec, &[]);
    let fields = format!(
        "actions: [{{create: {set}}}, {{at: 20s, drain: {{node: zone-a-01}}}}, {{at: 22s, create: {}}}]",
        local_class()
    );
    assert_eq!(pods(&cluster(&[], &fields))["db"], json!({ "ready zone-a": 1 }));
}

#[test]
fn cause_names_what_the_cluster_lacks() {
    let check = |spec: &str, others: &[Value], id: &str, sentence: &str| {
        let json = report(&cluster(
            &[others, &[workload("Deployment", "web", 1, spec)]].concat(),
            FAILURE,
        ));
        let web = &json["workloads"][0];
        assert!(
            web["cause"] == id && web["message"].as_str().unwrap().ends_with(sentence),
            "{web}"
        );
        let message = json["pendingPods"][0]["message"].as_str().unwrap();
        assert_eq!(message.trim_end_matches(ASSUME_ADVICE), sentence);
    };
    let required = "requiredDuringSchedulingIgnoredDuringExecution";
    check(
        "nodeSelector: {kubernetes.io/os: linux, pool: blue}",
        &[],
        "selector",
        "No node matches pool=blue.",
    );
    check(
        &format!(
            "affinity: {{nodeAffinity: {{{required}: {{nodeSelectorTerms: [{{matchExpressions: [{{key: pool, operator: In, values: [a, b]}}]}}]}}}}}}"
        ),
        &[],
        "selector",
        "No node matches pool in (a,b).",
    );
    check(
        &format!("affinity: {{podAffinity: {{{required}: [{{topologyKey: rack, labelSelector: {{}}}}]}}}}"),
        &[],
        "affinity",
        "No node has the label rack.",
    );
    check(
        "topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]",
        &[],
        "spread-label",
        "No node has the label rack.",
    );
    check(
        "containers: [{resources: {limits: {example.com/gpu: 1}}}]",
        &[],
        "room",
        "No node offers example.com/gpu.",
    );
    check(
        USES_CLAIM,
        &[claim("data", "fast")],
        "unbound",
        "StorageClass fast is missing.",
    );
    check(
        USES_CLAIM,
        &[claim("data", "local"), local_class()],
        "unbound",
        "No usable volume matches its claim data.",
    );
    check(
        USES_CLAIM,
        &[claim("data", "local"), local_volume("a", "old")],
        "volume",
        "No node matches kubernetes.io/hostname=old for its volume.",
    );
}

#[test]
fn cause_names_the_node_to_which_replacements_are_pinned() {
    let web = workload("Deployment", "web", 1, "nodeName: zone-a-01");
    let report = report(&cluster(&[web], &format!("until: 20m, {FAILURE}")));
    assert_eq!(report["workloads"][0]["cause"], "pinned", "{report}");
}

#[test]
fn pod_that_lacks_several_things_gets_a_cause() {
    let spec =
        "containers: [{envFrom: [{secretRef: {name: unseen}}], resources: {limits: {example.com/gpu: 1}}}]";
    let scenario = cluster(
        &[local_class(), database(1, spec, &[claim("data", "local")])],
        FAILURE,
    );
    assert_eq!(report(&scenario)["workloads"][0]["cause"], "room");
    assert!(
        pods(&scenario)
            .to_string()
            .contains("Insufficient example.com/gpu")
    );
}

#[test]
fn figure_has_the_same_steps_with_a_probe() {
    let step_count = |delay: u32| {
        let spec = format!(
            "containers: [{{readinessProbe: {{tcpSocket: {{port: 80}}, initialDelaySeconds: {delay}}}}}]"
        );
        let steps = [json!({ "kubectl": "kubectl scale deployment web --replicas=2" })];
        let file = json!({ "zones": 1, "objects": [workload("Deployment", "web", 1, &spec)], "lesson": { "view": "nodes" }, "steps": steps });
        let outline: Value = read_strictly(&file.to_string())
            .unwrap()
            .outline("en", Width::Wide.into())
            .parse()
            .unwrap();
        outline["steps"].as_array().unwrap().len()
    };
    assert_eq!(step_count(20), step_count(0));
}

#[test]
fn cause_names_the_class_for_which_a_dump_refuses_pods() {
    let class = json!({ "apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": { "name": "high" }, "value": 1 });
    let scenario = cluster(
        &[class, workload("Deployment", "web", 1, "priorityClassName: high")],
        "",
    );
    let dump: Value = output(&scenario, "kubectl get all,nodes,priorityclasses -A -o json")
        .parse()
        .unwrap();
    let file = json!({
        "kubeloupe": "v1", "snapshot": true, "controllers": ["*"], "objects": dump["items"],
        "actions": [{ "delete": { "kind": "PriorityClass", "name": "high" } }, { "at": "5s", "drain": { "node": "zone-a-01" } }],
    });
    let workloads = report(&ScenarioFile::new("", file.to_string()).read().unwrap())["workloads"].to_string();
    assert!(workloads.contains("PriorityClass high is missing"), "{workloads}");
}
