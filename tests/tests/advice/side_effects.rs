//! What a step says about the data and the workloads that it deletes.

use super::*;

const CROSSPLANE: &str = "153-the-fix-destroys-external-data.yaml";
const STORAGE_CLUSTER: &str = "161-no-step-keeps-the-dependents.yaml";

#[test]
fn restoring_a_provider_warns_about_the_database_that_it_destroys() {
    let report = diagnose_input(CROSSPLANE);
    assert_eq!(cause_ids(&report), ["finalizer"]);
    let [_, fix, force] = &report.causes[0].steps[..] else {
        panic!("{:?}", report.causes)
    };
    assert_eq!(fix.effects.as_ref().unwrap().data_loss, ["SQLServer billing"]);
    assert_contains(
        &fix.warnings[0],
        "DATA LOSS: The cleanup by Crossplane destroys the data behind SQLServer billing.",
    );
    assert_contains(&fix.warnings[0], "first set spec.deletionPolicy to Orphan");
    assert_eq!(force.warnings, [""; 0]);
    assert_contains(
        &force.notes.concat(),
        "this keeps the data behind SQLServer billing,",
    );

    let orphaned = diagnose_input_with(CROSSPLANE, "deletionPolicy: Delete", "deletionPolicy: Orphan");
    assert!(!orphaned.to_json().contains("DATA LOSS"));
}

#[test]
fn deleting_a_snapshot_is_data_loss_unless_its_content_is_retained() {
    let warnings = |policy: Option<&str>| {
        let finalizer = "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection";
        let status = json!({"status": {"boundVolumeSnapshotContentName": "content"}});
        let snapshot = object(
            "snapshot.storage.k8s.io/v1 VolumeSnapshot a/nightly",
            [deleted_ago(600, &[finalizer]), status],
        );
        let content = policy.map(|policy| {
            let finalizers = ["snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection"];
            let fields = json!({"metadata": {"finalizers": finalizers}, "spec": {"deletionPolicy": policy}});
            object(
                "snapshot.storage.k8s.io/v1 VolumeSnapshotContent content",
                [fields],
            )
        });
        diagnose([snapshot].into_iter().chain(content)).causes[0].steps[1]
            .warnings
            .concat()
    };
    assert_contains(
        &warnings(Some("Delete")),
        "destroys the data behind VolumeSnapshotContent content.",
    );
    assert_eq!(warnings(Some("Retain")), "");
    assert_contains(&warnings(None), "POSSIBLE DATA LOSS");
}

#[test]
fn steps_that_delete_running_workloads_say_how_to_keep_them() {
    let report = diagnose_input(STORAGE_CLUSTER);
    assert_eq!(report.causes[0].steps.len(), 3);
    for step in &report.causes[0].steps[1..] {
        let note = step.notes.last().unwrap();
        assert_contains(note, "A deletion cannot be cancelled.");
        assert_contains(note, "Deployment storage/monitor");
        assert_contains(note, "Deployment storage/disk-0");
        assert!(!note.contains("ReplicaSet"), "{note}");
        assert_contains(
            note,
            "kubectl delete storageclusters.storage.example.com/main -n storage --cascade=orphan",
        );
    }
}

#[test]
fn orphaning_is_not_advised_without_a_running_workload() {
    let owner = object(
        "example.com/v1 Database a/db",
        [deleted_ago(600, &["example.com/hold"])],
    );
    let idle = object(
        "apps/v1 Deployment a/db",
        [owned_by(&owner), json!({"spec": {"replicas": 0}})],
    );
    let report = diagnose([object("v1 Secret a/db", [owned_by(&owner)]), idle, owner]);
    assert_contains(&report.causes[0].steps[1].notes.concat(), "Deployment a/db");
    assert!(!report.to_json().contains("--cascade=orphan"));
}

#[test]
fn step_is_not_charged_with_a_deletion_that_only_shares_its_finalizer() {
    let report = diagnose_input("166-step-is-charged-with-an-unrelated-deletion.yaml");
    let steps = report.causes.iter().flat_map(|cause| &cause.steps[1..]);
    let steps: Vec<_> = steps
        .filter(|step| step.commands.concat().contains("/ownerReferences/"))
        .collect();
    assert_eq!(steps.len(), 2, "{:?}", report.causes);
    for step in steps {
        assert_eq!(step.effects.as_ref().unwrap().deletes_later, [""; 0]);
        assert!(!step.notes.concat().contains("worker-0"), "{step:?}");
    }
}

#[test]
fn conditions_of_a_terminating_custom_resource_are_quoted() {
    for (input, expected, fix) in [
        (
            STORAGE_CLUSTER,
            r#"StorageCluster storage/main reports DeletionIsBlocked=True (InUse): "Volumes still use this cluster.""#,
            "resolve what the conditions",
        ),
        (
            "159-what-blocks-a-drain-is-not-named.yaml",
            "PodDisruptionBudget orders-primary refuses the eviction of Pod shop/orders-0.",
            "Add a replica",
        ),
    ] {
        let cause = &diagnose_input(input).causes[0];
        assert_contains(&cause.evidence.concat(), expected);
        assert_contains(&cause.steps[0].commands.concat(), ".status.conditions");
        assert_contains(&cause.steps[1].what, fix);
    }
}

#[test]
fn condition_messages_are_bounded_and_are_not_exported() {
    let condition =
        json!({"type": "Ready", "status": "False", "reason": "Denied", "message": "secret".repeat(1000)});
    let status = json!({"status": {"conditions": vec![condition; 100]}});
    let dump = build_dump([
        object(
            "example.com/v1 Database a/old",
            [deleted_ago(600, &["example.com/hold"]), status.clone()],
        ),
        object("example.com/v1 Database a/new", [status]),
    ]);
    let evidence = diagnose_dump(&dump, None).causes[0].evidence.concat();
    assert!(
        evidence.contains("secret") && evidence.len() < 20_000,
        "{}",
        evidence.len()
    );
    let export = |object| kubeloupe_formats::wire::object_json(dump.cluster(), dump.epoch(), &[], object);
    let exported: Vec<String> = dump.objects().map(|object| export(object).to_string()).collect();
    assert_eq!(exported.iter().filter(|json| json.contains("Denied")).count(), 1);
    assert!(!exported.concat().contains("secret"));
}

#[test]
fn restoring_a_provisioner_destroys_a_released_volume_unless_it_is_retained() {
    for finalizer in [
        "external-provisioner.volume.kubernetes.io/finalizer",
        "kubernetes.io/pv-controller",
    ] {
        let report = |policy: &str| {
            let fields =
                json!({"spec": {"persistentVolumeReclaimPolicy": policy}, "status": {"phase": "Released"}});
            diagnose([object(
                "v1 PersistentVolume disk",
                [deleted_ago(7200, &[finalizer]), fields],
            )])
        };
        let deleted = report("Delete");
        let warning = deleted.causes[0].steps[1].warnings.concat();
        assert_contains(&warning, "destroys the data behind PersistentVolume disk.");
        assert_contains(&warning, "first set spec.persistentVolumeReclaimPolicy to Retain");
        assert!(!report("Retain").to_json().contains("DATA LOSS"), "{finalizer}");
    }
}
