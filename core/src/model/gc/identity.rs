use crate::model::api::Cluster;
use crate::model::digest::Digester;
use crate::object::{Name, Names, Object, OwnerReference};

/// Identifies a node of the garbage collector's graph, like upstream's `*node` pointer (WQ-1). A node keeps its id
/// after it is removed or replaced by a clone, and ids are not reused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct NodeId(pub u32);

/// How the garbage collector refers to an object (upstream: `objectReference`, GC-1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Identity {
    pub api_version: Name,
    pub kind: Name,
    /// For a virtual node (an owner that is known only from references to it), this is the dependent's namespace, which
    /// may be wrong.
    pub namespace: Name,
    pub name: Name,
    pub uid: Name,
}

#[doc(hidden)]
impl Identity {
    /// The identity of an observed object, with the apiVersion and kind of the informer that observed it.
    pub fn of(object: &Object, api_version: Name, kind: Name) -> Self {
        let meta = &object.meta;
        Identity {
            api_version,
            kind,
            namespace: meta.namespace,
            name: meta.name,
            uid: meta.uid,
        }
    }

    /// The owner's identity according to `reference`. `namespace` is the dependent's namespace.
    pub fn of_reference(reference: &OwnerReference, namespace: Name) -> Self {
        Identity {
            api_version: reference.api_version,
            kind: reference.kind,
            namespace,
            name: reference.name,
            uid: reference.uid,
        }
    }

    /// Whether the apiVersion, kind, name and UID are equal. Upstream calls these the coordinates of an owner. The
    /// namespace is ignored.
    pub fn same_coordinates(&self, other: &Identity) -> bool {
        self.uid == other.uid
            && self.name == other.name
            && self.kind == other.kind
            && self.api_version == other.api_version
    }

    pub(crate) fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        for name in [self.api_version, self.kind, self.namespace, self.name, self.uid] {
            digester.name(&cluster.names, name);
        }
    }

    /// Formats the identity as `apiVersion Kind namespace/name`, as in the recordings of real clusters.
    pub fn describe(&self, names: &Names) -> alloc::string::String {
        let (api_version, kind, name) = (
            names.text(self.api_version),
            names.text(self.kind),
            names.text(self.name),
        );
        if self.namespace == Name::EMPTY {
            alloc::format!("{api_version} {kind} {name}")
        } else {
            alloc::format!("{api_version} {kind} {}/{name}", names.text(self.namespace))
        }
    }
}
