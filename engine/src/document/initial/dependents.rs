//! Treats a manifest as desired state: lets the controllers create the dependents of its workloads.

use super::InitialState;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{read_initial_object, read_scenario};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::object_json;
use kubeloupe_formats::{Source, manifest};
use serde_json::json;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The workloads, each with its group. Their controllers have their names in lower case.
const WORKLOADS: [(&str, &str); 6] = [
    ("apps", "Deployment"),
    ("apps", "ReplicaSet"),
    ("apps", "StatefulSet"),
    ("apps", "DaemonSet"),
    ("batch", "Job"),
    ("", "ReplicationController"),
];

/// Workloads with more replicas than this in total are left as they are.
const MAX_PODS: u64 = 1_000;

/// Why the controllers were not run on a manifest.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NoDependents {
    /// The API server would refuse this workload, with this cause.
    Invalid(String, String),
    TooManyPods,
}

impl NoDependents {
    pub fn message(&self, lang: Lang) -> String {
        match self {
            Self::Invalid(object, cause) => tr!(lang, dependents_invalid, object = object, cause = cause),
            Self::TooManyPods => tr!(lang, dependents_too_many, limit = MAX_PODS),
        }
    }
}

impl InitialState {
    /// Whether it has workloads, but nothing that a workload's controller creates.
    pub fn lacks_dependents(&self) -> bool {
        let is_dependent = |object: &Arc<Object>| {
            let kinds = [WORKLOADS[1], ("", "Pod"), ("apps", "ControllerRevision")];
            !object.meta.owner_references.is_empty()
                && kinds.iter().any(|&kind| self.cluster.is_kind(object.kind, kind))
        };
        self.workloads().next().is_some() && !self.objects.iter().any(is_dependent)
    }

    fn workloads(&self) -> impl Iterator<Item = &Arc<Object>> {
        let objects = self.objects.iter();
        objects.filter(|object| {
            WORKLOADS
                .iter()
                .any(|&kind| self.cluster.is_kind(object.kind, kind))
        })
    }

    /// The state after the controllers have created what `files` ask for, or `None` if that is nothing.
    pub fn with_dependents(&self, files: &[(String, Vec<u8>)]) -> Result<Option<Self>, NoDependents> {
        let (mut pod_count, mut files) = (0, files.to_vec());
        let mut namespaces = BTreeSet::new();
        for workload in self.workloads() {
            let json = object_json(&self.cluster, self.epoch, &[], workload);
            manifest::check_new_spec(&json)
                .map_err(|cause| NoDependents::Invalid(self.display_name(&workload.key()), cause))?;
            let spec = &json["spec"];
            pod_count += spec["replicas"]
                .as_u64()
                .or(spec["parallelism"].as_u64())
                .unwrap_or(1);
            namespaces.insert(self.cluster.names.text(workload.meta.namespace));
        }
        if pod_count > MAX_PODS {
            return Err(NoDependents::TooManyPods);
        }
        // If the files have any Namespace, the others are not assumed to exist.
        let listed = Vec::from_iter(
            self.objects
                .iter()
                .filter(|object| Some(object.kind) == self.namespace_kind()),
        );
        namespaces.retain(|name| {
            !listed.is_empty()
                && listed
                    .iter()
                    .all(|other| self.cluster.names.text(other.meta.name) != *name)
        });
        for name in namespaces {
            let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
            files.push((format!("Namespace {name}"), namespace.to_string().into()));
        }
        Ok(self.settle(&files))
    }

    /// The files are those that this state was read from. They are read again with their pod templates, because a
    /// ReplicaSet's name depends on every field. The new objects are filtered like those of a dump.
    fn settle(&self, files: &[(String, Vec<u8>)]) -> Option<Self> {
        let controllers = WORKLOADS.map(|(_, kind)| kind.to_lowercase());
        let text = json!({
            "kubeloupe": "v1",
            "kubernetes": format!("1.{}", self.cluster.minor),
            "controllers": Vec::from_iter(controllers.iter().map(String::as_str).chain(["kubelet"])),
            "settle": true,
            "files": Vec::from_iter(files.iter().map(|(name, _)| name)),
        });
        let text = text.to_string();
        let source = Source {
            name: &self.title,
            bytes: text.as_bytes(),
        };
        let mut load = |name: &str| {
            Ok(files
                .iter()
                .find(|file| file.0 == name)
                .map_or(Vec::new(), |file| file.1.clone()))
        };
        let scenario = read_scenario(source, &mut load, Limits::default()).ok()?;
        let (world, mut state) = (scenario.world(scenario.seed), self.clone());
        for object in &scenario.objects {
            let is_workload = WORKLOADS
                .iter()
                .any(|&kind| world.cluster().is_kind(object.kind, kind));
            let uid = self
                .cluster
                .names
                .find(world.cluster().names.text(object.meta.uid));
            let index = self.objects.iter().position(|known| Some(known.meta.uid) == uid);
            // Of the file's own objects, only workloads and the Pods that they adopted have changed.
            let is_owned_pod =
                matches!(object.facts, Facts::Pod(_)) && !object.meta.owner_references.is_empty();
            if is_workload || is_owned_pod || index.is_none() {
                let json = manifest::current(&world, scenario.epoch, object);
                let read = read_initial_object(&mut state.cluster, &state.config, state.epoch, &json).ok()?;
                match index {
                    Some(index) => state.objects[index] = read.into(),
                    None => state.objects.push(read.into()),
                }
            }
        }
        (state.objects.len() > self.objects.len()).then_some(state)
    }
}
