//! API discovery results, and the resources in them that the collector monitors (GC-70).

use crate::object::{Name, Names};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// A resource in one API version (upstream: `GroupVersionResource`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Resource {
    /// `group/version`, or only the version for the core group.
    pub api_version: Name,
    /// The plural name, such as `pods`.
    pub resource: Name,
}

/// The resources of one group version (upstream: `APIResourceList`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ResourceList {
    /// `groupVersion` as the server returned it. It may be malformed.
    pub group_version: Name,
    /// Each resource's plural name and supported verbs.
    pub resources: Vec<(Name, Vec<Name>)>,
}

/// The error that discovery can return alongside partial results.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum DiscoveryError {
    #[default]
    None,
    /// Discovery failed for these group versions (upstream: `ErrGroupDiscoveryFailed`).
    GroupsFailed(BTreeSet<Name>),
    /// Discovery failed for any other reason.
    Other,
}

/// A discovery result (upstream: `ServerPreferredResources`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Discovery {
    /// Empty if discovery returned nothing.
    pub lists: Vec<ResourceList>,
    pub error: DiscoveryError,
}

/// The part of a discovery result that the collector uses (upstream: `GetDeletableResources`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DeletableResources {
    /// The resources that support delete, list and watch (GC-70).
    pub resources: BTreeSet<Resource>,
    /// The group versions for which discovery failed.
    pub failed: BTreeSet<Name>,
}

impl DeletableResources {
    /// Extracts the deletable resources and the failed group versions from a discovery result.
    pub fn from_discovery(names: &Names, discovery: &Discovery) -> Self {
        DeletableResources {
            resources: deletable_resources(names, discovery),
            failed: match &discovery.error {
                DiscoveryError::GroupsFailed(failed) => failed.clone(),
                DiscoveryError::None | DiscoveryError::Other => BTreeSet::new(),
            },
        }
    }
}

/// Returns the resources that support delete, list and watch (GC-70). If discovery returned an error, its partial
/// results are used anyway.
pub fn deletable_resources(names: &Names, discovery: &Discovery) -> BTreeSet<Resource> {
    let mut deletable = BTreeSet::new();
    for list in &discovery.lists {
        if !is_group_version(names.text(list.group_version)) {
            continue;
        }
        for (resource, verbs) in &list.resources {
            let supports = |verb| verbs.iter().any(|&supported| names.text(supported) == verb);
            if supports("delete") && supports("list") && supports("watch") {
                deletable.insert(Resource {
                    api_version: list.group_version,
                    resource: *resource,
                });
            }
        }
    }
    deletable
}

/// Accepts `version` or `group/version`. Like upstream's `ParseGroupVersion`, it also accepts the empty string.
fn is_group_version(text: &str) -> bool {
    text.matches('/').count() <= 1
}
