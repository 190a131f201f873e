//! Changes the name, namespace or UID of an object, which no request can do.

use super::limits::check_text;
use super::{Change, InitialState, ObjectField, Rejection, RejectionReason, manifest_of_copy};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, OwnerReference};
use kubeloupe_core::sim::{Config, World};
use kubeloupe_formats::manifest;
use serde_json::json;
use std::sync::Arc;

impl InitialState {
    /// The API server validates the result as a new object. Returns its key.
    pub(super) fn change_identity(&mut self, index: usize, change: &Change) -> Result<ObjectKey, Rejection> {
        let old = self.objects[index].clone();
        let mut new = Object::clone(&old);
        match change {
            Change::Name(text) => new.meta.name = self.intern_input(text, ObjectField::Name)?,
            Change::Namespace(text) => {
                new.meta.namespace = self.intern_input(text, ObjectField::Namespace)?
            }
            Change::Uid(text) => {
                new.meta.uid = self.new_uid(text)?;
                self.positions
                    .change_uid(self.cluster.names.text(old.meta.uid), text);
            }
            _ => {}
        }
        // The fields and the manifest are stored by UID.
        let empty_world = World::new(Config::default(), self.cluster.clone(), 1);
        manifest::keep_current(&mut self.cluster, &empty_world, self.epoch, &old, new.meta.uid);
        let mut request = json!({ "create": manifest_of_copy(&self.cluster, self.epoch, &new) });
        request["create"]["metadata"]["name"] = self.cluster.names.text(new.meta.name).into();
        let (world, key) = self.admit(&request, Some(old.key()))?;
        self.cluster.take_names_of(world.cluster());
        new.meta.namespace = key.namespace;
        if let (Some(stored), Facts::Namespace(_)) = (world.api().get(&key), &new.facts) {
            // A Namespace has its name as a label.
            new.meta.labels = stored.meta.labels.clone();
        }
        replace_and_follow(self, index, new);
        Ok(key)
    }

    fn intern_input(&mut self, text: &str, field: ObjectField) -> Result<Name, Rejection> {
        check_text(text, field).map(|()| self.intern(text))
    }

    fn new_uid(&mut self, text: &str) -> Result<Name, Rejection> {
        if text.is_empty()
            || text.contains(|character: char| character.is_whitespace() || character.is_control())
        {
            return Err(Rejection::at(ObjectField::Uid, RejectionReason::NoUid));
        }
        let uid = self.intern_input(text, ObjectField::Uid)?;
        let other = self.objects.iter().find(|object| object.meta.uid == uid);
        other.map_or(Ok(uid), |other| {
            Err(Rejection::at(
                ObjectField::Uid,
                RejectionReason::UidTaken(self.display_name(&other.key())),
            ))
        })
    }
}

/// Replaces an object, and updates the owner references to it.
fn replace_and_follow(state: &mut InitialState, index: usize, new: Object) {
    let old = state.objects[index].clone();
    let (before, after) = (old.meta.clone(), new.meta.clone());
    state.objects[index] = Arc::new(new);
    let kind = state.cluster.kinds.get(old.kind).clone();
    let refers_to_it = |reference: &OwnerReference| {
        reference.uid == before.uid && reference.name == before.name && reference.kind == kind.kind
    };
    for dependent in &mut state.objects {
        if dependent.meta.owner_references.iter().any(refers_to_it) {
            let meta = &mut Arc::make_mut(dependent).meta;
            let references = meta.owner_references.iter().map(|reference| {
                if refers_to_it(reference) {
                    OwnerReference {
                        name: after.name,
                        uid: after.uid,
                        ..*reference
                    }
                } else {
                    *reference
                }
            });
            meta.owner_references = references.collect();
        }
    }
    let namespaces = state.namespace_kind() == Some(old.kind) && before.name != after.name;
    if namespaces {
        // The objects of a renamed Namespace move with it.
        for object in &mut state.objects {
            if object.meta.namespace == before.name {
                Arc::make_mut(object).meta.namespace = after.name;
            }
        }
    }
}
