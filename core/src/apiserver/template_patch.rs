//! Applies the `spec.template` of a PATCH to a Deployment.
//!
//! A snapshot keeps no templates. There, the patch is applied to a placeholder that is unique to the stored template.
//! The rollout is then the same as in a real cluster, but the new ReplicaSet has another name.

use super::{intern, labels};
use crate::hash::{self, PreparedTemplate, Template, form_of, prepare};
use crate::model::Cluster;
use crate::object::{Facts, Names, Object, PodTemplate};
use alloc::format;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// Merges the labels, annotations and containers in `changes` into the template. Containers are merged by name.
/// Returns `None` if the object has no simulated template, or if the result is invalid.
pub(super) fn apply(cluster: &mut Cluster, object: &mut Object, changes: &Value) -> Option<()> {
    let Facts::Deployment(facts) = &mut object.facts else {
        return None;
    };
    let stored = &facts.spec.template;
    let mut json =
        (cluster.names.template_json(stored)).unwrap_or_else(|| placeholder(&cluster.names, stored));
    let defaulted = prepared(&json, cluster.minor)?;
    for field in ["labels", "annotations"] {
        merge_entries(&mut json["metadata"][field], &changes["metadata"][field]);
    }
    for list in ["containers", "initContainers"] {
        for change in changes["spec"][list].as_array().into_iter().flatten() {
            let defaults = defaulted
                .value()
                .at(&["spec", list])
                .map_or(&[][..], hash::Value::elements);
            merge_container(&mut json["spec"][list], defaults, change)?;
        }
    }
    let label_changes = changes["metadata"]["labels"].as_object().into_iter().flatten();
    let label_changes: Vec<_> = label_changes
        .map(|(key, value)| {
            (
                intern(cluster, key),
                value.as_str().map(|value| intern(cluster, value)),
            )
        })
        .collect();
    let patched = prepared(&json, cluster.minor)?;
    let template = PodTemplate {
        labels: labels::with_changes(&cluster.names, &stored.labels, label_changes),
        content: patched.content_digest(),
        hash_state: patched.hash_state().0,
        ..PodTemplate::clone(stored)
    };
    if !facts.spec.selector.matches(&template.labels) {
        return None;
    }
    if patched.value() != defaulted.value() {
        Arc::make_mut(&mut cluster.names).set_template_json(&template, &json);
        Arc::make_mut(facts).spec.template = Arc::new(template);
        object.meta.generation += 1;
    }
    Some(())
}

fn placeholder(names: &Names, template: &PodTemplate) -> Value {
    let labels = template.labels.iter();
    let labels: Value = labels
        .map(|&(key, value)| (names.text(key), names.text(value)))
        .collect();
    json!({ "metadata": { "name": format!("{:x}", template.content), "labels": labels } })
}

fn prepared(json: &Value, minor: u32) -> Option<PreparedTemplate> {
    let template = Template::new(hash::Value::from_json(json, |number| number.to_string())).ok()?;
    prepare(&template, form_of(&template), minor).ok()
}

/// Sets the entries of `changes` in `map`, and removes those that are `null`.
fn merge_entries(map: &mut Value, changes: &Value) {
    for (key, value) in changes.as_object().into_iter().flatten() {
        if !value.is_null() {
            map[key] = value.clone();
        } else if let Some(entries) = map.as_object_mut() {
            entries.remove(key);
        }
    }
}

/// `defaults` are the stored containers after defaulting. Returns `None` if the container is left without an image.
fn merge_container(list: &mut Value, defaults: &[hash::Value], change: &Value) -> Option<()> {
    if list.is_null() {
        *list = json!([]);
    }
    let (containers, name) = (list.as_array_mut()?, change["name"].as_str()?);
    if !containers.iter().any(|container| container["name"] == name) {
        containers.insert(0, json!({ "name": name }));
    }
    let container = containers
        .iter_mut()
        .find(|container| container["name"] == name)?;
    // The pull policy was defaulted from the first image, and a new image does not change it.
    let has_name =
        |container: &&hash::Value| container.get("name").and_then(hash::Value::as_text) == Some(name);
    let policy = defaults
        .iter()
        .find(has_name)
        .and_then(|stored| stored.get("imagePullPolicy")?.as_text());
    if change["image"]
        .as_str()
        .is_some_and(|image| policy != Some(hash::default_pull_policy(image)))
    {
        container["imagePullPolicy"] = policy.into();
    }
    merge_entries(container, change);
    container["image"]
        .as_str()
        .filter(|image| !image.is_empty())
        .map(drop)
}
