//! Converts a sequence of moves to API requests, which `cargo xtask conformance puzzles` sends to a real API server.

use crate::cluster::Cluster;
use crate::game::Game;
use crate::moves::Move;
use crate::report::{Call, MoveEvent};
use crate::state::{ObjectSnapshot, State};
use crate::{go, order};
use kubeloupe_core::apiserver::{Body, Verb};
use kubeloupe_core::sim::Actor;
use kubeloupe_formats::wire;
use serde_json::{Value, json};

/// Plays the moves that [`order::adapt`] makes of `planned_moves`. `field` is the program's path in the puzzle file.
pub(crate) fn trace(game: Game<'_>, field: &str, planned_moves: &[Move]) -> Value {
    let (level, mut state) = (game.level, game.level.initial_state.clone());
    let stored_objects_json = |state: &State| {
        Vec::from_iter(
            state
                .stored_snapshots(&level.cluster)
                .iter()
                .map(|snapshot| object_json(game, snapshot)),
        )
    };
    let mut initial_objects = stored_objects_json(&state);
    let (moves, mut requests) = (order::adapt(game, planned_moves), Vec::new());
    for (index, &next_move) in moves.iter().enumerate() {
        let bucket = state.reconcile.as_ref().and_then(|variables| variables.bucket);
        let previous_status_bucket = state.status_bucket;
        let Some(report) = game.apply(&mut state, next_move) else {
            continue;
        };
        if let MoveEvent::StartedEmpty = report.event {
            initial_objects = stored_objects_json(&state);
        }
        let Some(call) = &report.call else { continue };
        let mut request = request_json(game, &state, call);
        request["by"] = match report.event {
            MoveEvent::LineRan { .. } => "operator",
            MoveEvent::CollectorWrote => "collector",
            _ => "user",
        }
        .into();
        match &call.request.verb {
            Verb::Update(body) => {
                request["body"] = object_json(
                    game,
                    &ObjectSnapshot {
                        object: body.object.clone().into(),
                        status_bucket: previous_status_bucket,
                    },
                )
            }
            Verb::UpdateStatus(body) => {
                request["body"] = object_json(
                    game,
                    &ObjectSnapshot {
                        object: body.clone().into(),
                        status_bucket: bucket,
                    },
                )
            }
            // Only the `edit` action sets `touches`, which stands for a change to the spec.
            Verb::Patch(patch) if patch.touches => {
                request["body"] = json!({ "spec": { "revision": index + 1 } })
            }
            Verb::Create(create) => {
                let (api_version, kind) = (request["apiVersion"].clone(), request["kind"].clone());
                let body = &mut request["body"];
                (body["apiVersion"], body["kind"]) = (api_version, kind);
                if create.generate_name != Default::default() {
                    body["metadata"]["generateName"] = level.cluster.text(create.generate_name).into();
                }
            }
            _ => {}
        }
        requests.push(request);
    }
    // A failure ends the run, but not the garbage collector's work.
    while let Some(write) = state.next_collector_write(&level.cluster).cloned() {
        let call = Call {
            response: state.send(&level.cluster, Actor::GarbageCollector, &write),
            request: write,
        };
        let mut request = request_json(game, &state, &call);
        request["by"] = "collector".into();
        requests.push(request);
    }
    json!({
        "field": field,
        "program": level.vocabulary.program_lines(game.program),
        "go": go::generate_source(level, game.program),
        "moves": moves,
        "objects": initial_objects,
        "requests": requests,
        "final": stored_objects_json(&state),
    })
}

fn request_json(game: Game<'_>, state: &State, Call { request, response }: &Call) -> Value {
    let (cluster, target): (&Cluster, _) = (&game.level.cluster, request.target);
    let to_json = |object| object_json(game, &state.snapshot(cluster, object));
    let mut output = json!({
        "verb": if matches!(request.verb, Verb::UpdateStatus(_)) { "updateStatus" } else { wire::verb(&request.verb) },
        "apiVersion": cluster.text(target.api_version),
        "kind": cluster.kind_name(target.key()),
        "resource": cluster.text(cluster.tables().kinds.get(target.kind).resource),
        "namespace": cluster.text(target.namespace),
        "name": cluster.text(target.name),
        "body": wire::body(&cluster.tables().names, &request.verb),
        "code": response.code,
        "object": response.as_object().map(to_json),
    });
    if let Body::List(items) = &response.body {
        output["items"] = items
            .iter()
            .filter(|item| cluster.is_child(item))
            .map(to_json)
            .collect();
    }
    output
}

fn object_json(
    game: Game<'_>,
    ObjectSnapshot {
        object,
        status_bucket,
    }: &ObjectSnapshot,
) -> Value {
    let cluster = &game.level.cluster;
    let mut output = wire::object_metadata_json(&cluster.tables(), Default::default(), object);
    if let Some(bucket) = status_bucket {
        output["status"] = json!({ "bucket": bucket.name(cluster) });
    }
    output
}
