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
    /// The names of each Deployment that was drawn without a ReplicaSet, and of the empty one that it has created. An
    /// entry is removed when the user changes the Deployment.
    pub unused_replica_sets: Vec<(Name, Name)>,
}

impl Authorship {
    /// The name of the default StorageClass, as in kind and minikube.
    pub const STORAGE_CLASS: &str = "standard";
}

impl Names {
    /// Whether an object is assumed or exists in every cluster, and the user has not named it.
    #[doc(hidden)]
    pub fn is_implied(&self, kind: Name, name: Name) -> bool {
        let Some(authorship) = &self.authorship else {
            return false;
        };
        let is_implied = match self.text(kind) {
            "Namespace" => false,
            _ if self.assumed_objects.contains(&(kind, name)) => true,
            // A Node that is not named comes from `zones`.
            "Node" => true,
            "ServiceAccount" => self.text(name) == "default",
            "ConfigMap" => self.text(name) == "kube-root-ca.crt",
            "StorageClass" => self.text(name) == Authorship::STORAGE_CLASS,
            // Only the default class can have provisioned it.
            "PersistentVolume" => authorship
                .named
                .iter()
                .all(|&(kind, _)| !self.text_equals(kind, "StorageClass")),
            "ReplicaSet" => authorship
                .unused_replica_sets
                .iter()
                .any(|unused| unused.1 == name),
            _ => false,
        };
        is_implied && !authorship.named.contains(&(kind, name))
    }

    /// Whether pictures and steps omit an object: it is implied, or it is a controller's record that the user has not
    /// named.
    #[doc(hidden)]
    pub fn is_bookkeeping(&self, kind: Name, name: Name) -> bool {
        self.authorship.as_ref().is_some_and(|authorship| {
            // One ControllerRevision makes sense only beside the others.
            let is_named = || match self.text(kind) {
                "ControllerRevision" => authorship.named.iter().any(|named| named.0 == kind),
                _ => authorship.named.contains(&(kind, name)),
            };
            BOOKKEEPING_KINDS.contains(&self.text(kind)) && !is_named()
        }) || self.is_implied(kind, name)
    }
}
