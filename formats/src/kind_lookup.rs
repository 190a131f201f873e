//! Resolves the resource names that kubectl accepts to kinds.

use crate::short_names::SHORT_NAMES;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Kind, KindId, Name, Names};

/// Returns the kinds that `resource_arg` matches, built-in kinds first. As in kubectl, it may be a plural, singular,
/// kind or short name, in any case, optionally followed by `.GROUP` or `.VERSION.GROUP`.
pub fn kinds_named(cluster: &Cluster, short_names: &[(Name, KindId)], resource_arg: &str) -> Vec<KindId> {
    let resource_arg = resource_arg.to_ascii_lowercase();
    let (name, qualifier) = match resource_arg.split_once('.') {
        None => (resource_arg.as_str(), None),
        Some((name, qualifier)) => (name, Some(qualifier)),
    };
    let matches_name = |id: &KindId| has_name(cluster, short_names, *id, name);
    let name_matches: Vec<KindId> = cluster.kinds.ids().filter(matches_name).collect();
    let Some(qualifier) = qualifier else {
        return name_matches;
    };
    let names = &cluster.names;
    let is_exact = |id: &KindId| matches_qualifier(cluster.kinds.get(*id), names, qualifier);
    let exact_matches: Vec<KindId> = name_matches.iter().copied().filter(is_exact).collect();
    if !exact_matches.is_empty() {
        return exact_matches;
    }
    let has_group_prefix = |id: &KindId| names.text(cluster.kinds.get(*id).group).starts_with(qualifier);
    name_matches.into_iter().filter(has_group_prefix).collect()
}

/// Every name of every kind, for suggestions.
pub(crate) fn kind_names<'a>(
    cluster: &'a Cluster,
    short_names: &'a [(Name, KindId)],
) -> impl Iterator<Item = &'a str> {
    let names = &cluster.names;
    let full_names = cluster.kinds.ids().flat_map(move |id| {
        let kind = cluster.kinds.get(id);
        [names.text(kind.resource), names.text(kind.kind)]
    });
    let built_in_short_names = SHORT_NAMES.iter().map(|(short_name, ..)| *short_name);
    full_names
        .chain(built_in_short_names)
        .chain(short_names.iter().map(|(short_name, _)| names.text(*short_name)))
}

fn has_name(cluster: &Cluster, short_names: &[(Name, KindId)], id: KindId, name: &str) -> bool {
    let names = &cluster.names;
    let kind = cluster.kinds.get(id);
    let (group, resource) = (names.text(kind.group), names.text(kind.resource));
    resource == name
        || names.text(kind.kind).to_ascii_lowercase() == name
        || short_names
            .iter()
            .any(|&(short_name, kind_id)| kind_id == id && names.text(short_name) == name)
        || SHORT_NAMES.contains(&(name, group, resource))
}

/// Whether `qualifier` is the kind's group, or one of its versions and the group.
fn matches_qualifier(kind: &Kind, names: &Names, qualifier: &str) -> bool {
    let group = names.text(kind.group);
    if qualifier == group {
        return true;
    }
    let Some((version, qualifier_group)) = qualifier.split_once('.') else {
        return false;
    };
    let has_version = |api_version: &str| match api_version.split_once('/') {
        None => api_version == version,
        Some((_, served_version)) => served_version == version,
    };
    qualifier_group == group
        && kind
            .versions
            .iter()
            .any(|served| has_version(names.text(served.api_version)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::object::builtin_kinds;
    use std::sync::Arc;

    fn resolve_kinds(resource_arg: &str) -> Vec<String> {
        let mut cluster = Cluster {
            minor: 37,
            ..Cluster::default()
        };
        cluster.kinds = Arc::new(builtin_kinds(Arc::make_mut(&mut cluster.names), 37));
        let kind_and_group = |id| {
            let kind = cluster.kinds.get(id);
            format!(
                "{}.{}",
                cluster.names.text(kind.kind),
                cluster.names.text(kind.group)
            )
        };
        kinds_named(&cluster, &[], resource_arg)
            .into_iter()
            .map(kind_and_group)
            .collect()
    }

    #[test]
    fn kubectl_resource_names_are_resolved() {
        for resource_arg in [
            "deploy",
            "deployments",
            "deployment",
            "Deployment",
            "DEPLOY",
            "deployment.apps",
            "deployments.v1.apps",
            "deploy.app",
        ] {
            assert_eq!(resolve_kinds(resource_arg), ["Deployment.apps"], "{resource_arg}");
        }
        assert_eq!(resolve_kinds("po"), ["Pod."]);
        assert_eq!(resolve_kinds("pods.v1."), ["Pod."]);
        assert_eq!(resolve_kinds("events"), ["Event.", "Event.events.k8s.io"]);
        assert_eq!(resolve_kinds("events.events.k8s.io"), ["Event.events.k8s.io"]);
    }

    #[test]
    fn wrong_group_or_version_matches_nothing() {
        assert_eq!(resolve_kinds("deployments.v2.apps"), [""; 0]);
        assert_eq!(resolve_kinds("pods.apps"), [""; 0]);
        assert_eq!(resolve_kinds("deploymentz"), [""; 0]);
    }
}
