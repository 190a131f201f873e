//! What the status of Nodes reveals about a dump: its Kubernetes version and its time.

use super::Accumulator;
use super::draft::{Draft, DraftFields};
use crate::dump::inference::InferredVersion;
use crate::dump::minor::parse_minor;
use crate::wire::epoch::parse_timestamp;
use kubeloupe_core::object::Names;
use kubeloupe_core::versions::SUPPORTED_MINORS;
use serde_json::Value;

fn node_statuses(names: &Names, drafts: &[Draft]) -> impl Iterator<Item = Value> {
    let node_type = names.find("v1").zip(names.find("Node"));
    let nodes = drafts
        .iter()
        .filter(move |draft| Some((draft.api_version, draft.kind)) == node_type);
    nodes.filter_map(|draft| {
        let json = match draft.fields_json.as_ref()? {
            DraftFields::Final(interned_json) => names.text(*interned_json),
            DraftFields::Provisional(json) => json,
        };
        Some(
            serde_json::from_str::<Value>(json)
                .ok()?
                .get_mut("status")?
                .take(),
        )
    })
}

/// Infers the Kubernetes version from the kubelet versions and the sampled ReplicaSets.
pub(super) fn infer_version(names: &Names, accumulator: &Accumulator) -> Option<InferredVersion> {
    let minors = node_statuses(names, &accumulator.drafts)
        .filter_map(|status| parse_minor(status["nodeInfo"]["kubeletVersion"].as_str()?));
    InferredVersion::from_evidence(
        minors.max(),
        accumulator.template_sample.templates(names),
        SUPPORTED_MINORS,
    )
}

/// The newest timestamp in any Node's conditions, in nanoseconds since 1970.
pub(super) fn newest_condition_time(names: &Names, drafts: &[Draft]) -> Option<i64> {
    let newest_in_status = |status: Value| {
        let conditions = status["conditions"].as_array()?.iter();
        let times = conditions
            .flat_map(|condition| [&condition["lastHeartbeatTime"], &condition["lastTransitionTime"]]);
        times
            .filter_map(|time| parse_timestamp(time.as_str()?).ok()?)
            .max()
    };
    node_statuses(names, drafts).filter_map(newest_in_status).max()
}
