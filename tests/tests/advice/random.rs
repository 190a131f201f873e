//! Advice for random clusters passes the checks in the `invariants` module.

use super::*;
use kubeloupe_core::sim::internal::Random;
use std::collections::BTreeSet;

fn random_cluster(random: &mut Random) -> Vec<Value> {
    let mut objects = vec![node("n0", "True", "z"), node("n1", "Unknown", "z")];
    let random_deletion_state = |random: &mut Random| {
        let finalizers = ["example.com/a", "example.com/b", "foregroundDeletion"];
        let finalizers: Vec<&str> = finalizers.into_iter().filter(|_| random.below(3) == 0).collect();
        match random.below(5) {
            _ if finalizers.is_empty() => json!({}),
            0 => json!({"metadata": {"finalizers": ["example.com/a"]}}),
            1 => deleted_ago(5, &finalizers),
            _ => deleted_ago(600, &finalizers),
        }
    };
    for name in ["c0", "c1"] {
        objects.extend(claim_and_volume(
            name,
            ["Delete", "Retain"][random.below(2)],
            random_deletion_state(random),
        ));
    }
    for index in 0..3 + random.below(6) {
        let kind = ["v1 ConfigMap", "v1 Pod", "example.com/v1 Chaos"][random.below(3)];
        let mut extra_fields = vec![random_deletion_state(random)];
        if kind == "v1 Pod" {
            extra_fields.push(running_pod_fields(
                ["n0", "n1"][random.below(2)],
                ["c0", "c1", "none"][random.below(3)],
            ));
            if extra_fields[0]["metadata"]["deletionTimestamp"].is_string() {
                extra_fields.push(json!({"metadata": {"deletionGracePeriodSeconds": 30}}));
            }
        }
        objects.push(object(
            &format!("{kind} {}/o{index}", ["a", "a", "a", "b"][random.below(4)]),
            extra_fields,
        ));
    }
    // Give a random owner to the first claim (index 2), and to the objects after the nodes, claims and volumes.
    for index in (6..objects.len()).chain([2]) {
        let mut owner = objects[6 + random.below(objects.len() - 6)].clone();
        match random.below(10) {
            0 => owner["metadata"]["uid"] = format!("stale-{index}").into(),
            1 => owner = object("other.example.com/v1 Missing a/m", []),
            2..5 => continue,
            _ => {}
        }
        merge_fields(&mut objects[index], &owned_by(&owner));
    }
    if random.below(3) == 0 {
        let spec_finalizers = &["kubernetes", "example.com/token"][..=random.below(2)];
        objects.push(object(
            "v1 Namespace a",
            [
                deleted_ago(600, &[]),
                json!({"spec": {"finalizers": spec_finalizers}}),
            ],
        ));
    }
    if random.below(4) == 0 {
        objects.extend(unreachable_webhook(&json!({})));
    }
    if random.below(4) == 0 {
        let status = json!({"conditions": [{"type": "Available", "status": "False"}]});
        let fields = json!({"spec": {"group": "down.example.com", "version": "v1"}, "status": status});
        objects.push(object(
            "apiregistration.k8s.io/v1 APIService v1.down.example.com",
            [fields],
        ));
    }
    objects
}

#[test]
fn advice_for_random_clusters_satisfies_the_invariants() {
    let mut causes_with_commands = BTreeSet::new();
    for seed in 0..500 {
        println!("seed {seed}");
        let causes = diagnose(random_cluster(&mut Random::new(seed))).causes;
        causes_with_commands.extend(
            causes
                .iter()
                .filter(|cause| cause.steps[1..].iter().any(|step| !step.commands.is_empty()))
                .map(|cause| cause.id),
        );
    }
    for id in [
        "finalizer",
        "claim-in-use",
        "node-down",
        "kubelet",
        "webhook",
        "api-unavailable",
        "cycle",
        "namespace-finalizer",
        "invalid-reference",
    ] {
        assert!(
            causes_with_commands.contains(id),
            "no cluster had a command for {id}"
        );
    }
}
