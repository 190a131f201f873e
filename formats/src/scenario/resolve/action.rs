//! Resolves actions to API requests.

use super::{Resolver, drop_node_facts};
use crate::dump::{Draft, DraftFacts, draft_to_object, intern_draft_fields, register_crd_kind};
use crate::error::{LoadError, Problem};
use crate::manifest;
use crate::scenario::action::{DraftAction, DraftPatch, DraftTarget, DraftVerb};
use kubeloupe_core::apiserver::{Create, Finalize, PatchForm, Request, Target, Update, Verb};
use kubeloupe_core::object::{KindId, List, Name};
use kubeloupe_core::sim::{Action, Command};
use serde_json::{Value, json};

impl Resolver<'_> {
    /// Registers the kind of a CustomResourceDefinition that `action` creates. The kind is not served until the action
    /// runs.
    pub(super) fn define_future_kind(&mut self, action: &DraftAction) -> Option<KindId> {
        let DraftVerb::Create(draft, _) = &action.verb else {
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
        let (target, verb, body) = match verb {
            DraftVerb::Create(draft, manifest) => {
                let (target, mut create) =
                    self.resolve_create(&format!("{path_prefix}create"), *draft, defined_kind, false)?;
                if let (Value::Null, Value::String(prefix)) = (
                    &manifest["metadata"]["name"],
                    &manifest["metadata"]["generateName"],
                ) {
                    (create.object.meta.name, create.generate_name) =
                        (Name::EMPTY, self.names.intern(prefix));
                }
                (target, Verb::Create(Box::new(create)), manifest)
            }
            DraftVerb::Update(draft, manifest) => {
                let (target, create) =
                    self.resolve_create(&format!("{path_prefix}update"), *draft, None, true)?;
                let target = Target {
                    name: create.object.meta.name,
                    ..target
                };
                let update = Update {
                    object: create.object,
                    fields_json: create.fields_json,
                    json: None,
                };
                (target, Verb::Update(Box::new(update)), manifest)
            }
            DraftVerb::Delete(target, options) => {
                let target = self.resolve_target(&format!("{path_prefix}delete"), target)?;
                (target, Verb::Delete(options), Value::Null)
            }
            DraftVerb::Patch(target, patch) => {
                self.resolve_patch(&format!("{path_prefix}patch"), target, patch)?
            }
            // `Command::Scale` changes facts, but a StatefulSet's controller reads its replicas from JSON.
            DraftVerb::Scale(target, replicas) if self.names.text(target.kind) == "StatefulSet" => {
                let patch = DraftPatch {
                    body: json!({ "spec": { "replicas": replicas } }),
                    ..DraftPatch::default()
                };
                self.resolve_patch(&format!("{path_prefix}scale"), target, patch)?
            }
            DraftVerb::Scale(target, replicas) => {
                return self.resolve_verb(
                    path_prefix,
                    DraftVerb::Command(target, Command::Scale(replicas)),
                    None,
                );
            }
            DraftVerb::Command(target, command) => {
                let target = self.resolve_target(&format!("{path_prefix}{}", command.name()), target)?;
                return Ok(Action::Command { target, command });
            }
            DraftVerb::Finalize(target, finalizers) => {
                let finalize = Finalize {
                    resource_version: 0,
                    spec_finalizers: finalizers.into(),
                };
                (
                    self.resolve_target(&format!("{path_prefix}finalize"), target)?,
                    Verb::Finalize(Box::new(finalize)),
                    Value::Null,
                )
            }
            DraftVerb::Fault(fault) => return self.resolve_fault(&format!("{path_prefix}fault"), fault),
        };
        let mut request = Request { target, verb };
        if !body.is_null()
            && let Some(json) = request.verb.json_mut()
        {
            let kind = self.kinds.get(target.kind);
            let is_secret = kind.group == Name::EMPTY && self.names.text(kind.kind) == "Secret";
            *json = Some(manifest::json_body(self.epoch, body, is_secret));
        }
        Ok(Action::Client(Box::new(request)))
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
        let interned_json = intern_draft_fields(&draft, kind, self.names, self.kinds);
        let mut object = draft_to_object(
            draft,
            kind,
            defined_kind,
            self.epoch,
            self.names,
            self.kinds,
            self.contents,
        );
        // An update clears the stored JSON fields if its body has none of the fields that controllers read.
        let fields_json = interned_json.or_else(|| is_update.then(|| self.names.intern("{}")));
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
            fields_json,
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
        if !kind_info.is_namespaced() && namespace != Name::EMPTY {
            return Err(self.error_at(action_path, Problem::NamespaceNotAllowed { kind: kind_name() }));
        }
        let api_version = if api_version == Name::EMPTY {
            kind_info.preferred_api_version()
        } else {
            api_version
        };
        // As for kubectl, an object is in `default` unless it has another namespace.
        let namespace = match namespace {
            Name::EMPTY if kind_info.is_namespaced() => self.names.intern("default"),
            namespace => namespace,
        };
        Ok(Target {
            kind: kind_id,
            api_version,
            namespace,
            name,
        })
    }

    /// Also returns the body to attach, or `null` if the verb holds the whole patch.
    fn resolve_patch(
        &mut self,
        action_path: &str,
        target: DraftTarget,
        DraftPatch {
            form,
            is_status,
            body,
        }: DraftPatch,
    ) -> Result<(Target, Verb, Value), LoadError> {
        let target = self.resolve_target(action_path, target)?;
        let is_pod = self.kinds.get(target.kind).graceful;
        let patch = manifest::typed_patch(self.names, &body, is_status, is_pod);
        let mut patch = patch.map_err(|error| {
            let field_suffix = error.field.strip_prefix("body").unwrap_or(&error.field);
            self.error_at(
                &format!("{action_path}{field_suffix}"),
                Problem::Patch(error.to_string()),
            )
        })?;
        patch.form = form;
        let is_typed = form == PatchForm::Merge && manifest::is_typed_patch(&body);
        Ok((
            target,
            Verb::Patch(Box::new(patch)),
            if is_typed { Value::Null } else { body },
        ))
    }
}
