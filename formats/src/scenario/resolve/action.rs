//! Resolves actions to API requests.

use super::unapplied::is_non_empty_object;
use super::{Resolver, drop_node_facts};
use crate::dump::{
    Draft, DraftFacts, Note, allowed_fields_json, draft_to_object, intern_draft_fields, register_crd_kind,
};
use crate::error::{LoadError, Problem};
use crate::scenario::action::{DraftAction, DraftPatch, DraftTarget, DraftVerb};
use crate::scenario::is_template_patch_applied;
use crate::wire::read_patch;
use kubeloupe_core::apiserver::{Create, Finalize, Patch, PatchForm, Request, Target, Verb};
use kubeloupe_core::controllers::{attach_patch_fields, kinds};
use kubeloupe_core::object::{KindId, List, Name};
use kubeloupe_core::sim::{Action, ExtendedAction};
use serde_json::{Value, json};

impl Resolver<'_> {
    /// Registers the kind of a CustomResourceDefinition that `action` creates. The kind is not served until the action
    /// runs.
    pub(super) fn define_future_kind(&mut self, action: &DraftAction) -> Option<KindId> {
        let DraftVerb::Create(draft) = &action.verb else {
            return None;
        };
        let DraftFacts::Crd(crd) = &draft.facts else {
            return None;
        };
        let existing_kind = self.kinds.find_by_group(crd.group, crd.kind);
        if existing_kind.is_some() {
            return existing_kind;
        }
        let defined_kind = register_crd_kind(crd, self.names, self.kinds)?;
        for version in &mut self.kinds.get_mut(defined_kind).versions {
            version.served = false;
        }
        Some(defined_kind)
    }

    /// Resolves one action. `path_prefix` starts the field path in errors. `defined_kind` is the kind that the action's
    /// CustomResourceDefinition defines, as returned by [`Self::define_future_kind`].
    pub(super) fn resolve_verb(
        &mut self,
        path_prefix: &str,
        verb: DraftVerb,
        defined_kind: Option<KindId>,
    ) -> Result<Action, LoadError> {
        let (target, verb) = match verb {
            DraftVerb::Create(draft) => {
                let (target, create) =
                    self.resolve_create(&format!("{path_prefix}create"), *draft, defined_kind, false)?;
                (target, Verb::Create(Box::new(create)))
            }
            DraftVerb::Update(draft) => {
                let (target, create) =
                    self.resolve_create(&format!("{path_prefix}update"), *draft, None, true)?;
                let target = Target {
                    name: create.object.meta.name,
                    ..target
                };
                (target, Verb::Update(Box::new(create.object)))
            }
            DraftVerb::Delete(target, options) => {
                let target = self.resolve_target(&format!("{path_prefix}delete"), target)?;
                (target, Verb::Delete(options))
            }
            DraftVerb::Patch(target, patch) => {
                let action_path = format!("{path_prefix}patch");
                let target = self.resolve_target(&action_path, target)?;
                (
                    target,
                    Verb::Patch(Box::new(self.resolve_patch(&action_path, target.kind, patch)?)),
                )
            }
            DraftVerb::Scale(target, replicas) => {
                let (action_path, kind) = (format!("{path_prefix}scale"), target.kind);
                let target = self.resolve_target(&action_path, target)?;
                if self.names.text(kind) != "StatefulSet" {
                    return Ok(ExtendedAction::Scale(replicas).to_action(target, self.names));
                }
                // Scale a StatefulSet with a merge patch, because its replicas are among the fields that are stored as JSON,
                // which a patch can change.
                let patch = DraftPatch {
                    form: PatchForm::Merge,
                    is_status: false,
                    body: [("spec".to_owned(), json!({ "replicas": replicas }))]
                        .into_iter()
                        .collect(),
                };
                (
                    target,
                    Verb::Patch(Box::new(self.resolve_patch(&action_path, target.kind, patch)?)),
                )
            }
            DraftVerb::Extended(key, target, action) => {
                let target = self.resolve_target(&format!("{path_prefix}{key}"), target)?;
                return Ok(action.to_action(target, self.names));
            }
            DraftVerb::Finalize(target, finalizers) => {
                let finalize = Finalize {
                    resource_version: 0,
                    spec_finalizers: finalizers.into(),
                };
                (
                    self.resolve_target(&format!("{path_prefix}finalize"), target)?,
                    Verb::Finalize(Box::new(finalize)),
                )
            }
            DraftVerb::Fault(fault) => return self.resolve_fault(&format!("{path_prefix}fault"), fault),
        };
        Ok(Action::Client(Box::new(Request { target, verb })))
    }

    fn resolve_create(
        &mut self,
        action_path: &str,
        draft: Draft,
        defined_kind: Option<KindId>,
        is_update: bool,
    ) -> Result<(Target, Create), LoadError> {
        let kind = self.resolve_kind(action_path, draft.api_version, draft.kind)?;
        let api_version = match draft.api_version {
            Name::EMPTY => self.kinds.get(kind).preferred_api_version(),
            api_version => api_version,
        };
        let mut template_labels = List::EMPTY;
        let mut draft = draft;
        if let DraftFacts::TemplateLabels(labels) = &mut draft.facts {
            template_labels = std::mem::take(labels).into();
        }
        // Real admission replaces an empty `tolerations` list with the default tolerations. Do so here, because the
        // simulated API server cannot distinguish an empty list from an omitted spec, which keeps the stored
        // tolerations.
        if is_update
            && self.known_nodes.is_some()
            && let Some(full_json) = &mut draft.full_json
            && full_json["spec"]["tolerations"]
                .as_array()
                .is_some_and(Vec::is_empty)
        {
            full_json["spec"]["tolerations"] = crate::snapshot::nodes::default_tolerations(300);
        }
        self.note_unavailable_api(action_path, &draft);
        let interned_json = intern_draft_fields(&draft, kind, self.names, self.kinds);
        let mut object = draft_to_object(draft, kind, defined_kind, self.epoch, self.names, self.kinds);
        let fields_json = self.names.text(interned_json.unwrap_or_default()).to_owned();
        self.note_unapplied_body(action_path, &object.facts, &fields_json, is_update);
        // An update clears the stored JSON fields if its body has none of the fields that controllers read.
        if self.runs_reconcilers
            && let Some(interned_json) = interned_json.or_else(|| is_update.then(|| self.names.intern("{}")))
        {
            kubeloupe_core::controllers::attach_fields(self.names, &mut object, interned_json);
        }
        if self.known_nodes.is_none() {
            drop_node_facts(&mut object, self.runs_reconcilers);
        }
        let namespaced = self.kinds.get(kind).is_namespaced();
        if namespaced && object.meta.namespace == Name::EMPTY {
            // Use the `default` namespace, as kubectl does.
            object.meta.namespace = self.names.intern("default");
        }
        let target = Target {
            kind,
            api_version,
            // The request path of a cluster-scoped kind has no namespace, even if the object has one.
            namespace: if namespaced {
                object.meta.namespace
            } else {
                Name::EMPTY
            },
            name: Name::EMPTY,
        };
        let create = Create {
            template_labels,
            ..Create::new(object)
        };
        Ok((target, create))
    }

    fn resolve_target(&mut self, action_path: &str, draft: DraftTarget) -> Result<Target, LoadError> {
        let DraftTarget {
            api_version,
            kind,
            namespace,
            name,
        } = draft;
        let kind_id = self.resolve_kind(action_path, api_version, kind)?;
        let kind_info = self.kinds.get(kind_id);
        let kind_name = || self.names.text(kind).to_owned();
        if kind_info.is_namespaced() && namespace == Name::EMPTY {
            return Err(self.error_at(action_path, Problem::NamespaceMissing { kind: kind_name() }));
        }
        if !kind_info.is_namespaced() && namespace != Name::EMPTY {
            return Err(self.error_at(action_path, Problem::NamespaceNotAllowed { kind: kind_name() }));
        }
        let api_version = if api_version == Name::EMPTY {
            kind_info.preferred_api_version()
        } else {
            api_version
        };
        Ok(Target {
            kind: kind_id,
            api_version,
            namespace,
            name,
        })
    }

    fn resolve_patch(
        &mut self,
        action_path: &str,
        kind: KindId,
        draft: DraftPatch,
    ) -> Result<Patch, LoadError> {
        let DraftPatch {
            form,
            is_status,
            body,
        } = draft;
        let body = Value::Object(body);
        let mut patch = read_patch(self.names, form, is_status, &body).map_err(|error| {
            let field_suffix = error.field.strip_prefix("body").unwrap_or(&error.field);
            self.error_at(
                &format!("{action_path}{field_suffix}"),
                Problem::Patch(error.to_string()),
            )
        })?;
        let ignored_note = Note::patched_spec_ignored();
        for (key, value) in body["spec"].as_object().into_iter().flatten() {
            match (self.names.text(self.kinds.get(kind).kind), key.as_str()) {
                ("Node", "taints") if patch.taints.is_some() => {}
                ("Node", "unschedulable") if patch.unschedulable.is_some() => {}
                ("PersistentVolume", "persistentVolumeReclaimPolicy")
                    if self.runs_reconcilers && !is_status =>
                {
                    if !matches!(value.as_str(), Some("Delete" | "Recycle" | "Retain")) {
                        let detail = "supported values: \"Delete\", \"Recycle\", \"Retain\"".to_owned();
                        return Err(
                            self.error_at(&format!("{action_path}.spec.{key}"), Problem::Patch(detail))
                        );
                    }
                    self.attach_spec_field(&mut patch, key, value);
                }
                ("PodDisruptionBudget", "minAvailable" | "maxUnavailable") if !is_status => {
                    if !crate::scenario::is_budget_amount(value) {
                        let detail = "must be null, an integer from 0, or a percentage up to 100%".to_owned();
                        return Err(
                            self.error_at(&format!("{action_path}.spec.{key}"), Problem::Patch(detail))
                        );
                    }
                    self.attach_spec_field(&mut patch, key, value);
                }
                ("Deployment", "template")
                    if self.runs_workloads && !is_status && is_template_patch_applied(form, value) =>
                {
                    self.attach_spec_field(&mut patch, key, value)
                }
                ("StatefulSet", "replicas") if self.runs_reconcilers && !is_status => {
                    if value
                        .as_u64()
                        .is_none_or(|replicas| i32::try_from(replicas).is_err())
                    {
                        let detail = format!("must be an integer from 0 to {}", i32::MAX);
                        return Err(
                            self.error_at(&format!("{action_path}.spec.{key}"), Problem::Patch(detail))
                        );
                    }
                    self.attach_spec_field(&mut patch, key, value);
                }
                ("StatefulSet", "replicas") if !is_status => {
                    self.note_unapplied(action_path, "spec.replicas")
                }
                _ if self.notes.contains(&ignored_note) => {}
                _ => self.notes.push(ignored_note.clone()),
            }
        }
        if body.get("data").is_some() && self.names.text(self.kinds.get(kind).kind) == "ControllerRevision" {
            self.note_unapplied(action_path, "data");
        }
        self.note_unapplied_metadata(action_path, &body["metadata"]);
        let is_applied = body["status"].is_null()
            || is_status && self.attach_status_fields(&mut patch, kind, &body["status"]);
        if !is_applied {
            self.note_unapplied(action_path, "status");
        }
        Ok(patch)
    }

    /// Adds the fields of `status` to `patch`, which targets the status subresource. Returns `false` if they should be
    /// reported as not applied.
    fn attach_status_fields(&mut self, patch: &mut Patch, kind: KindId, status: &Value) -> bool {
        let kind = self.kinds.get(kind);
        let (group, kind) = (self.names.text(kind.group), self.names.text(kind.kind));
        if (group, kind) == kinds::POD {
            let mut keys = status.as_object().into_iter().flatten();
            return keys.all(|(key, _)| key == "phase");
        }
        // A patch changes only the stored JSON fields. These kinds keep some or all of their status in the typed fields of
        // `Facts` instead, which the patch cannot change.
        let has_typed_status = matches!(group, "apps" | "apiregistration.k8s.io" | "apiextensions.k8s.io")
            || matches!((group, kind), ("", "Node" | "Namespace"));
        let merges_conditions = patch.form == PatchForm::Strategic && !status["conditions"].is_null();
        if has_typed_status || merges_conditions || !self.runs_reconcilers {
            return false;
        }
        let fields_json = allowed_fields_json(group, kind, &json!({ "status": status }));
        if is_non_empty_object(&serde_json::from_str::<Value>(&fields_json).unwrap_or_default()["status"]) {
            let interned_json = self.names.intern(&fields_json);
            attach_patch_fields(self.names, patch, interned_json);
            // Make the patch cause a write even if no typed field changes.
            patch.touches = true;
        }
        true
    }

    /// Makes `patch` set `spec.<key>` among the object's fields that are stored as JSON.
    fn attach_spec_field(&mut self, patch: &mut Patch, key: &str, value: &Value) {
        let interned_json = self.names.intern(&json!({ "spec": { key: value } }).to_string());
        attach_patch_fields(self.names, patch, interned_json);
    }
}
