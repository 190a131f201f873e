//! VolumeAttachments and binding to Available volumes. The dumps were recorded on a real cluster, and some tests edit
//! them.

use super::*;

const ATTACHMENT_CASE: &str = "144-volume-attachment-goes-with-the-pod";
const ATTACHMENT: &str = "csi-a1f67f56e478a8987bb6cc033b3d82635e5e97309c0500480edc318cb829a3d1";
const AVAILABLE_VOLUME_CASE: &str = "148-new-claim-takes-an-available-volume";
const CACHE_POD: &str = "pod/shop/cache-7759847c89-9nprb";

#[test]
fn an_attachment_is_deleted_with_the_pod_claim_and_volume() {
    assert_eq!(
        deletion_outcomes(&load_case(ATTACHMENT_CASE), "pod/shop/db pvc/shop/data"),
        [
            &format!("deleted {ATTACHMENT}"),
            "deleted data",
            "deleted db",
            "deleted pvc-c7386dd0-60f2-4dd8-acf2-b5cb0bea9727"
        ]
    );
}

#[test]
fn an_attachment_stays_while_its_pod_runs() {
    assert_eq!(
        deletion_outcomes(&load_case(ATTACHMENT_CASE), "pvc/shop/data"),
        ["stuck data"]
    );
}

#[test]
fn a_deleted_attachment_is_created_again_with_the_same_name() {
    let forecast = forecast(
        &load_case(ATTACHMENT_CASE),
        &format!("volumeattachment/{ATTACHMENT}"),
    );
    for outcome in ["deleted", "created"] {
        assert_eq!(
            refs_with_outcome(&forecast["objects"], outcome),
            [format!("VolumeAttachment {ATTACHMENT}")]
        );
    }
}

#[test]
fn volumes_of_a_deleted_node_are_detached_six_minutes_after_its_pods_are_removed() {
    let forecast = forecast(&load_case(ATTACHMENT_CASE), "node/w1");
    assert_eq!(
        seconds_until_outcome(object_with_outcome(&forecast, "deleted", "VolumeAttachment")),
        420
    );
}

#[test]
fn an_attachment_that_has_been_terminating_for_long_stays_stuck() {
    let edit = (
        "    name: csi-",
        "    deletionTimestamp: '2026-12-25T20:00:00Z'\n    name: csi-",
    );
    let forecast = forecast(
        &load_case_with(ATTACHMENT_CASE, &[edit]),
        &format!("volumeattachment/{ATTACHMENT}"),
    );
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "stuck"),
        [format!("VolumeAttachment {ATTACHMENT}")]
    );
}

#[test]
fn a_new_claim_binds_to_an_available_volume() {
    assert_eq!(
        deletion_outcomes(&load_case(AVAILABLE_VOLUME_CASE), CACHE_POD),
        [
            "changed nfs-1",
            "changed nfs-2",
            "created PersistentVolumeClaim",
            "created Pod",
            "deleted cache-7759847c89-9nprb",
            "deleted cache-7759847c89-9nprb-scratch",
        ]
    );
    let forecast = forecast(&load_case(AVAILABLE_VOLUME_CASE), CACHE_POD);
    assert_eq!(
        object_with_outcome(&forecast, "changed", "PersistentVolume nfs-2")["why"][0]["rule"],
        "CTL-33"
    );
    assert_eq!(
        forecast["summary"]["volumesReleased"],
        json!(["PersistentVolume nfs-1"])
    );
    assert_eq!(forecast["warnings"], json!([]));
}

/// Adds an Available volume named `extra`, with `changes` merged into its spec, and returns the name of the volume that
/// the new claim binds to.
fn bound_volume_with_extra(changes: Value) -> String {
    let mut volume = json!({
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": { "name": "extra", "uid": "extra" },
        "spec": { "accessModes": ["ReadWriteOnce"], "capacity": { "storage": "10Gi" }, "storageClassName": "nfs" },
        "status": { "phase": "Available" },
    });
    kubeloupe_core::object::internal::merge_fields(&mut volume, &json!({ "spec": changes }));
    let edits = [
        ("\nitems:\n", &*format!("\nitems:\n- {volume}\n")),
        ("storage: 10Gi\n    nfs:", "storage: 20Gi\n    nfs:"),
    ];
    deletion_outcomes(&load_case_with(AVAILABLE_VOLUME_CASE, &edits), CACHE_POD)
        .iter()
        .filter_map(|line| line.strip_prefix("changed "))
        .filter(|name| *name != "nfs-1")
        .collect()
}

#[test]
fn a_claim_binds_to_the_smallest_matching_volume() {
    assert_eq!(bound_volume_with_extra(json!({})), "extra");
    assert_eq!(
        bound_volume_with_extra(json!({ "capacity": { "storage": "21G" } })),
        "extra"
    );
    for mismatch in [
        json!({ "capacity": { "storage": "22G" } }),
        json!({ "capacity": { "storage": "1Mi" } }),
        json!({ "storageClassName": "other" }),
        json!({ "volumeMode": "Block" }),
        json!({ "volumeAttributesClassName": "gold" }),
        json!({ "accessModes": ["ReadOnlyMany"] }),
        json!({ "accessModes": ["ReadWriteOnce", "ReadOnlyMany"] }),
        json!({ "claimRef": { "namespace": "shop", "name": "other" } }),
    ] {
        assert_eq!(bound_volume_with_extra(mismatch.clone()), "nfs-2", "{mismatch}");
    }
}

#[test]
fn a_pod_stays_pending_if_no_volume_matches_its_claim() {
    let class = json!({
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": { "name": "nfs", "uid": "nfs" },
        "provisioner": "kubernetes.io/no-provisioner",
    });
    let edits = [
        ("\nitems:\n", &*format!("\nitems:\n- {class}\n")),
        ("storage: 10Gi\n    nfs:", "storage: 1Mi\n    nfs:"),
    ];
    let dump = load_case_with(AVAILABLE_VOLUME_CASE, &edits);
    let forecast = forecast(&dump, CACHE_POD);
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "changed"),
        ["PersistentVolume nfs-1"]
    );
    assert_mentions(&forecast["warnings"], "Pod shop/cache-");
}

/// Loads the dump [`ATTACHMENT_CASE`], with its pod changed into `db-0` of a StatefulSet whose pods mount `volume`.
fn stateful_set_dump(volume: &str, more_edits: &[(&str, &str)]) -> Forecaster {
    let stateful_set_item = format!(
        "\nitems:\n- {{ apiVersion: apps/v1, kind: StatefulSet, metadata: {{ name: db, namespace: shop, uid: set }}, \
         spec: {{ replicas: 1, selector: {{ matchLabels: {{ app: db }} }}, \
         template: {{ metadata: {{ labels: {{ app: db }} }}, spec: {{ volumes: [{volume}] }} }} }} }}\n"
    );
    let volumes = format!("- {volume}");
    let edits = [
        ("\nitems:\n", &*stateful_set_item),
        (
            "    name: db\n",
            "    name: db-0\n    ownerReferences: [{ apiVersion: apps/v1, kind: StatefulSet, name: db, uid: set, controller: true }]\n",
        ),
        (
            "- name: files\n      persistentVolumeClaim:\n        claimName: data",
            &volumes,
        ),
    ];
    load_case_with(ATTACHMENT_CASE, &[&edits, more_edits].concat())
}

#[test]
fn the_replacement_of_a_pod_gets_a_new_attachment() {
    let dump = stateful_set_dump("{ name: files, persistentVolumeClaim: { claimName: data } }", &[]);
    assert_eq!(
        deletion_outcomes(&dump, "pod/shop/db-0"),
        [
            "created Pod",
            "created VolumeAttachment",
            &format!("deleted {ATTACHMENT}"),
            "deleted db-0"
        ]
    );
}

#[test]
fn a_replacement_pod_cannot_use_an_orphaned_ephemeral_claim() {
    let owned_claim_metadata = "  name: db-0-files\n    ownerReferences: [{ apiVersion: v1, kind: Pod, name: db-0, controller: true, \
                 uid: 77f790ce-22c8-4f6b-8d37-3e7df7893c10 }]\n    namespace";
    let edits = [
        ("  name: data\n    namespace", owned_claim_metadata),
        ("name: data", "name: db-0-files"),
    ];
    let dump = stateful_set_dump(
        "{ name: files, ephemeral: { volumeClaimTemplate: { spec: {} } } }",
        &edits,
    );
    let forecast = forecast_with(&dump, "pod/shop/db-0", Cascade::Orphan);
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "created"),
        ["Pod shop/db-0"]
    );
    assert_mentions(&forecast["warnings"], "Pod shop/db-0");
}

#[test]
fn the_claims_of_a_stuck_namespace_are_at_risk() {
    let blocker = "\nitems:\n- { apiVersion: v1, kind: Pod, spec: { containers: [] }, metadata: { name: held, namespace: shop, \
                   uid: held, finalizers: [kubernetes.io/pv-protection] } }\n";
    let forecast = forecast(
        &load_case_with(ATTACHMENT_CASE, &[("\nitems:\n", blocker)]),
        "namespace/shop",
    );
    assert_eq!(forecast["summary"]["volumesDestroyed"], json!([]));
    assert_eq!(
        forecast["summary"]["claimsAtRisk"],
        json!(["PersistentVolumeClaim shop/data"])
    );
    assert_mentions(&forecast["warnings"], "remains only while its namespace is stuck");
}

#[test]
fn new_claim_gets_the_newest_default_class() {
    // `a-local` provisions nothing, and `b-disk` is two seconds newer.
    let created_at = |time| (r#"19:32:23Z","name":"b-disk"#, time);
    let beta = (
        "storageclass.kubernetes.io/is-default",
        "storageclass.beta.kubernetes.io/is-default",
    );
    for (edits, has_outage) in [
        (&[][..], false),
        (&[beta], false),
        (&[created_at(r#"19:32:21Z","name":"b-disk"#)], true),
        (&[created_at(r#"19:32:20Z","name":"b-disk"#)], true),
    ] {
        let result = forecast(
            &load_case_with("two-default-classes", edits),
            "pvc/data-db-0 pod/db-0",
        );
        assert_eq!(
            result["warnings"].to_string().contains("Pending"),
            has_outage,
            "{edits:?}: {}",
            result["warnings"]
        );
    }
}

#[test]
fn a_warning_names_the_volume_whose_disk_stays_despite_the_policy_delete() {
    const CASE: &str = "339-leaked-disk-is-no-harm";
    let warns = |dump: &Forecaster, targets| {
        let warnings = forecast(dump, targets)["warnings"].to_string();
        warnings.contains("PersistentVolume pvc-1 is deleted before its claim")
            && warnings.contains("removed by hand")
    };
    let both = "pv/pvc-1 pvc/default/data";
    assert_eq!(
        deletion_outcomes(&load_case(CASE), both),
        ["deleted data", "deleted pvc-1"]
    );
    assert!(warns(&load_case(CASE), both));
    assert!(!warns(&load_case(CASE), "pvc/default/data"));
    let finalizer = (
        "[kubernetes.io/pv-protection",
        "[external-provisioner.volume.kubernetes.io/finalizer, kubernetes.io/pv-protection",
    );
    for edit in [finalizer, ("Policy: Delete", "Policy: Retain")] {
        assert!(!warns(&load_case_with(CASE, &[edit]), both), "{edit:?}");
    }
}
