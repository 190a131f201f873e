use super::discovery::GroupVersion;
use crate::dump::{CustomKind, group_of};
use kubeloupe_core::object::{KindId, KindSource, Kinds, Names, Scope, ServedVersion};

/// A discovered resource. `group_version` is the most preferred version that can list it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Resource {
    pub(super) group_version: String,
    pub(super) resource: String,
    pub(super) kind: String,
    pub(super) short_names: Vec<String>,
    pub(super) namespaced: bool,
    /// Every group version that serves it, the preferred one first.
    pub(super) served_versions: Vec<String>,
    /// Whether the resource supports the verbs `list` and `delete`. Only such resources are read.
    pub(super) is_readable: bool,
    /// Whether the garbage collector monitors the resource, which requires the verbs `list`, `watch` and `delete`.
    pub(super) monitored: bool,
}

impl Resource {
    /// The name that kubectl uses, such as `pods` or `databases.db.example.com`.
    pub(super) fn qualified_name(&self) -> String {
        match self.group_version.split_once('/') {
            Some((group, _)) => format!("{}.{group}", self.resource),
            None => self.resource.clone(),
        }
    }

    pub(super) fn is_secrets(&self) -> bool {
        self.group_version == "v1" && self.resource == "secrets"
    }

    /// Whether this is the `events` resource of the core group or of `events.k8s.io`. Events can outnumber all other
    /// objects, and the garbage collector ignores them (GC-70).
    pub(super) fn is_events(&self) -> bool {
        self.resource == "events"
            && matches!(self.group_version.split('/').next(), Some("v1" | "events.k8s.io"))
    }
}

/// Merges the resources of all group versions, so that each appears once.
pub(super) fn merge_resources(group_versions: &[GroupVersion]) -> Vec<Resource> {
    let mut resources: Vec<Resource> = Vec::new();
    for group_version in group_versions {
        let group = group_version.group();
        for discovered in &group_version.resources {
            let is_same_resource = |existing: &&mut Resource| {
                existing.resource == discovered.resource
                    && existing.kind == discovered.kind
                    && existing
                        .served_versions
                        .first()
                        .is_some_and(|first| api_group(first) == group)
            };
            let name = group_version.name.clone();
            match resources.iter_mut().find(is_same_resource) {
                // Keep the preferred version, unless only this less preferred one can list the resource.
                Some(existing) if existing.is_readable || !discovered.is_readable => {
                    existing.served_versions.push(name)
                }
                Some(existing) => {
                    existing.group_version.clone_from(&name);
                    existing.is_readable = true;
                    existing.monitored |= discovered.monitored;
                    existing.served_versions.push(name);
                }
                None => resources.push(Resource {
                    group_version: name.clone(),
                    resource: discovered.resource.clone(),
                    kind: discovered.kind.clone(),
                    short_names: discovered.short_names.clone(),
                    namespaced: discovered.namespaced,
                    served_versions: vec![name],
                    is_readable: discovered.is_readable,
                    monitored: discovered.monitored,
                }),
            }
        }
    }
    resources
}

fn api_group(group_version: &str) -> &str {
    group_version.split_once('/').map_or("", |(group, _)| group)
}

/// Adds the discovered resources to `kinds`, and returns the kind of each. A built-in kind keeps its deletion behavior,
/// but takes its scope, plural and served versions from the server.
pub(super) fn register_kinds(
    resources: &[Resource],
    is_fully_discovered: impl Fn(&str) -> bool,
    names: &mut Names,
    kinds: &mut Kinds,
) -> Vec<KindId> {
    // A built-in version is only served if discovery lists it, or if discovery of its group failed.
    for id in kinds.ids() {
        let group = names.text(kinds.get(id).group).to_owned();
        if is_fully_discovered(&group) {
            for version in &mut kinds.get_mut(id).versions {
                version.served = false;
            }
        }
    }
    let register = |resource: &Resource| {
        let preferred = names.intern(&resource.group_version);
        let (group, kind) = (group_of(names, preferred), names.intern(&resource.kind));
        let mut versions: Vec<ServedVersion> = resource
            .served_versions
            .iter()
            .map(|text| ServedVersion {
                api_version: names.intern(text),
                served: true,
            })
            .collect();
        let scope = if resource.namespaced {
            Scope::Namespaced
        } else {
            Scope::Cluster
        };
        let plural = names.intern(&resource.resource);
        let Some(existing_id) = kinds.find_by_group(group, kind) else {
            let custom_kind = CustomKind {
                group,
                kind,
                resource: plural,
                scope,
                versions,
                // The kind is known from discovery, not from a CRD or from its objects.
                known_from: KindSource::Stated,
            };
            let mut kind = custom_kind.into_kind();
            kind.monitored = resource.monitored;
            return kinds.add(kind);
        };
        let mut updated_kind = kinds.get(existing_id).clone();
        let undiscovered_versions = updated_kind
            .versions
            .iter()
            .filter(|old| versions.iter().all(|new| new.api_version != old.api_version));
        versions.extend(undiscovered_versions.copied().collect::<Vec<_>>());
        updated_kind.versions = versions;
        updated_kind.scope = scope;
        updated_kind.resource = plural;
        updated_kind.monitored &= resource.monitored;
        kinds.add(updated_kind)
    };
    resources.iter().map(register).collect()
}
