use crate::model::api::Cluster;
use crate::model::digest::Digester;
use crate::object::{DiscoveryFailure, KindId, Kinds, Name};
use alloc::sync::Arc;

/// The controller manager's REST mapper: a snapshot of discovery, taken when the mapper was last reset (GC-71).
///
/// It does not know kinds that were added since then, and still maps kinds that were removed.
#[derive(Clone, Debug)]
pub struct RestMapper {
    kinds: Arc<Kinds>,
    discovery_failure: Option<DiscoveryFailure>,
}

impl RestMapper {
    /// Creates a mapper from the current state of discovery.
    pub fn new(cluster: &Cluster) -> Self {
        RestMapper {
            kinds: cluster.kinds.clone(),
            discovery_failure: cluster.discovery_failure.clone(),
        }
    }

    /// Looks up a kind. Returns `None` if it was not served, or if discovery of its group version had failed.
    pub fn find_served(&self, api_version: Name, kind: Name) -> Option<KindId> {
        let failure = self.discovery_failure.as_ref();
        self.kinds
            .find_served(api_version, kind)
            .filter(|_| !failure.is_some_and(|failure| failure.affects(api_version)))
    }

    /// The kinds at the time of the last reset.
    pub fn kinds(&self) -> &Kinds {
        &self.kinds
    }

    /// Whether discovery is unchanged since the last reset.
    pub fn is_current(&self, cluster: &Cluster) -> bool {
        self.kinds.revision() == cluster.kinds.revision()
            && self.discovery_failure == cluster.discovery_failure
    }

    /// Adds the mapper to the hash of the simulation's state. Its content is included only if it is out of date.
    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        digester.number(u64::from(self.is_current(cluster)));
        if self.is_current(cluster) {
            return;
        }
        for kind in self.kinds.ids() {
            for version in &self.kinds.get(kind).versions {
                digester.name(&cluster.names, version.api_version);
                let failure = self.discovery_failure.as_ref();
                let is_affected = failure.is_some_and(|failure| failure.affects(version.api_version));
                digester.number(u64::from(version.served) + 2 * u64::from(is_affected));
            }
        }
    }
}
