//! A reimplementation of the in-memory API that the syncs were recorded against. That API is much simpler than a real
//! API server, so the simulated `ApiServer` would not reproduce its responses.

use super::codec::Codec;
use super::faults::{Fault, error_response};
use super::request_bodies::{format_patch, render_create_body, render_status_body, render_update_body};
use kubeloupe_core::apiserver::{OwnerDirective, OwnerPatch, Request, Response, Verb};
use kubeloupe_core::object::{
    DeploymentFacts, Facts, Name, Object, ObjectKey, OwnerReference, ReplicaSetFacts, Time,
};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The stored objects, the injected faults and the call log.
pub(super) struct MemoryApi {
    pub(super) objects: BTreeMap<ObjectKey, Arc<Object>>,
    pub(super) faults: Vec<Fault>,
    pub(super) calls: Vec<Value>,
    /// The number of calls for each verb and resource.
    call_counts: BTreeMap<(String, String), u64>,
    /// The latest resourceVersion.
    pub(super) last_version: u64,
    /// The number of objects created, from which new UIDs are derived.
    created_count: u64,
    generated_name_count: u64,
}

impl MemoryApi {
    pub(super) fn new(faults: &Value) -> MemoryApi {
        let faults = faults.as_array().into_iter().flatten().map(Fault::read);
        MemoryApi {
            objects: BTreeMap::new(),
            faults: faults.collect(),
            calls: Vec::new(),
            call_counts: BTreeMap::new(),
            last_version: 1000,
            created_count: 0,
            generated_name_count: 0,
        }
    }

    pub(super) fn put(&mut self, object: Arc<Object>) {
        self.objects.insert(object.key(), object);
    }

    pub(super) fn call_count(&self, verb: &str, resource: &str) -> u64 {
        self.call_counts
            .get(&(verb.to_owned(), resource.to_owned()))
            .copied()
            .unwrap_or(0)
    }

    pub(super) fn next_version(&mut self) -> u64 {
        self.last_version += 1;
        self.last_version
    }

    /// Serves a request and logs the call. `controller_of` returns the ReplicaSet that controls a created pod.
    pub(super) fn handle(
        &mut self,
        codec: &mut Codec,
        now: Time,
        request: &Request,
        controller_of: impl Fn(&Object) -> Option<Arc<Object>>,
    ) -> Response {
        let target = &request.target;
        let resource = codec
            .text(codec.cluster.kinds.get(target.kind).resource)
            .to_owned();
        let (verb, subresource) = match &request.verb {
            Verb::Get => ("get", None),
            Verb::Create(_) => ("create", None),
            Verb::Patch(_) => ("patch", None),
            Verb::Update(_) => ("update", None),
            Verb::UpdateStatus(_) => ("update", Some("status")),
            Verb::Delete(_) => ("delete", None),
            other => panic!("never sent by these controllers: {other:?}"),
        };
        *self
            .call_counts
            .entry((verb.to_owned(), resource.clone()))
            .or_default() += 1;
        let name = match &request.verb {
            Verb::Create(create) => create.object.meta.name,
            _ => target.name,
        };
        let injected_error = self.faults.iter_mut().find_map(|fault| {
            let name = codec.cluster.names.text(name);
            fault
                .should_fail(verb, &resource, subresource, name)
                .then(|| fault.error.clone())
        });
        let response = match injected_error {
            Some(error) => error_response(codec, &error, target.kind, name),
            None => self.apply(codec, now, request),
        };
        let mut call = json!({ "verb": verb, "resource": resource, "code": response.code });
        if let Some(subresource) = subresource {
            call["subresource"] = subresource.into();
        }
        if name != Name::EMPTY {
            call["name"] = codec.text(name).into();
        }
        let namespace = match &request.verb {
            Verb::Create(_)
            | Verb::Get
            | Verb::Patch(_)
            | Verb::Delete(_)
            | Verb::Update(_)
            | Verb::UpdateStatus(_) => codec.text(target.namespace),
            _ => "ns",
        };
        if namespace != "ns" {
            call["namespace"] = namespace.into();
        }
        match &request.verb {
            Verb::Patch(patch) => {
                call["patch"] = format_patch(codec, patch).into();
                call["patchType"] = "strategic".into();
            }
            Verb::Create(create) => {
                call["body"] = render_create_body(codec, &create.object, create.generate_name, controller_of);
            }
            Verb::Update(update) => call["body"] = render_update_body(codec, &update.object),
            Verb::UpdateStatus(object) => call["body"] = render_status_body(codec, object),
            _ => {}
        }
        match response.as_object() {
            Some(object) if verb == "create" && resource == "pods" => {
                call["lastResourceVersion"] = codec.format_version(object.meta.resource_version).into();
            }
            Some(object) if verb != "delete" => {
                call["result"] =
                    json!({ "resourceVersion": codec.format_version(object.meta.resource_version) });
                if matches!(verb, "create" | "get") {
                    call["result"]["uid"] = codec.text(object.meta.uid).into();
                }
            }
            _ => {}
        }
        if let Some(status) = response.as_status()
            && !response.is_success()
        {
            call["error"] = codec.text(status.message).into();
        }
        self.calls.push(call);
        response
    }

    fn apply(&mut self, codec: &mut Codec, now: Time, request: &Request) -> Response {
        let target = &request.target;
        let key = target.key();
        if let Verb::Create(create) = &request.verb {
            let mut object = create.object.clone();
            object.meta.namespace = target.namespace;
            let name = object.meta.name;
            if name == Name::EMPTY {
                self.generated_name_count += 1;
                let prefix = codec.text(create.generate_name).to_owned();
                object.meta.name = codec.intern(&format!("{prefix}{:05}", self.generated_name_count));
            }
            if self.objects.contains_key(&object.key()) {
                return error_response(codec, "AlreadyExists", target.kind, name);
            }
            object.meta.generation = 1;
            self.created_count += 1;
            object.meta.uid = codec.intern(&format!("new-{:04}", self.created_count));
            object.meta.creation_timestamp = Some(now.truncate_to_seconds());
            object.meta.resource_version = self.next_version();
            let object = Arc::new(object);
            self.put(object.clone());
            return Response::object(201, object);
        }
        let Some(stored) = self.objects.get(&key).cloned() else {
            return error_response(codec, "NotFound", target.kind, target.name);
        };
        let mut object = Object::clone(&stored);
        match &request.verb {
            Verb::Get => return Response::object(200, stored),
            Verb::Delete(_) => {
                if target.kind == codec.pod_kind {
                    object.meta.deletion_timestamp = Some(now.truncate_to_seconds());
                    object.meta.resource_version = self.next_version();
                    self.put(Arc::new(object));
                } else {
                    self.objects.remove(&key);
                }
                return Response::object(200, stored);
            }
            Verb::Patch(patch) => {
                if patch.uid.is_some_and(|uid| uid != stored.meta.uid) {
                    return error_response(codec, "Invalid", target.kind, target.name);
                }
                if let Some(OwnerPatch::Merge(directives)) = &patch.owner_references {
                    let mut references: Vec<OwnerReference> = object.meta.owner_references.to_vec();
                    for directive in directives {
                        match directive {
                            OwnerDirective::Delete(uid) => {
                                references.retain(|reference| reference.uid != *uid)
                            }
                            OwnerDirective::Set(reference) => references.push(*reference),
                        }
                    }
                    object.meta.owner_references = references.into();
                }
            }
            verb if let Some(submitted_object) = submitted_object(verb) => {
                let is_stale = submitted_object.meta.resource_version != stored.meta.resource_version;
                if is_stale || submitted_object.meta.uid != stored.meta.uid {
                    return error_response(codec, "Conflict", target.kind, target.name);
                }
                let is_spec_update = matches!(request.verb, Verb::Update(_));
                if is_spec_update {
                    object.meta.labels = submitted_object.meta.labels.clone();
                    object.meta.owner_references = submitted_object.meta.owner_references.clone();
                }
                match (&stored.facts, &submitted_object.facts) {
                    (Facts::ReplicaSet(old), Facts::ReplicaSet(new)) => {
                        let mut facts = ReplicaSetFacts::clone(new);
                        if is_spec_update {
                            facts.status = old.status.clone();
                            object.meta.generation += i64::from(old.spec != facts.spec);
                        } else {
                            facts.spec = old.spec.clone();
                        }
                        object.facts = Facts::ReplicaSet(Arc::new(facts));
                    }
                    (Facts::Deployment(old), Facts::Deployment(new)) => {
                        let mut facts = DeploymentFacts::clone(new);
                        if is_spec_update {
                            facts.status = old.status.clone();
                            object.meta.generation += i64::from(old.spec != facts.spec);
                        } else {
                            facts.spec = old.spec.clone();
                        }
                        object.facts = Facts::Deployment(Arc::new(facts));
                    }
                    _ => {}
                }
            }
            other => panic!("never sent by these controllers: {other:?}"),
        }
        object.meta.resource_version = self.next_version();
        let object = Arc::new(object);
        self.put(object.clone());
        Response::object(200, object)
    }
}

/// The object in the body of a PUT.
fn submitted_object(verb: &Verb) -> Option<&Object> {
    match verb {
        Verb::Update(update) => Some(&update.object),
        Verb::UpdateStatus(object) => Some(object),
        _ => None,
    }
}
