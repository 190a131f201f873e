//! If data is missing from a dump, the forecast states an assumption. The simulated controllers never react to the
//! missing data.

use super::*;
use kubeloupe_core::analyse::diagnosis::Coverage;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::text::Lang;

/// An edit for `edited_full_cluster`. Returns `true` to keep the object in the dump.
fn strip_spec_and_status(object: &mut Value) -> bool {
    object
        .as_object_mut()
        .expect("an object")
        .retain(|key, _| !["spec", "status"].contains(&key.as_str()));
    true
}

#[test]
fn controllers_do_not_react_when_a_whole_kind_is_missing_from_the_dump() {
    for kind in [
        "Pod",
        "ReplicaSet",
        "Node",
        "Namespace",
        "PersistentVolumeClaim",
        "PersistentVolume",
        "ControllerRevision",
        "Service",
        "ServiceAccount",
        "ConfigMap",
        "Job",
        "CustomResourceDefinition",
    ] {
        assert_eq!(
            forecast(&edited_full_cluster(|object| object["kind"] != kind), "")["objects"],
            json!([]),
            "{kind}"
        );
    }
}

#[test]
fn a_deleted_claim_is_stuck_when_the_pods_that_use_it_are_unknown() {
    let without_pods = edited_full_cluster(|object| object["kind"] != "Pod");
    let without_claim_pods = edited_full_cluster(|object| {
        object["kind"] != "Pod" || !text(&object["metadata"]["name"]).starts_with("files-")
    });
    for dump in [
        without_pods,
        without_claim_pods,
        edited_full_cluster(strip_spec_and_status),
    ] {
        let forecast = forecast(&dump, "pvc/store/uploads");
        assert_eq!(forecast["counts"], json!({ "stuck": 1 }));
        assert_mentions(&forecast["assumptions"], "store/uploads is assumed to be in use");
    }
}

#[test]
fn a_partially_dumped_workload_creates_no_pods() {
    let pod = "web-67cd7f8d8f-cs8ll";
    for dump in [
        edited_full_cluster(|object| object["metadata"]["name"] != "web-67cd7f8d8f-rctnr"),
        edited_full_cluster(strip_spec_and_status),
    ] {
        let forecast = forecast(&dump, &format!("pod/{pod}"));
        assert_eq!(forecast["counts"], json!({ "deleted": 1 }));
        assert_mentions(&forecast["assumptions"], "ReplicaSet store/web-67cd7f8d8f");
    }
}

#[test]
fn volumes_that_were_not_dumped_are_at_risk() {
    for missing_kinds in [
        &["PersistentVolume"][..],
        &["PersistentVolume", "PersistentVolumeClaim"],
    ] {
        let dump = edited_full_cluster(|object| !missing_kinds.contains(&text(&object["kind"])));
        assert_eq!(
            json_list(&forecast(&dump, "sts/db/redis")["summary"]["claimsAtRisk"]).len(),
            2
        );
        assert!(!analyse_deletion(&dump, "sts/db/postgres", &Cascade::ALL).loses_data());
    }
}

#[test]
fn missing_namespace_objects_block_no_deletion_under_any_policy() {
    let dump = load_dump(&read_data("dumps/full-cluster/readme-command.json.gz"));
    assert!(!analyse_deletion(&dump, "deployment/store/web", &Cascade::ALL).leaves_stuck());
}

#[test]
fn a_kind_that_was_not_dumped_is_assumed_to_be_served() {
    let dump = load_case("80-kind-not-dumped-is-called-not-served");
    assert_eq!(forecast(&dump, "deploy/web")["counts"], json!({ "deleted": 3 }));
    // A baseline run is a simulation in which no deletion is requested.
    let diagnosis = Findings::of_run(&dump.run_baseline(), Coverage::Dump).text(Lang::En);
    assert!(
        diagnosis.contains("kubectl get HelmChart.helm.cattle.io")
            && !diagnosis.contains("patch")
            && !diagnosis.contains("not served"),
        "{diagnosis}"
    );
}

#[test]
fn a_missing_namespace_is_inferred_from_the_objects_in_it() {
    let forecast = forecast(&load_case("85-namespace-object-not-in-the-dump"), "ns/shop");
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "deleted"),
        [
            "Deployment shop/web",
            "Namespace shop",
            "Pod shop/web-6c7d9-k2x4p",
            "ReplicaSet shop/web-6c7d9",
            "Service shop/web"
        ]
    );
    assert_mentions(&forecast["assumptions"], "Namespace shop is not in the input");
}

#[test]
fn fields_of_the_wrong_type_are_ignored() {
    for wrong_value in [json!("text"), json!([1]), json!(-1)] {
        for field in [
            "template/metadata",
            "template/spec",
            "selector",
            "replicas",
            "volumes",
            "claimRef",
        ] {
            let dump = edited_full_cluster(|object| {
                if let Some(value) = object.pointer_mut(&format!("/spec/{field}")) {
                    value.clone_from(&wrong_value);
                }
                true
            });
            assert!(
                refs_with_outcome(&forecast(&dump, "node/worker-2")["objects"], "deleted")
                    .contains(&"Node worker-2")
            );
        }
    }
}

#[test]
fn a_claim_known_only_from_its_volume_is_at_risk_from_namespace_deletion() {
    let dump = edited_full_cluster(|object| object["metadata"]["namespace"] != "db");
    assert_mentions(
        &forecast(&dump, "ns/db")["summary"]["claimsAtRisk"],
        "db/data-redis-0",
    );
}

#[test]
fn data_loss_is_reported_for_partial_dumps() {
    let without_claim_refs = edited_full_cluster(|object| {
        object.pointer_mut("/spec/claimRef").map(Value::take);
        true
    });
    let application = b"apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: a, finalizers: [resources-finalizer.argocd.argoproj.io]}
status: {resources: [{kind: PersistentVolumeClaim, namespace: db, name: data}]}";
    for (dump, target) in [
        (
            edited_full_cluster(|object| object["metadata"]["name"] != "redis"),
            "pvc/data-redis-0",
        ),
        (
            edited_full_cluster(|object| object["kind"] == "StatefulSet"),
            "sts/redis",
        ),
        (
            edited_full_cluster(|object| object["kind"] == "StatefulSet"),
            "ns/db",
        ),
        (without_claim_refs, "pvc/old-uploads"),
        (load_dump(application), "application/a"),
    ] {
        assert!(
            analyse_deletion(&dump, target, &[Cascade::Background]).loses_data(),
            "{target}"
        );
    }
}

#[test]
fn deleting_a_crd_without_dumped_instances_adds_an_assumption() {
    let forecast = forecast(
        &edited_full_cluster(|object| object["kind"] != "Backup"),
        "crd/backups.ops.example.com",
    );
    assert_mentions(
        &forecast["assumptions"],
        "deleted with CustomResourceDefinition backups",
    );
}
