use super::Catalog;
use kubeloupe_core::analyse::{Because, Verdict};
use kubeloupe_core::gc::Identity;
use kubeloupe_core::object::Names;

/// The reason to show where only one fits: the reclaim policy that destroys a volume, otherwise the first.
pub fn main_reason(verdict: &Verdict) -> Option<&Because> {
    let reclaims = |one: &&Because| one.of.is_none() && matches!(one.rule.0, "CTL-15" | "CTL-16");
    verdict.why.iter().find(reclaims).or(verdict.why.first())
}

/// `ReplicaSet web-1`.
pub fn call(catalog: &Catalog, identity: &Identity) -> String {
    call_in(catalog.names(), identity)
}

/// Like [`call`], with the names of a forecast.
pub fn call_in(names: &Names, identity: &Identity) -> String {
    format!("{} {}", names.text(identity.kind), names.text(identity.name))
}
