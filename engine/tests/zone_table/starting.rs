//! What admission, storage, probes and autoscalers make of the rows.

use super::{CLAIM, HONORED, autoscaler, entry, mounts, report, spread, table_of_text};
use crate::scheduler::workload;
use expect_test::{Expect, expect};
use kubeloupe_core::object::Time;
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_engine::zone_table::{InputFile, InputOptions, ZoneTable, read_input};
use kubeloupe_formats::Source;
use kubeloupe_formats::survival::find_unstarted;
use serde_json::json;

/// Checks the name, the result and the message of each row.
fn check(manifests: &str, expected: Expect) {
    let report = report(&table_of_text(manifests).unwrap(), false);
    let rows = report["workloads"].as_array().unwrap().iter().map(|row| {
        let [name, result, message] = ["ref", "result", "message"].map(|key| row[key].as_str().unwrap());
        format!("{name} ({result}): {message}\n")
    });
    expected.assert_eq(&String::from_iter(rows));
}

#[test]
fn workload_that_a_cluster_refuses_is_never_safe() {
    check(
        include_str!("../../../tests/zone-table/cannot-start.yaml"),
        expect![[r#"
            Deployment small/overquota (interrupted): Down for about 23 minutes. All its Pods are in one zone. Only 1 of 3 Pods started. ResourceQuota q has no room for another Pod.
            Deployment misc/badkey (unready): Never started. The key ConfigMap conf/hostname is missing.
            Deployment needs/norequests (unready): Never started. Its Pods lack a request or a limit that ResourceQuota q requires.
            Deployment psa/psa (unready): Never started. Pod Security refuses its Pods at the level restricted.
            Deployment range/overrange (unready): Never started. Its Pods do not fit a LimitRange, and are refused.
            Deployment misc/nomount (unknown): Cannot tell. It has a mistake, so it is not simulated.
            Deployment misc/portname (unknown): Cannot tell. It has a mistake, so it is not simulated.
            Deployment misc/reqlimit (unknown): Cannot tell. It has a mistake, so it is not simulated.
            Deployment misc/typo (unknown): Cannot tell. It has a mistake, so it is not simulated.
        "#]],
    );
}

#[test]
fn quota_stops_charging_a_lost_pod_except_in_its_object_count() {
    check(
        include_str!("../../../tests/zone-table/quota.yaml"),
        expect![[r#"
            Deployment qc/qcount (degraded): Stays at 2 of 3. A ResourceQuota still counts the lost Pod, so a replacement is refused.
            Deployment qa/qpods (stayed-up): Stays up. A rule keeps its Pods in more than one zone. At the lowest, 2 of 3 Pods work.
            Deployment qb/qcpu (stayed-up): Stays up. A rule keeps its Pods in more than one zone. At the lowest, 2 of 3 Pods work.
        "#]],
    );
}

#[test]
fn volumes_stay_within_the_topologies_of_their_class() {
    check(
        include_str!("../../../tests/zone-table/class-in-one-zone.yaml"),
        expect![[r#"
            StatefulSet default/db (down): Down until the zone returns. All its Pods and their disks are in one zone.
        "#]],
    );
}

#[test]
fn volumes_of_known_provisioners_span_zones() {
    check(
        include_str!("../../../tests/zone-table/spanning-storage.yaml"),
        expect![[r#"
            Deployment default/named (down): Down until the zone returns. Its only Pod and its disk are in one zone. That disk is only assumed to be zonal, because its StorageClass is unknown.
            Deployment default/regional (down): Down until the zone returns. Its only Pod is in one zone. Its volume is still attached to a failed node.
            Deployment default/zrs (down): Down until the zone returns. Its only Pod is in one zone. Its volume is still attached to a failed node.
            Deployment default/efs (interrupted): Down for about 6 minutes. Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min.
            Deployment default/nfs (interrupted): Down for about 6 minutes. Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min.
        "#]],
    );
}

#[test]
fn slow_start_is_named_beside_the_toleration() {
    let manifests = include_str!("../../../tests/zone-table/slow-start.yaml");
    check(
        &manifests.replace("initialDelaySeconds: 300", "initialDelaySeconds: 180"),
        expect![[r#"
            Deployment default/login (interrupted): Down for about 9 minutes. Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min. A replacement takes about 3 minutes to start.
            Deployment default/web (stayed-up): Stays up in this placement. No rule keeps its Pods in different zones. At the lowest, 1 of 2 Pods work.
        "#]],
    );
}

#[test]
fn raised_minimum_of_an_autoscaler_adds_a_replica() {
    let web = workload("Deployment", "web", 1, &spread("web", HONORED));
    let text = format!("{web}\n---\n{}", autoscaler("web", 1, 5));
    let source = Source {
        name: "input.yaml",
        bytes: text.as_bytes(),
    };
    let scenario = read_input(&[InputFile::Named(source)], &InputOptions::default()).unwrap();
    let patch = json!({ "patch": { "kind": "HorizontalPodAutoscaler", "namespace": "default", "name": "web", "spec": { "minReplicas": 2 } } });
    let actions = [UserAction::at(Time::START, Operation::Requests(vec![patch]))];
    let table = run_to_completion(ZoneTable::compute(
        scenario,
        &actions,
        &|_| (),
        &mut WorkBudget::default(),
    ))
    .unwrap();
    let report = report(&table, false);
    assert_eq!(
        json!([entry(&report, "web")["result"], entry(&report, "web")["desired"]]),
        json!(["stayed-up", 2])
    );
}

#[test]
fn zonal_disk_serves_one_node_and_stays_in_its_zone_in_any_access_mode() {
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ebs}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}";
    let with_mode = |mode: &str, replicas| {
        let claim = CLAIM.replace("ReadWriteOnce]", &format!("{mode}], storageClassName: ebs"));
        let text = format!(
            "{class}\n---\n{claim}\n---\n{}",
            workload("Deployment", "web", replicas, &mounts("data"))
        );
        let scenario = read_input(
            &[InputFile::Named(Source {
                name: "a.yaml",
                bytes: text.as_bytes(),
            })],
            &InputOptions::default(),
        )
        .unwrap();
        let ready = find_unstarted(&scenario.world(scenario.seed))
            .map(|workload| workload.ready)
            .next();
        (
            ready,
            entry(&report(&table_of_text(&text).unwrap(), false), "web")["result"].clone(),
        )
    };
    assert_eq!(with_mode("ReadWriteOnce", 2), (Some(1), json!("down")));
    assert_eq!(with_mode("ReadWriteMany", 1), (None, json!("down")));
}

#[test]
fn no_pod_starts_that_needs_a_refused_object() {
    let quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {requests.storage: 1Mi, configmaps: 2, count/serviceaccounts: 1}}}";
    let [first, second] = ["first", "second"]
        .map(|name| format!("{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {name}}}}}"));
    let reader = |name: &str| {
        let spec = format!("containers: [{{envFrom: [{{configMapRef: {{name: {name}}}}}]}}]");
        workload("Deployment", name, 1, &spec).to_string()
    };
    let manifests = [
        quota.into(),
        CLAIM.into(),
        first,
        second,
        workload("Deployment", "db", 1, &mounts("data")).to_string(),
        reader("first"),
        reader("second"),
        "{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}".into(),
        workload("Deployment", "robot", 1, "serviceAccountName: robot").to_string(),
        reader("assumed"),
    ];
    check(
        &manifests.join("\n---\n"),
        expect![[r#"
            Deployment default/assumed (interrupted): Down for about 6 minutes. Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min.
            Deployment default/first (interrupted): Down for about 6 minutes. Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min.
            Deployment default/robot (interrupted): Down for about 6 minutes. Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min.
            Deployment default/db (unready): Never started. Its claim data is missing or Terminating.
            Deployment default/second (unready): Never started. ConfigMap second is missing.
        "#]],
    );
}

#[test]
fn init_container_that_takes_long_still_ends() {
    let init = r#"initContainers: [{name: restore, image: busybox, command: [sleep, "900"]}]"#;
    check(
        &workload("Deployment", "db", 1, init).to_string(),
        expect![[r#"
        Deployment default/db (interrupted): Down for about 21 minutes. Its only Pod is in one zone. A replacement takes about 15 minutes to start.
    "#]],
    );
}
