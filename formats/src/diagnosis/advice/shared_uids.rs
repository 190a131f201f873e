//! Objects whose UID an aggregated API has given to another object.
//!
//! The garbage collector's graph has one node for each UID (GC-1). That node has the identity of the object that the
//! collector saw first, so the collector may send its requests for one of the objects to the other.

use super::references::UID_FLAGS;
use super::{Context, MAX_EXAMPLES};
use crate::diagnosis::cause::{Remedy, RootCause, message};
use crate::dump::reused_uid;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::diagnosis::{Finding, Outcome, Problem};
use kubeloupe_core::analyse::internal::Reason;
use kubeloupe_core::object::{Name, Object};
use std::sync::Arc;

/// For each object that shares its UID, the other object. The key is the UID that the reader has given the first.
pub(in crate::diagnosis) struct SharedUids<'a>(Map<Name, &'a Arc<Object>>);

impl<'a> SharedUids<'a> {
    pub(in crate::diagnosis) fn find(cx: &Context<'a>) -> Self {
        let reusing_objects = cx
            .input
            .objects()
            .filter_map(|object| Some((reused_uid(&cx.input.cluster.names, object.meta.uid)?, object)));
        let mut others = Map::from_iter(reusing_objects);
        for object in cx.input.objects() {
            if let Some(&other) = others.get(&object.meta.uid) {
                others.insert(other.meta.uid, object);
            }
        }
        SharedUids(others)
    }

    /// The simulated collector can tell the objects apart, so it deletes one whose owners are gone. The real one has
    /// not done that.
    pub(in crate::diagnosis) fn correct_outcome(&self, finding: &mut Finding) {
        let has_lost_owners = matches!(
            finding.problem,
            Problem::Reference { .. } | Problem::Follows(Reason::OwnersAbsent)
        );
        if has_lost_owners
            && finding.outcome == Outcome::WillBeDeleted
            && self.0.contains_key(&finding.object.meta.uid)
        {
            (finding.outcome, finding.at) = (Outcome::Uncollectable, None);
            finding.why.clear();
        }
    }

    /// Whether the object shares its UID, and the garbage collector has not done its work on it.
    pub(in crate::diagnosis) fn explains(&self, finding: &Finding) -> bool {
        let meta = &finding.object.meta;
        let awaits_collector =
            meta.has_finalizer(Name::FOREGROUND_DELETION) || meta.has_finalizer(Name::ORPHAN);
        self.0.contains_key(&meta.uid)
            && (finding.outcome == Outcome::Uncollectable
                || finding.outcome == Outcome::Stuck && awaits_collector)
    }

    /// The cause of `findings`, each of which it [explains](Self::explains).
    pub(in crate::diagnosis) fn cause(&self, cx: &Context<'_>, findings: &[&Finding]) -> RootCause {
        let pairs = Vec::from_iter(
            (findings.iter().take(MAX_EXAMPLES))
                .map(|finding| [&finding.object, self.0[&finding.object.meta.uid]]),
        );
        let evidence = pairs.iter().map(|[object, other]| {
            message!(
                advice_evidence_shared_uid,
                object = cx.display_name(object),
                other = cx.display_name(other)
            )
        });
        let checks = cx.read_only_commands("get", pairs[0], UID_FLAGS);
        let cause = RootCause {
            outcome: findings[0].outcome,
            ..RootCause::stuck(
                "shared-uid",
                message!(advice_cause_shared_uid, object = cx.display_name(pairs[0][0])),
                message!(advice_confirm_shared_uid),
                checks,
            )
        };
        cause
            .with_evidence(evidence)
            .with_remedy(Remedy::manual(message!(advice_fix_shared_uid), Vec::new()))
    }
}
