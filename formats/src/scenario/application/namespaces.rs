//! Decides which objects belong in a namespace, and in which.

use super::entry::pod_template;
use crate::manifest::kinds::{built_in_kind, group_of};
use kubeloupe_core::Map;
use serde_json::Value;
use std::collections::BTreeSet;

/// The namespaces of Kubernetes itself.
pub(super) const SYSTEM_NAMESPACES: [&str; 3] = ["kube-system", "kube-public", "kube-node-lease"];

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(super) fn name_of(manifest: &Value) -> &str {
    text(&manifest["metadata"]["name"])
}

pub(super) fn namespace_of(manifest: &Value) -> &str {
    text(&manifest["metadata"]["namespace"])
}

pub(super) struct Scopes {
    /// Whether each custom kind is namespaced, by its group and name.
    custom: Map<[String; 2], bool>,
    /// The only namespace that the workloads, their budgets and autoscalers, and the Namespace objects name, or else `default`.
    pub(super) own_namespace: String,
}

impl Scopes {
    pub(super) fn new<'m>(objects: impl Iterator<Item = &'m Value> + Clone) -> Self {
        let mut scopes = Scopes {
            custom: Map::default(),
            own_namespace: "default".into(),
        };
        for object in objects.clone() {
            let spec = &object["spec"];
            if object["kind"] == "CustomResourceDefinition" {
                let key = [&spec["group"], &spec["names"]["kind"]].map(|field| text(field).to_owned());
                scopes.custom.insert(key, spec["scope"] != "Cluster");
            } else if !namespace_of(object).is_empty() {
                scopes.custom.entry(kind_key(object)).or_insert(true);
            }
        }
        // Other objects, such as a ServiceMonitor or an Argo CD Application, often belong in another namespace.
        let names = objects.map(|object| match pod_template(object) {
            Some(_) => namespace_of(object),
            None if object["kind"] == "Namespace" => name_of(object),
            // These work only beside their workload.
            None if object["kind"] == "PodDisruptionBudget"
                || object["spec"]["scaleTargetRef"].is_object() =>
            {
                namespace_of(object)
            }
            None => "",
        });
        let names =
            BTreeSet::from_iter(names.filter(|name| !name.is_empty() && !SYSTEM_NAMESPACES.contains(name)));
        if let (1, Some(&name)) = (names.len(), names.first()) {
            scopes.own_namespace = name.to_owned();
        }
        scopes
    }

    /// A custom resource of unknown scope joins the files' own namespace, so that it is listed with that assumption.
    pub(super) fn needs_namespace(&self, object: &Value) -> bool {
        self.is_namespaced(object)
            .unwrap_or(self.own_namespace != "default")
    }

    /// `None` if the files do not show the scope of a custom kind.
    fn is_namespaced(&self, object: &Value) -> Option<bool> {
        let built_in = built_in_kind(object).map(|kind| kind.is_namespaced);
        built_in.or_else(|| self.custom.get(&kind_key(object)).copied())
    }
}

fn kind_key(object: &Value) -> [String; 2] {
    [group_of(object), text(&object["kind"])].map(String::from)
}
