//! Support bundles of troubleshoot.sh. Some of their files omit the kind, which is then derived from the file's path.

use super::accumulator::Accumulator;
use super::draft::DraftFacts;
use kubeloupe_core::object::{Kinds, Name, Names};

/// The plural of the resource that a file holds: `cluster-resources/RESOURCE.json` or `…/RESOURCE/NAMESPACE.json`.
pub(crate) fn resource_from_bundle_path(path: &str) -> Option<String> {
    let (_, rest) = path.rsplit_once("cluster-resources")?;
    let name = rest.strip_prefix(['/', '\\'])?.split(['/', '\\', '.']).next()?;
    Some(match name {
        "pvcs" => "persistentvolumeclaims".to_owned(),
        "pvs" => "persistentvolumes".to_owned(),
        "ingress" => "ingresses".to_owned(),
        "network-policy" => "networkpolicies".to_owned(),
        _ => name.replace('-', ""),
    })
}

/// Whether a file lists the requests that failed while the bundle was collected.
pub(super) fn is_error_list(path: &str) -> bool {
    path.ends_with("-errors.json") && resource_from_bundle_path(path).is_some()
}

/// Sets the kind of the objects that have none, where the path of their file shows it.
pub(super) fn fill_in_kinds_from_paths(accumulator: &mut Accumulator, names: &Names, kinds: &Kinds) {
    // The index of the previous draft's source, and the kind that the source's path implies.
    let mut cached_source_kind = None;
    for draft in accumulator
        .drafts
        .iter_mut()
        .filter(|draft| draft.kind == Name::EMPTY)
    {
        let source = draft.origin.source as usize;
        if cached_source_kind.is_none_or(|(cached_source, _)| cached_source != source) {
            let resource = accumulator
                .sources
                .get(source)
                .and_then(|path| resource_from_bundle_path(path));
            let mut all_kinds = kinds.ids().map(|id| kinds.get(id));
            let kind =
                resource.and_then(|resource| all_kinds.find(|kind| names.text(kind.resource) == resource));
            cached_source_kind = Some((source, kind));
        }
        let Some((_, Some(kind))) = cached_source_kind else {
            continue;
        };
        (draft.kind, draft.api_version) = (kind.kind, kind.preferred_api_version());
        if let DraftFacts::KindUnknown(body) = std::mem::take(&mut draft.facts) {
            draft.facts = body.into_facts_for_kind(kind.kind, names);
        }
    }
}
