//! The garbage collector's graph stays consistent and leaks no nodes under any interleaving of clients, watch
//! events, workers and faults.

use crate::support::sample;
use kubeloupe_core::apiserver::{
    Create, DeleteOptions, OwnerPatch, Patch, Policy, Reason, Request, Target, Verb,
};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Facts, KindId, List, Name, Object, ObjectMeta, OwnerReference};
use kubeloupe_core::sim::Flags;
use kubeloupe_core::sim::internal::Random;
use kubeloupe_core::sim::{Action, Config, InformerId, InjectedError, Schedule, World};
use kubeloupe_tests::recording_cluster;
use std::sync::Arc;

const KINDS: [(&str, &str); 5] = [
    ("v1", "ConfigMap"),
    ("v1", "Secret"),
    ("rbac.authorization.k8s.io/v1", "ClusterRole"),
    ("example.com/v1", "Widget"),
    ("example.com/v1beta1", "Widget"),
];
const NAMES: [&str; 4] = ["w", "x", "y", "z"];
const STEPS: usize = 600;

/// A simulated cluster and a generator of random actions on it.
struct Fuzzer {
    world: World,
    random: Random,
}

impl Fuzzer {
    fn new(seed: u64) -> Self {
        let config = Config {
            controllers: ControllerSet::of(&[ControllerId::GarbageCollector, ControllerId::Kubelet]),
            flags: Flags {
                concurrent_gc_syncs: 3,
                ..Flags::default()
            },
            ..Config::default()
        };
        // The recording cluster serves the built-in kinds and a few custom ones, such as `Widget`.
        let mut world = World::new(config, recording_cluster(37), seed);
        for namespace in ["a", "b"] {
            let cluster = world.cluster_mut();
            let meta = ObjectMeta {
                name: intern(cluster, namespace),
                ..ObjectMeta::default()
            };
            let kind = cluster
                .kinds
                .find_by_api_version(Name::V1, Name::NAMESPACE)
                .expect("namespaces are built in");
            create(&mut world, kind, Name::V1, meta);
        }
        Fuzzer {
            world,
            random: Random::new(seed),
        }
    }

    fn pick<T: Copy>(&mut self, list: &[T]) -> T {
        list[self.random.below(list.len())]
    }

    /// A random target, with a namespace if its kind is namespaced.
    fn random_target(&mut self) -> Target {
        let ((api_version, kind), object_name) = (self.pick(&KINDS), self.pick(&NAMES));
        let namespace = self.pick(&["a", "a", "b"]);
        let cluster = self.world.cluster_mut();
        let [api_version, kind_name, object_name, namespace] =
            [api_version, kind, object_name, namespace].map(|text| intern(cluster, text));
        let kind = cluster
            .kinds
            .find_by_api_version(api_version, kind_name)
            .expect("the recording cluster has this kind");
        let namespaced = cluster.kinds.get(kind).is_namespaced();
        Target {
            kind,
            api_version,
            namespace: if namespaced { namespace } else { Name::EMPTY },
            name: object_name,
        }
    }

    /// Random references to stored objects. Some are repeated or have a wrong name, kind, version or uid.
    fn random_owners(&mut self) -> List<OwnerReference> {
        let stored: Vec<Arc<Object>> = self.world.api().objects().cloned().collect();
        let mut owners = Vec::new();
        for _ in 0..self.random.below(4) {
            let owner = &stored[self.random.below(stored.len())];
            let cluster = self.world.cluster();
            let kind = cluster.kinds.get(owner.kind);
            let version = kind.versions[self.random.below(kind.versions.len())].api_version;
            let mut reference = OwnerReference {
                api_version: version,
                kind: kind.kind,
                name: owner.meta.name,
                uid: owner.meta.uid,
                controller: None,
                block_owner_deletion: [None, Some(false), Some(true), Some(true)][self.random.below(4)],
            };
            match self.random.below(12) {
                0 => reference.name = intern(self.world.cluster_mut(), "other"),
                1 => reference.kind = intern(self.world.cluster_mut(), "Secret"),
                2 => {
                    reference.uid = intern(
                        self.world.cluster_mut(),
                        self.random.below(3).to_string().as_str(),
                    )
                }
                3 => reference.api_version = intern(self.world.cluster_mut(), "extensions/v1beta1"),
                4 => owners.push(OwnerReference {
                    name: Name::V1,
                    ..reference
                }),
                _ => {}
            }
            owners.push(reference);
        }
        List::from(owners)
    }

    fn random_finalizers(&mut self) -> List<Name> {
        let custom_finalizer = intern(self.world.cluster_mut(), "example.com/x");
        let choices = [
            vec![],
            vec![],
            vec![custom_finalizer],
            vec![Name::FOREGROUND_DELETION],
            vec![Name::ORPHAN],
        ];
        List::from(choices[self.random.below(choices.len())].clone())
    }

    fn random_request(&mut self) -> Action {
        let target = self.random_target();
        let verb = match self.random.below(8) {
            0..=3 => {
                let owner_references = self.random_owners();
                let Target { namespace, name, .. } = target;
                let meta = ObjectMeta {
                    name,
                    namespace,
                    owner_references,
                    ..ObjectMeta::default()
                };
                return create_action(target.kind, target.api_version, meta);
            }
            4 => Verb::Patch(Box::new(Patch {
                owner_references: Some(OwnerPatch::Replace(self.random_owners())),
                ..Patch::default()
            })),
            5 => Verb::Patch(Box::new(Patch {
                finalizers: Some(self.random_finalizers()),
                ..Patch::default()
            })),
            _ => {
                let policies = [
                    Policy::Background,
                    Policy::Foreground,
                    Policy::Foreground,
                    Policy::Orphan,
                ];
                let policy = Some(self.pick(&policies));
                Verb::Delete(DeleteOptions {
                    policy,
                    ..DeleteOptions::default()
                })
            }
        };
        Action::Client(Box::new(Request { target, verb }))
    }

    fn random_action(&mut self) -> Action {
        let mut enabled_actions = self.world.enabled();
        if enabled_actions.is_empty() || self.random.below(4) == 0 {
            return self.random_request();
        }
        let action = enabled_actions.swap_remove(self.random.below(enabled_actions.len()));
        match action {
            // An event that has already entered the informer's store as part of a batch cannot be dropped.
            Action::Deliver(informer) if self.random.below(40) == 0 && !self.has_pending_batch(informer) => {
                Action::Drop(informer)
            }
            Action::Call { worker, .. } if self.random.below(12) == 0 => {
                let reason = self.pick(&[Reason::Conflict, Reason::InternalError, Reason::NotFound]);
                Action::Call {
                    worker,
                    answer: Some(InjectedError { reason }),
                }
            }
            other => other,
        }
    }

    fn has_pending_batch(&self, informer: InformerId) -> bool {
        let informer = self.world.informers().get(informer);
        informer.is_some_and(|informer| informer.undelivered().len() > 0)
    }

    fn assert_graph_is_consistent(&self, context: &str) {
        let violations = self.world.gc().check();
        assert!(violations.is_empty(), "{context}: {violations:?}");
    }
}

fn intern(cluster: &mut kubeloupe_core::apiserver::Cluster, text: &str) -> Name {
    Arc::make_mut(&mut cluster.names).intern(text)
}

fn create_action(kind: KindId, api_version: Name, meta: ObjectMeta) -> Action {
    let target = Target {
        kind,
        api_version,
        namespace: meta.namespace,
        name: Name::EMPTY,
    };
    let object = Object {
        kind,
        meta,
        facts: Facts::None,
    };
    Action::Client(Box::new(Request {
        target,
        verb: Verb::Create(Box::new(Create::new(object))),
    }))
}

fn create(world: &mut World, kind: KindId, api_version: Name, meta: ObjectMeta) {
    world
        .apply_silently(&create_action(kind, api_version, meta))
        .expect("a request is always possible");
}

#[test]
fn graph_stays_consistent_under_random_interleavings() {
    for seed in sample(0..150, 3) {
        let mut fuzzer = Fuzzer::new(seed);
        let mut replica = fuzzer.world.clone();
        for step in 0..STEPS {
            let action = fuzzer.random_action();
            // Generating a request interns names, so copy them to the replica.
            *replica.cluster_mut() = fuzzer.world.cluster().clone();
            fuzzer
                .world
                .apply_silently(&action)
                .expect("an enabled action is accepted");
            replica.apply(&action).expect("an enabled action is accepted");
            fuzzer.assert_graph_is_consistent(&format!("seed {seed}, step {step}, {action:?}"));
        }
        assert_eq!(
            fuzzer.world.digest(),
            replica.digest(),
            "seed {seed}: recording effects must not change the state"
        );
        fuzzer.world.run_silently(Schedule::Fair, None, 20_000);
        fuzzer.assert_graph_is_consistent(&format!("seed {seed}, at the end"));
        let allocated_count = fuzzer.world.gc().graph().allocated_len();
        let graph_size = fuzzer.world.gc().graph().len();
        assert!(
            allocated_count <= 3 * graph_size + 200,
            "seed {seed}: {allocated_count} nodes are allocated for a graph of {graph_size}"
        );
    }
}
