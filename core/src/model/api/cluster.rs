use crate::object::{DiscoveryFailure, KindId, Kinds, Names, Object};
use crate::versions::{Overrides, Switch};
use alloc::sync::Arc;

/// The context that all parts of a simulation share: interned strings, kinds, the version and the state of discovery.
#[derive(Clone, Debug, Default)]
pub struct Cluster {
    pub names: Arc<Names>,
    pub kinds: Arc<Kinds>,
    /// The minor version of Kubernetes that is simulated: 37 for 1.37.
    pub minor: u32,
    /// The version-dependent behaviours ([`Switch`]) that differ from the defaults of that version.
    pub overrides: Overrides,
    /// Whether the API server also gives its labels to a Job whose template has none.
    pub labels_every_job: bool,
    /// How discovery currently fails, if it does.
    pub discovery_failure: Option<DiscoveryFailure>,
}

impl Cluster {
    /// See [`Names::is_bookkeeping`].
    #[doc(hidden)]
    pub fn is_bookkeeping(&self, object: &Object) -> bool {
        self.names
            .is_bookkeeping(self.kinds.get(object.kind).kind, object.meta.name)
    }

    /// See [`Names::is_implied`].
    #[doc(hidden)]
    pub fn is_implied(&self, object: &Object) -> bool {
        self.names
            .is_implied(self.kinds.get(object.kind).kind, object.meta.name)
    }

    /// The kind with this API group and name.
    pub fn kind_named(&self, (group, kind): (&str, &str)) -> Option<KindId> {
        self.kinds
            .find_by_group(self.names.find(group)?, self.names.find(kind)?)
    }

    /// Whether `id` is the kind with this API group and name.
    pub fn is_kind(&self, id: KindId, (group, kind): (&str, &str)) -> bool {
        let definition = self.kinds.get(id);
        self.names.text_equals(definition.kind, kind) && self.names.text_equals(definition.group, group)
    }

    /// Whether the API server of the simulated version has this behaviour.
    pub fn has(&self, switch: Switch) -> bool {
        self.overrides.is_on(switch, self.minor)
    }
}
