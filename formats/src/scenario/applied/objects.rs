//! Changes the initial objects of a scenario through their manifests.

use crate::dump::Note;
use crate::error::WarningKind;
use crate::manifest;
use crate::scenario::{Scenario, read_initial_object};
use crate::wire::object_json;
use crate::wire::reference::ObjectRef;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::internal::kinds::{CLAIM, CRON_JOB};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::{Map, Set};
use serde_json::{Value, json};
use std::sync::Arc;

/// The kinds of the objects that a Pod needs, and that a quota can refuse.
const USED_KINDS: [(&str, &str); 4] = [CLAIM, ("", "ConfigMap"), ("", "Secret"), ("", "ServiceAccount")];

/// The objects of a scenario, by their indexes.
pub(super) struct Objects<'s> {
    scenario: &'s mut Scenario,
    /// The dependents of each controller, by its UID.
    dependents: Map<Name, Vec<usize>>,
}

impl<'s> Objects<'s> {
    pub(super) fn new(scenario: &'s mut Scenario) -> Self {
        let mut dependents: Map<Name, Vec<usize>> = Map::default();
        for (index, object) in scenario.objects.iter().enumerate() {
            if let Some(owner) = controller_of(object) {
                dependents.entry(owner.uid).or_default().push(index);
            }
        }
        Objects { scenario, dependents }
    }

    pub(super) fn scenario(&self) -> &Scenario {
        self.scenario
    }

    pub(super) fn len(&self) -> usize {
        self.scenario.objects.len()
    }

    pub(super) fn get(&self, index: usize) -> &Object {
        &self.scenario.objects[index]
    }

    pub(super) fn get_mut(&mut self, index: usize) -> &mut Object {
        Arc::make_mut(&mut self.scenario.objects[index])
    }

    pub(super) fn text(&self, name: Name) -> &str {
        self.scenario.cluster.names.text(name)
    }

    pub(super) fn name(&self, index: usize) -> String {
        self.text(self.get(index).meta.name).to_owned()
    }

    /// `Kind namespace/name`.
    pub(super) fn subject(&self, index: usize) -> String {
        ObjectRef::of_key(&self.scenario.cluster, &self.get(index).key()).to_string()
    }

    /// `kind` is a group and a kind.
    pub(super) fn is_kind(&self, index: usize, kind: (&str, &str)) -> bool {
        self.scenario.cluster.is_kind(self.get(index).kind, kind)
    }

    pub(super) fn of_kind(&self, kind: (&str, &str)) -> Vec<usize> {
        let kind = self.scenario.cluster.kind_named(kind);
        (0..self.len())
            .filter(|&index| Some(self.get(index).kind) == kind)
            .collect()
    }

    /// The objects of a kind that `owner` controls, in its namespace.
    pub(super) fn dependents(&self, owner: usize, kind: (&str, &str)) -> Vec<usize> {
        let meta = &self.get(owner).meta;
        let dependents = self.dependents.get(&meta.uid).into_iter().flatten().copied();
        dependents
            .filter(|&index| self.is_kind(index, kind) && self.get(index).meta.namespace == meta.namespace)
            .collect()
    }

    /// Whether the object is listed with its whole manifest. One from a dump is not.
    pub(super) fn is_whole(&self, index: usize) -> bool {
        let manifest = self.scenario.cluster.contents.manifest(self.get(index).meta.uid);
        manifest.is_some_and(|manifest| manifest.is_whole)
    }

    pub(super) fn manifest(&self, index: usize) -> Value {
        object_json(&self.scenario.cluster, self.scenario.epoch, &[], self.get(index))
    }

    /// Reads the object from another manifest. If a value that the user wrote makes that invalid, nothing changes.
    pub(super) fn replace(&mut self, index: usize, manifest: &Value) {
        if let Some(object) = self.read(manifest) {
            self.scenario.objects[index] = object;
        }
    }

    /// Adds those of the objects whose names are free.
    pub(super) fn add_missing(&mut self, manifests: Vec<Value>) {
        let mut keys: Set<_> = self.scenario.objects.iter().map(|object| object.key()).collect();
        for (number, mut manifest) in (1..).zip(manifests) {
            // Generated names derive from the latest resourceVersion, which these objects leave as it is.
            let identity =
                json!({ "uid": format!("c1a50000-0000-4000-8000-{number:012x}"), "resourceVersion": "1" });
            merge_fields(&mut manifest["metadata"], &identity);
            let object = self.read(&manifest).filter(|object| keys.insert(object.key()));
            self.scenario.objects.extend(object);
        }
    }

    fn read(&mut self, json: &Value) -> Option<Arc<Object>> {
        let Scenario {
            cluster,
            config,
            epoch,
            ..
        } = &mut *self.scenario;
        let object = read_initial_object(cluster, config, *epoch, json).ok()?;
        manifest::keep(cluster, [&object], json.clone());
        Some(object.into())
    }

    pub(super) fn label(&self, index: usize, key: &str) -> Option<String> {
        let label = self
            .get(index)
            .meta
            .labels
            .iter()
            .find(|label| self.text(label.0) == key)?;
        Some(self.text(label.1).to_owned())
    }

    /// Adds a label, unless the object has one with this key.
    pub(super) fn set_default_label(&mut self, index: usize, key: &str, value: &str) {
        let mut labels = self.get(index).meta.labels.to_vec();
        if labels.iter().all(|label| self.text(label.0) != key) {
            let position = labels.partition_point(|label| self.text(label.0) < key);
            labels.insert(position, (self.intern(key), self.intern(value)));
            self.get_mut(index).meta.labels = labels.into();
        }
    }

    pub(super) fn set_drawn(&mut self, index: usize) {
        let uid = self.get(index).meta.uid;
        self.scenario.cluster.contents_mut().set_drawn(uid);
    }

    pub(super) fn intern(&mut self, text: &str) -> Name {
        Arc::make_mut(&mut self.scenario.cluster.names).intern(text)
    }

    /// Continues with a later version of the names.
    pub(super) fn take_names_of(&mut self, later: &Cluster) {
        self.scenario.cluster.take_names_of(later);
    }

    pub(super) fn add_note(&mut self, note: Note) {
        self.scenario.notes.push(note);
    }

    /// Adds a note about an object. If it is a workload, its controller then sees no pod template, and ignores it. A
    /// Pod that has not started never does, and no Pod can use one of [`USED_KINDS`], unless it has existed in a real
    /// cluster.
    pub(super) fn keep_idle(&mut self, index: usize, warning: WarningKind) {
        self.add_note(Note::Warning(warning.into()));
        let manifest = self.manifest(index);
        if self.is_kind(index, CRON_JOB) {
            return self.set_drawn(index);
        } else if USED_KINDS.iter().any(|&kind| self.is_kind(index, kind)) {
            let meta = &self.scenario.objects[index].meta;
            let uid = meta.creation_timestamp.is_none().then_some(meta.uid);
            return self.scenario.cluster.contents_mut().refused.extend(uid);
        } else if manifest["spec"]["template"].is_null()
            && manifest["spec"]["replicas"].is_null()
            && !super::is_new_pod(self, index)
        {
            return;
        }
        self.get_mut(index).facts = Facts::None;
        let (object, no_fields) = (self.scenario.objects[index].clone(), self.intern("{}"));
        self.scenario
            .cluster
            .contents_mut()
            .set_fields(object.meta.uid, no_fields);
        manifest::keep(&mut self.scenario.cluster, [&*object], manifest);
    }
}

/// Merges `changes` into `target`. Unlike in a merge patch, `null` changes nothing.
pub(super) fn merge(target: &mut Value, changes: &Value) {
    let mut changes = changes.clone();
    manifest::omit_empty(&mut changes);
    if !changes.is_null() {
        merge_fields(target, &changes);
    }
}
