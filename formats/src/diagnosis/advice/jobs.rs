//! Failed pods that a Job with `backoffLimitPerIndex` cannot replace.

use super::finalizers::METADATA_COLUMNS;
use super::{Context, delete_edit};
use crate::diagnosis::cause::{Remedy, RootCause, message};
use kubeloupe_core::object::Object;
use std::sync::Arc;

/// Explains the `pods` that keep the `batch.kubernetes.io/job-tracking` finalizer because `job` is waiting to retry
/// their completion indexes.
pub(in crate::diagnosis) fn job_retry_cause(
    cx: &Context<'_>,
    job: &Arc<Object>,
    pods: &[Arc<Object>],
) -> RootCause {
    RootCause::stuck(
        "job-retry",
        message!(advice_cause_job_retry, job = cx.display_name(job)),
        message!(advice_confirm_state),
        cx.read_only_commands("get", pods, METADATA_COLUMNS),
    )
    .with_evidence([message!(advice_evidence_job_retry)])
    .with_remedy(Remedy::from_edits(
        message!(advice_fix_delete_job),
        message!(advice_risk_delete_job),
        vec![delete_edit(job, false)],
    ))
}
