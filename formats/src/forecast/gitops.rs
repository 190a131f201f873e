//! Formats the warnings and assumptions ([`Caveat`]) about objects that Argo CD, Flux or Helm does not delete.

use super::summary::abbreviated_list;
use crate::text::Lang;
use crate::wire::reference::key_display_name;
use kubeloupe_core::analyse::internal::{Caveat, Concern};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::internal::RetentionReason;

/// Formats a caveat as a sentence. Returns `None` if it does not concern Argo CD, Flux or Helm.
pub(crate) fn describe_caveat(cluster: &Cluster, caveat: &Caveat, lang: Lang) -> Option<String> {
    // `retention_reason` is the reason why the tool does not delete `objects` when it finalizes `owner`.
    let (retention_reason, owner, objects) = match caveat {
        Caveat::Retained(retention_reason, owner, objects) => {
            (retention_reason, key_display_name(cluster, *owner), objects)
        }
        Caveat::About(concern, key) => {
            return describe_concern(*concern, key_display_name(cluster, *key), lang);
        }
        _ => return None,
    };
    let names: Vec<String> = objects
        .iter()
        .map(|key| key_display_name(cluster, *key))
        .collect();
    let objects = abbreviated_list(&names, lang);
    let sentence = match retention_reason {
        RetentionReason::HelmPolicy => tr!(
            lang,
            gitops_helm_policy_requires_manifest,
            owner = owner,
            objects = objects
        ),
        RetentionReason::HelmPolicyNotFromChart => tr!(
            lang,
            gitops_helm_policy_not_from_chart,
            owner = owner,
            objects = objects
        ),
        RetentionReason::ApplicationOption => {
            tr!(lang, gitops_delete_false_option, owner = owner, objects = objects)
        }
        RetentionReason::ApprovalRequired => tr!(lang, gitops_approval_required, owner = owner),
        RetentionReason::ProjectMissing => tr!(lang, gitops_project_missing, owner = owner),
        RetentionReason::ResourceTerminating => tr!(lang, gitops_resource_terminating, owner = owner),
        RetentionReason::ProjectInUse => tr!(lang, gitops_project_in_use, owner = owner, objects = objects),
        RetentionReason::AccountMissing => tr!(
            lang,
            gitops_service_account_missing,
            owner = owner,
            objects = objects
        ),
        RetentionReason::AccountDeleted => tr!(
            lang,
            gitops_service_account_deleted,
            owner = owner,
            objects = objects
        ),
        _ => return None,
    };
    // Some retention reasons only delay the deletion. Name the objects that are deleted once it continues.
    let deletes_later = retention_reason.blocks_finalization()
        && retention_reason.may_not_prevent_deletion()
        && !names.is_empty();
    Some(if deletes_later {
        tr!(
            lang,
            gitops_deleted_once_unblocked,
            sentence = sentence,
            objects = objects
        )
    } else {
        sentence
    })
}

fn describe_concern(concern: Concern, object: String, lang: Lang) -> Option<String> {
    Some(match concern {
        Concern::ApplicationRetained => tr!(lang, gitops_application_retained, object = object),
        Concern::HelmWouldKeep => tr!(lang, gitops_helm_would_keep, object = object),
        Concern::HelmKeeps => tr!(lang, gitops_helm_keeps, object = object),
        Concern::HelmIgnoresPolicy => tr!(lang, gitops_helm_ignores_policy, object = object),
        _ => return None,
    })
}
