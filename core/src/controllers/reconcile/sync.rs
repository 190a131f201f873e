//! What a reconciler can read and request during a sync, and helpers for reading JSON fields.

use super::Reconciler;
use super::cache::{Cache, Task};
use super::kinds::{GroupKind, NAMESPACE, POD};
use super::node_cache::NodeInfos;
use crate::controllers::storage::attachments::AbandonedDisk;
use crate::controllers::workloads::controller_of;
use crate::model::{
    Cluster, Config, ControllerId, Create, DeleteOptions, Gaps, Patch, Request, Rule, Target, Verb,
};
use crate::object::{Facts, KindId, List, Manifest, Name, Object, ObjectKey, ObjectMeta, Time};
use crate::{Map, Set};
use alloc::boxed::Box;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

/// Gives a reconciler read access to the shared cache, and collects the requests that it wants to send in a [`Plan`].
pub(crate) struct ReconcileContext<'a> {
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) now: Time,
    /// What the snapshot (a dump of a running cluster) lacks. `None` if the simulation did not start from a snapshot.
    pub(crate) snapshot_gaps: Option<&'a Gaps>,
    /// The UIDs of the objects whose finalizers no operator will remove.
    pub(crate) unfinalizable_uids: &'a Set<Name>,
    /// For each Argo CD Application, the objects whose `tracking-id` annotation names it. Built on first use.
    pub(crate) argo_tracked_objects: &'a mut Option<Map<Name, Vec<ObjectKey>>>,
    /// Caches what pods request, by their interned fields and a UID: that of a pod with a manifest, or else that of a
    /// new pod's controller.
    pub(crate) requests_by_fields: &'a mut Map<(Name, Name), List<(Name, i64)>>,
    /// The same for their limits.
    pub(crate) limits_by_fields: &'a mut Map<(Name, Name), List<(Name, i64)>>,
    pub(crate) node_infos: &'a mut NodeInfos,
    /// When each finished Job finished, by its UID.
    pub(crate) job_finish_times: &'a mut Map<Name, Time>,
    /// When the start delay of each pod that the run starts ends, by its UID.
    pub(crate) pod_start_times: &'a Map<Name, Time>,
    /// The node of each pod that [is always evicted](crate::sim::World::is_always_evicted), by the pod's UID.
    pub(crate) always_evicted: &'a Map<Name, Name>,
    /// The zonal volumes that were left attached to a failed or deleted node, by the UIDs of their claims.
    pub(crate) abandoned_disks: &'a Map<Name, AbandonedDisk>,
    /// The Unix time at [`Time::START`], if it is known.
    pub(crate) epoch_unix_s: Option<i64>,
    pub(crate) plan: Plan,
    pub(crate) config: &'a Config,
    pub(super) manifests: &'a Map<Name, Manifest>,
    pub(super) cache: &'a Cache,
    pub(super) frequent_kinds: &'a [(GroupKind, KindId)],
    /// The parsed form of each interned JSON string that was read.
    pub(super) parsed_fields: &'a mut Map<Name, Arc<Value>>,
    /// Each running reconciler, with its id.
    pub(super) running: &'a [&'static Reconciler],
    /// The index of the reconciler among the running ones.
    pub(super) reconciler_index: usize,
}

/// The result of a sync.
#[derive(Default)]
pub(crate) struct Plan {
    pub(crate) writes: Vec<Write>,
    /// The new fields of objects, as interned JSON. Only reconcilers read these fields, such as a Job's failure count.
    pub(crate) field_updates: Vec<(ObjectKey, Name)>,
    /// A group version, and whether its discovery fails from now on.
    pub(crate) discovery_change: Option<(Name, bool)>,
    /// A field that is not simulated, and that would have changed this sync.
    pub(crate) unsimulated: Option<&'static str>,
    /// When to sync the key again.
    pub(super) requeue_at: Option<Time>,
}

/// One request of a plan.
pub(crate) struct Write {
    pub(crate) rule: Rule,
    pub(crate) request: Request,
    /// For a create request, the fields of the new object, as interned JSON.
    pub(crate) fields_json: Option<Name>,
    /// For a create request, the whole manifest of the new object, unless it inherits that of its controller.
    pub(crate) manifest: Option<Arc<str>>,
}

/// The elements of a JSON array, or an empty slice for any other value.
pub(crate) fn json_array(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The content of a JSON string, or an empty string for any other value.
pub(crate) fn json_str(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// The values at a dotted path. Where the path reaches an array, it continues in each element.
pub(crate) fn values_at_path<'v>(value: &'v Value, path: &str) -> Vec<&'v Value> {
    let mut found = alloc::vec![value];
    for key in path.split_terminator('.') {
        for parent in core::mem::take(&mut found) {
            let elements = parent
                .as_array()
                .map_or(core::slice::from_ref(parent), Vec::as_slice);
            found.extend(
                elements
                    .iter()
                    .filter_map(|element| element.get(key))
                    .filter(|value| !value.is_null()),
            );
        }
    }
    found
}

/// Methods that read the cache.
impl<'a> ReconcileContext<'a> {
    pub(crate) fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }

    pub(crate) fn intern(&mut self, text: &str) -> Name {
        crate::apiserver::intern(self.cluster, text)
    }

    /// Whether `id` is the kind with this API group and name.
    pub(crate) fn is_kind(&self, id: KindId, kind: GroupKind) -> bool {
        self.cluster.is_kind(id, kind)
    }

    pub(super) fn kind_named(&self, kind: (&str, &str)) -> Option<KindId> {
        let mut frequent_kinds = self.frequent_kinds.iter();
        match frequent_kinds.find(|(candidate, _)| candidate.1 == kind.1 && candidate.0 == kind.0) {
            Some((_, id)) => Some(*id),
            None => self.cluster.kind_named(kind),
        }
    }

    /// Builds a key, without a namespace if the kind is cluster-scoped. Returns `None` if the kind is unknown.
    pub(crate) fn key(&self, kind: (&str, &str), namespace: Name, name: Name) -> Option<ObjectKey> {
        let kind = self.kind_named(kind)?;
        let namespace = if self.cluster.kinds.get(kind).is_namespaced() {
            namespace
        } else {
            Name::EMPTY
        };
        Some(ObjectKey {
            kind,
            namespace,
            name,
        })
    }

    /// Like [`ReconcileContext::key`], for a name that may not be interned yet.
    pub(crate) fn key_named(&mut self, kind: (&str, &str), namespace: Name, name: &str) -> Option<ObjectKey> {
        let name = self.intern(name);
        self.key(kind, namespace, name)
    }

    /// The key of the object that `reference` points to with its fields `namespace` and `name`.
    pub(crate) fn referenced_key(&mut self, kind: (&str, &str), reference: &Value) -> Option<ObjectKey> {
        let namespace = self.intern(json_str(&reference["namespace"]));
        self.key_named(kind, namespace, reference["name"].as_str()?)
    }

    /// The key of `object` if it has this kind, or else the key of its controller if the controller has this kind.
    pub(crate) fn own_or_controller_key(&self, object: &Object, kind: GroupKind) -> Option<ObjectKey> {
        if self.is_kind(object.kind, kind) {
            return Some(object.key());
        }
        let owner =
            controller_of(object).filter(|owner| self.cluster.names.text_equals(owner.kind, kind.1))?;
        let key = self.key(kind, object.meta.namespace, owner.name)?;
        (self
            .cluster
            .kinds
            .find_by_api_version(owner.api_version, owner.kind)
            == Some(key.kind))
        .then_some(key)
    }

    pub(crate) fn get(&self, key: ObjectKey) -> Option<&'a Object> {
        self.cache
            .entries
            .get(&key)
            .filter(|entry| entry.deleted_at.is_none())
            .map(|entry| &*entry.object)
    }

    /// The shared form of a cached object.
    pub(crate) fn shared(&self, object: &Object) -> Arc<Object> {
        self.cache.entries[&object.key()].object.clone()
    }

    /// The object, unless it is being deleted.
    pub(crate) fn get_active(&self, key: ObjectKey) -> Option<&'a Object> {
        self.get(key).filter(|object| !object.meta.is_deleting())
    }

    /// The object's controller, if it exists.
    pub(crate) fn controller(&self, object: &Object) -> Option<&'a Object> {
        let owner = controller_of(object)?;
        let kind = self
            .cluster
            .kinds
            .find_by_api_version(owner.api_version, owner.kind)?;
        let key = ObjectKey {
            kind,
            name: owner.name,
            ..object.key()
        };
        self.get(key).filter(|found| found.meta.uid == owner.uid)
    }

    /// The object, or its last state if it was deleted.
    pub(crate) fn last_known(&self, key: ObjectKey) -> Option<&'a Object> {
        self.cache.entries.get(&key).map(|entry| &*entry.object)
    }

    /// Every existing object.
    pub(crate) fn objects(&self) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.cache
            .entries
            .values()
            .filter(|entry| entry.deleted_at.is_none())
            .map(|entry| &*entry.object)
    }

    /// The existing objects of a kind, in one namespace or in all.
    pub(crate) fn list(
        &self,
        kind: GroupKind,
        namespace: Option<Name>,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        let cache = self.cache;
        self.list_including_deleted(kind, namespace)
            .filter(|object| cache.entries[&object.key()].deleted_at.is_none())
    }

    /// Like [`ReconcileContext::list`], including deleted objects.
    pub(crate) fn list_including_deleted(
        &self,
        kind: GroupKind,
        namespace: Option<Name>,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.list_kind(self.kind_named(kind), namespace)
    }

    /// Like [`ReconcileContext::list_including_deleted`], for a kind that is already resolved.
    pub(crate) fn list_kind(
        &self,
        kind: Option<KindId>,
        namespace: Option<Name>,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        let cache = self.cache;
        let keys_by_namespace = kind.and_then(|kind| cache.keys_by_kind.get(&kind));
        let in_namespace = namespace.and_then(|namespace| keys_by_namespace?.get(&namespace));
        let in_all_namespaces = keys_by_namespace
            .filter(|_| namespace.is_none())
            .into_iter()
            .flat_map(Map::values);
        in_all_namespaces
            .chain(in_namespace)
            .flatten()
            .map(|key| &*cache.entries[key].object)
    }

    /// The existing objects that this reconciler's [`Reconciler::index_keys`] function maps to `key`.
    pub(crate) fn objects_indexed_under(&self, key: ObjectKey) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.objects_for_task((self.reconciler_index, key), false)
    }

    /// Like [`ReconcileContext::objects_indexed_under`], including deleted objects.
    pub(crate) fn objects_indexed_under_including_deleted(
        &self,
        key: ObjectKey,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.objects_indexed_under(key)
            .chain(self.objects_for_task((self.reconciler_index, key), true))
    }

    /// The pods that another reconciler maps to `key`, which saves indexing them twice. If that reconciler does not
    /// run, returns every pod in the key's namespace, or in all if it has none.
    pub(crate) fn pods_indexed_by_reconciler(
        &self,
        reconciler: ControllerId,
        key: ObjectKey,
    ) -> Box<dyn Iterator<Item = &'a Object> + 'a> {
        match self
            .running
            .iter()
            .position(|candidate| candidate.id == reconciler)
        {
            Some(reconciler_index) => Box::new(
                self.objects_for_task((reconciler_index, key), false)
                    .filter(|object| matches!(object.facts, Facts::Pod(_))),
            ),
            None => Box::new(self.list(POD, Some(key.namespace).filter(|name| *name != Name::EMPTY))),
        }
    }

    /// The objects that another reconciler maps to `key`, or none if that reconciler does not run.
    pub(crate) fn indexed_by_reconciler(&self, reconciler: ControllerId, key: ObjectKey) -> Vec<&'a Object> {
        let index = self
            .running
            .iter()
            .position(|candidate| candidate.id == reconciler);
        index
            .map(|index| self.objects_for_task((index, key), false).collect())
            .unwrap_or_default()
    }

    /// The pods whose required anti-affinity can apply to a pod in `namespace`.
    pub(crate) fn pods_with_anti_affinity(&self, namespace: Name) -> Vec<&'a Object> {
        let scopes = [namespace, Name::EMPTY].map(|scope| self.cache.pods_with_anti_affinity.get(&scope));
        scopes
            .into_iter()
            .flatten()
            .flatten()
            .filter_map(|key| self.get(*key))
            .collect()
    }

    fn objects_for_task(&self, task: Task, deleted: bool) -> impl Iterator<Item = &'a Object> + use<'a> {
        let cache = self.cache;
        let keys = cache.objects_by_task[usize::from(deleted)].get(&task);
        keys.into_iter()
            .flat_map(Set::iter)
            .map(|key| &*cache.entries[key].object)
    }

    /// The object's fields that [`fields_read`](crate::kept_fields::fields_read) lists; `null` if only its metadata is
    /// known.
    pub(crate) fn fields(&mut self, object: &Object) -> Arc<Value> {
        self.parse_fields(self.fields_json(object))
    }

    /// The object as its author wrote it, or the template that a pod was created from. It has the fields that a dump
    /// does not keep, such as commands, and is `null` unless they are known.
    pub(crate) fn manifest(&self, object: &Object) -> Value {
        let Some(manifest) = self.stored_manifest(object) else {
            return Value::Null;
        };
        let mut json: Value = serde_json::from_str(&manifest.json).unwrap_or_default();
        let template = json
            .pointer_mut("/spec/template")
            .filter(|_| manifest.is_inherited);
        template.map(Value::take).unwrap_or(json)
    }

    /// The [`ReconcileContext::manifest`] of an object if it is whole, and otherwise its fields.
    pub(crate) fn all_known_fields(&mut self, object: &Object) -> Arc<Value> {
        if self.stored_manifest(object).is_some_and(|stored| stored.is_whole) {
            Arc::new(self.manifest(object))
        } else {
            self.fields(object)
        }
    }

    /// Whether the containers of a pod or a workload are placeholders, because the user has only drawn it.
    pub(crate) fn is_drawn(&self, object: &Object) -> bool {
        // The longest chain is a pod, its ReplicaSet and its Deployment.
        let mut chain = core::iter::successors(Some(object), |object| self.controller(object)).take(3);
        chain.any(|object| self.cluster.contents.is_drawn(object.meta.uid))
    }

    pub(crate) fn stored_manifest(&self, object: &Object) -> Option<&Manifest> {
        let written = self.manifests.get(&object.meta.uid);
        match self.is_whole(object) {
            true => self.latest_manifest(object.meta.uid),
            false => written.filter(|manifest| manifest.is_inherited && self.knows_written_template(object)),
        }
    }

    /// What clients have written to an object, or else its initial manifest.
    pub(crate) fn latest_manifest(&self, uid: Name) -> Option<&Manifest> {
        self.manifests.get(&uid).or(self.cluster.contents.manifest(uid))
    }

    /// The time on the clock of containers and Jobs. It stands still until the scenario starts.
    pub(crate) fn workload_time(&self) -> Time {
        if self.config.is_settling {
            Time::START
        } else {
            self.now
        }
    }

    /// The interned form of [`ReconcileContext::fields`].
    pub(crate) fn fields_json(&self, object: &Object) -> Name {
        let entry = self
            .cache
            .entries
            .get(&object.key())
            .filter(|entry| entry.object.meta.uid == object.meta.uid);
        entry
            .map(|entry| entry.fields_json)
            .or_else(|| self.cluster.contents.fields_json(object.meta.uid))
            .unwrap_or_default()
    }

    /// The [`ReconcileContext::fields`] that the object had when it was loaded.
    pub(crate) fn initial_fields(&mut self, object: &Object) -> Arc<Value> {
        self.parse_fields(
            self.cluster
                .contents
                .fields_json(object.meta.uid)
                .unwrap_or_default(),
        )
    }

    fn parse_fields(&mut self, json: Name) -> Arc<Value> {
        let names = &self.cluster.names;
        let parse_json = || Arc::new(serde_json::from_str(names.text(json)).unwrap_or_default());
        self.parsed_fields.entry(json).or_insert_with(parse_json).clone()
    }

    pub(crate) fn label(&self, object: &Object, key: &str) -> Option<&str> {
        let (_, value) = object
            .meta
            .labels
            .iter()
            .find(|(label, _)| self.cluster.names.text_equals(*label, key))?;
        Some(self.text(*value))
    }

    pub(crate) fn has_finalizer(&self, object: &Object, finalizer: &str) -> bool {
        object
            .meta
            .finalizers
            .iter()
            .any(|name| self.cluster.names.text_equals(*name, finalizer))
    }

    /// Whether the API server rejects new objects in the namespace (NS-4).
    pub(crate) fn is_terminating(&self, namespace: Name) -> bool {
        let namespace = self
            .key(NAMESPACE, Name::EMPTY, namespace)
            .and_then(|key| self.last_known(key));
        namespace.is_some_and(|namespace| namespace.meta.is_deleting())
    }
}

/// Methods that add to the plan.
impl ReconcileContext<'_> {
    /// If `time` is in the future, requeues the key for that time and returns `None`, so that `?` ends the sync.
    pub(crate) fn wait_until(&mut self, time: Time) -> Option<()> {
        self.plan.requeue_at = Some(time).filter(|time| *time > self.now);
        self.plan.requeue_at.is_none().then_some(())
    }

    /// Syncs the key again no later than at this [`ReconcileContext::workload_time`].
    pub(crate) fn wake_at(&mut self, time: Time) {
        if time > self.now && !self.config.is_settling {
            self.plan.requeue_at = Some(self.plan.requeue_at.map_or(time, |other| other.min(time)));
        }
    }

    /// An object with the labels and finalizers of `template`.
    pub(crate) fn new_object(&mut self, key: ObjectKey, template: &Value) -> Object {
        let metadata = &template["metadata"];
        let labels = metadata["labels"].as_object().into_iter().flatten();
        let meta = ObjectMeta {
            name: key.name,
            namespace: key.namespace,
            labels: labels
                .map(|(key, value)| (self.intern(key), self.intern(json_str(value))))
                .collect(),
            finalizers: json_array(&metadata["finalizers"])
                .iter()
                .map(|finalizer| self.intern(json_str(finalizer)))
                .collect(),
            ..ObjectMeta::default()
        };
        Object {
            kind: key.kind,
            meta,
            facts: Facts::None,
        }
    }

    /// Creates an object. A name that ends with `-` is sent as `generateName`.
    pub(crate) fn create(&mut self, rule: Rule, object: Object, fields: &Value) {
        if self.is_terminating(object.meta.namespace) {
            return;
        }
        let key = ObjectKey {
            name: Name::EMPTY,
            ..object.key()
        };
        let mut create = Create::new(object);
        if self.text(create.object.meta.name).ends_with('-') {
            create.generate_name = core::mem::take(&mut create.object.meta.name);
        }
        let fields_json = self.intern(&fields.to_string());
        self.request(rule, key, Verb::Create(Box::new(create)), Some(fields_json));
    }

    /// Creates a copy of a deleted object.
    pub(crate) fn recreate(&mut self, rule: Rule, deleted: &Object) {
        let (mut object, fields) = (deleted.clone(), self.fields(deleted));
        object.meta.finalizers = List::EMPTY;
        self.create(rule, object, &fields);
    }

    /// Deletes an object, unless it is already being deleted.
    pub(crate) fn delete(&mut self, rule: Rule, object: &Object) {
        if !object.meta.is_deleting() {
            self.delete_with(rule, object, DeleteOptions::default());
        }
    }

    pub(crate) fn delete_with(&mut self, rule: Rule, object: &Object, options: DeleteOptions) {
        self.request(rule, object.key(), Verb::Delete(options), None);
    }

    pub(crate) fn patch(&mut self, rule: Rule, object: &Object, patch: Patch) {
        self.request(rule, object.key(), Verb::Patch(Box::new(patch)), None);
    }

    /// Adds the finalizer, if it is missing.
    pub(crate) fn add_finalizer(&mut self, rule: Rule, object: &Object, finalizer: &str) {
        if !self.has_finalizer(object, finalizer) {
            let added = [self.intern(finalizer)];
            let finalizers = Some(object.meta.finalizers.iter().copied().chain(added).collect());
            self.patch(
                rule,
                object,
                Patch {
                    finalizers,
                    ..Patch::default()
                },
            );
        }
    }

    /// Removes the finalizers that match, if there are any.
    pub(crate) fn remove_finalizers(&mut self, rule: Rule, object: &Object, matches: impl Fn(&str) -> bool) {
        let remaining: List<Name> = object
            .meta
            .finalizers
            .iter()
            .copied()
            .filter(|finalizer| !matches(self.text(*finalizer)))
            .collect();
        if remaining != object.meta.finalizers {
            self.patch(
                rule,
                object,
                Patch {
                    finalizers: Some(remaining),
                    ..Patch::default()
                },
            );
        }
    }

    /// Merges the nested JSON object `changes` into the object's fields. If `rule` is set, this also sends a status
    /// patch, so that the change appears as a write.
    pub(crate) fn update_fields(&mut self, rule: Option<Rule>, object: &Object, changes: &Value) {
        let mut fields = Value::clone(&self.fields(object));
        crate::object::merge_fields(&mut fields, changes);
        let fields_json = self.intern(&fields.to_string());
        self.plan.field_updates.push((object.key(), fields_json));
        if let Some(rule) = rule {
            self.patch(
                rule,
                object,
                Patch {
                    status: true,
                    // Causes a write even though no simulated field changes.
                    touches: true,
                    ..Patch::default()
                },
            );
        }
    }

    pub(crate) fn request(&mut self, rule: Rule, key: ObjectKey, verb: Verb, fields_json: Option<Name>) {
        let target = Target::object(key, self.cluster.kinds.get(key.kind).preferred_api_version());
        self.plan.writes.push(Write {
            rule,
            request: Request { target, verb },
            fields_json,
            manifest: None,
        });
    }
}
