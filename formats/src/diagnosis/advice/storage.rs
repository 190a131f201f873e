//! Claims and volumes that are still in use. Removing their protection finalizers is never offered, because doing so
//! can delete the storage under a running pod, or give its device to a second pod.

use super::{Context, MAX_EXAMPLES, delete_edit};
use crate::diagnosis::cause::{Remedy, RootCause, message};
use crate::snapshot::obstacles::{STUCK_THRESHOLD, deletion_age};
use crate::snapshot::view::str_or_empty;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::diagnosis::{Outcome, Wait};
use kubeloupe_core::controllers::internal::kinds::RESOURCE_CLAIM;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Object};
use std::sync::Arc;

pub(in crate::diagnosis) const CLAIM_FINALIZER: &str = "kubernetes.io/pvc-protection";
pub(in crate::diagnosis) const VOLUME_FINALIZER: &str = "kubernetes.io/pv-protection";
pub(in crate::diagnosis) const DEVICE_FINALIZER: &str = "resource.kubernetes.io/delete-protection";

/// Explains the claims that `pod` keeps in use. Each of `waits` is a terminating claim that waits for a pod that is not
/// being deleted.
pub(in crate::diagnosis) fn claim_in_use_cause(cx: &Context<'_>, pod: &Object, waits: &[&Wait]) -> RootCause {
    let claim_pod_pairs = || {
        waits
            .iter()
            .filter_map(|wait| Some((&wait.object, wait.target.as_ref()?)))
    };
    let mount_evidence = claim_pod_pairs().take(MAX_EXAMPLES).filter_map(|(claim, pod)| {
        let Facts::Pod(facts) = &pod.facts else {
            return None;
        };
        let (is_device, node, phase) = (
            cx.input.is_kind(claim, RESOURCE_CLAIM),
            cx.input.text(facts.node),
            format!("{:?}", facts.phase),
        );
        let (pod, claim) = (cx.display_name(pod), cx.display_name(claim));
        Some(if is_device {
            message!(
                advice_evidence_reserved,
                pod = pod,
                claim = claim,
                node = node,
                phase = phase
            )
        } else {
            message!(
                advice_evidence_mount,
                pod = pod,
                claim = claim,
                node = node,
                phase = phase
            )
        })
    });
    let only_devices = waits
        .iter()
        .all(|wait| cx.input.is_kind(&wait.object, RESOURCE_CLAIM));
    let (finalizer, confirm_instruction, risk) = if only_devices {
        (
            DEVICE_FINALIZER,
            message!(advice_confirm_device_claim),
            message!(advice_risk_release_device),
        )
    } else {
        (
            CLAIM_FINALIZER,
            message!(advice_confirm_claim),
            message!(advice_risk_stop_pod),
        )
    };
    // A replacement pod gets its own ResourceClaims from their templates.
    let is_generated = only_devices
        && waits
            .iter()
            .all(|wait| controller_of(&wait.object).is_some_and(|owner| owner.uid == pod.meta.uid));
    let controller_evidence = controller_of(pod).filter(|_| !is_generated).map(|controller| {
        message!(
            advice_evidence_controller,
            kind = cx.input.text(controller.kind),
            name = cx.input.text(controller.name)
        )
    });
    let deletions: Map<_, _> = claim_pod_pairs()
        .map(|(_, pod)| (pod.key(), delete_edit(pod, false)))
        .collect();
    let stop_pods_remedy = Remedy::from_edits(
        message!(advice_fix_stop_pod),
        risk,
        deletions.into_values().collect(),
    );
    let title = message!(
        advice_cause_claim_in_use,
        pod = cx.display_name(pod),
        claim = cx.display_name(&waits[0].object)
    );
    let cause = RootCause::stuck(
        "claim-in-use",
        title,
        confirm_instruction,
        cx.read_only_commands("describe", claim_pod_pairs().map(|(claim, _)| claim), ""),
    );
    RootCause {
        finalizers: Vec::from_iter(cx.input.cluster.names.find(finalizer)),
        ..cause
    }
    .with_evidence(mount_evidence)
    .with_evidence(controller_evidence)
    .with_remedy(stop_pods_remedy.map(|remedy| Remedy {
        required_removal: Some(waits[0].object.key()),
        ..remedy
    }))
}

/// Explains terminating claims that keep their protection finalizer although no pod in the input uses them.
pub(in crate::diagnosis) fn claim_users_unknown_cause(cx: &Context<'_>, claims: &[Arc<Object>]) -> RootCause {
    let title = message!(advice_cause_claim_users_unknown);
    let cause = RootCause::stuck(
        "claim-users-unknown",
        title,
        message!(advice_confirm_claim),
        cx.read_only_commands("describe", claims, ""),
    );
    let is_stuck = !cx.is_snapshot() || deletion_age(&claims[0]) >= STUCK_THRESHOLD;
    RootCause {
        outcome: if is_stuck { Outcome::Stuck } else { Outcome::Slow },
        finalizers: Vec::from_iter(cx.input.cluster.names.find(CLAIM_FINALIZER)),
        ..cause
    }
}

/// Like [`claim_users_unknown_cause`], for ResourceClaims.
pub(in crate::diagnosis) fn device_users_unknown_cause(
    cx: &Context<'_>,
    claims: &[Arc<Object>],
) -> RootCause {
    RootCause {
        title: message!(advice_cause_device_users_unknown),
        confirm_instruction: message!(advice_confirm_device_claim),
        finalizers: Vec::from_iter(cx.input.cluster.names.find(DEVICE_FINALIZER)),
        ..claim_users_unknown_cause(cx, claims)
    }
}

/// Explains terminating volumes that are still bound to a claim.
pub(in crate::diagnosis) fn volume_bound_cause(cx: &Context<'_>, volumes: &[Arc<Object>]) -> RootCause {
    let evidence = volumes.iter().take(MAX_EXAMPLES).filter_map(|volume| {
        let spec = &cx.input.fields(volume)["spec"];
        let claim = format!(
            "{}/{}",
            str_or_empty(&spec["claimRef"]["namespace"]),
            spec["claimRef"]["name"].as_str()?
        );
        let policy = spec["persistentVolumeReclaimPolicy"].as_str()?;
        Some(message!(
            advice_evidence_bound,
            volume = cx.display_name(volume),
            claim = claim,
            policy = policy
        ))
    });
    RootCause::stuck(
        "volume-bound",
        message!(advice_cause_volume_bound),
        message!(advice_confirm_volume),
        cx.read_only_commands("get", volumes, ""),
    )
    .with_evidence(evidence)
}
