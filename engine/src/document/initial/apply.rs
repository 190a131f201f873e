//! Applies an edit to an initial state. Its requests pass through a simulated API server, which can reject them.

use super::kinds::add_kind;
use super::{
    Change, Draft, Edit, InitialState, KindDraft, ObjectField, Rejection, RejectionReason, manifest_of_copy,
};
use crate::document::ChangeName;
use kubeloupe_core::controllers::internal::kinds::CLAIM;
use kubeloupe_core::object::{Facts, Name, ObjectKey, PodPhase};
use kubeloupe_formats::wire::object_json;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::{Value, json};
use std::sync::Arc;

/// The result of an edit.
#[derive(Clone, Debug)]
pub struct Applied {
    pub state: InitialState,
    pub name: ChangeName,
    /// The edited object, if it still exists.
    pub focus: Option<ObjectKey>,
}

pub fn apply(before: &InitialState, edit: &Edit) -> Result<Applied, Rejection> {
    let mut state = before.clone();
    let (name, key): (fn(String) -> ChangeName, _) = match edit {
        Edit::Add(draft) => (ChangeName::Add, state.add(draft)?),

        Edit::Duplicate(key) => (ChangeName::Duplicate, state.duplicate(key)?),
        Edit::Remove(key) => {
            state
                .objects
                .remove(state.position(key).ok_or(RejectionReason::Gone)?);
            (ChangeName::Remove, *key)
        }
        Edit::Change(key, change @ Change::Name(_)) => (ChangeName::Rename, state.change(key, change)?),
        Edit::Change(key, change) => (ChangeName::Edit, state.change(key, change)?),
    };
    // The name is that of the object as the user saw it.
    let named = match edit {
        Edit::Duplicate(original) | Edit::Change(original, _) => original,
        _ => &key,
    };
    Ok(Applied {
        name: name(state.display_name(named)),
        focus: state.get(&key).map(|_| key),
        state,
    })
}

impl InitialState {
    pub(super) fn display_name(&self, key: &ObjectKey) -> String {
        ObjectRef::of_key(&self.cluster, key).to_string()
    }

    pub(super) fn make_namespace(&mut self, name: &str) -> Result<ObjectKey, Rejection> {
        self.create(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } }))
    }

    /// A Pod that has a node is running.
    fn create(&mut self, manifest: Value) -> Result<ObjectKey, Rejection> {
        let key = self.send(&json!({ "create": manifest }))?;
        if let Some(Facts::Pod(pod)) = self
            .objects
            .last_mut()
            .map(|object| &mut Arc::make_mut(object).facts)
            && pod.node != Name::EMPTY
        {
            pod.phase = PodPhase::Running;
        }
        Ok(key)
    }

    fn add(&mut self, draft: &Draft) -> Result<ObjectKey, Rejection> {
        let kind = match &draft.kind {
            KindDraft::Known(kind) => *kind,
            KindDraft::Custom(custom) => add_kind(self, custom)?,
        };
        let manifest = draft.manifest(&self.cluster, kind, &|key| self.uid_of(key))?;
        match self.create(manifest.clone()) {
            Err(Rejection {
                reason: RejectionReason::NoNamespace(namespace),
                ..
            }) if draft.makes_namespace => {
                self.make_namespace(&namespace).map_err(|rejection| Rejection {
                    field: Some(ObjectField::Namespace),
                    ..rejection
                })?;
                self.create(manifest)
            }
            created => created,
        }
    }

    /// The copy is not being deleted, even if the original is.
    fn duplicate(&mut self, key: &ObjectKey) -> Result<ObjectKey, Rejection> {
        let original = self.get(key).ok_or(RejectionReason::Gone)?.clone();
        let (names, text) = (&self.cluster.names, self.cluster.names.text(key.name));
        let stem = match text.rsplit_once('-') {
            Some((stem, number)) if !stem.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => {
                stem
            }
            _ => text,
        };
        let is_taken = |text: &str| {
            names
                .find(text)
                .is_some_and(|name| self.get(&ObjectKey { name, ..*key }).is_some())
        };
        let mut manifest = manifest_of_copy(&self.cluster, self.epoch, &original);
        // This ends, because there are finitely many objects.
        let mut candidates = (2..).map(|number| format!("{stem}-{number}"));
        manifest["metadata"]["name"] = candidates.find(|name| !is_taken(name)).into();
        let copy = self.create(manifest)?;
        if let Some(stored) = self.objects.last_mut()
            && !matches!(original.facts, Facts::Namespace(_) | Facts::Crd(_))
        {
            Arc::make_mut(stored).facts = original.facts.clone();
        }
        Ok(copy)
    }

    fn change(&mut self, key: &ObjectKey, change: &Change) -> Result<ObjectKey, Rejection> {
        let index = self.position(key).ok_or(RejectionReason::Gone)?;
        match change {
            Change::Name(_) | Change::Namespace(_) | Change::Uid(_) => self.change_identity(index, change),
            Change::TimedFinalizer(finalizer, delay) => {
                self.change(key, &Change::AddFinalizer(finalizer.clone()))?;
                let name = self.intern(finalizer);
                let operators = &mut self.config.finalizer_controllers;
                operators.retain(|&(other, _)| other != name);
                operators.extend(delay.map(|delay| (name, delay)));
                Ok(*key)
            }
            Change::UseClaim(claim) => self.use_claim(index, claim).map(|()| *key),
            _ => {
                let request =
                    change.to_request(&self.cluster, &self.objects[index], &|key| self.uid_of(key))?;
                self.send(&request)
            }
        }
    }

    /// Gives a Pod a volume, and creates its claim if that is missing. The API server would refuse this as a patch.
    fn use_claim(&mut self, index: usize, name: &str) -> Result<(), Rejection> {
        let mut pod = object_json(&self.cluster, self.epoch, &[], &self.objects[index]);
        let mut volumes = pod["spec"]["volumes"].as_array().cloned().unwrap_or_default();
        volumes.push(json!({ "name": name, "persistentVolumeClaim": { "claimName": name } }));
        pod["spec"]["volumes"] = volumes.into();

        let claim = ObjectKey {
            kind: self.cluster.kind_named(CLAIM).ok_or(RejectionReason::Gone)?,
            name: self.intern(name),
            ..self.objects[index].key()
        };
        if self.get(&claim).is_none() {
            let metadata = json!({ "name": name, "namespace": pod["metadata"]["namespace"] });
            self.create(
                json!({ "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata }),
            )?;
        }
        // A real API server adds this to every claim.
        self.change(
            &claim,
            &Change::AddFinalizer("kubernetes.io/pvc-protection".to_owned()),
        )?;
        self.replace(index, &pod, true)
    }
}
