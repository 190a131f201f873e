//! Namespace termination: recordings of 1.37 and older versions, behavior that the recordings do not cover, and a real
//! cluster with stuck namespaces.

use crate::support::data_path;
use kubeloupe_core::apiserver::{Reason, Verb};
use kubeloupe_core::controllers::{ControllerId, ControllerSet};
use kubeloupe_core::object::internal::ConditionMessage;
use kubeloupe_core::object::{Facts, KindId, Name, NamespaceFacts, Object, ObjectKey, Time};
use kubeloupe_core::sim::{
    Action, Actor, Config, Effect, Fault, InjectedError, QueueName, Schedule, WorkerId, World,
};
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::wire::condition;
use kubeloupe_formats::{Source, wire};
use kubeloupe_tests::replay::check_recordings;
use std::sync::Arc;

#[test]
fn namespace_deleter_matches_recordings() {
    // The numbers are the expected counts of recordings and of comparisons.
    check_recordings("namespace.jsonl.gz", 161, 5340);
}

#[test]
fn namespace_deleter_of_older_versions_matches_recordings() {
    check_recordings("namespace-older.jsonl.gz", 44, 2311);
}

const WORKER: WorkerId = WorkerId {
    queue: QueueName::Namespace,
    number: 0,
};

/// A world in which only the namespace controller runs.
struct Harness {
    world: World,
    /// The calls of the controller: verb, resource, name, code.
    calls: Vec<String>,
}

impl Harness {
    fn new(config: Config, dump: &str) -> Self {
        let minor = config.minor;
        let mut cluster = built_in_cluster(minor);
        let source = Source {
            name: "dump",
            bytes: dump.as_bytes(),
        };
        let dump =
            read_dump(&[source], &mut cluster, &Options::default()).unwrap_or_else(|error| panic!("{error}"));
        let namespace_only = Config {
            controllers: ControllerSet::of(&[ControllerId::Namespace]),
            ..config
        };
        let mut world = World::new(namespace_only, cluster, 0);
        world.load(dump.objects.into_iter().map(Arc::new));
        Harness {
            world,
            calls: Vec::new(),
        }
    }

    fn apply(&mut self, action: Action) {
        let step = self
            .world
            .apply(&action)
            .unwrap_or_else(|rejected| panic!("{rejected:?}: {action:?}"));
        let cluster = self.world.cluster();
        for effect in step.effects {
            let Effect::Call(call) = effect else { continue };
            if call.by != Actor::NamespaceController {
                continue;
            }
            let target = &call.request.target;
            let resource = cluster.names.text(cluster.kinds.get(target.kind).resource);
            let verb = match call.request.verb {
                Verb::UpdateNamespaceStatus(_) => "status",
                Verb::Finalize(_) => "finalize",
                ref verb => wire::verb(verb),
            };
            let mut line = format!("{verb} {resource}");
            if target.name != Name::EMPTY {
                line = format!("{line} {}", cluster.names.text(target.name));
            }
            self.calls.push(format!("{line} {}", call.response.code));
        }
    }

    /// Runs until no step is left.
    fn settle(&mut self) {
        for _ in 0..10_000 {
            match self.world.next(Schedule::Fair) {
                Some(action) => self.apply(action),
                None => return,
            }
        }
        panic!("the world does not settle");
    }

    /// Runs until a namespace is queued, and lets the worker dequeue it.
    fn dequeue(&mut self) {
        while self.world.namespaces().head().is_none() {
            let action = self
                .world
                .next(Schedule::Fair)
                .expect("a namespace is waiting to be queued");
            self.apply(action);
        }
        self.calls.clear();
        self.apply(Action::Take(WORKER));
    }

    /// Makes the worker's next API call. If `injected_error` is set, the call fails with that reason.
    fn call(&mut self, injected_error: Option<Reason>) {
        let injected_error = injected_error.map(|reason| InjectedError { reason });
        self.apply(Action::Call {
            worker: WORKER,
            answer: injected_error,
        });
    }

    /// Makes the worker's calls until the next one is about the Namespace object.
    fn run_content_calls(&mut self) {
        let namespace_kind = self.kind("namespaces");
        while self
            .world
            .namespaces()
            .request(WORKER)
            .is_some_and(|request| request.target.kind != namespace_kind)
        {
            self.call(None);
        }
    }

    fn kind(&self, resource: &str) -> KindId {
        let cluster = self.world.cluster();
        let is_match = |names: &kubeloupe_core::object::Names, kind: &kubeloupe_core::object::Kind| {
            kind.group == Name::EMPTY && names.text(kind.resource) == resource
        };
        wire::resolve_kind(cluster, None, is_match).expect("a kind").0
    }

    fn get(&self, resource: &str, namespace: &str, name: &str) -> Option<Arc<Object>> {
        let names = &self.world.cluster().names;
        let key = ObjectKey {
            kind: self.kind(resource),
            namespace: names.find(namespace)?,
            name: names.find(name)?,
        };
        self.world.api().get(&key).cloned()
    }

    /// The parts of the Namespace's spec and status that the simulation stores.
    fn facts(&self, namespace: &str) -> Option<Arc<NamespaceFacts>> {
        match &self.get("namespaces", "", namespace)?.facts {
            Facts::Namespace(facts) => Some(facts.clone()),
            _ => None,
        }
    }

    /// The reason and message of each condition whose status is True.
    fn true_conditions(&self, namespace: &str) -> Vec<String> {
        let names = &self.world.cluster().names;
        let facts = self.facts(namespace).expect("the namespace exists");
        let true_conditions = facts.conditions.iter().filter(|entry| entry.status == Name::TRUE);
        true_conditions
            .map(|entry| {
                format!(
                    "{}: {}",
                    names.text(entry.reason),
                    condition::message(names, namespace, entry)
                )
            })
            .collect()
    }
}

/// A configuration in which discovery returns no resources, so the controller only makes calls about the namespace
/// itself.
fn empty_discovery() -> Config {
    Config {
        namespace_resources: Some(Vec::new()),
        ..Config::default()
    }
}

/// A world in which discovery returns only these resources of the core group.
fn harness_with_resources(config: Config, resources: &[&str], dump: &str) -> Harness {
    let lookup_harness = Harness::new(config.clone(), dump);
    let kinds = resources
        .iter()
        .map(|resource| lookup_harness.kind(resource))
        .collect();
    Harness::new(
        Config {
            namespace_resources: Some(kinds),
            ..config
        },
        dump,
    )
}

const TERMINATING_NAMESPACE: &str = "
apiVersion: v1
kind: Namespace
metadata: { name: a, uid: ns-uid, resourceVersion: '1', deletionTimestamp: '2026-01-01T00:00:00Z' }
spec: { finalizers: [kubernetes] }
status: { phase: Terminating }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: c1, namespace: a, uid: c1-uid, resourceVersion: '2' }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: c2, namespace: a, uid: c2-uid, resourceVersion: '3' }
";

const RUNNING_POD: &str = "
---
apiVersion: v1
kind: Pod
metadata: { name: p, namespace: a, uid: p-uid, resourceVersion: '4' }
spec: { nodeName: n1 }
status: { phase: Running }
";

#[test]
fn empty_namespace_is_deleted() {
    let mut harness = Harness::new(empty_discovery(), TERMINATING_NAMESPACE);
    harness.settle();
    assert_eq!(
        harness.calls,
        [
            "get namespaces a 200",
            "status namespaces a 200",
            "finalize namespaces a 409",
            "get namespaces a 200",
            "finalize namespaces a 200",
        ]
    );
    assert!(harness.get("namespaces", "", "a").is_none());
    // The status update queued another sync. It makes no call, because the informer no longer has the namespace.
    assert!(harness.world.now() >= Time::from_secs(5));
    assert_eq!(harness.world.namespaces().delayed_items().count(), 0);
}

#[test]
fn every_namespaced_resource_is_listed() {
    let mut harness = Harness::new(Config::default(), TERMINATING_NAMESPACE);
    harness.settle();
    let lists: Vec<&String> = harness
        .calls
        .iter()
        .filter(|call| call.starts_with("list "))
        .collect();
    assert_eq!(
        lists[..3],
        ["list pods 200", "list pods 200", "list configmaps 200"]
    );
    assert!(lists.len() > 25);
    for expected_call in [
        "list events 200",
        "list endpointslices 200",
        "list rolebindings 200",
    ] {
        assert!(lists.iter().any(|list| *list == expected_call), "{expected_call}");
    }
    for unexpected_call in ["list nodes 200", "list namespaces 200", "list bindings 200"] {
        assert!(
            !lists.iter().any(|list| *list == unexpected_call),
            "{unexpected_call}"
        );
    }
}

#[test]
fn phase_update_comes_first_and_is_retried_on_conflict() {
    let active = TERMINATING_NAMESPACE.replace("phase: Terminating", "phase: Active");
    let mut harness = Harness::new(empty_discovery(), &active);
    harness.dequeue();
    for injected_error in [None, Some(Reason::Conflict), None, None] {
        harness.call(injected_error);
    }
    harness.call(None);
    assert_eq!(
        harness.calls,
        [
            "get namespaces a 200",
            "status namespaces a 409",
            "get namespaces a 200",
            "status namespaces a 200",
            "status namespaces a 200",
        ]
    );
    let facts = harness.facts("a").expect("a namespace");
    assert_eq!(facts.phase, kubeloupe_core::object::NamespacePhase::Terminating);
    assert_eq!(facts.conditions.len(), 5);
}

#[test]
fn not_found_ends_the_sync_and_other_errors_requeue() {
    for (reason, requeued) in [(Reason::NotFound, false), (Reason::InternalError, true)] {
        let mut harness = Harness::new(empty_discovery(), TERMINATING_NAMESPACE);
        harness.dequeue();
        harness.call(Some(reason));
        assert!(harness.world.namespaces().request(WORKER).is_none());
        assert_eq!(
            harness.world.namespaces().delayed_items().count(),
            usize::from(requeued),
            "{reason:?}"
        );
    }
}

#[test]
fn remaining_spec_finalizers_are_sorted() {
    let dump =
        TERMINATING_NAMESPACE.replace("[kubernetes]", "[z.example.com/z, kubernetes, a.example.com/a]");
    let mut harness = Harness::new(empty_discovery(), &dump);
    harness.settle();
    let facts = harness.facts("a").expect("a namespace");
    let names = &harness.world.cluster().names;
    let remaining_finalizers: Vec<&str> = facts
        .spec_finalizers
        .iter()
        .map(|&finalizer| names.text(finalizer))
        .collect();
    assert_eq!(remaining_finalizers, ["a.example.com/a", "z.example.com/z"]);
}

#[test]
fn without_deletecollection_objects_are_deleted_one_by_one() {
    let mut harness = harness_with_resources(Config::default(), &["configmaps"], TERMINATING_NAMESPACE);
    harness.dequeue();
    harness.call(None);
    harness.call(Some(Reason::MethodNotAllowed));
    harness.run_content_calls();
    assert_eq!(
        harness.calls,
        [
            "get namespaces a 200",
            "deletecollection configmaps 405",
            "list configmaps 200",
            "delete configmaps c1 200",
            "delete configmaps c2 200",
            "list configmaps 200",
        ]
    );
    harness.settle();
    assert!(harness.get("namespaces", "", "a").is_none());
}

#[test]
fn an_error_of_one_resource_does_not_stop_the_others() {
    let mut harness = harness_with_resources(
        Config::default(),
        &["configmaps", "secrets"],
        TERMINATING_NAMESPACE,
    );
    harness.dequeue();
    harness.call(None);
    harness.call(Some(Reason::InternalError));
    harness.run_content_calls();
    assert_eq!(
        harness.calls,
        [
            "get namespaces a 200",
            "deletecollection configmaps 500",
            "deletecollection secrets 200",
            "list secrets 200",
        ]
    );
    harness.call(None);
    let conditions = harness.true_conditions("a");
    assert!(
        conditions.len() == 1 && conditions[0].starts_with("ContentDeletionFailed: "),
        "{conditions:?}"
    );
    harness.settle();
    assert!(harness.get("namespaces", "", "a").is_none());
}

#[test]
fn pods_that_outlast_their_grace_period_set_an_error_condition() {
    let mut harness = harness_with_resources(
        Config::default(),
        &["configmaps", "pods"],
        &format!("{TERMINATING_NAMESPACE}{RUNNING_POD}"),
    );
    harness.settle();
    assert_eq!(
        harness.true_conditions("a"),
        [
            "ContentDeletionFailed: Failed to delete all resource types, 1 remaining: unexpected items still remain in \
          namespace: a for gvr: /v1, Resource=pods"
        ]
    );
    assert!(harness.world.now() >= Time::from_secs(30));
    assert!(
        harness
            .get("configmaps", "a", "c1")
            .is_some_and(|object| !object.meta.is_deleting())
    );
}

#[test]
fn pods_are_deleted_first_since_1_33() {
    for (minor, keeps_config_map) in [(32, false), (33, true)] {
        let config = Config {
            minor,
            ..Config::default()
        };
        let pod = RUNNING_POD.replace("name: p,", "name: p, finalizers: [example.com/x],");
        let mut harness = harness_with_resources(
            config,
            &["configmaps", "pods"],
            &format!("{TERMINATING_NAMESPACE}{pod}"),
        );
        harness.dequeue();
        harness.call(None);
        harness.run_content_calls();
        harness.call(None);
        assert_eq!(
            harness.get("configmaps", "a", "c1").is_some(),
            keeps_config_map,
            "1.{minor}"
        );
        assert!(
            harness
                .get("pods", "a", "p")
                .is_some_and(|pod| pod.meta.is_deleting())
        );
        let expected_conditions: Vec<String> = if keeps_config_map {
            Vec::new()
        } else {
            vec![
                "SomeResourcesRemain: Some resources are remaining: pods. has 1 resource instances".to_owned(),
                "SomeFinalizersRemain: Some content in the namespace has finalizers remaining: example.com/x in 1 \
                 resource instances"
                    .to_owned(),
            ]
        };
        assert_eq!(harness.true_conditions("a"), expected_conditions, "1.{minor}");
    }
}

#[test]
fn restarted_controller_finishes_the_deletion() {
    let mut harness = harness_with_resources(Config::default(), &["configmaps"], TERMINATING_NAMESPACE);
    harness.dequeue();
    harness.call(None);
    harness.apply(Action::Fault(Fault::RestartControllers));
    assert!(harness.world.namespaces().request(WORKER).is_none());
    harness.settle();
    assert!(harness.get("namespaces", "", "a").is_none());
}

/// The real controller had nothing left to write when the dump was taken, so the simulated one must write nothing.
#[test]
fn stuck_namespaces_of_a_real_cluster_are_unchanged_until_discovery_recovers() {
    let dump = std::fs::read_to_string(data_path("dumps/stuck-cluster/everything.json"))
        .expect("the dump is readable");
    let mut harness = Harness::new(Config::default(), &dump);
    let initial_resource_version = harness.world.api().last_version();
    for namespace in ["legacy", "team-x"] {
        let facts = harness.facts(namespace).expect("a namespace");
        // `ConditionMessage::Text` holds a message that could not be parsed.
        let all_parsed = facts
            .conditions
            .iter()
            .all(|entry| !matches!(entry.message, ConditionMessage::Text(_)));
        assert!(all_parsed && facts.conditions.len() == 5, "{facts:?}");
    }
    harness.settle();
    assert_eq!(
        harness.world.api().last_version(),
        initial_resource_version,
        "{:?}",
        harness.calls
    );
    assert!(
        harness
            .calls
            .iter()
            .any(|call| call == "get namespaces legacy 200")
    );
    // Clear the discovery failure.
    harness.apply(Action::Fault(Fault::Discovery(None)));
    harness.settle();
    assert!(harness.get("namespaces", "", "legacy").is_none());
    let conditions = harness.true_conditions("team-x");
    assert_eq!(
        conditions,
        [
            "SomeResourcesRemain: Some resources are remaining: configmaps. has 1 resource instances",
            "SomeFinalizersRemain: Some content in the namespace has finalizers remaining: example.com/backup in 1 \
             resource instances",
        ]
    );
}
