//! A reimplementation of the in-memory API server that the ControllerRevision history was recorded against. A *set* is
//! the StatefulSet or DaemonSet that owns the revisions.

use super::{Replay, sortable_time, text};
use crate::replay::hash::as_i32;
use kubeloupe_core::controllers::workloads::history::{
    FailureReason, HistoryCall, HistoryResponse, LiveParent, Revision,
};
use serde_json::{Value, json};

impl Replay {
    fn next_resource_version(&mut self) -> String {
        self.resource_version += 1;
        self.resource_version.to_string()
    }

    /// Serves a call as the recorder's in-memory API does, and appends it to the call log.
    pub(super) fn serve(&mut self, call: &HistoryCall) -> HistoryResponse {
        let set_resource = format!("{}s", self.kind.to_lowercase());
        let set_name = text(&self.cached_set["metadata"]["name"]);
        let (verb, resource, subresource, name) = match call {
            HistoryCall::GetParent => ("get", set_resource.as_str(), None, &set_name),
            // `WriteCount` updates only `status.collisionCount`.
            HistoryCall::WriteCount(_) | HistoryCall::WriteStatus { .. } => {
                ("update", set_resource.as_str(), Some("status"), &set_name)
            }
            HistoryCall::Adopt { name, .. } | HistoryCall::Release { name, .. } => {
                ("patch", "controllerrevisions", None, name)
            }
            HistoryCall::Create(revision) => ("create", "controllerrevisions", None, &revision.name),
            HistoryCall::Get(name) => ("get", "controllerrevisions", None, name),
            HistoryCall::Update(revision) => ("update", "controllerrevisions", None, &revision.name),
            HistoryCall::Delete(name) => ("delete", "controllerrevisions", None, name),
            HistoryCall::LabelPod { name, .. } => ("patch", "pods", None, name),
        };
        let mut log_entry = json!({ "verb": verb, "resource": resource, "name": name });
        if let Some(subresource) = subresource {
            log_entry["subresource"] = subresource.into();
        }
        match call {
            HistoryCall::Adopt { uid, .. } => {
                let (kind, set_uid) = (&self.kind, text(&self.cached_set["metadata"]["uid"]));
                log_entry["patch"] = format!(
                    r#"{{"metadata":{{"ownerReferences":[{{"apiVersion":"apps/v1","kind":"{kind}","name":"{set_name}","uid":"{set_uid}","controller":true,"blockOwnerDeletion":true}}],"uid":"{uid}"}}}}"#
                )
                .into();
                log_entry["patchType"] = "strategic".into();
            }
            HistoryCall::Release { uid, .. } => {
                let set_uid = text(&self.cached_set["metadata"]["uid"]);
                log_entry["patch"] = format!(
                    r#"{{"metadata":{{"uid":"{uid}","ownerReferences":[{{"$patch":"delete","uid":"{set_uid}"}}]}}}}"#
                )
                .into();
                log_entry["patchType"] = "strategic".into();
            }
            HistoryCall::LabelPod { hash, .. } => {
                log_entry["patch"] =
                    format!(r#"{{"metadata":{{"labels":{{"controller-revision-hash":"{hash}"}}}}}}"#).into();
                log_entry["patchType"] = "merge".into();
            }
            HistoryCall::Create(revision) => log_entry["body"] = self.created_body(revision),
            HistoryCall::Update(revision) => log_entry["body"] = self.updated_body(revision),
            HistoryCall::WriteCount(collision_count) => {
                let mut status = self.live_set["status"].clone();
                status["collisionCount"] = (*collision_count).into();
                let meta = &self.live_set["metadata"];
                let meta = json!({ "resourceVersion": meta["resourceVersion"], "uid": meta["uid"] });
                log_entry["body"] = json!({ "metadata": meta, "status": status });
            }
            _ => {}
        }
        let injected_error = self.injected_fault(verb, resource, subresource, name);
        let outcome = match injected_error {
            Some(error) => Err(error),
            None => self.apply(call, &log_entry),
        };
        let response = match outcome {
            Ok((code, result, response)) => {
                log_entry["code"] = code.into();
                if let Some(result) = result {
                    log_entry["result"] = result;
                }
                response
            }
            Err(error) => {
                let (code, message, reason) = error_details(&error, resource, name);
                log_entry["code"] = code.into();
                log_entry["error"] = message.into();
                HistoryResponse::Refused(reason)
            }
        };
        self.calls.push(log_entry);
        response
    }

    fn injected_fault(
        &mut self,
        verb: &str,
        resource: &str,
        subresource: Option<&str>,
        name: &str,
    ) -> Option<String> {
        for (fault, match_count) in &mut self.faults {
            let matches = fault["verb"] == verb
                && fault["resource"] == resource
                && fault["subresource"].as_str() == subresource
                && fault["name"].as_str().is_none_or(|expected| expected == name);
            if !matches {
                continue;
            }
            *match_count += 1;
            let first_failing_call = fault["from"].as_u64().unwrap_or(1);
            let last_failing_call = fault["to"].as_u64().unwrap_or(u64::MAX);
            if (first_failing_call..=last_failing_call).contains(match_count) {
                return fault["error"].as_str().map(str::to_owned);
            }
        }
        None
    }

    /// Applies a call to the live objects. Returns the status code, the recorded `result` and the response.
    fn apply(
        &mut self,
        call: &HistoryCall,
        log_entry: &Value,
    ) -> Result<(u16, Option<Value>, HistoryResponse), String> {
        let find_index = |revisions: &[Value], name: &str| {
            revisions
                .iter()
                .position(|revision| revision["metadata"]["name"] == name)
                .ok_or_else(|| "NotFound".to_owned())
        };
        let version_and_uid =
            |meta: &Value| json!({ "resourceVersion": meta["resourceVersion"], "uid": meta["uid"] });
        match call {
            HistoryCall::GetParent => {
                let meta = &self.live_set["metadata"];
                let live_parent = LiveParent {
                    uid: text(&meta["uid"]),
                    deleted_s: sortable_time(&meta["deletionTimestamp"]),
                    collision_count: as_i32(&self.live_set["status"]["collisionCount"]),
                };
                Ok((
                    200,
                    Some(version_and_uid(meta)),
                    HistoryResponse::Parent(live_parent),
                ))
            }
            HistoryCall::WriteCount(collision_count) => {
                let resource_version = self.next_resource_version();
                self.live_set["status"]["collisionCount"] = (*collision_count).into();
                self.live_set["metadata"]["resourceVersion"] = resource_version.clone().into();
                Ok((
                    200,
                    Some(json!({ "resourceVersion": resource_version })),
                    HistoryResponse::Done,
                ))
            }
            HistoryCall::Get(name) => {
                let index = find_index(&self.live_revisions, name)?;
                let revision = &self.live_revisions[index];
                let response = HistoryResponse::Revision(self.parse_revision(revision));
                Ok((200, Some(version_and_uid(&revision["metadata"])), response))
            }
            HistoryCall::Create(revision) => {
                if find_index(&self.live_revisions, &revision.name).is_ok() {
                    return Err("AlreadyExists".to_owned());
                }
                let resource_version = self.next_resource_version();
                self.created_count += 1;
                let mut object = log_entry["body"].clone();
                let uid = format!("new-{:04}", self.created_count);
                object["metadata"]["uid"] = uid.clone().into();
                object["metadata"]["resourceVersion"] = resource_version.clone().into();
                object["metadata"]["namespace"] = "ns".into();
                object["metadata"]["creationTimestamp"] = "2000-01-01T00:00:00Z".into();
                let response = HistoryResponse::Revision(self.parse_revision(&object));
                self.live_revisions.push(object);
                Ok((
                    201,
                    Some(json!({ "resourceVersion": resource_version, "uid": uid })),
                    response,
                ))
            }
            HistoryCall::Update(revision) => {
                let index = find_index(&self.live_revisions, &revision.name)?;
                let mut object = log_entry["body"].clone();
                if object["metadata"]["resourceVersion"]
                    != self.live_revisions[index]["metadata"]["resourceVersion"]
                {
                    return Err("Conflict".to_owned());
                }
                let resource_version = self.next_resource_version();
                object["metadata"]["resourceVersion"] = resource_version.clone().into();
                let response = HistoryResponse::Revision(self.parse_revision(&object));
                self.live_revisions[index] = object;
                Ok((
                    200,
                    Some(json!({ "resourceVersion": resource_version })),
                    response,
                ))
            }
            HistoryCall::Adopt { name, uid } | HistoryCall::Release { name, uid } => {
                let index = find_index(&self.live_revisions, name)?;
                if self.live_revisions[index]["metadata"]["uid"] != *uid {
                    return Err("Invalid".to_owned());
                }
                let resource_version = self.next_resource_version();
                let patch: Value = serde_json::from_str(log_entry["patch"].as_str().unwrap_or_default())
                    .map_err(|error| error.to_string())?;
                let meta = &mut self.live_revisions[index]["metadata"];
                if matches!(call, HistoryCall::Adopt { .. }) {
                    meta["ownerReferences"] = patch["metadata"]["ownerReferences"].clone();
                } else if let Some(meta) = meta.as_object_mut() {
                    meta.remove("ownerReferences");
                }
                meta["resourceVersion"] = resource_version.clone().into();
                Ok((
                    200,
                    Some(json!({ "resourceVersion": resource_version })),
                    HistoryResponse::Done,
                ))
            }
            HistoryCall::Delete(name) => {
                let index = find_index(&self.live_revisions, name)?;
                self.live_revisions.remove(index);
                Ok((200, None, HistoryResponse::Done))
            }
            HistoryCall::WriteStatus {
                current,
                update,
                count,
            } => {
                self.write_stateful_set_status(*count, (current, update));
                Ok((200, None, HistoryResponse::Done))
            }
            HistoryCall::LabelPod { name, hash } => {
                let resource_version = self.next_resource_version();
                let pod = self.pods.iter_mut().find(|pod| pod["metadata"]["name"] == *name);
                if let Some(pod) = pod {
                    pod["metadata"]["labels"]["controller-revision-hash"] = hash.clone().into();
                    pod["metadata"]["resourceVersion"] = resource_version.clone().into();
                }
                Ok((
                    200,
                    Some(json!({ "resourceVersion": resource_version })),
                    HistoryResponse::Done,
                ))
            }
        }
    }

    fn created_body(&self, revision: &Revision) -> Value {
        let mut meta = json!({ "name": revision.name, "ownerReferences": [{
            "apiVersion": "apps/v1", "blockOwnerDeletion": true, "controller": true,
            "kind": self.kind, "name": self.cached_set["metadata"]["name"], "uid": self.cached_set["metadata"]["uid"] }] });
        if self.kind == "DaemonSet" {
            meta["namespace"] = "ns".into();
        }
        if !revision.labels.is_empty() {
            meta["labels"] = json!(revision.labels);
        }
        if !revision.annotations.is_empty() {
            meta["annotations"] = json!(revision.annotations);
        }
        json!({ "metadata": meta, "raw": &*revision.data, "revision": revision.number })
    }

    /// Returns the body of an update: the latest known object with the controller's changes.
    fn updated_body(&self, revision: &Revision) -> Value {
        // After a successful update, start from the live object, which is newer than the cached one.
        let has_name = |object: &&Value| object["metadata"]["name"] == revision.name.as_str();
        let was_updated = self.calls.iter().any(|call| {
            call["verb"] == "update" && call["name"] == revision.name.as_str() && call["code"] == 200
        });
        let objects = if was_updated {
            &self.live_revisions
        } else {
            &self.cached_revisions
        };
        let mut body = objects.iter().find(has_name).cloned().unwrap_or_default();
        body["metadata"]["labels"] = json!(revision.labels);
        body["revision"] = revision.number.into();
        body
    }

    pub(super) fn write_stateful_set_status(
        &mut self,
        collision_count: i32,
        (current_revision, update_revision): (&str, &str),
    ) {
        let mut status = self.cached_set["status"].clone();
        status["collisionCount"] = collision_count.into();
        status["currentRevision"] = current_revision.into();
        status["updateRevision"] = update_revision.into();
        status["observedGeneration"] = self.cached_set["metadata"]["generation"].clone();
        if status == self.cached_set["status"] {
            return;
        }
        let resource_version = self.next_resource_version();
        let meta = &self.cached_set["metadata"];
        self.calls.push(json!({
            "verb": "update", "resource": "statefulsets", "subresource": "status", "name": meta["name"], "code": 200,
            "body": { "metadata": { "resourceVersion": meta["resourceVersion"], "uid": meta["uid"] }, "status": status },
            "result": { "resourceVersion": resource_version },
        }));
    }
}

/// Returns the status code, message and reason for the name of an error, such as `NotFound`.
fn error_details(error: &str, resource: &str, name: &str) -> (u16, String, FailureReason) {
    let group_resource = if resource == "pods" {
        resource.to_owned()
    } else {
        format!("{resource}.apps")
    };
    let name_in_message = if resource == "pods" { "any" } else { name };
    match error {
        "NotFound" => (
            404,
            format!("{group_resource} \"{name}\" not found"),
            FailureReason::NotFound,
        ),
        "AlreadyExists" => (
            409,
            format!("{group_resource} \"{name}\" already exists"),
            FailureReason::AlreadyExists,
        ),
        "Conflict" => (
            409,
            format!(
                "Operation cannot be fulfilled on {group_resource} \"{name_in_message}\": the object has been modified"
            ),
            FailureReason::Conflict,
        ),
        "Invalid" => (
            422,
            format!("{group_resource} \"{name}\" is invalid"),
            FailureReason::Invalid,
        ),
        "Forbidden" => (
            403,
            format!("{group_resource} \"{name}\" is forbidden: exceeded quota"),
            FailureReason::Other,
        ),
        "NamespaceTerminating" => (
            403,
            format!(
                "{group_resource} \"{name}\" is forbidden: unable to create new content in namespace ns because it is being terminated"
            ),
            FailureReason::Other,
        ),
        _ => (
            500,
            "Internal error occurred: boom".to_owned(),
            FailureReason::Other,
        ),
    }
}
