//! The ResourceClaim controller.

use super::*;

const CASE: &str = "185-device-claim-is-forecast-to-be-stuck";
const POD: &str = "pod/lathe/turner-54675dd949-cj6v4";

fn reports_device_limit(dump: &Forecaster, targets: &str) -> bool {
    forecast(dump, targets).to_string().contains("device-claims")
}

#[test]
fn deleted_pod_releases_its_claim_and_the_replacement_gets_a_new_one() {
    let dump = load_case(CASE);
    assert_eq!(
        deletion_outcomes(&dump, POD),
        [
            "created Pod",
            "created ResourceClaim",
            "deleted turner-54675dd949-cj6v4",
            "deleted turner-54675dd949-cj6v4-card-qhbd9"
        ]
    );
    assert!(!reports_device_limit(&dump, POD));
    assert!(!forecast(&dump, POD).to_string().contains("protection-finalizer"));
}

#[test]
fn nothing_is_stuck_under_any_propagation_policy() {
    let dump = load_case(CASE);
    for target in [POD, "deployment/lathe/turner", "ns/lathe"] {
        for cascade in [Cascade::Background, Cascade::Foreground] {
            let objects = &forecast_with(&dump, target, cascade)["objects"];
            assert_eq!(
                refs_with_outcome(objects, "stuck"),
                [""; 0],
                "{target} {cascade:?}"
            );
            let claim = "ResourceClaim lathe/turner-54675dd949-cj6v4-card-qhbd9";
            assert!(
                refs_with_outcome(objects, "deleted").contains(&claim),
                "{target} {cascade:?}"
            );
        }
    }
}

#[test]
fn claim_that_a_running_pod_reserves_stays_terminating() {
    assert_eq!(
        deletion_outcomes(
            &load_case(CASE),
            "resourceclaim/lathe/turner-54675dd949-cj6v4-card-qhbd9"
        ),
        ["stuck turner-54675dd949-cj6v4-card-qhbd9"]
    );
}

#[test]
fn replacement_gets_no_claim_from_a_deleted_template() {
    let (dump, targets) = (load_case(CASE), format!("resourceclaimtemplate/lathe/card {POD}"));
    assert!(!deletion_outcomes(&dump, &targets).contains(&"created ResourceClaim".to_owned()));
    assert!(reports_device_limit(&dump, &targets));
}

#[test]
fn device_limit_is_reported_if_the_freed_device_may_be_unavailable() {
    let waiting_pod = "items:\n- {apiVersion: v1, kind: Pod, metadata: {name: waiting, namespace: lathe}, \
        spec: {resourceClaims: [{name: card, resourceClaimTemplateName: card}]}, status: {phase: Pending}}\n";
    assert!(reports_device_limit(
        &load_case_with(CASE, &[("items:\n", waiting_pod)]),
        POD
    ));
    assert!(reports_device_limit(
        &load_case(CASE),
        &format!("resourceslice/n1-fpga {POD}")
    ));
    assert!(reports_device_limit(&load_case(CASE), "node/n1"));
}
