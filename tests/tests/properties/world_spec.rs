//! Random ownership graphs.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{
    Facts, Name, Names, Object, ObjectMeta, OwnerReference, PodFacts, PodPhase, Time,
};
use kubeloupe_core::sim::Flags;
use kubeloupe_core::sim::{Config, World};
use kubeloupe_tests::recording_cluster;
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use std::sync::Arc;

/// A small simulated cluster, described by indexes and bit masks so that proptest can shrink it.
#[derive(Clone, Debug)]
pub(crate) struct WorldSpec {
    pub(crate) objects: Vec<ObjectSpec>,
    /// The size of the garbage collector's absent owner cache.
    cache_size: u32,
    /// The number of garbage collector workers.
    workers: u32,
    seed: u64,
}

/// An object. Its name and uid are derived from its index.
#[derive(Clone, Debug)]
pub(crate) struct ObjectSpec {
    kind_index: usize,
    namespace_index: usize,
    owners: Vec<ReferenceSpec>,
    /// A bit mask over [`FINALIZERS`].
    finalizer_bits: u8,
    is_deleting: bool,
    is_scheduled: bool,
}

/// An owner reference to the object at `owner_index`, possibly invalid.
#[derive(Clone, Debug)]
pub(crate) struct ReferenceSpec {
    owner_index: usize,
    error: ReferenceError,
    block_owner_deletion: Option<bool>,
}

/// The deliberate error in a reference. Even with `None`, the reference can be invalid, because the owner may be in
/// another namespace, or be namespaced while the dependent is cluster-scoped.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ReferenceError {
    None,
    Name,
    Kind,
    Version,
    UnknownKind,
    Uid,
}

const KINDS: [(&str, &str); 7] = [
    ("v1", "ConfigMap"),
    ("v1", "Secret"),
    ("v1", "Pod"),
    ("apps/v1", "ReplicaSet"),
    ("rbac.authorization.k8s.io/v1", "ClusterRole"),
    ("example.com/v1", "Widget"),
    ("example.com/v1", "ClusterWidget"),
];
const NAMESPACES: [&str; 2] = ["a", "b"];
pub(crate) const FINALIZERS: [&str; 3] = ["foregroundDeletion", "orphan", "example.com/hold"];

pub(crate) fn world_spec() -> impl Strategy<Value = WorldSpec> {
    (
        vec(object_spec(), 1..8),
        prop_oneof![Just(500_u32), Just(2)],
        1_u32..4,
        any::<u64>(),
    )
        .prop_map(|(objects, cache_size, workers, seed)| WorldSpec {
            objects,
            cache_size,
            workers,
            seed,
        })
}

fn object_spec() -> impl Strategy<Value = ObjectSpec> {
    (
        0..KINDS.len(),
        0..NAMESPACES.len(),
        vec(reference_spec(), 0..4),
        prop_oneof![4 => Just(0_u8), 1 => 0_u8..8],
        prop::bool::weighted(0.15),
        any::<bool>(),
    )
        .prop_map(
            |(kind_index, namespace_index, owners, finalizer_bits, is_deleting, is_scheduled)| ObjectSpec {
                kind_index,
                namespace_index,
                owners,
                finalizer_bits,
                is_deleting,
                is_scheduled,
            },
        )
}

pub(crate) fn reference_spec() -> impl Strategy<Value = ReferenceSpec> {
    let error = prop_oneof![
        12 => Just(ReferenceError::None),
        1 => Just(ReferenceError::Name),
        1 => Just(ReferenceError::Kind),
        1 => Just(ReferenceError::Version),
        1 => Just(ReferenceError::UnknownKind),
        1 => Just(ReferenceError::Uid),
    ];
    (0_usize..8, error, option::of(any::<bool>())).prop_map(|(owner_index, error, block_owner_deletion)| {
        ReferenceSpec {
            owner_index,
            error,
            block_owner_deletion,
        }
    })
}

impl WorldSpec {
    pub(crate) fn world(&self) -> World {
        let mut cluster = recording_cluster(37);
        let objects: Vec<Arc<Object>> = (0..self.objects.len())
            .map(|index| Arc::new(self.object(&mut cluster, index)))
            .collect();
        let config = Config {
            absent_owner_cache_size: self.cache_size,
            flags: Flags {
                concurrent_gc_syncs: self.workers,
                ..Flags::default()
            },
            ..Config::default()
        };
        let mut world = World::new(config, cluster, self.seed);
        world.load(objects);
        world
    }

    fn object(&self, cluster: &mut Cluster, index: usize) -> Object {
        let spec = &self.objects[index];
        let (api_version, kind) = KINDS[spec.kind_index];
        let owners = spec
            .owners
            .iter()
            .map(|reference| self.reference(cluster, reference))
            .collect();
        let names = Arc::make_mut(&mut cluster.names);
        let mut finalizers = finalizers_from_bits(names, spec.finalizer_bits);
        if spec.is_deleting && finalizers.is_empty() {
            // Add a finalizer, because the API server would already have removed a terminating object that has none.
            finalizers.push(names.intern(FINALIZERS[2]));
        }
        let kind_id = cluster
            .kinds
            .find_by_api_version(names.intern(api_version), names.intern(kind))
            .expect("the kind is in the table");
        let is_namespaced = cluster.kinds.get(kind_id).is_namespaced();
        let meta = ObjectMeta {
            name: names.intern(&format!("o{index}")),
            namespace: if is_namespaced {
                names.intern(NAMESPACES[spec.namespace_index])
            } else {
                Name::EMPTY
            },
            uid: names.intern(&format!("uid{index}")),
            resource_version: 1 + index as u64,
            deletion_timestamp: spec.is_deleting.then_some(Time::START),
            deletion_grace_period_s: spec.is_deleting.then_some(0),
            finalizers: finalizers.into(),
            owner_references: owners,
            ..ObjectMeta::default()
        };
        let facts = if kind == "Pod" {
            Facts::Pod(PodFacts {
                node: if spec.is_scheduled {
                    names.intern("node")
                } else {
                    Name::EMPTY
                },
                phase: PodPhase::Running,
                termination_grace_period_s: 30,
                detail: None,
            })
        } else {
            Facts::None
        };
        Object {
            kind: kind_id,
            meta,
            facts,
        }
    }

    pub(crate) fn reference(&self, cluster: &mut Cluster, reference: &ReferenceSpec) -> OwnerReference {
        let owner_index = reference.owner_index % self.objects.len();
        let (mut api_version, mut kind) = KINDS[self.objects[owner_index].kind_index];
        let (mut name, mut uid) = (format!("o{owner_index}"), format!("uid{owner_index}"));
        match reference.error {
            ReferenceError::None => {}
            ReferenceError::Name => "wrong".clone_into(&mut name),
            ReferenceError::Kind => {
                (api_version, kind) = KINDS[(self.objects[owner_index].kind_index + 1) % KINDS.len()]
            }
            ReferenceError::Version if api_version == "example.com/v1" => api_version = "example.com/v1beta1",
            ReferenceError::Version => api_version = "extensions/v1beta1",
            ReferenceError::UnknownKind => (api_version, kind) = ("nope.example.com/v1", "Ghost"),
            ReferenceError::Uid => "nobody".clone_into(&mut uid),
        }
        let names = Arc::make_mut(&mut cluster.names);
        OwnerReference {
            api_version: names.intern(api_version),
            kind: names.intern(kind),
            name: names.intern(&name),
            uid: names.intern(&uid),
            controller: None,
            block_owner_deletion: reference.block_owner_deletion,
        }
    }
}

/// The finalizers whose bits are set. `foregroundDeletion` and `orphan` exclude each other (API-3).
pub(crate) fn finalizers_from_bits(names: &mut Names, bits: u8) -> Vec<Name> {
    let bits = if bits & 3 == 3 { bits & !2 } else { bits };
    FINALIZERS
        .iter()
        .enumerate()
        .filter(|(index, _)| bits & (1 << index) != 0)
        .map(|(_, finalizer)| names.intern(finalizer))
        .collect()
}
