//! Treats a manifest as desired state: lets the controllers create the dependents of its workloads.

use super::InitialState;
use kubeloupe_core::object::Object;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{read_initial_object, read_scenario};
use kubeloupe_formats::wire::object_json;
use kubeloupe_formats::{Source, manifest};
use serde_json::json;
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

impl InitialState {
    /// Whether it has workloads, but nothing that a workload's controller creates.
    pub fn lacks_dependents(&self) -> bool {
        let is_kind = |object: &Object, kind| self.cluster.is_kind(object.kind, kind);
        let is_workload = |object: &&Arc<Object>| WORKLOADS.iter().any(|&kind| is_kind(object, kind));
        let is_dependent = |object: &Arc<Object>| {
            let is_owned_set = is_kind(object, WORKLOADS[1]) && !object.meta.owner_references.is_empty();
            is_owned_set || is_kind(object, ("", "Pod")) || is_kind(object, ("apps", "ControllerRevision"))
        };
        let replicas = |workload: &Arc<Object>| {
            let spec = &object_json(&self.cluster, self.epoch, &[], workload)["spec"];
            spec["replicas"]
                .as_u64()
                .or(spec["parallelism"].as_u64())
                .unwrap_or(1)
        };
        !self.objects.iter().any(is_dependent)
            && (1..=MAX_PODS).contains(&self.objects.iter().filter(is_workload).map(replicas).sum())
    }

    /// The state after the controllers have created what `files` ask for, or `None` if that is nothing.
    ///
    /// The files are those that this state was read from. They are read again with their pod templates, because a
    /// ReplicaSet's name depends on every field. The new objects are filtered like those of a dump.
    pub fn with_dependents(&self, files: &[(String, Vec<u8>)]) -> Option<Self> {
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
            // Of the file's own objects, only the workloads have changed.
            if is_workload || index.is_none() {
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
