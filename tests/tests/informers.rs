//! How watch events reach an informer's store and handlers: in order or grouped by object, in batches, and after a
//! relist.

use kubeloupe_core::object::KindId;
use kubeloupe_core::sim::{Action, Effect, Fault, InformerId, Rejected, Schedule, Watcher, World};
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::internal::read_scenario_as;
use kubeloupe_formats::versions::VersionChoice;

const SCENARIO: &str = "
kubeloupe: v1
controllers: [garbagecollector, namespace, replicaset]
objects:
- {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: a, namespace: shop, uid: a}, spec: {replicas: 0, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}}}}
- {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: b, namespace: shop, uid: b}, spec: {replicas: 0, selector: {matchLabels: {app: b}}, template: {metadata: {labels: {app: b}}}}}
- {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: c, namespace: shop, uid: c}, spec: {replicas: 0, selector: {matchLabels: {app: c}}, template: {metadata: {labels: {app: c}}}}}
actions:
- {at: 1s, patch: {kind: ReplicaSet, namespace: shop, name: a, metadata: {labels: {round: '1'}}}}
- {at: 1s, delete: {kind: ReplicaSet, namespace: shop, name: b}}
- {at: 1s, patch: {kind: ReplicaSet, namespace: shop, name: a, metadata: {labels: {round: '2'}}}}
- {at: 1s, delete: {kind: ReplicaSet, namespace: shop, name: c}}
";

/// Returns the cluster once its controllers are idle, and the scenario's actions, which have not been applied yet.
fn idle_world_and_actions(version: &str) -> (World, Vec<Action>) {
    let source = Source {
        name: "test.yaml",
        bytes: SCENARIO.as_bytes(),
    };
    let version_choice = VersionChoice::from_args(Some(version), &[], &[]).expect("a known version");
    let mut failing_loader = |name: &str| Err(format!("no file {name}"));
    let scenario = read_scenario_as(source, &mut failing_loader, Limits::default(), &version_choice)
        .expect("the input is readable");
    let mut world = new_world(scenario.config.clone(), scenario.cluster.clone(), 1);
    // Treat the namespace as existing, although the scenario does not list it.
    world.assume_namespaces();
    world.load(scenario.objects.iter().cloned());
    assert!(world.run_silently(Schedule::Fair, None, 1_000));
    let actions = scenario
        .actions
        .iter()
        .map(|timed_action| timed_action.action.clone());
    (world, actions.collect())
}

fn replica_set_informer(world: &World, watcher: Watcher) -> InformerId {
    let names = &world.cluster().names;
    let [group, kind] = ["apps", "ReplicaSet"].map(|text| names.find(text).expect("the name is known"));
    let kind: KindId = world
        .cluster()
        .kinds
        .find_by_group(group, kind)
        .expect("the name is known");
    InformerId { watcher, kind }
}

fn apply(world: &mut World, action: &Action) -> Vec<Effect> {
    world.apply(action).expect("the action is enabled").effects
}

/// Delivers one event. Returns it, the size of the store, and the size of the ReplicaSet controller's cache.
fn deliver(world: &mut World, watcher: Watcher) -> (String, usize, usize) {
    let id = replica_set_informer(world, watcher);
    let effects = apply(world, &Action::Deliver(id));
    let event = effects.iter().find_map(|effect| match effect {
        Effect::Delivered { change, object, .. } => Some(format!(
            "{change:?} {}",
            world.cluster().names.text(object.meta.name)
        )),
        _ => None,
    });
    let store_size = world.informers().get(id).map_or(0, |informer| informer.len());
    let cache_size = world.workloads().cache().replica_sets.iter().len();
    (event.expect("an event was delivered"), store_size, cache_size)
}

/// Applies all actions at once, then returns the result of [`deliver`] for each of the four events.
fn deliver_all_events(version: &str, watcher: Watcher) -> Vec<(String, usize, usize)> {
    let (mut world, actions) = idle_world_and_actions(version);
    for action in &actions {
        apply(&mut world, action);
    }
    apply(&mut world, &Action::Advance);
    (0..4).map(|_| deliver(&mut world, watcher)).collect()
}

fn events(deliveries: &[(String, usize, usize)]) -> Vec<&str> {
    deliveries.iter().map(|(event, ..)| event.as_str()).collect()
}

#[test]
fn events_are_grouped_by_object_up_to_1_32() {
    let grouped = ["Modified a", "Modified a", "Deleted b", "Deleted c"];
    let in_order = ["Modified a", "Deleted b", "Modified a", "Deleted c"];
    for watcher in [Watcher::GarbageCollector, Watcher::Workloads] {
        assert_eq!(events(&deliver_all_events("1.32", watcher)), grouped);
        for version in ["1.33", "1.34", "1.35", "1.37"] {
            assert_eq!(
                events(&deliver_all_events(version, watcher)),
                in_order,
                "{version}"
            );
        }
    }
}

#[test]
fn grouped_events_of_one_object_cannot_be_dropped_separately_up_to_1_32() {
    let (mut world, actions) = idle_world_and_actions("1.32");
    for action in &actions {
        apply(&mut world, action);
    }
    apply(&mut world, &Action::Advance);
    let id = replica_set_informer(&world, Watcher::GarbageCollector);
    assert_eq!(deliver(&mut world, id.watcher).0, "Modified a");
    // The second change of `a` has already left the queue, so `Drop` discards the next event, the deletion of `b`.
    let effects = apply(&mut world, &Action::Drop(id));
    assert!(
        matches!(&effects[..], [Effect::Dropped { object, .. }] if world.cluster().names.text(object.meta.name) == "b")
    );
    assert_eq!(deliver(&mut world, id.watcher).0, "Modified a");
    assert_eq!(deliver(&mut world, id.watcher).0, "Deleted c");
}

#[test]
fn stores_receive_a_whole_batch_before_its_handlers_run_since_1_35() {
    let store_sizes = |version| -> Vec<usize> {
        let deliveries = deliver_all_events(version, Watcher::Workloads);
        for (event, store_size, cache_size) in &deliveries {
            assert_eq!(
                store_size, cache_size,
                "{version}: {event}: controllers read what the store holds"
            );
        }
        deliveries
            .into_iter()
            .map(|(_, store_size, _)| store_size)
            .collect()
    };
    for unbatched_version in ["1.33", "1.34"] {
        assert_eq!(
            store_sizes(unbatched_version),
            [3, 2, 2, 1],
            "{unbatched_version}"
        );
    }
    // A batch has at most one event per object, so the second change of `a` starts a new batch.
    for batched_version in ["1.35", "1.36", "1.37"] {
        assert_eq!(store_sizes(batched_version), [2, 2, 1, 1], "{batched_version}");
    }
}

#[test]
fn event_already_in_the_store_cannot_be_dropped() {
    let (mut world, actions) = idle_world_and_actions("1.37");
    for action in &actions {
        apply(&mut world, action);
    }
    apply(&mut world, &Action::Advance);
    let id = replica_set_informer(&world, Watcher::Workloads);
    let effects = apply(&mut world, &Action::Deliver(id));
    // The informer stores a batch of two events before it calls any handler.
    assert!(effects.contains(&Effect::TakenIn {
        informer: id,
        count: 2
    }));
    apply(
        &mut world,
        &Action::Fault(Fault::LoseEvents {
            kind: id.kind,
            count: 1,
        }),
    );
    assert_eq!(deliver(&mut world, id.watcher).0, "Deleted b");
    let drop_effects = apply(&mut world, &Action::Deliver(id));
    assert!(
        matches!(drop_effects[..], [Effect::Dropped { .. }]),
        "the second change of `a` is lost"
    );
    assert_eq!(deliver(&mut world, id.watcher).0, "Deleted c");
    assert_eq!(world.apply(&Action::Drop(id)), Err(Rejected::NothingToDeliver));
}

/// Returns the events that a relist delivers, each with the size of the store afterwards.
fn relist_deliveries(version: &str) -> Vec<(String, usize)> {
    let (mut world, actions) = idle_world_and_actions(version);
    let id = replica_set_informer(&world, Watcher::Workloads);
    apply(
        &mut world,
        &Action::Fault(Fault::LoseEvents {
            kind: id.kind,
            count: 4,
        }),
    );
    for action in &actions {
        apply(&mut world, action);
    }
    apply(&mut world, &Action::Advance);
    for _ in 0..4 {
        apply(&mut world, &Action::Deliver(id));
    }
    apply(&mut world, &Action::Fault(Fault::Relist(id.kind)));
    let deliveries = (0..3).map(|_| deliver(&mut world, id.watcher));
    deliveries
        .map(|(event, store_size, _)| (event, store_size))
        .collect()
}

#[test]
fn a_relist_replaces_the_store_atomically_since_1_36() {
    let expected = |events: [&str; 3], store_sizes: [usize; 3]| -> Vec<(String, usize)> {
        events.into_iter().map(str::to_owned).zip(store_sizes).collect()
    };
    let deleted_first = ["Deleted b", "Deleted c", "Modified a"];
    assert_eq!(
        relist_deliveries("1.32"),
        expected(["Modified a", "Deleted b", "Deleted c"], [3, 2, 1])
    );
    assert_eq!(relist_deliveries("1.34"), expected(deleted_first, [2, 1, 1]));
    for version in ["1.36", "1.37"] {
        assert_eq!(
            relist_deliveries(version),
            expected(deleted_first, [1, 1, 1]),
            "{version}"
        );
    }
}

#[test]
fn a_relist_of_more_than_a_batch_replaces_the_store_atomically() {
    for (version, store_size) in [("1.35", 500), ("1.36", 0)] {
        let version_choice = VersionChoice::from_args(Some(version), &[], &[]).expect("a known version");
        let mut text = String::from("kubeloupe: v1\ncontrollers: [garbagecollector, replicaset]\nobjects:\n");
        for number in 0..1_500 {
            text.push_str(&format!(
                "- {{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: p{number}, namespace: shop, uid: p{number}}}}}\n"
            ));
        }
        text.push_str("actions:\n");
        for number in 0..1_500 {
            text.push_str(&format!(
                "- {{at: 1s, delete: {{kind: ReplicaSet, namespace: shop, name: p{number}}}}}\n"
            ));
        }
        let source = Source {
            name: "test.yaml",
            bytes: text.as_bytes(),
        };
        let mut failing_loader = |name: &str| Err(format!("no file {name}"));
        let scenario = read_scenario_as(source, &mut failing_loader, Limits::default(), &version_choice)
            .expect("the input is readable");
        let mut world = new_world(scenario.config.clone(), scenario.cluster.clone(), 1);
        world.assume_namespaces();
        world.load(scenario.objects.iter().cloned());
        assert!(world.run_silently(Schedule::Fair, None, 10_000));
        for timed_action in &scenario.actions {
            apply(&mut world, &timed_action.action);
        }
        let id = replica_set_informer(&world, Watcher::Workloads);
        apply(&mut world, &Action::Fault(Fault::Relist(id.kind)));
        assert_eq!(deliver(&mut world, id.watcher).1, store_size, "{version}");
    }
}
