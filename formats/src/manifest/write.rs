//! Applies the body of a `create`, `update` or `patch` action when its request is sent.

use super::current::{current, omit_empty, pod_template};
use super::diff::{at, changes, copy, items, keys, merge_patch, set};
use super::facts::{Edit, keep_pull_policies, recognise_template};
use super::patch::apply_patch;
use super::secret::redact_secret;
use super::stored::{OBJECT_METADATA, is_secret, merge_string_data, to_text};
use super::{defaults, immutable, initial, node, notes, validation};
use crate::text::{Lang, describe_error};
use crate::wire::epoch::Epoch;
use crate::wire::reference::qualified_name;
use crate::wire::{WireError, read_patch};
use kubeloupe_core::apiserver::internal::JsonBody;
use kubeloupe_core::apiserver::{Cluster, Patch, PatchForm, Reason, Request, Verb};
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::{Facts, KindId, Names, Object};
use kubeloupe_core::sim::client::{Refusal, RunNote, Unsimulated, Write};
use kubeloupe_core::sim::{Config, World};
use serde_json::{Value, json};
use std::sync::Arc;

/// The taints that the DefaultTolerationSeconds admission plugin makes every pod tolerate.
const DEFAULT_TOLERATIONS: [&str; 2] = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];
const VOLUMES: &str = "spec.template.spec.volumes";

/// An empty world that can read the bodies of requests.
pub fn new_world(config: Config, cluster: Cluster, seed: u64) -> World {
    let mut world = World::new(config, cluster, seed);
    world.set_body_reader(read);
    world
}

/// The body of a request: a manifest, or a patch.
pub(crate) fn json_body(epoch: Epoch, mut body: Value, is_secret: bool) -> JsonBody {
    if is_secret {
        redact_secret(&mut body, "");
    }
    JsonBody {
        text: body.to_string().into(),
        epoch_unix_s: epoch.unix_s,
    }
}

/// The parts of a patch that [`Patch`] can hold. They are complete only after its body has been applied.
pub(crate) fn typed_patch(
    names: &mut Names,
    body: &Value,
    is_status: bool,
    is_pod: bool,
) -> Result<Patch, WireError> {
    let mut body = if body.is_array() { json!({}) } else { body.clone() };
    if let Some(Value::Object(metadata)) = body.get_mut("metadata") {
        metadata.retain(|key, value| key != "labels" || !value.is_null() && value["$patch"].is_null());
    }
    if !is_pod {
        set(&mut body, "status", Value::Null);
    }
    read_patch(names, PatchForm::Merge, is_status, &body)
}

/// Whether a [`Patch`] holds all of this merge patch, so that its request needs no body.
pub(crate) fn is_typed_patch(body: &Value) -> bool {
    let is_typed =
        |key: &str, value: &Value| OBJECT_METADATA.contains(&key) && (key != "labels" || !value.is_null());
    body.as_object().is_some_and(|fields| fields.len() == 1)
        && (body["metadata"].as_object())
            .is_some_and(|metadata| metadata.iter().all(|(key, value)| is_typed(key, value)))
}

/// The equivalent merge patch, if a patch changes only the metadata that an [`Object`] holds.
pub fn as_metadata_patch(manifest: &Value, form: PatchForm, body: &Value) -> Option<Value> {
    let mut patched = manifest.clone();
    apply_patch(&mut patched, form, body).ok()?;
    omit_empty(&mut patched);
    Some(merge_patch(manifest, &patched)).filter(is_typed_patch)
}

fn read(world: &mut World, request: &mut Request, body: &JsonBody) -> Result<Write, Refusal> {
    let epoch = Epoch {
        unix_s: body.epoch_unix_s,
    };
    let mut json: Value = serde_json::from_str(&body.text).unwrap_or_default();
    let kind = request.target.kind;
    let is_custom = world.cluster().kinds.get(kind).custom;
    let stored = match (&request.verb, world.api().get(&request.target.key())) {
        // The API server refuses these.
        (Verb::Patch(_), None) => return Ok(Write::default()),
        (Verb::Patch(patch), _) if patch.form == PatchForm::Strategic && is_custom => {
            return Ok(Write::default());
        }
        (_, None) => {
            let mut changed_fields = None;
            if let Verb::Create(create) = &mut request.verb {
                recognise_template(world, &mut create.object.facts, request.target.namespace);
                if world.cluster().is_kind(kind, NODE) {
                    changed_fields = node::register(world, epoch, &mut create.object, &mut json);
                }
            }
            return Ok(Write {
                changed_fields,
                ..create(world, kind, json)
            });
        }
        (_, Some(stored)) => stored.clone(),
    };
    let writer = Writer {
        is_whole: world.manifest(&stored).is_some_and(|manifest| manifest.is_whole),
        shown: current(world, epoch, &stored),
        world,
        epoch,
        stored: &stored,
        notes: Vec::new(),
    };
    match &mut request.verb {
        Verb::Patch(patch) => writer.patch(patch, json),
        Verb::Update(update) => writer.update(&mut update.object, json),
        _ => Ok(Write::default()),
    }
}

fn create(world: &World, kind: KindId, mut manifest: Value) -> Write {
    let mut notes = Vec::new();
    let is_pod = world.cluster().kinds.get(kind).graceful;
    if has_simulated_status(world, kind) || is_pod {
        // A pod keeps the rest of its status, so that a scenario can add one that is ready or has restarted.
        let field = if is_pod { "status.phase" } else { "status" };
        let has_status = match at(&manifest, field) {
            Value::Object(status) => !status.is_empty(),
            phase => !phase.is_null() && phase != "Pending",
        };
        notes.extend(has_status.then(|| ignored(kind, "status")));
        set(&mut manifest, field, Value::Null);
    }
    Write {
        manifest: Some((to_text(manifest), true)),
        notes,
        ..Write::default()
    }
}

/// Whether only the simulation can write the `status` that controllers see.
fn has_simulated_status(world: &World, kind: KindId) -> bool {
    let (names, kind) = (&world.cluster().names, world.cluster().kinds.get(kind));
    matches!(
        (names.text(kind.group), names.text(kind.kind)),
        ("apps" | "apiregistration.k8s.io" | "apiextensions.k8s.io", _) | ("", "Namespace")
    )
}

fn ignored(kind: KindId, field: &str) -> RunNote {
    RunNote {
        kind,
        subject: Unsimulated::IgnoredField(field.to_owned()),
    }
}

/// Changes one stored object.
struct Writer<'a> {
    world: &'a mut World,
    epoch: Epoch,
    stored: &'a Object,
    /// The [`current`] manifest.
    shown: Value,
    is_whole: bool,
    notes: Vec<RunNote>,
}

impl Writer<'_> {
    fn patch(mut self, patch: &mut Patch, mut body: Value) -> Result<Write, Refusal> {
        if is_secret(&self.shown) {
            // Stored values are empty, so this makes each value in the patch a change.
            redact_secret(&mut body, "changed");
        }
        let old = self.with_hidden_template();
        let mut new = self.patched(&old, patch, &body)?;
        let shown = self.shown.clone();
        let stored = (old != shown).then(|| self.patched(&shown, patch, &body).unwrap_or(shown));
        self.complete_patch(patch, &old, &new)?;
        restore_object_metadata(&old, &mut new);
        let edit = self.edit(&old, &new, &body);
        let (read_objects, changed_fields) = self.check(&edit, false)?;
        let mut facts = (edit.facts(self.world.cluster_mut())).map_err(|cause| self.invalid(&cause))?;
        match (&mut facts, read_objects.map(|object| object.facts)) {
            (Facts::Node(node), [Facts::Node(old), Facts::Node(new)]) if old.conditions != new.conditions => {
                Arc::make_mut(node).conditions = new.conditions.clone();
            }
            (Facts::Lease(lease), [old, Facts::Lease(new)]) if old != Facts::Lease(new) => *lease = new,
            _ => {}
        }
        let names = Arc::make_mut(&mut self.world.cluster_mut().names);
        Ok(Write {
            manifest: Some((to_text(stored.unwrap_or(new)), self.is_whole)),
            changed_fields: changed_fields.map(|fields| names.intern(&fields.to_string())),
            facts: Some(facts),
            notes: self.notes,
        })
    }

    /// The request already has the facts and fields of its body.
    fn update(mut self, object: &mut Object, mut new: Value) -> Result<Write, Refusal> {
        let old = self.with_hidden_template();
        omit_empty(&mut new);
        for field in ["spec", "spec.finalizers", "status"] {
            if at(&new, field).is_null() {
                copy(&self.shown, &mut new, field);
            }
        }
        restore_object_metadata(&old, &mut new);
        self.prepare(&old, &mut new, false)?;
        immutable::keep_omitted(&self.shown, &mut new);
        let edit = self.edit(&old, &new, &Value::Null);
        self.check(&edit, true)?;
        if edit.is_filtered && self.stored.facts == Facts::None {
            // Its controller still lacks the other objects that it needs.
            object.facts = Facts::None;
        } else if edit.is_filtered && pod_template(self.stored).is_some() {
            let facts = (edit.facts(self.world.cluster_mut())).map_err(|cause| self.invalid(&cause))?;
            // A new template keeps its real hash.
            if object.facts == Facts::None || old["spec"]["template"] == new["spec"]["template"] {
                object.facts = facts;
            }
        }
        Ok(Write {
            manifest: Some((to_text(new), true)),
            notes: self.notes,
            ..Write::default()
        })
    }

    /// The manifest with the whole template, which an object from a scenario's `files` has but does not show.
    fn with_hidden_template(&self) -> Value {
        let mut manifest = self.shown.clone();
        let template = match &self.stored.facts {
            _ if self.is_whole || !self.world.is_whole(self.stored) => None,
            Facts::RevisedSet(facts) => serde_json::from_str(&facts.spec.data).ok().map(|data: Value| {
                let mut template = data["spec"]["template"].clone();
                set(&mut template, "$patch", Value::Null);
                template
            }),
            _ => pod_template(self.stored)
                .and_then(|template| self.world.cluster().contents.template_json(template)),
        };
        if let Some(template) = template {
            set(&mut manifest, "spec.template", template);
            copy(&self.shown, &mut manifest, "spec.template.metadata.labels");
            omit_empty(&mut manifest);
        }
        manifest
    }

    fn patched(&mut self, old: &Value, patch: &Patch, body: &Value) -> Result<Value, Refusal> {
        let mut new = old.clone();
        apply_patch(&mut new, patch.form, body)?;
        self.prepare(old, &mut new, patch.status)?;
        if !self.is_custom() && changes(old, &new).iter().all(immutable::is_default) {
            return Ok(old.clone());
        }
        if let Some(template) = new.pointer_mut("/spec/template") {
            keep_pull_policies(&old["spec"]["template"], template);
        }
        Ok(new)
    }

    /// Does what the API server does before it validates an update (upstream: `PrepareForUpdate`, and admission).
    fn prepare(&mut self, old: &Value, new: &mut Value, is_status: bool) -> Result<(), Refusal> {
        omit_empty(new);
        validation::check_metadata(old, new).map_err(|cause| self.invalid(&cause))?;
        ["apiVersion", "kind"]
            .iter()
            .for_each(|field| copy(old, new, field));
        let mut ignored_fields = Vec::from_iter(keys(old, new).into_iter().map(str::to_owned));
        ignored_fields.retain(|field| field != "metadata" && (field == "status") != is_status);
        ignored_fields
            .extend(matches!(self.stored.facts, Facts::Namespace(_)).then(|| "spec.finalizers".into()));
        for field in ignored_fields {
            if at(old, &field) != at(new, &field) {
                self.notes.push(ignored(self.stored.kind, &field));
                copy(old, new, &field);
            }
        }
        if is_secret(old) {
            merge_string_data(new);
        }
        if matches!(self.stored.facts, Facts::Pod(_)) {
            let mut tolerations = items(&new["spec"]["tolerations"]).to_vec();
            for key in DEFAULT_TOLERATIONS {
                let find = |pod: &Value| {
                    items(&pod["spec"]["tolerations"])
                        .iter()
                        .find(|found| found["key"] == key)
                        .cloned()
                };
                tolerations.extend(find(old).filter(|_| find(new).is_none()));
            }
            set(new, "spec.tolerations", tolerations.into());
        }
        omit_empty(new);
        defaults::apply(self.world, self.stored, new);
        Ok(())
    }

    /// Makes `patch` a merge patch of what has changed among the fields that it can hold.
    fn complete_patch(&mut self, patch: &mut Patch, old: &Value, new: &Value) -> Result<(), Refusal> {
        let mut body = merge_patch(old, new);
        if new["metadata"]["labels"].is_null() {
            set(
                &mut body,
                "metadata.labels",
                merge_patch(&old["metadata"]["labels"], &json!({})),
            );
        }
        let (names, is_pod) = (
            Arc::make_mut(&mut self.world.cluster_mut().names),
            old["kind"] == "Pod",
        );
        let changed = typed_patch(names, &body, patch.status, is_pod)
            .map_err(|error| (Reason::BadRequest, error.to_string()))?;
        *patch = Patch {
            uid: changed.uid.or(patch.uid),
            resource_version: changed.resource_version.or(patch.resource_version),
            taints: changed.taints.clone().or(patch.taints.take()),
            touches: patch.touches || changed.touches || old["status"] != new["status"],
            ..changed
        };
        Ok(())
    }

    fn edit<'e>(&self, old: &'e Value, new: &'e Value, patch: &'e Value) -> Edit<'e>
    where
        Self: 'e,
    {
        Edit {
            stored: self.stored,
            old,
            new,
            patch,
            epoch: self.epoch,
            is_filtered: !self.world.is_whole(self.stored),
        }
    }

    /// Validates an edit, and notes what has no effect. Returns the objects that the old and new manifests are read as,
    /// and a merge patch for the object's [`World::fields`] if they change.
    fn check(&mut self, edit: &Edit<'_>, is_update: bool) -> Result<([Object; 2], Option<Value>), Refusal> {
        let (old_object, mut old_fields) = self.read_manifest(edit.old)?;
        let (new_object, mut new_fields) = self.read_manifest(edit.new)?;
        if has_simulated_status(self.world, self.stored.kind) {
            copy(&old_fields, &mut new_fields, "status");
        }
        let (mut all_changes, read_changes) =
            (changes(edit.old, edit.new), changes(&old_fields, &new_fields));
        // The body of an `update` can leave out fields.
        all_changes.retain(|change| !(is_update && change.new.is_null()));
        if !self.is_custom() {
            // A field that a dump does not keep may have had the new value already.
            let known_changes = all_changes.iter().filter(|change| {
                let was_unknown = !self.is_whole && (change.old.is_null() || change.old == "");
                !was_unknown || read_changes.iter().any(|read| read.overlaps(change))
            });
            validation::check_spec(edit.old, edit.new, &all_changes)
                .and_then(|()| immutable::check(edit.old, edit.new, &Vec::from_iter(known_changes)))
                .map_err(|cause| self.invalid(&cause))?;
        }
        let fields = notes::unsimulated_fields(self.world, self.stored, &all_changes, &read_changes);
        self.notes.extend(fields.into_iter().map(|field| RunNote {
            kind: self.stored.kind,
            subject: Unsimulated::StoredField(field),
        }));
        // The facts hold these. Controllers, drains and rollbacks change only the facts, so a copy would become stale.
        let facts_only: &[&str] = match self.stored.facts {
            Facts::Deployment(_) | Facts::ReplicaSet(_) => &[
                "spec.template.metadata.labels",
                "spec.template.metadata.annotations",
            ],
            Facts::Pod(_) => &["status.phase"],
            _ if edit.old["kind"] == "Node" => &["spec.taints", "spec.unschedulable"],
            _ => &[],
        };
        for field in facts_only {
            copy(&old_fields, &mut new_fields, field);
        }
        // The stored fields lack defaults. Controllers cannot derive these two once the first field has changed.
        for (changed, field) in [("spec.parallelism", "spec.completions"), (VOLUMES, VOLUMES)] {
            if all_changes.iter().any(|change| change.is_in(changed)) {
                copy(&self.world.fields(self.stored), &mut old_fields, field);
            }
        }
        let is_changed = !changes(&old_fields, &new_fields).is_empty();
        Ok((
            [old_object, new_object],
            is_changed.then(|| merge_patch(&old_fields, &new_fields)),
        ))
    }

    /// The object and the [`World::fields`] that a manifest would be loaded with.
    fn read_manifest(&mut self, manifest: &Value) -> Result<(Object, Value), Refusal> {
        let keep_node_fields =
            matches!(self.stored.facts, Facts::Node(_) | Facts::Lease(_)) && self.world.is_whole(self.stored);
        let (object, fields_json) =
            initial::read(self.world.cluster_mut(), self.epoch, manifest, keep_node_fields)
                .map_err(|error| (Reason::BadRequest, describe_error(&error, Lang::En)))?;
        let fields_json = fields_json.map_or("{}", |json| self.world.cluster().names.text(json));
        Ok((object, serde_json::from_str(fields_json).unwrap_or_default()))
    }

    fn is_custom(&self) -> bool {
        self.world.cluster().kinds.get(self.stored.kind).custom
    }

    fn invalid(&self, cause: &str) -> Refusal {
        let cluster = self.world.cluster();
        let (kind, name) = (
            cluster.kinds.get(self.stored.kind),
            cluster.names.text(self.stored.meta.name),
        );
        let kind = qualified_name(cluster, kind.kind, kind.group);
        (Reason::Invalid, format!("{kind} {name:?} is invalid: {cause}"))
    }
}

/// Undoes the changes to the metadata that the API server applies and validates itself.
fn restore_object_metadata(old: &Value, new: &mut Value) {
    for key in OBJECT_METADATA {
        copy(old, new, &format!("metadata.{key}"));
    }
    omit_empty(new);
}
