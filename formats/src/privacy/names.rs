//! Lets the ReplicaSets and Pods of a filtered cluster keep their names, on which its actions and its run depend.
//!
//! Those names contain the hash of a Deployment's template. A scenario's `generatedNames` therefore maps the hash of each
//! filtered template to that of the original.

use super::Filter;
use super::public::Rule;
use crate::input::Source;
use crate::limits::Limits;
use crate::manifest::diff::items;
use crate::scenario::{NextStep, ScenarioProgress, Start, next_step, read_expanded, read_scenario};
use crate::versions::parse_minor;
use crate::wire::hash_template;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::workloads::deployment::pod_template_hash;
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The steps that the run may take for each of its objects and actions.
const MAX_STEPS_PER_ITEM: usize = 200;

type GeneratedNames = BTreeMap<String, String>;

impl Filter {
    /// The `generatedNames` of the filtered scenario. `cluster` is that of a finished run of the original.
    pub fn names_after(&mut self, cluster: &Cluster) -> GeneratedNames {
        let text = |name| cluster.names.text(name).to_owned();
        let replacements = cluster.contents.generated.replacements.iter();
        let mut names = replacements
            .map(|(&generated, &kept)| (text(generated), text(kept)))
            .collect();
        for template in templates_in(cluster) {
            self.keep_hash(&template, cluster.minor, &mut names);
        }
        names
    }

    /// Like [`Self::names_after`], for an original scenario that lists all its objects. It is empty if nothing was left out.
    ///
    /// Only the Deployments that an action changes are simulated, without the controllers of their Pods, so this is quick
    /// enough for every change of a cluster.
    pub fn names_of(&mut self, file: &Value) -> GeneratedNames {
        if !self.has_omitted {
            return GeneratedNames::new();
        }
        let is_plain =
            file["kubeloupe"] == "v2" && ["tree", "steps", "assume"].iter().all(|key| file[key].is_null());
        let expanded = (!is_plain).then(|| read_expanded(source(&file.to_string()), Limits::default()).ok());
        let expanded = expanded.flatten();
        let file = expanded.as_ref().unwrap_or(file);
        let minor = file["kubernetes"]
            .as_str()
            .and_then(parse_minor)
            .unwrap_or(DEFAULT_MINOR);
        let mut names = serde_json::from_value(file["generatedNames"].clone()).unwrap_or_default();
        for deployment in objects_in(file).filter(|object| has_kind(object, "Deployment")) {
            self.keep_hash(&deployment["spec"]["template"], minor, &mut names);
        }
        for template in changed_deployments(file)
            .and_then(run)
            .iter()
            .flat_map(templates_in)
        {
            self.keep_hash(&template, minor, &mut names);
        }
        names
    }

    fn keep_hash(&mut self, template: &Value, minor: u32, names: &mut GeneratedNames) {
        self.placeholders.is_closed = true;
        let filtered = self.filtered(template, Rule::Struct("PodTemplateSpec"));
        self.placeholders.is_closed = false;
        let hash = |template| {
            Some(pod_template_hash(
                hash_template(template, minor, None)?.state,
                None,
            ))
        };
        if filtered != *template
            && let Some((filtered, original)) = hash(&filtered).zip(hash(template))
        {
            let shown = names.get(&original).cloned().unwrap_or(original);
            names.insert(filtered, shown);
        }
    }
}

fn templates_in(cluster: &Cluster) -> impl Iterator<Item = Value> {
    cluster
        .contents
        .template_texts()
        .filter_map(|text| text.parse().ok())
}

fn objects_in(file: &Value) -> impl Iterator<Item = &Value> {
    items(&file["objects"])
        .iter()
        .flat_map(|object| match &object["items"] {
            Value::Array(items) => &items[..],
            _ => std::slice::from_ref(object),
        })
}

/// Whether a manifest or a target has this built-in kind.
fn has_kind(object: &Value, kind: &str) -> bool {
    object["kind"] == kind && !object["apiVersion"].as_str().unwrap_or_default().contains('.')
}

fn name_of(object: &Value) -> &str {
    let name = object.get("name").unwrap_or(&object["metadata"]["name"]);
    name.as_str().unwrap_or_default()
}

/// The part of a scenario that decides which templates its actions give to Deployments. `None` if they give none.
fn changed_deployments(file: &Value) -> Option<Value> {
    let requests = Vec::from_iter(items(&file["actions"]).iter().flat_map(|entry| {
        let verbs = ["create", "update", "patch", "rollback", "delete"].into_iter();
        verbs.filter_map(move |verb| Some((entry.get("at"), verb, entry.get(verb)?)))
    }));
    let changes = requests
        .iter()
        .filter(|(_, verb, request)| *verb != "delete" && has_kind(request, "Deployment"));
    let changed = BTreeSet::from_iter(changes.map(|(_, _, request)| name_of(request)));
    changed.first()?;
    let is_needed = |object: &Value| {
        let mut owners = items(&object["metadata"]["ownerReferences"]).iter().map(name_of);
        // A dump's Deployment is simulated only if its Pods are there.
        let is_dependent = (has_kind(object, "ReplicaSet")
            || has_kind(object, "Pod") && file["snapshot"] == true)
            && owners.any(|owner| changed.iter().any(|name| owner.starts_with(name)));
        is_dependent
            || has_kind(object, "Namespace")
            || has_kind(object, "Deployment") && changed.contains(name_of(object))
    };
    let actions = requests
        .iter()
        .filter(|(_, _, request)| is_needed(request))
        .map(|&(at, verb, request)| {
            let mut request = request.clone();
            // These have other values in a run without Pods.
            for pointer in ["/metadata", "/body/metadata", "/preconditions"] {
                if let Some(Value::Object(fields)) = request.pointer_mut(pointer) {
                    fields.retain(|key, _| key != "uid" && key != "resourceVersion");
                }
            }
            json!({ "at": at.unwrap_or(&"0s".into()), verb: request })
        });
    let mut objects = Vec::from_iter(objects_in(file).filter(|object| is_needed(object)).cloned());
    if Start::of(file) == Start::Applied {
        // Such a cluster also has the Namespaces that only its other objects use.
        let mut used = BTreeSet::from_iter(
            objects_in(file).filter_map(|object| object["metadata"]["namespace"].as_str()),
        );
        for namespace in objects_in(file).filter(|object| has_kind(object, "Namespace")) {
            used.remove(name_of(namespace));
        }
        let namespace =
            |name| json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
        objects.extend(used.into_iter().map(namespace));
    }
    let mut part = json!({
        "kubeloupe": "v2",
        "controllers": ["deployment", "garbagecollector", "namespace"],
        "objects": objects,
        "actions": Value::from_iter(actions),
    });
    for key in ["kubernetes", "start", "snapshot"] {
        if let Some(value) = file.get(key) {
            part[key] = value.clone();
        }
    }
    Some(part)
}

fn run(file: Value) -> Option<Cluster> {
    let text = file.to_string();
    let scenario = read_scenario(source(&text), &mut |name| Err(name.into()), Limits::default()).ok()?;
    let (mut world, mut progress) = (scenario.world(scenario.seed), ScenarioProgress::default());
    // A Deployment that does not select its own template creates ReplicaSets without end.
    let size = world.api().len() + scenario.actions.len();
    for _ in 0..MAX_STEPS_PER_ITEM * size {
        match next_step(
            &scenario,
            scenario.until,
            &world,
            scenario.schedule,
            &mut progress,
        ) {
            _ if world.api().len() > 3 * size => break,
            NextStep::Own(action) | NextStep::Asked(action) => _ = world.apply_silently(&action),
            NextStep::End { .. } => break,
        }
    }
    Some(world.cluster().clone())
}

fn source(text: &str) -> Source<'_> {
    Source {
        name: "",
        bytes: text.as_bytes(),
    }
}
