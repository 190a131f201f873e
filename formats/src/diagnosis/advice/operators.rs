//! Finalizers that a working operator keeps on purpose, because of another object or a setting in the input.

use super::finalizers::abandoned_finalizer_cause;
use super::{Context, MAX_EXAMPLES};
use crate::diagnosis::cause::{Message, RootCause, message};
use crate::text::Lang;
use kubeloupe_core::analyse::internal::Caveat;
use kubeloupe_core::controllers::internal::RetentionReason;
use kubeloupe_core::object::{Name, Object};
use std::sync::Arc;

const SNAPSHOT_SOURCE_FINALIZER: &str = "snapshot.storage.kubernetes.io/pvc-as-source-protection";

/// The VolumeSnapshots for which the snapshot controller keeps `finalizer` on a claim (`isPVCBeingUsed`).
pub(in crate::diagnosis) fn unready_snapshots<'a>(
    cx: &Context<'a>,
    finalizer: Name,
    claim: &Object,
) -> Vec<&'a Arc<Object>> {
    if cx.input.text(finalizer) != SNAPSHOT_SOURCE_FINALIZER {
        return Vec::new();
    }
    let snapshots = cx.input.list(("snapshot.storage.k8s.io", "VolumeSnapshot"));
    let unready = snapshots.filter(|snapshot| {
        snapshot.meta.namespace == claim.meta.namespace && {
            let fields = cx.input.fields(snapshot);
            fields["spec"]["source"]["persistentVolumeClaimName"] == cx.input.text(claim.meta.name)
                && fields["status"]["readyToUse"] != true
        }
    });
    unready.collect()
}

/// Explains claims that are the source of a VolumeSnapshot that is not ready.
pub(in crate::diagnosis) fn snapshot_not_ready_cause(
    cx: &Context<'_>,
    finalizer: Name,
    claims: &[Arc<Object>],
) -> RootCause {
    let (mut snapshots, mut evidence) = (Vec::new(), Vec::new());
    for claim in claims.iter().take(MAX_EXAMPLES) {
        for snapshot in unready_snapshots(cx, finalizer, claim)
            .into_iter()
            .take(MAX_EXAMPLES)
        {
            snapshots.push(snapshot);
            evidence.push(message!(
                advice_evidence_snapshot,
                snapshot = cx.display_name(snapshot),
                claim = cx.display_name(claim)
            ));
        }
    }
    let mut cause = RootCause {
        id: "snapshot-not-ready",
        title: message!(advice_cause_snapshot),
        confirm_instruction: message!(advice_confirm_snapshot),
        confirm_commands: cx.read_only_commands("describe", snapshots, ""),
        ..abandoned_finalizer_cause(cx, finalizer, claims)
    };
    cause.remedies[0].risk = Some(message!(advice_risk_snapshot));
    adapt_to_working_controller(cause.with_evidence(evidence), message!(advice_fix_snapshot))
}

/// Returns the reason why Argo CD does not remove `finalizer` from `object`, if the input shows one.
pub(in crate::diagnosis) fn argo_cd_blocker<'c>(
    cx: &'c Context<'_>,
    finalizer: Name,
    object: &Object,
) -> Option<&'c Caveat> {
    cx.input
        .text(finalizer)
        .contains("argocd.argoproj.io")
        .then_some(())?;
    let mut blockers = cx
        .operator_blockers
        .get_or_init(|| cx.baseline.blocked_finalization_caveats())
        .iter();
    // The caveat holds the reason, the object that Argo CD is finalizing, and the objects that remain.
    blockers.find(|caveat| matches!(caveat, Caveat::Retained(_, owner, _) if *owner == object.key()))
}

/// Explains an Application or AppProject that has an [`argo_cd_blocker`]. `objects` must contain only that Application
/// or AppProject.
pub(in crate::diagnosis) fn argo_cd_blocker_cause(
    cx: &Context<'_>,
    finalizer: Name,
    objects: &[Arc<Object>],
) -> RootCause {
    let cause = abandoned_finalizer_cause(cx, finalizer, objects);
    let Some(caveat @ Caveat::Retained(retention_reason, ..)) = argo_cd_blocker(cx, finalizer, &objects[0])
    else {
        return cause;
    };
    let describe =
        |lang| crate::forecast::describe_gitops(cx.input.cluster, caveat, lang).unwrap_or_default();
    let cause = RootCause {
        id: "argo-cd-waits",
        title: Message(Lang::ALL.map(|lang| describe(lang).into())),
        ..cause
    };
    let instruction = match retention_reason {
        RetentionReason::ApprovalRequired => message!(advice_fix_approve),
        RetentionReason::ProjectMissing => message!(advice_fix_restore_project),
        RetentionReason::ResourceTerminating => message!(advice_fix_finish_resources),
        _ => message!(advice_fix_move_applications),
    };
    adapt_to_working_controller(cause, instruction)
}

/// Adapts a cause from [`abandoned_finalizer_cause`] to a controller that is working. `instruction` replaces the
/// advice to restore the controller, and the steps that remove the finalizer by force are reworded.
fn adapt_to_working_controller(mut cause: RootCause, instruction: Message) -> RootCause {
    cause.remedies[0].instruction = instruction;
    for forced_remedy in &mut cause.remedies[1..] {
        forced_remedy.instruction = message!(advice_force_finalizer_fallback);
    }
    cause
}
