//! Causes for which the usual advice, to wait or to restore a controller, would be wrong.

use super::*;

#[test]
fn advice_for_dependents_of_an_absent_owner_is_to_check_the_garbage_collector() {
    let dump = read_dump("diagnosis/inputs/98-collector-has-stopped.yaml");
    let report = diagnose_dump(&dump, None);
    assert_eq!(cause_ids(&report), ["owner-absent"]);
    assert_eq!(outcomes(&report), ["will be deleted"; 3]);
    assert_contains(&report.causes[0].evidence.concat(), "within seconds");
    // `what` is the description of the step.
    assert_contains(&report.causes[0].steps[1].what, "kube-controller-manager");
    assert!(mutating_commands(&report).is_empty());

    let options = DiagnosisOptions::new(Coverage::Dump, Some(dump.epoch()));
    let text = DiagnosisRun::new(dump.start_baseline(), options)
        .finish()
        .text(Lang::En);
    assert_contains(&text, "(will be deleted, if the garbage collector is working)");
    assert!(!text.contains("within 0s"), "{text}");
}

#[test]
fn snapshot_that_is_not_ready_blocks_deletion_of_its_source_claim() {
    let path = "diagnosis/inputs/106-snapshot-holds-the-claim.yaml";
    let report = diagnose_dump(&read_dump(path), None);
    assert_eq!(cause_ids(&report), ["snapshot-not-ready"]);
    let cause = &report.causes[0];
    assert_contains(
        &cause.evidence.concat(),
        "VolumeSnapshot shop/orders-nightly has PersistentVolumeClaim shop/orders",
    );
    assert_contains(&cause.steps[0].commands[0], "/orders-nightly -n shop");
    assert_contains(&cause.steps[1].what, "Repair the snapshot");
    assert_eq!(
        cause.steps[1]
            .effects
            .as_ref()
            .expect("the step was simulated")
            .data_loss
            .len(),
        1
    );

    let text = String::from_utf8(read_data(path)).expect("UTF-8");
    for (old, new) in [
        ("    error:", "    readyToUse: true\n    error:"),
        ("ClaimName: orders", "ClaimName: other"),
    ] {
        assert_eq!(
            cause_ids(&diagnose_dump(
                &load_dump(text.replace(old, new).as_bytes()),
                None
            )),
            ["finalizer"]
        );
    }
}

#[test]
fn argo_cd_application_waiting_for_approval_or_its_project_is_diagnosed() {
    for (name, expected_advice) in [
        ("argo-delete-confirm", "approve the deletion"),
        ("argo-project-missing", "re-create the AppProject"),
    ] {
        let text = String::from_utf8(read_data(&format!("forecasts/gitops/{name}.yaml"))).expect("UTF-8");
        let text = text.replace(
            "uid: app",
            "uid: app\n  deletionTimestamp: '2026-01-01T00:00:00Z'",
        );
        let report = diagnose_dump(&load_dump(text.as_bytes()), None);
        assert_eq!(cause_ids(&report), ["argo-cd-waits"]);
        let step = &report.causes[0].steps[1];
        assert_contains(&step.what, expected_advice);
        assert_eq!(
            step.effects.as_ref().expect("the step was simulated").data_loss,
            ["PersistentVolume disk"]
        );
    }
}

#[test]
fn freeing_the_resource_that_argo_cd_waits_for_warns_about_the_rest_of_the_application() {
    let text =
        String::from_utf8(read_data("forecasts/gitops/argo-terminating-resource.yaml")).expect("UTF-8");
    let text = text.replace(
        "uid: app,",
        "uid: app, deletionTimestamp: '2026-01-01T00:10:00Z',",
    );
    let report = diagnose_dump(&load_dump(text.as_bytes()), None);
    let cause = |id| report.causes.iter().find(|cause| cause.id == id).expect(id);
    assert_contains(
        &cause("argo-cd-waits").steps[1].what,
        "terminating resources remain",
    );
    for step in &cause("finalizer").steps[1..] {
        assert_eq!(
            step.effects.as_ref().unwrap().data_loss,
            ["PersistentVolume disk"]
        );
    }
}
