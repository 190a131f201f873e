//! Compares the kind of a manifest with those that Kubernetes has.

use crate::error::closest_match;
use kubeloupe_core::apiserver::internal::NameForm;
use kubeloupe_core::object::{Names, builtin_kinds};
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde_json::Value;
use std::sync::LazyLock;

/// The kinds that earlier versions of Kubernetes had in the group `extensions` or `policy`.
const REMOVED_KINDS: [&str; 6] = [
    "DaemonSet",
    "Deployment",
    "Ingress",
    "NetworkPolicy",
    "PodSecurityPolicy",
    "ReplicaSet",
];

pub(crate) struct BuiltInKind {
    group: String,
    kind: String,
    pub(crate) api_version: String,
    pub(crate) is_namespaced: bool,
    pub(crate) name_form: NameForm,
}

static BUILT_IN: LazyLock<Vec<BuiltInKind>> = LazyLock::new(|| {
    let mut names = Names::default();
    let kinds = builtin_kinds(&mut names, DEFAULT_MINOR);
    Vec::from_iter(kinds.ids().map(|id| kinds.get(id)).map(|kind| BuiltInKind {
        group: names.text(kind.group).into(),
        kind: names.text(kind.kind).into(),
        api_version: names.text(kind.preferred_api_version()).into(),
        is_namespaced: kind.is_namespaced(),
        name_form: NameForm::for_kind(&names, kind),
    }))
});

pub(crate) fn group_of(manifest: &Value) -> &str {
    let version = manifest["apiVersion"].as_str().unwrap_or_default();
    version.split_once('/').unwrap_or_default().0
}

/// A manifest without an `apiVersion` can be of any group.
pub(crate) fn built_in_kind(manifest: &Value) -> Option<&'static BuiltInKind> {
    let (kind, group) = (manifest["kind"].as_str()?, group_of(manifest));
    (BUILT_IN.iter())
        .find(|known| known.kind == kind && (known.group == group || manifest["apiVersion"].is_null()))
}

/// Whether neither Kubernetes nor a CustomResourceDefinition can provide the kind in its group.
pub(crate) fn is_unknown(manifest: &Value) -> bool {
    let group = group_of(manifest);
    let is_removed = ["extensions", "policy"].contains(&group)
        && REMOVED_KINDS.iter().any(|kind| manifest["kind"] == *kind);
    (!group.contains('.') || BUILT_IN.iter().any(|known| known.group == group))
        && built_in_kind(manifest).is_none()
        && !is_removed
}

/// Whether it has an unknown kind, and may be a Secret whose values would not be recognised.
pub fn may_be_secret(manifest: &Value) -> bool {
    is_unknown(manifest)
        && (["data", "stringData"]
            .iter()
            .any(|key| manifest.get(key).is_some())
            || suggestion(manifest).is_some_and(|meant| meant == "v1 Secret"))
}

/// The API version and the name of the built-in kind that was probably meant.
pub(crate) fn suggestion(manifest: &Value) -> Option<String> {
    let names = Vec::from_iter(BUILT_IN.iter().map(|known| known.kind.as_str()));
    let kind = closest_match(manifest["kind"].as_str()?, &names)?;
    let known = BUILT_IN.iter().find(|known| known.kind == kind)?;
    Some(format!("{} {kind}", known.api_version))
}
