//! The API client of the controller under test. It injects faults and logs calls in the format of the recordings.

use super::compare::require_str;
use super::model_cluster::ModelCluster;
use kubeloupe_core::apiserver::{ApiServer, Cluster, Patch, Reason, Request, Response, Verb};
use kubeloupe_core::controllers::node_lifecycle::NodeClient;
use kubeloupe_core::object::internal::format_api_time;
use kubeloupe_core::object::{Facts, Name, Names, Object, PodCondition, Taint, Time};
use kubeloupe_core::sim::Actor;
use kubeloupe_core::sim::internal::Effects;
use serde_json::{Map, Value, json};

/// The Unix time that corresponds to virtual time 0 in the recordings.
const EPOCH_S: i64 = 1_767_225_600;

/// A rule that lets `calls_to_skip` matching API calls succeed, and then fails the next `remaining_failures`.
pub(super) struct Fault {
    verb: String,
    resource: String,
    subresource: String,
    name: String,
    calls_to_skip: u64,
    remaining_failures: u64,
    reason: Reason,
}

pub(super) struct Client<'a> {
    pub(super) cluster: &'a mut Cluster,
    pub(super) api: &'a mut ApiServer,
    pub(super) faults: &'a mut Vec<Fault>,
    pub(super) calls: &'a mut Vec<Value>,
    pub(super) now: Time,
}

impl ModelCluster {
    /// Adds the fault that a `fail` input describes.
    pub(super) fn add_fault(&mut self, input: &Value) -> Result<(), String> {
        let string_field = |field: &str| require_str(&input[field], field).map(str::to_owned);
        let reason = match input["code"].as_u64() {
            Some(403) => Reason::Forbidden,
            Some(404) => Reason::NotFound,
            Some(409) => Reason::Conflict,
            Some(429) => Reason::TooManyRequests,
            Some(500) => Reason::InternalError,
            Some(504) => Reason::Timeout,
            other => return Err(format!("unknown code {other:?}")),
        };
        self.faults.push(Fault {
            verb: string_field("verb")?,
            resource: string_field("res")?,
            subresource: string_field("sub")?,
            name: string_field("name")?,
            calls_to_skip: input["skip"].as_u64().unwrap_or(0),
            remaining_failures: input["times"].as_u64().unwrap_or(1),
            reason,
        });
        Ok(())
    }
}

impl NodeClient for Client<'_> {
    /// Sends a request to the API server, unless an injected fault fails it, and logs the call.
    fn ask(&mut self, request: Request, allow_cached: bool, fx: &mut Effects) -> Response {
        let names = &self.cluster.names;
        let target = request.target;
        let resource = names.text(self.cluster.kinds.get(target.kind).resource);
        let name = match names.text(target.namespace) {
            "" | "kube-node-lease" => names.text(target.name).to_owned(),
            namespace => format!("{namespace}/{}", names.text(target.name)),
        };
        let (verb, is_status) = match &request.verb {
            Verb::Get => ("get", false),
            Verb::Patch(patch) => ("patch", patch.status),
            Verb::Update(_) => ("update", false),
            Verb::UpdateStatus(_) => ("update", true),
            Verb::Delete(_) => ("delete", false),
            _ => ("other", false),
        };
        let mut call = json!({ "verb": verb, "res": resource, "name": name });
        if is_status {
            call["sub"] = json!("status");
        }
        if allow_cached {
            call["cached"] = json!(true);
        }
        if let Verb::Patch(patch) = &request.verb {
            call["body"] = patch_body(names, patch, self.api.get(&target.key()).map(|stored| &**stored));
        }
        let fault_index = self.faults.iter_mut().position(|fault| {
            let matches = fault.verb == verb
                && fault.resource == resource
                && (fault.subresource == "status") == is_status
                && (fault.name.is_empty() || fault.name == name);
            if matches && fault.calls_to_skip > 0 {
                fault.calls_to_skip -= 1;
                return false;
            }
            matches
        });
        let response = match fault_index {
            Some(index) => {
                let reason = self.faults[index].reason;
                self.faults[index].remaining_failures -= 1;
                if self.faults[index].remaining_failures == 0 {
                    self.faults.remove(index);
                }
                Response::failure(reason)
            }
            None => self
                .api
                .handle(self.cluster, self.now, Actor::NodeLifecycle, &request, fx),
        };
        if !response.is_success() {
            call["code"] = json!(response.code);
        } else if let (Verb::Get, "leases", Some(lease)) =
            (&request.verb, resource_of(&call), response.as_object())
        {
            call["rv"] = json!(lease.meta.resource_version.to_string());
        }
        self.calls.push(call);
        response
    }
}

fn resource_of(call: &Value) -> &str {
    call["res"].as_str().unwrap_or_default()
}

/// Renders the body of a patch.
fn patch_body(names: &Names, patch: &Patch, stored: Option<&Object>) -> Value {
    let (mut body, mut meta) = (Map::new(), Map::new());
    if let Some(uid) = patch.uid {
        meta.insert("uid".to_owned(), json!(names.text(uid)));
    }
    if let Some(version) = patch.resource_version {
        meta.insert("resourceVersion".to_owned(), json!(version.to_string()));
    }
    if !patch.labels.is_empty() {
        let labels = patch.labels.iter().map(|&(label, value)| {
            let value = value.map_or(Value::Null, |value| json!(names.text(value)));
            (names.text(label).to_owned(), value)
        });
        meta.insert("labels".to_owned(), Value::Object(labels.collect()));
    }
    if !meta.is_empty() {
        body.insert("metadata".to_owned(), Value::Object(meta));
    }
    if let Some(taints) = &patch.taints {
        let taints: Vec<Value> = taints.iter().map(|taint| taint_body(names, taint)).collect();
        let taints = if taints.is_empty() {
            Value::Null
        } else {
            Value::from(taints)
        };
        body.insert("spec".to_owned(), json!({ "taints": taints }));
    }
    if let Some(condition) = &patch.pod_condition {
        body.insert("status".to_owned(), conditions_body(names, condition, stored));
    }
    Value::Object(body)
}

fn taint_body(names: &Names, taint: &Taint) -> Value {
    let mut body = json!({ "effect": names.text(taint.effect), "key": names.text(taint.key) });
    if taint.value != Name::EMPTY {
        body["value"] = json!(names.text(taint.value));
    }
    if let Some(time) = taint.time_added {
        body["timeAdded"] = json!(format_timestamp(time));
    }
    body
}

/// Renders a strategic merge patch of a pod condition. Unchanged fields are omitted, and `$setElementOrder` is
/// included if the pod already has conditions.
fn conditions_body(names: &Names, condition: &PodCondition, stored: Option<&Object>) -> Value {
    let stored = match stored.map(|stored| &stored.facts) {
        Some(Facts::Pod(facts)) => facts.detail.as_deref(),
        _ => None,
    };
    let mut body = condition_body(names, condition);
    let condition_types: Vec<Name> = stored.map_or(Vec::new(), |stored| {
        stored.conditions.iter().map(|condition| condition.kind).collect()
    });
    if condition_types.is_empty() {
        return json!({ "conditions": [body] });
    }
    if let Some(old) = stored.and_then(|stored| stored.condition(condition.kind)) {
        let old_body = condition_body(names, old);
        let transition_changed = old.last_transition != condition.last_transition;
        if let (Value::Object(fields), Value::Object(old)) = (&mut body, old_body) {
            fields.retain(|field, value| {
                field == "type" || field == "lastTransitionTime" && transition_changed || old[field] != *value
            });
        }
    }
    let new_type = (!condition_types.contains(&condition.kind)).then_some(condition.kind);
    let order: Vec<Value> = condition_types
        .into_iter()
        .chain(new_type)
        .map(|kind| json!({ "type": names.text(kind) }))
        .collect();
    json!({ "$setElementOrder/conditions": order, "conditions": [body] })
}

fn condition_body(names: &Names, condition: &PodCondition) -> Value {
    json!({
        "lastProbeTime": null,
        "lastTransitionTime": "NOW",
        "message": names.text(condition.message),
        "reason": names.text(condition.reason),
        "status": condition.status.text(),
        "type": names.text(condition.kind),
    })
}

/// Formats a virtual time, counted from [`EPOCH_S`], as an RFC 3339 timestamp.
fn format_timestamp(time: Time) -> String {
    format_api_time(EPOCH_S + time.0.div_euclid(1_000_000_000))
}
