//! The fields with which a step scripts an operator: `by`, `create`, `release` and `refused`.

use super::LessonError;
use super::error::{check_length, requires_error, suggestion};
use super::format::{StepSpec, parse_at};
use super::scenario_draft::ScenarioDraft;
use crate::figure::{Link, Pin, ScriptedRequest, Wording};
use kubeloupe_core::object::{Object, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::events::subject_of;
use kubeloupe_formats::forecast::internal::kinds_named;
use kubeloupe_formats::scenario::internal::expand_created;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::{Value, json};

pub(super) const MAX_LINKS: usize = 12;
const MAX_ACTORS: usize = 4;
const MAX_OBJECTS: usize = 24;

#[derive(Clone, Default)]
pub(super) struct Scripted {
    /// Whether the requests are those of a step, and not of an option or a move.
    is_step: bool,
    sender: Option<Wording>,
    /// Who refuses the requests, and with which message.
    refusal: Option<[Wording; 2]>,
    created: Option<String>,
    released: Vec<String>,
}

impl Scripted {
    pub(super) fn of_step(spec: &StepSpec) -> Self {
        let wording = |text: &super::Text| Lang::ALL.map(|lang| text.plain(lang));
        let lines = spec.released.iter().flat_map(|text| text.lines()).map(str::trim);
        Scripted {
            is_step: true,
            sender: spec.actor.as_ref().map(wording),
            refusal: spec
                .refusal
                .as_ref()
                .map(|refusal| [&refusal.actor, &refusal.message].map(wording)),
            created: spec.created.clone(),
            released: lines.filter(|line| !line.is_empty()).map(String::from).collect(),
        }
    }

    pub(super) fn has_requests(&self) -> bool {
        self.created.is_some() || !self.released.is_empty()
    }

    pub(super) fn has_sender(&self) -> bool {
        self.sender.is_some()
    }

    pub(super) fn names_actor(&self) -> bool {
        self.has_sender() || self.refusal.is_some()
    }

    /// Makes captions name the sender for the nodes that fail or recover at this time.
    pub(super) fn claim_outages(&self, draft: &mut ScenarioDraft, at: Time) {
        draft
            .appearance
            .outage_actors
            .extend(self.sender.clone().map(|sender| (at, sender)));
    }

    /// Adds one of the step's actions, with its actors.
    pub(super) fn send(
        &self,
        draft: &mut ScenarioDraft,
        field: String,
        action: Value,
        at: Time,
    ) -> Result<(), LessonError> {
        self.send_as(draft, field, action, at, "")
    }

    /// `finalizer` is the one that the action removes, or is empty.
    fn send_as(
        &self,
        draft: &mut ScenarioDraft,
        field: String,
        mut action: Value,
        at: Time,
        finalizer: &str,
    ) -> Result<(), LessonError> {
        let Some((verb, mut target)) = describe(&action).filter(|_| self.is_step) else {
            self.claim_outages(draft, at);
            draft.add_user_action(field, action, at);
            return Ok(());
        };
        let [kind, namespace, name] =
            ["kind", "namespace", "name"].map(|key| target[key].as_str().unwrap_or_default().to_owned());
        let object = ObjectRef {
            kind,
            namespace,
            name,
            uid: None,
        };
        for pin in Pin::of_patch(&object.to_string(), patch_body(&action["patch"])) {
            if self.refusal.is_none() && !draft.appearance.patched_fields.contains(&pin) {
                draft.appearance.patched_fields.push(pin);
            }
        }
        let requests = &mut draft.appearance.scripted_requests;
        let earlier = requests
            .iter()
            .filter(|earlier| self.refusal.is_none() && (earlier.verb, &earlier.object) == (verb, &object));
        let admitter = earlier
            .filter_map(|earlier| Some(earlier.refusal.as_ref()?[0].clone()))
            .next();
        if self.names_actor() || admitter.is_some() {
            requests.push(ScriptedRequest {
                time: at,
                sender: self.sender.clone(),
                refusal: self.refusal.clone(),
                admitter,
                verb: if finalizer.is_empty() { verb } else { "release" },
                object,
                finalizer: finalizer.into(),
            });
            let actors = requests.iter().flat_map(|request| {
                request
                    .sender
                    .iter()
                    .chain(request.refusal.iter().map(|[by, _]| by))
            });
            if std::collections::BTreeSet::from_iter(actors).len() > MAX_ACTORS {
                return Err(LessonError::new(field, |lang| {
                    tr!(lang, cast_too_many_actors, max = MAX_ACTORS)
                }));
            }
            if self.refusal.is_some() {
                // No webhook is simulated. A request whose precondition fails takes a step too, and changes nothing.
                target["preconditions"] = json!({ "uid": "refused-by-a-webhook" });
                action = json!({ "delete": target });
            }
        }
        draft.add_user_action(field, action, at);
        Ok(())
    }

    /// Adds a request for each new object of `create`.
    pub(super) fn create(&self, draft: &mut ScenarioDraft, step: &str, at: Time) -> Result<(), LessonError> {
        let Some(tree) = &self.created else { return Ok(()) };
        let (field, world) = (format!("{step}.create"), draft.world_at(at)?);
        let existing = world.api().objects().map(|object| {
            let mut target = target_of(&world, object);
            let uid = world.cluster().names.text(object.meta.uid);
            target["metadata"] =
                json!({ "name": target["name"], "namespace": target["namespace"], "uid": uid });
            target
        });
        let expanded = expand_created(
            tree,
            draft.fields(),
            existing.collect(),
            &draft.default_namespace()?,
        );
        let (mut objects, links) = expanded.map_err(|mut error| {
            error.field.clone_from(&field);
            LessonError::from(error)
        })?;
        check_length(&field, objects.len(), 1..=MAX_OBJECTS)?;
        for link in &links {
            if draft.options.lens != Lens::Deletion {
                return Err(requires_error(field, "view: deletion"));
            }
            // A refused object never exists.
            let link = Link {
                since: Some(at),
                ..parse_at(&field, link)?
            };
            draft
                .appearance
                .links
                .extend(self.refusal.is_none().then_some(link));
        }
        check_length(&field, draft.appearance.links.len(), 0..=MAX_LINKS)?;
        let is_stored = |object: &Value, stored: &Object| {
            object["metadata"]["uid"] == world.cluster().names.text(stored.meta.uid)
        };
        while !objects.is_empty() {
            // The API server chooses a UID, so an owner must exist before its dependents.
            let is_pending = |reference: &Value| {
                objects.iter().any(|other| {
                    other["metadata"]["uid"] == reference["uid"]
                        && !world.api().objects().any(|stored| is_stored(other, stored))
                })
            };
            let is_ready = |object: &Value| {
                !object["metadata"]["ownerReferences"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .any(is_pending)
            };
            let index = (objects.iter().position(is_ready))
                .ok_or_else(|| LessonError::new(&field, |lang| tr!(lang, cast_cycle).to_owned()))?;
            let mut object = objects.remove(index);
            if let Some(stored) = world.api().objects().find(|stored| is_stored(&object, stored)) {
                self.send(draft, field.clone(), adoption(&world, stored, &object), at)?;
                continue;
            }
            let provisional = object["metadata"]
                .as_object_mut()
                .and_then(|fields| fields.remove("uid"));
            let provisional = provisional.unwrap_or_default();
            let action = json!({ "create": object });
            let target = describe(&action).unwrap_or_default().1;
            self.send(draft, field.clone(), action, at)?;
            if objects
                .iter()
                .any(|other| other.to_string().contains(&provisional.to_string()))
            {
                let world = draft.world_at(at)?;
                if let Some(created) = world
                    .api()
                    .objects()
                    .find(|object| target_of(&world, object) == target)
                {
                    let uid = world.cluster().names.text(created.meta.uid);
                    for other in &mut objects {
                        let references = other
                            .pointer_mut("/metadata/ownerReferences")
                            .and_then(Value::as_array_mut);
                        for reference in references
                            .into_iter()
                            .flatten()
                            .filter(|reference| reference["uid"] == provisional)
                        {
                            reference["uid"] = uid.into();
                        }
                    }
                }
            }
        }
        Ok(())
    }

    /// Adds a request for each line of `release`.
    pub(super) fn release(&self, draft: &mut ScenarioDraft, step: &str, at: Time) -> Result<(), LessonError> {
        let field = format!("{step}.release");
        check_length(&field, self.released.len(), 0..=MAX_OBJECTS)?;
        for line in &self.released {
            let world = draft.world_at(at)?;
            let (name, mark) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
            let object = find(&world, name, &draft.default_namespace()?, &field)?;
            let all = Vec::from_iter(
                object
                    .meta
                    .finalizers
                    .iter()
                    .map(|&name| world.cluster().names.text(name)),
            );
            let finalizer = self.own_finalizer(draft, &all, mark.trim()).ok_or_else(|| {
                LessonError::new(&field, |lang| {
                    tr!(
                        lang,
                        cast_unknown_finalizer,
                        object = name,
                        count = all.len(),
                        mark = mark.trim(),
                        has_mark = !mark.trim().is_empty(),
                        finalizers = all.join(lang.comma())
                    )
                })
            })?;
            let mut patch = target_of(&world, object);
            patch["metadata"] = json!({ "finalizers": Value::from_iter(all.iter().copied().filter(|other| *other != finalizer)) });
            self.send_as(draft, field.clone(), json!({ "patch": patch }), at, finalizer)?;
        }
        Ok(())
    }

    /// The finalizer that `mark` names. Without a mark, it is the only one that is not Kubernetes' own, or else the one
    /// that the actor has removed from another object.
    fn own_finalizer<'f>(&self, draft: &ScenarioDraft, all: &[&'f str], mark: &str) -> Option<&'f str> {
        let mut candidates = all.to_vec();
        let is_built_in = |name: &str| {
            ["foregroundDeletion", "orphan"].contains(&name)
                || name.starts_with("kubernetes.io/")
                || name.starts_with("batch.kubernetes.io/")
        };
        candidates.retain(|name| {
            if mark.is_empty() {
                !is_built_in(name)
            } else {
                mark.strip_prefix("finalizer=") == Some(name)
            }
        });
        if candidates.len() > 1 {
            let earlier = &draft.appearance.scripted_requests;
            candidates.retain(|name| {
                earlier
                    .iter()
                    .any(|request| request.sender == self.sender && request.finalizer == *name)
            });
        }
        candidates.pop().filter(|_| candidates.is_empty())
    }
}

/// The stored object that `Kind/name` names. If several namespaces have one, it is that of the default namespace.
fn find<'w>(world: &'w World, text: &str, namespace: &str, field: &str) -> Result<&'w Object, LessonError> {
    let (cluster, (kind, name)) = (world.cluster(), text.split_once('/').unwrap_or_default());
    let kinds = kinds_named(cluster, &[], kind);
    let objects = kinds.iter().flat_map(|&kind| world.api().of_kind(kind));
    let mut found = Vec::from_iter(objects.filter(|object| cluster.names.text(object.meta.name) == name));
    if found.len() > 1 {
        found.retain(|object| cluster.names.text(object.meta.namespace) == namespace);
    }
    found.first().map(|object| &***object).ok_or_else(|| {
        let holders = world
            .api()
            .objects()
            .filter(|object| !object.meta.finalizers.is_empty());
        let known = Vec::from_iter(holders.map(|object| {
            let subject = subject_of(cluster, object);
            format!(
                "{}/{}",
                subject.split(' ').next().unwrap_or_default(),
                cluster.names.text(object.meta.name)
            )
        }));
        LessonError::new(field, |lang| {
            tr!(lang, cast_unknown_object, object = text) + &suggestion(text, &known, lang)
        })
    })
}

/// The action that adds the owner references of `manifest` to a stored object.
fn adoption(world: &World, stored: &Object, manifest: &Value) -> Value {
    let text = |name| world.cluster().names.text(name);
    let existing = stored.meta.owner_references.iter().map(|owner| {
        json!({
            "apiVersion": text(owner.api_version),
            "kind": text(owner.kind),
            "name": text(owner.name),
            "uid": text(owner.uid),
            "controller": owner.controller == Some(true),
            "blockOwnerDeletion": owner.blocks_owner_deletion(),
        })
    });
    let added = manifest["metadata"]["ownerReferences"]
        .as_array()
        .into_iter()
        .flatten();
    let mut patch = target_of(world, stored);
    patch["metadata"] = json!({ "ownerReferences": Value::from_iter(existing.chain(added.cloned())) });
    json!({ "patch": patch })
}

/// A stored object as the target of an action.
fn target_of(world: &World, object: &Object) -> Value {
    let (names, kind) = (&world.cluster().names, world.cluster().kinds.get(object.kind));
    let fields = [
        kind.preferred_api_version(),
        kind.kind,
        object.meta.namespace,
        object.meta.name,
    ];
    target(fields.map(|name| names.text(name)))
}

fn target(values: [&str; 4]) -> Value {
    let fields = ["apiVersion", "kind", "namespace", "name"]
        .into_iter()
        .zip(values);
    fields.filter(|(_, value)| !value.is_empty()).collect()
}

/// The changes of a `patch` action, which are either its own fields or those of its `body`.
fn patch_body(patch: &Value) -> &Value {
    if patch["body"].is_object() {
        &patch["body"]
    } else {
        patch
    }
}

/// The verb and the target of a scenario's action. `None` if it sends no request.
fn describe(action: &Value) -> Option<(&'static str, Value)> {
    let (key, body) = action.as_object()?.iter().find(|(_, body)| body.is_object())?;
    let patch = patch_body(body);
    let verb = match key.as_str() {
        "fault" | "useMemory" => return None,
        "patch" if body["subresource"] == "status" || !patch["status"].is_null() => "status",
        "patch" if patch["metadata"].get("ownerReferences").is_some() => "own",
        "patch" if !patch["spec"]["unschedulable"].is_null() => {
            if patch["spec"]["unschedulable"] == true {
                "cordon"
            } else {
                "change"
            }
        }
        "patch" if !patch["spec"]["taints"].is_null() => "taint",
        "patch" if !patch["spec"]["replicas"].is_null() => "scale",
        "patch" if patch["spec"].is_null() && !patch["metadata"]["annotations"].is_null() => "annotate",
        "patch" if patch["spec"].is_null() && !patch["metadata"]["labels"].is_null() => "label",
        key => ["create", "delete", "scale", "cordon", "drain"]
            .into_iter()
            .find(|verb| *verb == key)
            .unwrap_or("change"),
    };
    let named = if ["create", "update"].contains(&key.as_str()) {
        &body["metadata"]
    } else {
        body
    };
    let [api_version, kind, namespace, name] = [
        &body["apiVersion"],
        &body["kind"],
        &named["namespace"],
        &named["name"],
    ]
    .map(|text| text.as_str().unwrap_or_default());
    Some((
        verb,
        target(match body["node"].as_str() {
            Some(node) => ["v1", "Node", "", node],
            None if key == "finalize" => ["v1", "Namespace", "", name],
            None => [api_version, kind, namespace, name],
        }),
    ))
}
