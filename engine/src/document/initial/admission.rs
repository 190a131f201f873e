//! Sends the requests of edits to a simulated API server.

use super::rejection::object_field;
use super::{InitialState, ObjectField, Rejection, RejectionReason};
use kubeloupe_core::apiserver::{Reason, Request, Response, Verb};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::{Action, Effect, World};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::internal::{read_unresolved_action, resolve_action};
use kubeloupe_formats::text::internal::status_message;
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::{Source, manifest};
use serde_json::Value;
use std::sync::Arc;

impl InitialState {
    /// Sends a request to an API server that holds only what it can involve: its target, unless that is `without`, the
    /// Namespace and the CustomResourceDefinitions. Returns that server's world, and the target.
    pub(super) fn admit(
        &self,
        entry: &Value,
        without: Option<ObjectKey>,
    ) -> Result<(World, ObjectKey), Rejection> {
        let mut world = new_world(self.config.clone(), self.cluster.clone(), 1);
        let action = read_request(&mut world, self.epoch, entry)?;
        let mut key = action.target().ok_or(RejectionReason::NotARequest)?.key();
        if let Action::Client(request) = &action
            && let Verb::Create(create) = &request.verb
        {
            key.name = create.object.meta.name;
        }
        let namespace = self.namespace_kind();
        let is_involved = |object: &&Arc<Object>| {
            let is_namespace = Some(object.kind) == namespace && object.meta.name == key.namespace;
            let is_target = object.key() == key && Some(key) != without;
            is_target || is_namespace || matches!(object.facts, Facts::Crd(_))
        };
        world.load(self.objects.iter().filter(is_involved).cloned());
        let is_used = self
            .objects
            .iter()
            .any(|object| object.meta.namespace == key.namespace);
        if is_used || self.namespaces().is_empty() {
            world.assume_namespaces();
        }
        let action = resolve_action(&world, &action);
        send(&mut world, &action)?;
        Ok((world, key))
    }

    /// Performs a `create`, `update` or `patch`, and returns its target. The target is removed if the request completes
    /// its deletion (API-17).
    pub(super) fn send(&mut self, entry: &Value) -> Result<ObjectKey, Rejection> {
        let (world, key) = self.admit(entry, None)?;
        self.cluster.take_names_of(world.cluster());
        let (index, stored) = (self.position(&key), world.api().get(&key));
        let Some(stored) = stored else {
            self.objects.remove(index.ok_or(RejectionReason::Gone)?);
            return Ok(key);
        };
        let mut object = Object::clone(stored);
        match index {
            Some(index) if self.objects[index] == *stored => {}
            Some(_) => object.meta.resource_version = self.next_resource_version(),
            None => self.identify(&mut object)?,
        }
        manifest::keep_current(&mut self.cluster, &world, self.epoch, stored, object.meta.uid);
        match index {
            Some(index) => self.objects[index] = Arc::new(object),
            None => self.objects.push(Arc::new(object)),
        }
        Ok(key)
    }
}

/// Parses a scenario action. This can add names to the world.
pub fn read_request(world: &mut World, epoch: Epoch, entry: &Value) -> Result<Action, Rejection> {
    // The reader requires a name, but the API server's refusal says more.
    let is_unnamed = entry["create"]["metadata"]["name"] == "";
    let mut entry = entry.clone();
    if is_unnamed {
        entry["create"]["metadata"]["name"] = "unnamed".into();
    }
    let text = entry.to_string();
    let source = Source {
        name: "action",
        bytes: text.as_bytes(),
    };
    let action = read_unresolved_action(source, world, epoch, Limits::default());
    let mut action = action.map_err(|error| {
        let message = describe_error(&error, Lang::En);
        RejectionReason::Api { code: 400, message }
    })?;
    if let Action::Client(request) = &mut action
        && let (Verb::Create(create), true) = (&mut request.verb, is_unnamed)
    {
        create.object.meta.name = Name::EMPTY;
    }
    Ok(action)
}

/// Applies an action and returns its effects, unless the API server refuses it.
pub fn send(world: &mut World, action: &Action) -> Result<Vec<Effect>, Rejection> {
    let effects = world.apply(action).map_err(|_| RejectionReason::Gone)?.effects;
    let rejection = effects.iter().find_map(|effect| match effect {
        Effect::Call(call) => rejection_of(world, &call.request, &call.response),
        _ => None,
    });
    rejection.map_or(Ok(effects), Err)
}

/// The rejection for an unsuccessful response.
fn rejection_of(world: &World, request: &Request, response: &Response) -> Option<Rejection> {
    let status = response.as_status().filter(|_| !response.is_success())?;
    let names = &world.cluster().names;
    if matches!(request.verb, Verb::Create(_)) && status.reason == Some(Reason::NotFound) {
        let namespace = names.text(request.target.namespace).to_owned();
        return Some(Rejection::at(
            ObjectField::Namespace,
            RejectionReason::NoNamespace(namespace),
        ));
    }
    let field = status.causes.first().and_then(|cause| object_field(cause.field));
    let taken = (status.reason == Some(Reason::AlreadyExists)).then_some(ObjectField::Name);
    Some(Rejection {
        reason: RejectionReason::Api {
            code: response.code,
            message: status_message(world.cluster(), request, status),
        },
        field: field.or(taken),
    })
}
