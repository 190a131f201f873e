use crate::object::{Contents, DiscoveryFailure, KindId, Kinds, Name, Names, Object};
use crate::versions::{Overrides, Switch};
use alloc::sync::Arc;

/// The context that all parts of a simulation share: interned strings, kinds, the version and the state of discovery.
#[derive(Clone, Debug, Default)]
pub struct Cluster {
    pub names: Arc<Names>,
    pub kinds: Arc<Kinds>,
    pub contents: Arc<Contents>,
    /// The minor version of Kubernetes that is simulated: 37 for 1.37.
    pub minor: u32,
    /// The version-dependent behaviours ([`Switch`]) that differ from the defaults of that version.
    pub overrides: Overrides,
    /// How discovery currently fails, if it does.
    pub discovery_failure: Option<DiscoveryFailure>,
}

impl Cluster {
    /// Whether a user's objects were applied to an empty cluster. Pictures and editing ask this, and controllers do not.
    pub fn is_applied(&self) -> bool {
        self.contents.authorship.is_some()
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
}

#[doc(hidden)]
impl Cluster {
    /// Whether the API server of the simulated version has this behaviour.
    pub fn has(&self, switch: Switch) -> bool {
        self.overrides.is_on(switch, self.minor)
    }
}

#[doc(hidden)]
impl Cluster {
    /// Continues with the names and contents of a later state of the same cluster.
    pub fn take_names_of(&mut self, later: &Cluster) {
        self.names = later.names.clone();
        self.contents = later.contents.clone();
    }

    /// The contents, which are copied if a clone shares them.
    pub fn contents_mut(&mut self) -> &mut Contents {
        Arc::make_mut(&mut self.contents)
    }

    /// The text of [`Contents::fields_json`].
    pub fn fields(&self, uid: Name) -> Option<&str> {
        Some(self.names.text(self.contents.fields_json(uid)?))
    }

    /// The text of [`Contents::sample_pod_fields_json`].
    pub fn sample_pod_fields(&self, controller_uid: Name) -> Option<&str> {
        Some(
            self.names
                .text(self.contents.sample_pod_fields_json(controller_uid)?),
        )
    }

    /// Whether pictures and steps omit an object: it is implied, or it is a controller's record that the user has not
    /// named.
    pub fn is_bookkeeping(&self, object: &Object) -> bool {
        self.is_bookkeeping_name(self.kinds.get(object.kind).kind, object.meta.name)
    }

    /// Like [`Cluster::is_bookkeeping`], for the object with this kind and name.
    pub fn is_bookkeeping_name(&self, kind: Name, name: Name) -> bool {
        let authorship = self.contents.authorship.as_ref();
        authorship.is_some_and(|authorship| authorship.is_bookkeeping(&self.names, kind, name))
    }

    /// Whether an object is assumed or exists in every cluster, and the user has not named it.
    pub fn is_implied(&self, object: &Object) -> bool {
        self.is_implied_name(self.kinds.get(object.kind).kind, object.meta.name)
    }

    /// Like [`Cluster::is_implied`], for the object with this kind and name.
    pub fn is_implied_name(&self, kind: Name, name: Name) -> bool {
        let authorship = self.contents.authorship.as_ref();
        authorship.is_some_and(|authorship| authorship.is_implied(&self.names, kind, name))
    }
}
