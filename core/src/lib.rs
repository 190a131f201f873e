//! A deterministic simulation of the Kubernetes API server and built-in controllers.
//!
//! A [`World`](sim::World) holds a simulated cluster. It does no I/O and reads no clock, so you drive it in a loop:
//!
//! 1. Choose an [`Action`](sim::Action): your own request, or the next one from a [`Schedule`](sim::Schedule).
//! 2. Pass it to [`World::apply`](sim::World::apply).
//! 3. Read the [`Effect`](sim::Effect)s of the returned step.
//!
//! The same actions from the same initial state give the same result on every platform. The crate is `no_std` and
//! needs `alloc`. To load objects from JSON or YAML, use `kubeloupe-formats`.
//!
//! # Example
//!
//! Delete an owner, and let the garbage collector delete its dependent:
//!
//! ```
//! use kubeloupe_core::apiserver::{Cluster, DeleteOptions, Request, Target, Verb};
//! use kubeloupe_core::object::{Facts, Name, Object, ObjectMeta, OwnerReference, builtin_kinds};
//! use kubeloupe_core::sim::{Action, Config, Schedule, World};
//! use std::sync::Arc;
//!
//! // Strings are interned. Each object here uses its name as its UID.
//! let mut cluster = Cluster { minor: 37, ..Cluster::default() };
//! let names = Arc::make_mut(&mut cluster.names);
//! cluster.kinds = Arc::new(builtin_kinds(names, 37));
//! let [kind, namespace, parent, child] = ["ConfigMap", "shop", "parent", "child"].map(|s| names.intern(s));
//!
//! let config_map = |name, owners: Vec<OwnerReference>| Object {
//!     kind: cluster.kinds.find_by_api_version(Name::V1, kind).expect("ConfigMap is built in"),
//!     meta: ObjectMeta { name, namespace, uid: name, owner_references: owners.into(), ..Default::default() },
//!     facts: Facts::None,
//! };
//! let owner = OwnerReference { api_version: Name::V1, kind, name: parent, uid: parent, ..Default::default() };
//! let objects = [config_map(parent, vec![]), config_map(child, vec![owner])];
//! let (parent, child) = (objects[0].key(), objects[1].key());
//!
//! let mut world = World::new(Config::default(), cluster, 1);
//! world.load(objects.map(Arc::new));
//!
//! let delete = Request { target: Target::object(parent, Name::V1), verb: Verb::Delete(DeleteOptions::default()) };
//! world.apply(&Action::Client(Box::new(delete)))?;
//! assert!(world.api().get(&child).is_some());
//!
//! while let Some(action) = world.next(Schedule::Fair) {
//!     println!("{:?}", world.apply(&action)?.effects);
//! }
//! assert!(world.api().get(&child).is_none());
//! # Ok::<(), kubeloupe_core::sim::Rejected>(())
//! ```
//!
//! # Terms
//!
//! - *Upstream* is the Kubernetes source code. Ids such as `GC-41` name its behaviours, which `docs/rules` lists.
//! - A *scenario* is a file that describes a whole cluster and the actions to apply to it.
//! - A *snapshot* or *dump* is the objects read from a running cluster. It may be incomplete.
//! - A *reconciler* is a simplified controller whose sync takes one step; see [`controllers`].
//! - An object's *facts* are the fields of its `spec` and `status` that the controllers read.
//! - A *switch* is a behaviour that depends on the Kubernetes version or on a feature gate.
//! - A *digest* is a hash of the simulation's state, used to check that two runs are identical.
//!
//! # Where to go next
//!
//! - [`sim::History`] adds rewinding and branching.
//! - [`analyse`] forecasts deletions and finds stuck objects. `kubeloupe-formats` reports its results.
//! - [`hash`] computes the `pod-template-hash`.
//! - [`versions`] lists the differences between Kubernetes versions.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod analyse;
pub mod apiserver;
pub mod controllers;
pub mod hash;
#[doc(hidden)]
pub mod informer;
#[doc(hidden)]
pub mod kept_fields;
#[doc(hidden)]
pub mod kubelet;
mod model;
pub mod object;
#[doc(hidden)]
pub mod queue;
#[doc(hidden)]
pub mod scheduler;
pub mod sim;
#[doc(hidden)]
pub mod slices;
pub mod versions;

/// A hash map that iterates in the order of insertion, so that hashes never affect a result.
pub type Map<K, V> = indexmap::IndexMap<K, V, rustc_hash::FxBuildHasher>;
/// A hash set that iterates in the order of insertion.
pub type Set<T> = indexmap::IndexSet<T, rustc_hash::FxBuildHasher>;
