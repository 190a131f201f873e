//! Sends the requests of clients, and keeps the [`Manifest`]s that they write.

use super::{Actor, Effects, World};
use crate::apiserver::intern;
use crate::controllers::kinds::{POD, REPLICA_SET, REVISION};
use crate::controllers::stateful_set::earlier_template;
use crate::controllers::workloads::controller_of;
use crate::hash::CONTROLLER_REVISION_HASH_LABEL;
use crate::model::{Body, Change, JsonBody, Request, Response, Verb, WatchEvent};
use crate::object::{Facts, KindId, Manifest, Name, Object, ObjectKey, Reason, merge_fields};
use crate::sim::agents::Awaited;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

/// No further [`RunNote`]s are recorded.
const MAX_RUN_NOTES: usize = 100;

/// Completes a request from its body, or refuses it with a message. It may change only the world's names and contents.
pub type BodyReader = fn(&mut World, &mut Request, &JsonBody) -> Result<Write, Refusal>;

/// The reason and message of a failed request.
pub type Refusal = (Reason, String);

/// What a request writes apart from its [`Verb`].
#[derive(Default)]
pub struct Write {
    /// The new [`Manifest::json`] and [`Manifest::is_whole`].
    pub manifest: Option<(Arc<str>, bool)>,
    /// For a PATCH, interned JSON to merge into the [`World::fields`]. For a POST, it replaces those of the request.
    pub changed_fields: Option<Name>,
    /// For a PATCH, the new facts.
    pub facts: Option<Facts>,
    pub notes: Vec<RunNote>,
}

/// Something about a kind that the simulation leaves out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RunNote {
    pub kind: KindId,
    pub subject: Unsimulated,
}

/// What a [`RunNote`] is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unsimulated {
    /// A client has changed this field, and the API server ignores the change.
    IgnoredField(String),
    /// A client has changed this field. A real cluster can react to it, but no simulated controller does.
    StoredField(String),
    /// A pod lacks room, and could preempt another in a real cluster.
    Preemption,
    /// A real cluster would evict and replace a pod forever.
    RepeatedEvictions,
    /// A snapshot cannot decide what follows from a write. The text is the id of the gap in the catalogue.
    Gap(&'static str),
}

#[doc(hidden)]
impl World {
    /// Lets the world read the [`JsonBody`] of a request. The readers are not in this crate, so the caller provides one.
    pub fn set_body_reader(&mut self, read: BodyReader) {
        self.body_reader = Some(read);
    }

    /// The manifest of a stored object. An object from a dump has none until a client writes it.
    pub fn manifest(&self, object: &Object) -> Option<&Manifest> {
        let uid = object.meta.uid;
        self.manifests.get(&uid).or(self.cluster.contents.manifest(uid))
    }

    /// What the run has left out so far, once for each kind and subject.
    pub fn run_notes(&self) -> &[RunNote] {
        &self.run_notes
    }

    /// Sends a client's request, and updates the [`World::fields`] and the manifest of the object that it writes.
    pub(super) fn send_client_request(&mut self, mut request: Request, effects: &mut Effects) {
        let body = request.verb.json_mut().and_then(Option::take);
        self.start_controllers_for(&request, body.is_some());
        self.add_system_namespace_of(&request);
        let request_fields = match &request.verb {
            Verb::Create(create) => create.fields_json,
            Verb::Update(update) => update.fields_json,
            _ => None,
        };
        let write = match body
            .zip(self.body_reader)
            .map(|(body, read)| read(self, &mut request, &body))
        {
            Some(Err((reason, message))) => {
                let response = self.refusal(reason, &message);
                return self.finish_call(Actor::Client, request, &response, effects);
            }
            Some(Ok(write)) => write,
            None => Write::default(),
        };
        let admitted = match self.admit(&request, write.manifest.as_ref().map(|manifest| &*manifest.0)) {
            Ok(admitted) => admitted,
            Err(response) => return self.finish_call(Actor::Client, request, &response, effects),
        };
        let fields_json = write.changed_fields.or(request_fields);
        let fields_json = fields_json.and_then(|fields_json| self.fields_after(&request, fields_json));
        let (cluster, facts) = (&mut self.cluster, write.facts.as_ref());
        let response =
            (self.api).handle_with_facts(cluster, self.now, Actor::Client, &request, facts, effects);
        self.finish_call(Actor::Client, request, &response, effects);
        self.store_fields(&response, fields_json, effects);
        if let Some(object) = response.as_object() {
            self.store_write(object, write);
            self.store_admitted(&response, admitted);
            self.recognise_revisions(object);
            self.note_gaps(object);
        }
        // The request may have removed a scheduling gate, or added a StorageClass or a ConfigMap.
        self.controllers.agents.resume(Awaited::Schedulable, self.now);
        self.controllers
            .agents
            .resume_bound_pods(&self.cluster.names, self.now);
        // It may also have removed what made admission control refuse a pod.
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers.reconcilers.requeue_rejected_workloads(&mut cx);
    }

    /// Gives a new pod, ReplicaSet or ControllerRevision the manifest of its controller, and forgets that of a removed object.
    pub(super) fn track_manifest(&mut self, event: &WatchEvent) -> Option<()> {
        let (object, uid) = (&event.object, event.object.meta.uid);
        if event.change == Change::Deleted && self.manifests.contains_key(&uid) {
            Arc::make_mut(&mut self.manifests).swap_remove(&uid);
        }
        let reference = controller_of(object).filter(|_| event.change == Change::Added)?;
        let is_pod = self.cluster.is_kind(object.kind, POD);
        let owner = self.api.get(&ObjectKey {
            kind: (self.cluster.kinds).find_by_api_version(reference.api_version, reference.kind)?,
            name: reference.name,
            ..object.key()
        })?;
        let mut manifest = self.manifest(owner)?.clone();
        // A ReplicaSet's manifest can be that of a Deployment that had changed again before its controller noticed.
        if let Facts::ReplicaSet(facts) = &owner.facts
            && manifest.is_whole
            && self.is_whole(owner)
            && let Some(template) = self.cluster.contents.template_text(&facts.spec.template)
        {
            manifest.json = template.clone();
        }
        if let Some(data) = self
            .revision_of(object)
            .and_then(|revision| earlier_template(owner, revision))
        {
            // The template of a set from `files` stays hidden.
            manifest.json = manifest.is_whole.then(|| data.clone())?;
        }
        manifest.is_inherited = true;
        (is_pod
            || self.cluster.is_kind(object.kind, REPLICA_SET)
            || matches!(object.facts, Facts::Revision(_)))
        .then(|| drop(Arc::make_mut(&mut self.manifests).insert(uid, manifest)))
    }

    /// The ControllerRevision from which a StatefulSet has made this pod.
    fn revision_of(&self, pod: &Object) -> Option<&Arc<Object>> {
        let label = self.cluster.names.find(CONTROLLER_REVISION_HASH_LABEL)?;
        let &(_, name) = pod.meta.labels.iter().find(|pair| pair.0 == label)?;
        self.api.get(&ObjectKey {
            kind: self.cluster.kind_named(REVISION)?,
            name,
            ..pod.key()
        })
    }

    pub(super) fn refusal(&mut self, reason: Reason, message: &str) -> Response {
        let mut response = Response::failure(reason);
        if let Body::Status(status) = &mut response.body {
            status.message = intern(&mut self.cluster, message);
        }
        response
    }

    /// The target's [`World::fields`] after a request whose body has `request_json`. `None` if it has none, as before.
    fn fields_after(&mut self, request: &Request, request_json: Name) -> Option<Name> {
        let request_fields = self.parse_fields(request_json);
        let stored = self.api.get(&request.target.key());
        let stored_fields = stored.map(|object| self.fields(object)).unwrap_or_default();
        let mut fields = stored_fields.clone();
        match request.verb {
            Verb::Patch(_) => merge_fields(&mut fields, &request_fields),
            Verb::Update(_) => fields = updated_fields(&stored_fields, &request_fields),
            _ => return Some(request_json),
        }
        if stored_fields.is_null() && fields.as_object().is_some_and(serde_json::Map::is_empty) {
            None
        } else if fields == request_fields && matches!(request.verb, Verb::Update(_)) {
            Some(request_json)
        } else {
            Some(intern(&mut self.cluster, &fields.to_string()))
        }
    }

    fn store_write(&mut self, object: &Object, write: Write) {
        if let Some((json, is_whole)) = write.manifest.filter(|_| self.api.get(&object.key()).is_some()) {
            let manifest = Manifest {
                json,
                is_whole,
                is_inherited: false,
                fields_json: self.fields_json(object),
            };
            Arc::make_mut(&mut self.manifests).insert(object.meta.uid, manifest);
        }
        write
            .notes
            .into_iter()
            .for_each(|note| self.add_note(note.kind, note.subject));
    }

    pub(super) fn add_note(&mut self, kind: KindId, subject: Unsimulated) {
        let note = RunNote { kind, subject };
        if self.run_notes.len() < MAX_RUN_NOTES && !self.run_notes.contains(&note) {
            Arc::make_mut(&mut self.run_notes).push(note);
        }
    }
}

/// The fields after a PUT. A PUT never changes the status, and a body without a spec keeps the stored spec.
fn updated_fields(stored_fields: &Value, request_fields: &Value) -> Value {
    let mut fields = request_fields.as_object().cloned().unwrap_or_default();
    fields.remove("status");
    for key in ["spec", "status"] {
        if let Some(value) = stored_fields.get(key) {
            fields.entry(key).or_insert_with(|| value.clone());
        }
    }
    Value::Object(fields)
}
