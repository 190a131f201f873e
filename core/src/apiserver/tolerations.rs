use crate::object::{Facts, Name, Toleration, TolerationOperator};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// How long a pod tolerates a not-ready or unreachable node by default (`--default-not-ready-toleration-seconds`,
/// `--default-unreachable-toleration-seconds`).
const DEFAULT_SECONDS: i64 = 300;

/// The DefaultTolerationSeconds admission plugin. Adds a five-minute toleration for each of the not-ready and
/// unreachable NoExecute taints, unless the pod already has one (TE-9).
pub fn add_default_tolerations(facts: &mut Facts) {
    let Facts::Pod(pod) = facts else { return };
    let existing = pod
        .detail
        .as_deref()
        .map_or(&[][..], |detail| &detail.tolerations);
    let has_toleration = |key: Name| {
        existing.iter().any(|toleration| {
            (toleration.key == key || toleration.key == Name::EMPTY)
                && (toleration.effect == Name::NO_EXECUTE || toleration.effect == Name::EMPTY)
        })
    };
    let missing: Vec<Toleration> = [Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE]
        .into_iter()
        .filter(|&key| !has_toleration(key))
        .map(|key| Toleration {
            key,
            operator: TolerationOperator::Exists,
            value: Name::EMPTY,
            effect: Name::NO_EXECUTE,
            seconds: Some(DEFAULT_SECONDS),
        })
        .collect();
    if missing.is_empty() {
        return;
    }
    let tolerations = existing.iter().copied().chain(missing).collect();
    Arc::make_mut(pod.detail.get_or_insert_default()).tolerations = tolerations;
}
