//! The pod templates of an input, with the evidence for its Kubernetes version.

use super::TemplateObject;
use crate::versions::{InferredVersion, kubelet_minor};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{Value, prepare};
use kubeloupe_core::sorted::sort_by_key;

/// What [`TemplateReader::finish_into`](super::TemplateReader::finish_into) collects.
#[derive(Debug, Default)]
pub struct Templates {
    objects: Vec<TemplateObject>,
    /// The creationTimestamp of each object. The API server writes UTC, so these sort as text.
    created: Vec<String>,
    /// The uid of each object's controller; empty if it has none.
    controllers: Vec<String>,
    newest_kubelet: Option<u32>,
}

impl Templates {
    /// The objects that have a pod template.
    pub fn objects(&self) -> &[TemplateObject] {
        &self.objects
    }

    /// The version that the Nodes and ReplicaSets of the input indicate.
    pub fn infer_version(&self) -> Option<InferredVersion> {
        let mut order: Vec<usize> = (0..self.objects.len()).collect();
        sort_by_key(&mut order, |&index| self.created[index].as_str());
        let replica_sets = order.into_iter().rev().filter_map(|index| {
            let object = &self.objects[index];
            let label = object.hash_label.as_deref()?;
            Some((object.template.clone().ok()?, label))
        });
        InferredVersion::from_evidence(self.newest_kubelet, replica_sets, OLDEST_MINOR..=NEWEST_MINOR)
    }

    /// For each object that is a Deployment, the oldest of its ReplicaSets with an equal template, which is the one that
    /// the Deployment controller treats as new.
    pub(super) fn current_replica_sets(&self) -> impl Iterator<Item = Option<&str>> {
        let mut sets: Vec<usize> = (0..self.objects.len()).collect();
        sets.retain(|&index| self.objects[index].kind == "ReplicaSet" && !self.controllers[index].is_empty());
        sort_by_key(&mut sets, |&index| {
            (
                &self.controllers[index],
                &self.created[index],
                &self.objects[index].name,
            )
        });
        let prepared =
            |object: &TemplateObject| prepare(object.template.as_ref().ok()?, object.form, NEWEST_MINOR).ok();
        self.objects.iter().map(move |object| {
            if object.kind != "Deployment" {
                return None;
            }
            let wanted = prepared(object)?;
            let first = sets.partition_point(|&index| self.controllers[index] < object.uid);
            sets[first..]
                .iter()
                .take_while(|&&index| self.controllers[index] == object.uid)
                .map(|&index| &self.objects[index])
                .find(|set| prepared(set).is_some_and(|template| template.equals_ignoring_hash(&wanted)))
                .map(|set| set.name.as_str())
        })
    }

    pub(super) fn into_objects(self) -> Vec<TemplateObject> {
        self.objects
    }

    pub(super) fn add(&mut self, object: &Value, source: &str) {
        let text = |path: &[&str]| object.at(path).and_then(Value::as_text).unwrap_or_default();
        if text(&["kind"]) == "Node" {
            let minor = kubelet_minor(text(&["status", "nodeInfo", "kubeletVersion"]));
            self.newest_kubelet = self.newest_kubelet.max(minor);
        } else if let Some(found) = TemplateObject::of(object, source) {
            self.objects.push(found);
            self.controllers
                .push(controller_uid(object).unwrap_or_default().to_owned());
            self.created
                .push(text(&["metadata", "creationTimestamp"]).to_owned());
        }
    }

    pub(super) fn append(&mut self, other: Templates) {
        self.objects.extend(other.objects);
        self.controllers.extend(other.controllers);
        self.created.extend(other.created);
        self.newest_kubelet = self.newest_kubelet.max(other.newest_kubelet);
    }
}

fn controller_uid(object: &Value) -> Option<&str> {
    let Value::List(references) = object.at(&["metadata", "ownerReferences"])? else {
        return None;
    };
    let is_controller = |reference: &&Value| matches!(reference.get("controller"), Some(Value::Bool(true)));
    references.iter().find(is_controller)?.get("uid")?.as_text()
}
