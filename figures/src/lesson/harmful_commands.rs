//! Inserts harmful commands into a challenge's right solutions, to find harm that does not prevent a win.

use super::Attempt;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_engine::kubectl::internal::{
    delete_command, patch_command, remove_finalizer_command, target_args,
};
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use serde_json::json;

/// The most solutions with a harmful command that are played.
const MAX_ROUTES: usize = 2_000;

/// The result of inserting one harmful command at each position of each right solution.
#[derive(Default, Serialize)]
pub struct HarmfulCommands {
    pub tried: usize,
    /// For each command that a solution survives, the first such route.
    pub wins: Vec<HarmfulWin>,
}

#[derive(Serialize)]
pub struct HarmfulWin {
    pub command: String,
    /// The inputs, as in a solution.
    #[serde(rename = "do")]
    pub inputs: Vec<String>,
}

pub(super) fn insert_harmful_commands(start: &Attempt) -> HarmfulCommands {
    let (challenge, mut result) = (&start.challenge, HarmfulCommands::default());
    for solution in challenge.right.iter().filter(|_| challenge.has_kubectl) {
        let (mut state, mut is_new_state) = (start.clone(), true);
        for position in 0..=solution.len() {
            let commands = if is_new_state {
                harmful_commands(&state)
            } else {
                Vec::new()
            };
            for command in commands {
                if result.tried == MAX_ROUTES || result.wins.iter().any(|win| win.command == command) {
                    continue;
                }
                let mut attempt = state.clone();
                if attempt.run(&command, Lang::En).actions.is_empty() {
                    continue;
                }
                result.tried += 1;
                // A later command can fail because its work is done.
                for input in &solution[position..] {
                    if !attempt.is_lost() {
                        attempt.apply_input(input, Lang::En);
                    }
                }
                if attempt.is_solved() {
                    let inputs = [
                        &solution[..position],
                        std::slice::from_ref(&command),
                        &solution[position..],
                    ]
                    .concat();
                    result.wins.push(HarmfulWin { command, inputs });
                }
            }
            let before = state.now();
            solution
                .get(position)
                .map(|input| state.apply_input(input, Lang::En));
            is_new_state = state.now() != before;
        }
    }
    result
}

/// For each object: delete it, by force if it is a Pod; strip a finalizer; scale it to 0; and give it to a Pod.
fn harmful_commands(attempt: &Attempt) -> Vec<String> {
    let (cluster, mut commands) = (attempt.world().cluster(), Vec::new());
    let objects = attempt.world().api().objects().map(|object| &**object);
    let objects = Vec::from_iter(objects.filter(|object| !matches!(object.facts, Facts::Lease(_))));
    let is_pod = |object: &Object| matches!(object.facts, Facts::Pod(_));
    for &object in &objects {
        let force = if is_pod(object) { " --force" } else { "" };
        commands.extend(
            (is_pod(object) || !object.meta.is_deleting())
                .then(|| delete_command(cluster, object.key(), None) + force),
        );
        commands.extend(
            object
                .meta
                .finalizers
                .first()
                .map(|&finalizer| remove_finalizer_command(cluster, object, finalizer)),
        );
        if matches!(
            object.facts,
            Facts::Deployment(_) | Facts::ReplicaSet(_) | Facts::RevisedSet(_)
        ) {
            commands.push(format!(
                "kubectl scale {} --replicas=0",
                target_args(cluster, object.key())
            ));
        }
        let mut pods = objects.iter().filter(|pod| {
            is_pod(pod) && pod.key() != object.key() && pod.meta.namespace == object.meta.namespace
        });
        if let Some(pod) = pods.next_back() {
            let [name, uid] = [pod.meta.name, pod.meta.uid].map(|name| cluster.names.text(name));
            let owners = json!([{ "apiVersion": "v1", "kind": "Pod", "name": name, "uid": uid }]);
            commands.push(patch_command(
                cluster,
                object.key(),
                "merge",
                &json!({ "metadata": { "ownerReferences": owners } }),
            ));
        }
    }
    commands
}
