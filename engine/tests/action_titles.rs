//! The generated captions of actions, their causes and their outcomes.

use crate::upgrade::read_strictly;

fn captions(figure: &str) -> String {
    let frames = read_strictly(figure).unwrap().frame_file("en").frames;
    Vec::from_iter(frames.iter().map(|frame| frame.caption.replace('\u{a0}', " "))).join("\n")
}

#[test]
fn an_action_has_the_same_title_in_every_view() {
    for (step, title) in [
        (
            "kubectl: kubectl scale deploy web --replicas=5",
            "You scale web from 3 to 5.",
        ),
        (
            "actions: [{scale: {kind: Deployment, name: web, replicas: 5}}]",
            "You scale web from 3 to 5.",
        ),
        (
            "by: KEDA, kubectl: kubectl set image deploy/web web=web:2",
            "KEDA sets the image to web:2.",
        ),
        ("kubectl: kubectl cordon zone-a-01", "You cordon zone-a-01."),
        ("fail: zone-a", "You fail zone-a."),
    ] {
        for view in ["deletion", "nodes", "expectations"] {
            let text = captions(&format!(
                "zones: 2\ntree: Deployment/web replicas=3\nlesson: {{view: {view}}}\nsteps: [{{{step}}}]"
            ));
            assert_eq!(text.matches(title).count(), 1, "{view}: {text}");
        }
    }
}

#[test]
fn captions_give_what_the_controller_saw_and_the_outcome() {
    for (tree, command, sentence) in [
        (
            "ReplicaSet/web replicas=3",
            "scale rs web --replicas=5",
            "ReplicaSet web counts 3 of 5 active Pods.",
        ),
        (
            "StatefulSet/db replicas=1",
            "set image sts/db db=db:2",
            "deletes Pod db-0, because the Pod has an older template.",
        ),
        (
            "StatefulSet/db replicas=1",
            "delete sts db --cascade=orphan",
            "Pod db-0 remains without an owner.",
        ),
    ] {
        let text = captions(&format!("tree: {tree}\nsteps: [kubectl: kubectl {command}]"));
        assert!(text.contains(sentence), "{text}");
    }
}

#[test]
fn an_evicted_pod_without_a_controller_is_said_to_stay_away() {
    let text = captions(include_str!(
        "../../tests/reports/288-bare-pod-is-never-replaced.yaml"
    ));
    assert!(
        text.ends_with("Pod hello has no controller, so it is not replaced."),
        "{text}"
    );
}

#[test]
fn later_changes_of_a_workload_are_no_recoveries() {
    for command in ["scale deploy web -n shop --replicas=3", "delete ns shop"] {
        let tree = r#""Namespace/shop\n  Deployment/web replicas=2""#;
        let text = captions(&format!(
            "zones: 3\ntree: {tree}\nsteps: [fail: zone-a, kubectl: kubectl {command}]"
        ));
        let (_, later) = text.split_once(command).unwrap();
        assert!(
            !later.contains("is back") && !later.contains("were replaced"),
            "{text}"
        );
    }
}

#[test]
fn a_figure_can_start_with_an_empty_cluster() {
    assert!(captions("steps: [create: Deployment/web replicas=1]").contains("You create Deployment web."));
}

#[test]
fn simultaneous_faults_of_two_zones_have_a_title_each() {
    let text = captions(
        "kubeloupe: v1
controllers: [nodelifecycle]
generate: { zones: 3, nodesPerZone: 6, podsPerNode: 1 }
actions:
  - { at: 11s, fault: { zoneOutage: { zone: zone-b } } }
  - { at: 11s, fault: { zoneOutage: { zone: zone-c, count: 4 } } }
until: 2m
lesson: { view: nodes, steps: [at: start, at: end] }",
    );
    assert!(
        text.contains("You fail zone-b. You fail 4 nodes of zone-c."),
        "{text}"
    );
}

#[test]
fn a_step_about_another_variant_does_not_repeat_a_title() {
    let text = captions(
        "tree: Deployment/web replicas=2
lesson: { view: expectations, variants: [name: a, name: b] }
steps: [kubectl: kubectl scale deploy web --replicas=5, { at: end, in: b }]",
    );
    assert_eq!(text.matches("You scale web").count(), 1, "{text}");
}

#[test]
fn a_recreate_rollout_is_said_to_wait_for_the_pod_on_a_failed_node() {
    let text = captions(
        "zones: 3
tree: Deployment/web replicas=3 spec.strategy.type=Recreate
steps: [fail: zone-a, kubectl: kubectl set image deploy/web web=web:2]",
    );
    assert!(
        text.contains("stays Terminating, so it is not replaced"),
        "{text}"
    );
}

#[test]
fn a_drain_shows_the_flag_that_lets_it_evict_a_pod_without_a_controller() {
    for (object, is_shown) in [("Pod/p", true), ("Deployment/p replicas=1", false)] {
        let figure = format!("zones: 1\ntree: {object}\nsteps: [kubectl: kubectl drain --force zone-a-01]");
        let frames = serde_json::to_string(&read_strictly(&figure).unwrap().frame_file("en")).unwrap();
        assert_eq!(
            frames.contains("kubectl drain zone-a-01 --force"),
            is_shown,
            "{object}"
        );
    }
}

#[test]
fn a_part_of_a_toleration_is_not_shown_as_its_length() {
    let figure = "zones: 3
tree: Deployment/web replicas=3
steps: [{ fail: zone-a, at: 100s }, recover: zone-a]";
    let frames = serde_json::to_string(&read_strictly(figure).unwrap().frame_file("en")).unwrap();
    let frames = frames.replace('\u{a0}', " ");
    assert!(frames.contains("Tolerated 50 s of 5 min") && frames.contains("Toleration cut short"));
    assert!(!frames.contains("Toleration 50 s"));
}
