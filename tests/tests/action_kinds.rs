//! `Action` and `Effect` are released enums that cannot gain variants. Further actions are therefore encoded in their
//! variants and decoded as an [`ActionKind`], and further information about an effect is an [`EffectDetail`]. These
//! tests cover both.

use kubeloupe_core::informer::EventLoss;
use kubeloupe_core::sim::{Action, ActionKind, Agent, Effect, EffectDetail, ExtendedAction, Fault, Schedule};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::StepResult;
use kubeloupe_formats::scenario::{Scenario, as_scale, read_scenario, resolve_action};

fn scenario_with_action(action: &str) -> Scenario {
    let text = format!(
        "
kubeloupe: v1
controllers: [pvc-protection]
objects:
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {{ namespace: shop, name: data, finalizers: [kubernetes.io/pvc-protection] }}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {{ namespace: shop, name: web }}
actions:
- {action}"
    );
    let source = Source {
        name: "scenario",
        bytes: text.as_bytes(),
    };
    read_scenario(source, &mut |_| Ok(Vec::new()), Limits::default()).unwrap()
}

fn describe_action(scenario: &Scenario, action: &Action) -> String {
    let world = scenario.world(1);
    StepResult::of(world.cluster(), 0, world.now(), action, &[]).action
}

#[test]
fn scale_is_an_extended_action_that_resolves_to_a_basic_one() {
    let scenario =
        scenario_with_action("scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 7 }");
    let (names, action) = (&scenario.cluster.names, &scenario.actions[0].action);
    let (
        ActionKind::Extended {
            action: extended,
            target,
            ..
        },
        Action::Client(request),
    ) = (action.kind(names), action)
    else {
        panic!("{action:?}");
    };
    assert_eq!(
        (extended, names.text(target.name)),
        (ExtendedAction::Scale(7), "web")
    );
    assert_eq!(as_scale(names, request), Some(("web", 7)));
    assert_eq!(
        resolve_action(&scenario.world(1), action).kind(names),
        ActionKind::Basic
    );
}

/// A fault that loses one type of event is encoded as `Fault::LoseEvents` with a reserved `count`.
#[test]
fn loss_of_one_event_type_is_encoded_as_a_reserved_count() {
    for (fault, expected_loss, reserved_count, description) in [
        (
            "loseNextAdd",
            EventLoss::Add,
            4_294_967_294,
            "lose the next add event of pods",
        ),
        (
            "loseNextDeletion",
            EventLoss::Deletion,
            4_294_967_293,
            "lose the next deletion of pods",
        ),
    ] {
        let scenario = scenario_with_action(&format!("fault: {{ {fault}: {{ kind: Pod }} }}"));
        let action = &scenario.actions[0].action;
        assert!(
            matches!(action.kind(&scenario.cluster.names), ActionKind::LoseNext { loss, .. } if loss == expected_loss)
        );
        assert!(matches!(action, Action::Fault(Fault::LoseEvents { count, .. }) if *count == reserved_count));
        assert_eq!(describe_action(&scenario, action), description);
    }
}

#[test]
fn reserved_count_in_a_scenario_is_not_decoded_as_loss_of_one_event_type() {
    let scenario = scenario_with_action("fault: { loseEvents: { kind: Pod, count: 4294967294 } }");
    assert_eq!(
        scenario.actions[0].action.kind(&scenario.cluster.names),
        ActionKind::Basic
    );
}

#[test]
fn sync_action_and_its_call_details_name_the_controller() {
    let scenario =
        scenario_with_action("delete: { kind: PersistentVolumeClaim, namespace: shop, name: data }");
    let mut world = scenario.world(1);
    world.apply(&scenario.actions[0].action).unwrap();
    assert_eq!(world.last_effect_details(), []);
    let mut call_details = Vec::new();
    while let Some(action) = world.next(Schedule::Fair) {
        let step = world.apply(&action).unwrap();
        let names = &world.cluster().names;
        for (index, detail) in world.last_effect_details() {
            assert!(matches!(step.effects[*index], Effect::Call(_)));
            assert!(matches!(
                action.kind(names),
                ActionKind::Sync {
                    controller: "pvc-protection",
                    ..
                }
            ));
            // A sync is encoded as the wake-up of a finalizer's controller, with a reserved finalizer name.
            let Action::Wake(Agent::Finalizer { finalizer, .. }) = action else {
                panic!("{action:?}")
            };
            assert_eq!(names.text(finalizer), "controller:pvc-protection");
            assert_eq!(
                describe_action(&scenario, &action),
                "sync pvc-protection PersistentVolumeClaim shop/data"
            );
            call_details.push(detail.clone());
        }
    }
    assert_eq!(call_details, [EffectDetail::Caller("pvc-protection")]);
}
