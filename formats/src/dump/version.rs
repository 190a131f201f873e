//! The evidence for a dump's Kubernetes version. Pod templates are not kept, so only kubelet versions are available.

use super::draft::{Draft, DraftFields};
use crate::versions::{InferredVersion, kubelet_minor};
use kubeloupe_core::object::Names;
use kubeloupe_core::versions::KNOWN;

pub(super) fn infer(names: &Names, drafts: &[Draft]) -> Option<InferredVersion> {
    let node = (names.find("v1")?, names.find("Node")?);
    let nodes = drafts
        .iter()
        .filter(|draft| (draft.api_version, draft.kind) == node);
    let minors = nodes.filter_map(|draft| {
        let json = match draft.fields.as_ref()? {
            DraftFields::Final(name) => names.text(*name),
            DraftFields::Provisional(json) => json,
        };
        let fields: serde_json::Value = serde_json::from_str(json).ok()?;
        kubelet_minor(fields["status"]["nodeInfo"]["kubeletVersion"].as_str()?)
    });
    InferredVersion::from_evidence(minors.max(), std::iter::empty(), KNOWN)
}
