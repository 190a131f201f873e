//! Tells the objects that a user wrote from those that the cluster adds by itself.

use super::{Name, Names};
use crate::Set;
use alloc::vec::Vec;

/// The kinds with which controllers keep their own records.
const BOOKKEEPING_KINDS: [&str; 6] = [
    "APIService",
    "ControllerRevision",
    "Endpoints",
    "EndpointSlice",
    "Lease",
    "VolumeAttachment",
];

/// What the user has named in a cluster that they wrote. It affects pictures and captions, and never the simulation.
#[derive(Clone, Debug, Default)]
pub struct Authorship {
    /// The kind and name of each object that the user has listed or sent a request for.
    pub named: Set<(Name, Name)>,
    /// The kind and name of each object that was supplied for the user's manifests.
    pub assumed: Set<(Name, Name)>,
    /// The names of each Deployment that was drawn without a ReplicaSet, and of the empty one that it has created. An
    /// entry is removed when the user changes the Deployment.
    pub unused_replica_sets: Vec<(Name, Name)>,
}

impl Authorship {
    /// The name of the default StorageClass, as in kind and minikube.
    pub const STORAGE_CLASS: &str = "standard";

    /// Whether an object is assumed or exists in every cluster, and the user has not named it.
    pub(crate) fn is_implied(&self, names: &Names, kind: Name, name: Name) -> bool {
        let is_implied = match names.text(kind) {
            "Namespace" => false,
            _ if self.assumed.contains(&(kind, name)) => true,
            // A Node that is not named comes from `zones`.
            "Node" => true,
            "ServiceAccount" => names.text(name) == "default",
            "ConfigMap" => names.text(name) == "kube-root-ca.crt",
            "StorageClass" => names.text(name) == Self::STORAGE_CLASS,
            // Only the default class can have provisioned it.
            "PersistentVolume" => self
                .named
                .iter()
                .all(|&(kind, _)| !names.text_equals(kind, "StorageClass")),
            "ReplicaSet" => self.unused_replica_sets.iter().any(|unused| unused.1 == name),
            _ => false,
        };
        is_implied && !self.named.contains(&(kind, name))
    }

    /// Whether pictures and steps omit an object: it is implied, or it is a controller's record that the user has not
    /// named.
    pub(crate) fn is_bookkeeping(&self, names: &Names, kind: Name, name: Name) -> bool {
        // One ControllerRevision makes sense only beside the others.
        let is_named = || match names.text(kind) {
            "ControllerRevision" => self.named.iter().any(|named| named.0 == kind),
            _ => self.named.contains(&(kind, name)),
        };
        BOOKKEEPING_KINDS.contains(&names.text(kind)) && !is_named() || self.is_implied(names, kind, name)
    }
}
