//! Validates edits with a simulated API server.

use super::rejection::object_field;
use super::{Document, Rejection, RejectionReason};
use kubeloupe_core::apiserver::{Create, Patch, Reason, Request, Response, Target, Verb};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::{Action, Config, Effect, World};
use kubeloupe_formats::text::status_message;
use std::sync::Arc;

/// An API server that holds only what one request can involve: the object, its Namespace and the
/// CustomResourceDefinitions.
pub(super) struct Admission {
    world: World,
}

impl Admission {
    /// Loads what a request for `key` needs, except the object `without`. If the document has no Namespaces, all are
    /// assumed to exist.
    pub(super) fn new(document: &Document, key: &ObjectKey, without: Option<&ObjectKey>) -> Self {
        let config = Config {
            minor: document.cluster.minor,
            overrides: document.cluster.overrides,
            garbage_collector: false,
            namespace_controller: false,
            kubelet: false,
            ..Config::default()
        };
        let mut world = World::new(config, document.cluster.clone(), 1);
        let namespace = document.namespace_kind();
        let concerned = |object: &&Arc<Object>| {
            let is_namespace = Some(object.kind) == namespace && object.meta.name == key.namespace;
            let is_it = object.key() == *key && Some(key) != without;
            is_it || is_namespace || matches!(object.facts, Facts::Crd(_))
        };
        world.load(document.objects.iter().filter(concerned).cloned());
        if document.namespaces().is_empty() {
            world.assume_namespaces();
        }
        Admission { world }
    }

    pub(super) fn create(&mut self, object: Object) -> Result<(), Rejection> {
        let target = Target {
            name: Name::EMPTY,
            ..self.target(&object.key())
        };
        self.send(target, Verb::Create(Box::new(Create::new(object))))
    }

    pub(super) fn patch(&mut self, key: &ObjectKey, patch: Patch) -> Result<(), Rejection> {
        self.send(self.target(key), Verb::Patch(Box::new(patch)))
    }

    fn target(&self, key: &ObjectKey) -> Target {
        let kind = self.world.cluster().kinds.get(key.kind);
        Target::object(*key, kind.preferred_api_version())
    }

    fn send(&mut self, target: Target, verb: Verb) -> Result<(), Rejection> {
        let request = Request { target, verb };
        let step = self.world.apply(&Action::Client(Box::new(request)));
        let effects = step.map(|step| step.effects).unwrap_or_default();
        let call = effects.into_iter().find_map(|effect| match effect {
            Effect::Call(call) => Some(call),
            _ => None,
        });
        let Some(call) = call else {
            return Err(RejectionReason::Gone.into());
        };
        match rejection_of(&self.world, &call.request, &call.response) {
            None => Ok(()),
            Some(rejection) => Err(rejection),
        }
    }

    /// Returns the stored object, and gives the document the names that the request added.
    pub(super) fn take(self, document: &mut Document, key: &ObjectKey) -> Option<Object> {
        document.cluster.names = self.world.cluster().names.clone();
        self.world.api().get(key).map(|object| Object::clone(object))
    }
}

/// The rejection for an unsuccessful response.
pub fn rejection_of(world: &World, request: &Request, response: &Response) -> Option<Rejection> {
    let status = response.as_status().filter(|_| !response.is_success())?;
    let names = &world.cluster().names;
    if matches!(request.verb, Verb::Create(_)) && status.reason == Some(Reason::NotFound) {
        let namespace = names.text(request.target.namespace).to_owned();
        return Some(Rejection::at(
            super::ObjectField::Namespace,
            RejectionReason::NoNamespace(namespace),
        ));
    }
    let field = status.causes.first().and_then(|cause| object_field(cause.field));
    let taken = (status.reason == Some(Reason::AlreadyExists)).then_some(super::ObjectField::Name);
    Some(Rejection {
        reason: RejectionReason::Api {
            code: response.code,
            message: status_message(world.cluster(), request, status),
        },
        field: field.or(taken),
    })
}
