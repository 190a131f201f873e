//! Examines one object of the input.

use super::namespaces::{name_of, text};
use crate::dump::{Accumulator, read_listed_file};
use crate::error::imported::{Defect, FileLine, ImportNote, MAX_REPLICAS, object_name};
use crate::error::{Expected, Found, Problem};
use crate::input::{Context, Source};
use crate::limits::Limits;
use crate::manifest::review::{FaultKind, field_faults, has_removed_version};
use crate::manifest::{check_new_spec, kinds};
use crate::scenario::value::{locate, read_tree};
use crate::survival::is_workload_kind;
use kubeloupe_core::apiserver::internal::NameForm;
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde_json::{Value, json};

/// The fields of `metadata` that show that an object comes from an API server.
const STORED_FIELDS: [&str; 3] = ["resourceVersion", "creationTimestamp", "deletionTimestamp"];

pub(super) struct Entry {
    /// It has no values of Secrets.
    pub(super) manifest: Value,
    pub(super) place: FileLine,
    /// The template that Helm names above the document, or an empty string.
    pub(super) template: String,
    pub(super) fault: Option<Fault>,
}

/// The first field for which an API server would refuse an object.
pub(super) struct Fault {
    pub(super) field: String,
    pub(super) line: u64,
    /// `None` if the object is simulated anyway.
    pub(super) defect: Option<Defect>,
    /// Whether a scenario can list the object despite its defect.
    pub(super) is_listable: bool,
}

pub(super) fn is_exported(manifest: &Value) -> bool {
    let is_set = |value: &Value| !value.is_null() && value != "" && value != "0";
    STORED_FIELDS
        .iter()
        .any(|field| is_set(&manifest["metadata"][field]))
        || manifest["kind"] == "ComponentStatus"
}

fn has_invalid_name(manifest: &Value) -> bool {
    let name = name_of(manifest);
    let form = kinds::built_in_kind(manifest).map_or(NameForm::Subdomain, |kind| kind.name_form);
    !(name.is_empty() || form.has_valid_length(name) && form.has_valid_syntax(name))
}

/// The API version that a workload must have, if it has another one of the same group.
fn corrected_version(manifest: &Value) -> Option<&'static str> {
    let served = kinds::built_in_kind(manifest).filter(|_| has_pods(manifest))?;
    Some(served.api_version.as_str()).filter(|version| manifest["apiVersion"] != *version)
}

/// Whether it is a Pod, or of a built-in kind that keeps Pods running.
fn has_pods(manifest: &Value) -> bool {
    is_workload_kind(text(&manifest["kind"])) && kinds::built_in_kind(manifest).is_some()
}

/// Whether an exported object shows a cluster at work. Nobody applies such an object.
pub(super) fn is_running_state(manifest: &Value) -> bool {
    let metadata = &manifest["metadata"];
    manifest["kind"] == "Node"
        || !metadata["deletionTimestamp"].is_null()
        || ["Pod", "ReplicaSet"].iter().any(|kind| manifest["kind"] == *kind)
            && !metadata["ownerReferences"][0].is_null()
}

/// The pod template of a built-in workload, or a Pod itself.
pub(super) fn pod_template(manifest: &Value) -> Option<&Value> {
    let template = match manifest["kind"].as_str()? {
        "Pod" => manifest,
        "CronJob" => &manifest["spec"]["jobTemplate"]["spec"]["template"],
        _ => &manifest["spec"]["template"],
    };
    (template["spec"].is_object() && kinds::built_in_kind(manifest).is_some()).then_some(template)
}

pub(super) fn remove(manifest: &mut Value, parent: &str, fields: &[&str]) {
    if let Some(Value::Object(parent)) = manifest.pointer_mut(parent) {
        parent.retain(|key, _| !fields.contains(&key.as_str()));
    }
}

/// Drops the large fields that the simulation never reads.
pub(super) fn drop_unread_fields(manifest: &mut Value) {
    if manifest["kind"] == "CustomResourceDefinition" {
        remove(manifest, "/spec", &["validation"]);
        if let Some(Value::Array(versions)) = manifest.pointer_mut("/spec/versions") {
            versions
                .iter_mut()
                .for_each(|version| remove(version, "", &["schema"]));
        }
    }
}

/// Turns an exported object into the manifest that creates it.
pub(super) fn drop_server_fields(manifest: &mut Value) {
    remove(manifest, "", &["status"]);
    remove(manifest, "/metadata", &STORED_FIELDS);
    remove(
        manifest,
        "/metadata",
        &["generation", "managedFields", "selfLink"],
    );
    remove(manifest, "/spec/claimRef", &["uid", "resourceVersion"]);
}

/// What the scheduler reads of a dump's Node. `None` if the Node is not ready.
pub(super) fn ready_node(node: &Value) -> Option<Value> {
    let (metadata, spec, status) = (&node["metadata"], &node["spec"], &node["status"]);
    let mut conditions = status["conditions"].as_array().into_iter().flatten();
    let is_ready = conditions.all(|condition| condition["type"] != "Ready" || condition["status"] == "True");
    let mut node = json!({
        "apiVersion": "v1", "kind": "Node",
        "metadata": { "name": metadata["name"], "labels": metadata["labels"] },
        "spec": { "taints": spec["taints"], "unschedulable": spec["unschedulable"] },
        "status": { "allocatable": status["allocatable"], "capacity": status["capacity"] },
    });
    for section in ["metadata", "spec", "status"] {
        node[section].as_object_mut()?.retain(|_, value| !value.is_null());
    }
    is_ready.then_some(node)
}

impl Entry {
    pub(super) fn name_and_place(&self) -> (String, String) {
        let place = if self.template.is_empty() {
            format!("{}:{}", self.place.file, self.place.line)
        } else {
            self.template.clone()
        };
        (object_name(&self.manifest), place)
    }

    /// Finds the line of the faulty field, if the file consists of this object alone.
    pub(super) fn locate_fault(&mut self, bytes: &[u8]) {
        let source = Source { name: "", bytes };
        if let Some(fault) = &mut self.fault
            && read_tree(source, Limits::default()).is_ok_and(|root| root["kind"] == self.manifest["kind"])
        {
            fault.line = fault.line.max(locate(source, &fault.field).line);
        }
    }

    /// The note for a workload without containers, which only a drawing may leave out.
    pub(super) fn missing_containers_note(&self) -> Option<ImportNote> {
        let manifest = &self.manifest;
        let field = match pod_template(manifest) {
            _ if !has_pods(manifest) => return None,
            Some(template) if !template["spec"]["containers"][0].is_null() => return None,
            _ if manifest["kind"] == "Pod" => "spec.containers",
            _ => "spec.template.spec.containers",
        };
        Some(ImportNote::Invalid {
            object: object_name(manifest),
            place: self.place.clone(),
            field: field.into(),
            cause: Defect::Missing,
        })
    }

    /// The note for an object that is simulated despite its fault.
    pub(super) fn fault_note(&self) -> Option<ImportNote> {
        let (fault, manifest) = (self.fault.as_ref()?, &self.manifest);
        let kind = text(&manifest["kind"]);
        let place = FileLine {
            line: fault.line,
            ..self.place.clone()
        };
        // The cluster keeps neither the values of a Secret nor the version of a known group, so it cannot see these.
        let cause = match corrected_version(manifest) {
            Some(version) => Some(Defect::UnknownKind(Some(format!("{version} {kind}")))),
            None => fault.defect.clone().filter(|_| kind == "Secret"),
        };
        Some(match cause {
            Some(cause) => ImportNote::Invalid {
                object: object_name(manifest),
                place,
                field: fault.field.clone(),
                cause,
            },
            None => ImportNote::FaultPlace {
                object: format!("{kind} {}", name_of(manifest)),
                place,
            },
        })
    }
}

impl Fault {
    /// The result holds nothing of the object but the path of a field.
    pub(super) fn find(manifest: &Value, context: &mut Context<'_>) -> Option<Self> {
        let fault = |field: &str, defect, is_listable| {
            // Without a space after its colon, a value becomes a part of its key.
            let field = field.split([':', '=', ' ']).next().unwrap_or_default().to_owned();
            Some(Fault {
                field,
                line: 0,
                defect,
                is_listable,
            })
        };
        let is_empty = |value: &Value| value.is_null() || value == "";
        if !manifest["kind"].is_string() {
            return fault("kind", Some(Defect::Missing), false);
        } else if is_empty(&manifest["apiVersion"]) {
            return fault(
                "apiVersion",
                Some(Defect::Missing),
                !kinds::may_be_secret(manifest),
            );
        } else if kinds::is_unknown(manifest) {
            let meant = kinds::suggestion(manifest);
            let is_listable = meant.is_none() && !kinds::may_be_secret(manifest);
            return fault("kind", Some(Defect::UnknownKind(meant)), is_listable);
        } else if is_empty(&manifest["metadata"]["name"]) && is_empty(&manifest["metadata"]["generateName"]) {
            return fault("metadata.name", Some(Defect::Missing), false);
        } else if pod_template(manifest).is_some()
            && manifest["spec"]["replicas"].as_u64() > Some(MAX_REPLICAS)
        {
            return fault("spec.replicas", Some(Defect::TooManyReplicas), true);
        }
        let text = manifest.to_string();
        let error = read_listed_file(
            Source {
                name: "",
                bytes: text.as_bytes(),
            },
            context,
            &mut Accumulator::default(),
        )
        .err();
        match (field_faults(manifest, DEFAULT_MINOR).first(), error) {
            (Some(first), error) if first.kind == FaultKind::WrongType => {
                fault(&first.path, Some(first.defect.clone()), error.is_none())
            }
            (_, Some(error)) => match &error.problem {
                // The message starts with the path.
                Problem::Patch(message) => fault(message, Some(Defect::Invalid), false),
                Problem::WrongType {
                    expected: Expected::Text,
                    found: Found::Number | Found::Bool,
                } => fault(&error.field, Some(Defect::NotText), false),
                _ if error.field.is_empty() => fault("metadata", Some(Defect::Invalid), false),
                _ => fault(&error.field, Some(Defect::Invalid), false),
            },
            _ if has_removed_version(manifest) || corrected_version(manifest).is_some() => {
                fault("apiVersion", None, true)
            }
            (Some(first), None) => fault(&first.path, None, true),
            _ if has_invalid_name(manifest) => fault("metadata.name", None, true),
            _ if pod_template(manifest).is_none() || manifest["kind"] == "Pod" => None,
            _ => fault(&check_new_spec(manifest).err()?, None, true),
        }
    }
}
