//! Adds workloads to an applied cluster, and changes them where they are written.

use super::fields::{meta, remove_fields};
use super::{EditableStart, yaml};
use kubeloupe_engine::document::Operation;
use kubeloupe_formats::Source;
use kubeloupe_formats::error::WarningKind;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_trees;
use kubeloupe_formats::scenario::{Scenario, read_scenario};
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::wire::object_json;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::{Value, json};

const SCALABLE_KINDS: [&str; 4] = ["Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"];
/// The metadata that the editor omits, and that an edit keeps.
const SERVER_FIELDS: [&str; 4] = ["uid", "resourceVersion", "creationTimestamp", "generation"];

/// A workload as the user can edit it.
pub struct WrittenWorkload {
    pub yaml: String,
    /// `None` if its kind has none.
    pub replicas: Option<u32>,
    pub manifest: Value,
    /// The `spec` of the PodDisruptionBudget that selects its Pods.
    pub budget: Option<Value>,
}

impl EditableStart {
    /// Adds a Deployment, or a StatefulSet with a volume for each Pod. Either has three replicas.
    pub fn add_workload(&mut self, kind: &str) {
        let stem = if kind == "StatefulSet" { "db" } else { "web" };
        let created = self
            .actions
            .iter()
            .flat_map(|action| action.requests())
            .map(|request| &request["create"]);
        let taken = Vec::from_iter(
            self.objects()
                .iter()
                .chain(created)
                .map(|object| meta(object, "name")),
        );
        let mut names = [stem.to_owned()]
            .into_iter()
            .chain((2..).map(|number| format!("{stem}{number}")));
        let name = names
            .find(|name| !taken.contains(&name.as_str()))
            .unwrap_or_default();
        let mut namespaces = self.objects().iter().map(|object| meta(object, "namespace"));
        let namespace = namespaces.find(|name| !name.is_empty()).unwrap_or("default");
        let (labels, containers) = (
            json!({ "app": name }),
            json!([{ "name": name, "image": format!("{name}:1") }]),
        );
        let mut spec = json!({
            "replicas": 3,
            "selector": { "matchLabels": labels },
            "template": { "metadata": { "labels": labels }, "spec": { "containers": containers } },
        });
        if kind == "StatefulSet" {
            spec["serviceName"] = name.as_str().into();
            spec["volumeClaimTemplates"] = json!([{
                "metadata": { "name": "data" },
                "spec": { "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "1Gi" } } },
            }]);
        }
        let metadata = json!({ "name": name, "namespace": namespace });
        self.objects_mut()
            .push(json!({ "apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": spec }));
        self.settle();
    }

    /// `None` unless the cluster lists the workload or an action creates it.
    pub fn workload(&mut self, workload: &ObjectRef, started: &Scenario) -> Option<WrittenWorkload> {
        let mut manifest = self.manifest_mut(workload)?.clone();
        complete_drawn(&mut manifest, workload, started);
        remove_fields(&mut manifest, "", &["status"]);
        remove_fields(&mut manifest, "/metadata", &SERVER_FIELDS);
        let replicas = manifest["spec"]["replicas"].as_u64().unwrap_or(1).try_into().ok();
        Some(WrittenWorkload {
            yaml: yaml::manifest_yaml(&manifest),
            replicas: replicas.filter(|_| SCALABLE_KINDS.contains(&&*workload.kind)),
            budget: self.budget_mut(&manifest).map(|budget| budget["spec"].clone()),
            manifest,
        })
    }

    pub fn set_replicas(&mut self, workload: &ObjectRef, replicas: u32, started: &Scenario) {
        if let Some(manifest) = self.manifest_mut(workload) {
            complete_drawn(manifest, workload, started);
            manifest["spec"]["replicas"] = replicas.into();
        }
        self.settle();
    }

    /// Replaces a workload's manifest in a cluster of version 1.`minor`. The error is a message for the user.
    pub fn set_manifest(
        &mut self,
        workload: &ObjectRef,
        text: &str,
        minor: u32,
        lang: Lang,
    ) -> Result<(), String> {
        let mut manifest = read_manifest(workload, text, minor, lang)?;
        let written = self
            .manifest_mut(workload)
            .ok_or_else(|| tr!(lang, nodes_workload_gone, workload = workload.to_string()))?;
        for field in SERVER_FIELDS {
            written["metadata"]
                .get(field)
                .inspect(|&value| manifest["metadata"][field] = value.clone());
        }
        let before = std::mem::replace(written, manifest);
        self.remove_dependents(&before);
        self.settle();
        Ok(())
    }

    fn manifest_mut(&mut self, workload: &ObjectRef) -> Option<&mut Value> {
        self.last_manifest_mut(|manifest| is_manifest_of(manifest, workload))
    }

    pub(super) fn last_manifest_mut(&mut self, is_wanted: impl Fn(&Value) -> bool) -> Option<&mut Value> {
        let requests = self
            .actions
            .iter_mut()
            .flat_map(|action| match &mut action.operation {
                Operation::Requests(requests) => &mut requests[..],
                _ => &mut [],
            });
        let created = requests.filter_map(|request| request.get_mut("create"));
        let listed = self.file["objects"].as_array_mut()?.iter_mut();
        // An object that was created again is the one that the run ends with.
        listed.chain(created).rfind(|manifest| is_wanted(manifest))
    }

    /// Removes the listed ReplicaSets and Pods of a workload, so that its controller creates them from the new template.
    fn remove_dependents(&mut self, workload: &Value) {
        let mut owners = vec![workload["metadata"]["uid"].clone()];
        for kind in ["ReplicaSet", "Pod"] {
            self.objects_mut().retain(|object| {
                let mut references = object["metadata"]["ownerReferences"]
                    .as_array()
                    .into_iter()
                    .flatten();
                if object["kind"] != kind
                    || !references.any(|owner| owner["uid"].is_string() && owners.contains(&owner["uid"]))
                {
                    return true;
                }
                owners.push(object["metadata"]["uid"].clone());
                false
            });
        }
    }
}

/// Gives a drawn workload the spec with which it runs in `started`.
fn complete_drawn(manifest: &mut Value, workload: &ObjectRef, started: &Scenario) {
    let spec = &manifest["spec"];
    let is_drawn = spec["containers"].is_null() && spec["template"]["spec"]["containers"].is_null();
    let mut objects = started.objects.iter();
    if is_drawn
        && let Some(object) =
            objects.find(|object| ObjectRef::of_key(&started.cluster, &object.key()) == *workload)
    {
        manifest["spec"] = object_json(&started.cluster, started.epoch, &[], object)["spec"].take();
        remove_fields(manifest, "/spec", &["nodeName"]);
    }
}

fn is_manifest_of(manifest: &Value, workload: &ObjectRef) -> bool {
    manifest["kind"] == *workload.kind
        && meta(manifest, "name") == workload.name
        && manifest["metadata"]["namespace"].as_str().unwrap_or("default") == workload.namespace
}

/// Parses the editor's text, and checks that an API server accepts it.
fn read_manifest(workload: &ObjectRef, text: &str, minor: u32, lang: Lang) -> Result<Value, String> {
    let name = workload.to_string();
    let source = Source {
        name: &name,
        bytes: text.as_bytes(),
    };
    let mut trees = read_trees(source, Limits::default()).map_err(|error| describe_error(&error, lang))?;
    trees.retain(|tree| !tree.is_null());
    let manifest = trees
        .pop()
        .filter(|manifest| trees.is_empty() && is_manifest_of(manifest, workload));
    let mut manifest = manifest.ok_or_else(|| tr!(lang, nodes_manifest_identity, workload = name))?;
    manifest["metadata"]["namespace"] = workload.namespace.as_str().into();
    let alone = json!({ "kubeloupe": "v2", "kubernetes": format!("1.{minor}"), "settle": false, "objects": [manifest] }).to_string();
    let scenario = read_scenario(
        Source {
            name: "",
            bytes: alone.as_bytes(),
        },
        &mut |_: &str| Err(String::new()),
        Limits::default(),
    )
    .map_err(|mut error| {
        // The place is in a text that the user has never seen.
        (error.place, error.field) = (
            Box::default(),
            error
                .field
                .trim_start_matches("objects[0]")
                .trim_start_matches('.')
                .to_owned(),
        );
        describe_error(&error, lang)
    })?;
    for note in &scenario.notes {
        if let Some(
            WarningKind::ObjectRefused { object, cause } | WarningKind::InvalidFields { object, cause },
        ) = note.warning()
        {
            return Err(tr!(
                lang,
                nodes_manifest_refused,
                cause = format!("{object}: {cause}")
            ));
        }
    }
    Ok(manifest)
}
