//! Commands, faults and syncs as a program sees them in `Action` and `Effect`.

use super::read;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::sim::{Action, Actor, Command, Effect, EventLoss, Fault, Rejected, Schedule, World};
use kubeloupe_formats::result::StepResult;
use kubeloupe_formats::scenario::Scenario;

fn scenario(action: &str) -> Scenario {
    read(&format!(
        "
kubeloupe: v1
controllers: [pvc-protection]
objects:
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {{ namespace: shop, name: data, finalizers: [kubernetes.io/pvc-protection] }}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {{ namespace: shop, name: web }}
  spec:
    selector: {{ matchLabels: {{ app: web }} }}
    template:
      metadata: {{ labels: {{ app: web }} }}
      spec: {{ containers: [{{ name: web, image: web }}] }}
actions:
- {action}"
    ))
}

fn describe(world: &World, action: &Action) -> String {
    StepResult::of(world.cluster(), 0, world.now(), action, &[]).action
}

/// The sender and the status code of each request that the action causes.
fn calls(world: &mut World, action: &Action) -> Vec<(Actor, u16)> {
    let effects = world.apply(action).unwrap().effects;
    Vec::from_iter(effects.iter().filter_map(|effect| match effect {
        Effect::Call(call) => Some((call.by, call.response.code)),
        _ => None,
    }))
}

#[test]
fn the_world_applies_a_command_as_it_is_written() {
    for (text, expected, code) in [
        (
            "scale: { kind: Deployment, namespace: shop, name: web, replicas: 7 }",
            Command::Scale(7),
            200,
        ),
        (
            "scale: { kind: Deployment, namespace: shop, name: api, replicas: 7 }",
            Command::Scale(7),
            404,
        ),
        (
            "rollback: { kind: Deployment, namespace: shop, name: web, toRevision: 9 }",
            Command::Rollback(9),
            404,
        ),
    ] {
        let scenario = scenario(text);
        let action = &scenario.actions[0].action;
        assert!(
            matches!(action, Action::Command { command, .. } if *command == expected),
            "{action:?}"
        );
        assert_eq!(
            calls(&mut scenario.world(1), action),
            [(Actor::Client, code)],
            "{text}"
        );
    }
}

#[test]
fn the_loss_of_one_type_of_event_is_a_fault_of_its_own() {
    for (key, expected, description) in [
        ("loseNextAdd", EventLoss::Add, "lose the next add event of pods"),
        (
            "loseNextDeletion",
            EventLoss::Deletion,
            "lose the next deletion of pods",
        ),
    ] {
        let scenario = scenario(&format!("fault: {{ {key}: {{ kind: Pod }} }}"));
        let action = &scenario.actions[0].action;
        assert!(matches!(action, Action::Fault(Fault::LoseNext { loss, .. }) if *loss == expected));
        assert_eq!(describe(&scenario.world(1), action), description);
    }
}

#[test]
fn a_sync_and_its_requests_name_the_controller() {
    let scenario = scenario("delete: { kind: PersistentVolumeClaim, namespace: shop, name: data }");
    let mut world = scenario.world(1);
    world.apply(&scenario.actions[0].action).unwrap();
    let mut requests = Vec::new();
    while let Some(action) = world.next(Schedule::Fair) {
        let calls = calls(&mut world, &action);
        if matches!(action, Action::Sync { .. }) {
            requests.extend(calls.iter().map(|call| (describe(&world, &action), call.0)));
        }
    }
    let description = "sync pvc-protection PersistentVolumeClaim shop/data".to_owned();
    assert_eq!(
        requests,
        [(description, Actor::Reconciler(ControllerId::PvcProtection))]
    );
}

#[test]
fn a_world_that_cannot_read_a_body_rejects_the_request() {
    let scenario = scenario(
        "patch: { kind: Deployment, namespace: shop, name: web, type: merge, body: { spec: { paused: true } } }",
    );
    let mut world = World::new(scenario.config.clone(), scenario.cluster.clone(), 1);
    assert_eq!(
        world.apply(&scenario.actions[0].action).err(),
        Some(Rejected::NoBodyReader)
    );
    assert!(scenario.world(1).apply(&scenario.actions[0].action).is_ok());
}
