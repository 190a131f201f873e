//! Replays recordings of the controller ref managers, which adopt and release dependents (CR-1 to CR-9).

use super::codec::{Codec, EPOCH};
use super::faults::error_response;
use super::request_bodies::format_patch;
use super::{check_eq, strings};
use kubeloupe_core::apiserver::{Response, Verb};
use kubeloupe_core::controllers::workloads::{Claimer, ResponseBatch, SyncContext, release_patch};
use kubeloupe_core::object::{LabelSelector, List, Name, Object, OwnerReference, Time};
use kubeloupe_formats::text::internal::sync_error_message;
use serde_json::{Value, json};
use std::sync::Arc;

/// Replays a claim recording. Returns the number of calls, or the first difference.
pub fn replay_claim(recording: &Value) -> Result<usize, String> {
    let mut codec = Codec::new(recording);
    let intern_list = |codec: &mut Codec, list: &Value| -> List<Name> {
        strings(list).iter().map(|text| codec.intern(text)).collect()
    };
    let finalizers = intern_list(&mut codec, &recording["finalizers"]);
    if recording["manager"] == "patch-only" {
        let owners = intern_list(&mut codec, &recording["owners"]);
        let uid = codec.intern(recording["dependent"].as_str().unwrap_or_default());
        let text = format_patch(&codec, &release_patch(uid, &owners, finalizers));
        check_eq("patch", &text.into(), &recording["out"]["patch"])?;
        return Ok(1);
    }
    let (controller, reference) = read_controller(&mut codec, &recording["controller"])?;
    let resource = recording["manager"].as_str().unwrap_or_default().to_owned();
    let kind = codec.kind_of_resource(&resource);
    let mut objects = Vec::new();
    for recorded in recording["objects"].as_array().into_iter().flatten() {
        let mut object = Object::clone(&*codec.parse_object(kind, &json!({ "metadata": recorded }))?);
        if recorded["deleting"] == true {
            object.meta.deletion_timestamp = Some(Time::START);
        }
        objects.push(Arc::new(object));
    }
    let mut labels = Vec::new();
    for (key, value) in recording["selector"].as_object().into_iter().flatten() {
        labels.push((
            codec.intern(key),
            codec.intern(value.as_str().unwrap_or_default()),
        ));
    }
    let selector = LabelSelector {
        labels: labels.into(),
        expressions: List::EMPTY,
    };
    let claimer = Claimer {
        controller: &controller,
        selector: Some(&selector),
        reference,
        finalizers,
        // Whether to fetch the controller from the API server before the first adoption.
        rechecks: recording["live"] != "none",
    };
    let filter_accepts = |object: &Object| {
        let position = objects.iter().position(|other| other.meta.uid == object.meta.uid);
        position.is_none_or(|position| recording["objects"][position]["filterAccepts"] != false)
    };
    let (mut response_batches, mut calls, mut recheck_count) = (Vec::new(), Vec::new(), 0);
    // Rerun the claim with all the responses received so far, until it needs no more requests.
    let claim_result = loop {
        let mut context: SyncContext<'_, ()> =
            SyncContext::new(&mut codec.cluster, Time::START, &response_batches);
        let result = claimer.claim(&mut context, objects.iter().cloned(), filter_accepts, |_| None);
        let requests = context.finish().wanted;
        if let Ok(claim_result) = result {
            break claim_result;
        }
        let mut responses = Vec::new();
        for request in requests {
            let response = if let Verb::Patch(patch) = &request.verb {
                let position = objects.iter().position(|object| {
                    (object.meta.namespace, object.meta.name)
                        == (request.target.namespace, request.target.name)
                });
                let object = &objects[position.ok_or("patch of an unknown object")?];
                let error = recording["objects"][position.unwrap_or(0)]["patchError"].as_str();
                let response = match error {
                    None => Response::object(200, object.clone()),
                    Some(error) => error_response(&mut codec, error, kind, request.target.name),
                };
                calls.push(json!({
                    "code": response.code,
                    "name": codec.text(request.target.name),
                    "namespace": codec.text(request.target.namespace),
                    "patch": format_patch(&codec, patch),
                    "resource": resource,
                    "verb": "patch",
                }));
                response
            } else {
                recheck_count += 1;
                recheck_response(&mut codec, &recording["live"], &controller)
            };
            responses.push(response);
        }
        response_batches.push(ResponseBatch {
            responses,
            at: Time::START,
        });
    };
    let recorded_output = &recording["out"];
    let empty = json!([]);
    check_eq(
        "calls",
        &calls.into(),
        recorded_output.get("calls").unwrap_or(&empty),
    )?;
    let owned: Vec<&str> = claim_result
        .owned
        .iter()
        .map(|object| codec.text(object.meta.name))
        .collect();
    check_eq("claimed", &owned.into(), &recorded_output["claimed"])?;
    check_eq("rechecks", &recheck_count.into(), &recorded_output["rechecks"])?;
    let qualified_prefix = format!(
        "original {} {}/",
        recording["controller"]["kind"].as_str().unwrap_or_default(),
        codec.text(controller.meta.namespace)
    );
    let errors: Vec<String> = claim_result
        .errors
        .iter()
        // Remove the kind and namespace from this message: real controllers include them, but the recorder did not.
        .map(|error| sync_error_message(&codec.cluster, EPOCH, error).replace(&qualified_prefix, "original "))
        .collect();
    check_eq("errors", &errors.into(), &recorded_output["errors"])?;
    Ok(recorded_output["calls"].as_array().map_or(0, Vec::len))
}

fn read_controller(codec: &mut Codec, recorded: &Value) -> Result<(Arc<Object>, OwnerReference), String> {
    let kind_name = recorded["kind"].as_str().unwrap_or_default();
    let ids: Vec<_> = codec.cluster.kinds.ids().collect();
    let kind = ids
        .into_iter()
        .find(|&id| codec.text(codec.cluster.kinds.get(id).kind) == kind_name);
    let kind = kind.ok_or("unknown kind")?;
    let mut object = Object::clone(&*codec.parse_object(kind, &json!({ "metadata": recorded, "spec": {} }))?);
    if recorded["deleting"] == true {
        object.meta.deletion_timestamp = Some(Time::START);
    }
    let reference = OwnerReference {
        api_version: codec.intern(recorded["apiVersion"].as_str().unwrap_or_default()),
        kind: codec.cluster.kinds.get(kind).kind,
        name: object.meta.name,
        uid: object.meta.uid,
        controller: Some(true),
        block_owner_deletion: Some(true),
    };
    Ok((Arc::new(object), reference))
}

/// Returns the response to the uncached GET with which `CanAdopt` rechecks the owner, `controller`, before an adoption.
/// `live_state` describes the owner as the API server stores it, or names the error to return.
fn recheck_response(codec: &mut Codec, live_state: &Value, controller: &Arc<Object>) -> Response {
    let mut object = Object::clone(controller);
    match live_state.as_str() {
        Some("same") => {}
        Some("deleting") => object.meta.deletion_timestamp = Some(Time::START),
        Some("otheruid") => object.meta.uid = codec.intern("uid-new"),
        other => {
            // The recorder's errors always name a ReplicaSet, whatever the controller's kind.
            let kind = codec.replica_set_kind;
            return error_response(codec, other.unwrap_or_default(), kind, controller.meta.name);
        }
    }
    Response::object(200, Arc::new(object))
}
