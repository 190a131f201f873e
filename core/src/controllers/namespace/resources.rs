use super::controller::{NamespaceContext, Settings};
use crate::model::{Request, Target, Verb};
use crate::object::{KindId, Name, ServedVersion};
use alloc::collections::VecDeque;

/// A namespaced resource returned by discovery.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Resource {
    pub(super) kind: KindId,
    /// The most preferred version for which discovery succeeded.
    pub(super) api_version: Name,
    /// Whether this is the `pods` resource. Pods have a grace period, and from 1.33 are deleted before other content.
    pub(super) is_pods: bool,
}

impl Resource {
    /// Builds a request for one object, or for the whole collection if `name` is empty.
    pub(super) fn request(&self, namespace: Name, name: Name, verb: Verb) -> Request {
        Request {
            target: Target {
                kind: self.kind,
                api_version: self.api_version,
                namespace,
                name,
            },
            verb,
        }
    }
}

/// Returns every namespaced resource that supports delete (NS-12), sorted by group, version and resource. Upstream uses
/// Go's random map order. Since 1.33, pods come first.
pub(super) fn discover_resources(cx: &NamespaceContext<'_>, settings: &Settings) -> VecDeque<Resource> {
    let kinds = &cx.cluster.kinds;
    let pod_kind = kinds.find_by_group(Name::EMPTY, Name::POD);
    let is_available = |version: &&ServedVersion| {
        let failure = cx.cluster.discovery_failure.as_ref();
        version.served && !failure.is_some_and(|failure| failure.affects(version.api_version))
    };
    let mut discovered_resources = VecDeque::new();
    for kind in kinds.sorted(&cx.cluster.names) {
        let definition = kinds.get(kind);
        let is_listed = match &settings.resources {
            Some(resources) => resources.contains(&kind),
            None => definition.is_deletable(),
        };
        let Some(version) = definition.versions.iter().find(is_available) else {
            continue;
        };
        if !is_listed || !definition.is_namespaced() {
            continue;
        }
        let resource = Resource {
            kind,
            api_version: version.api_version,
            is_pods: pod_kind == Some(kind),
        };
        if resource.is_pods && settings.pods_first {
            discovered_resources.push_front(resource);
        } else {
            discovered_resources.push_back(resource);
        }
    }
    discovered_resources
}
