//! Support bundles of troubleshoot.sh. Some of their files omit the kind, which is then derived from the file's path.

use super::draft::TypeMeta;
use kubeloupe_core::object::{Kinds, Names};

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

/// The type of the objects in a file, if its path shows it.
pub(super) fn type_from_path(path: &str, names: &Names, kinds: &Kinds) -> Option<TypeMeta> {
    let resource = resource_from_bundle_path(path)?;
    let kind = kinds
        .ids()
        .map(|id| kinds.get(id))
        .find(|kind| names.text(kind.resource) == resource)?;
    Some(TypeMeta {
        api_version: kind.preferred_api_version(),
        kind: kind.kind,
    })
}
