//! Short descriptions of objects and verdicts.

use super::catalog::Catalog;
use crate::text::call_in;
use kubeloupe_core::analyse::{ExplanationStep, Verdict};
use kubeloupe_core::gc::Identity;

/// The reason to show where only one fits: the reclaim policy that destroys a volume, otherwise the first.
pub fn main_reason(verdict: &Verdict) -> Option<&ExplanationStep> {
    let reclaims = |one: &&ExplanationStep| one.of.is_none() && matches!(one.rule.0, "CTL-15" | "CTL-16");
    verdict.why.iter().find(reclaims).or(verdict.why.first())
}

/// `ReplicaSet web-1`.
pub fn call(catalog: &Catalog, identity: &Identity) -> String {
    call_in(catalog.names(), identity)
}
