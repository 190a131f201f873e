//! Writes objects as the lines of a `tree`. An object gets a line only if each of its fields has a mark, or is known to
//! have no effect on a run.

use super::{has_only, is_empty, items, mentions, text};
use serde_json::{Value, json};

const WORKLOADS: [&str; 4] = ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"];
#[rustfmt::skip]
const METADATA_FIELDS: [&str; 10] = [
    "name", "namespace", "uid", "resourceVersion", "creationTimestamp", "generation", "labels", "annotations",
    "finalizers", "ownerReferences",
];
const CONTAINER_FIELDS: [&str; 6] = [
    "name",
    "image",
    "imagePullPolicy",
    "ports",
    "env",
    "livenessProbe",
];
/// The most lines that a tree can have, with room for those of Namespaces.
const MAX_OBJECTS: usize = 150;

/// The lines of the tree, and the objects that must stay manifests.
pub(super) fn split(objects: &[Value], actions: &Value) -> (String, Vec<Value>) {
    let mut marks = Vec::from_iter(objects.iter().map(|object| {
        marks_of(object, objects)
            .filter(|_| objects.len() <= MAX_OBJECTS && !is_needed(object, objects, actions))
    }));
    // A line names its owner by its place, and a manifest by its UID, so the two cannot refer to each other.
    let edges = Vec::from_iter((0..objects.len()).flat_map(|index| {
        let references = items(&objects[index]["metadata"]["ownerReferences"]).iter();
        references.filter_map(move |reference| Some((index, owner_index(reference, objects)?)))
    }));
    while let Some(&(one, other)) = edges
        .iter()
        .find(|edge| marks[edge.0].is_some() != marks[edge.1].is_some())
    {
        (marks[one], marks[other]) = (None, None);
    }

    let mut lines = Lines {
        objects,
        marks: &marks,
        text: String::new(),
        count: 0,
    };
    let roots = Vec::from_iter((0..objects.len()).filter(|&index| {
        marks[index].is_some()
            && objects[index]["kind"] != "Namespace"
            && parent(&objects[index], objects).is_none()
    }));
    let mut namespaces = Vec::new();
    for object in objects
        .iter()
        .zip(&marks)
        .filter_map(|(object, marks)| marks.as_ref().and(Some(object)))
    {
        let namespace = match text(&object["kind"]) {
            "Namespace" => text(&object["metadata"]["name"]),
            _ => namespace_of(object),
        };
        lines.count += usize::from(object["kind"] == "Namespace");
        if !namespaces.contains(&namespace) {
            namespaces.push(namespace);
        }
    }
    for namespace in namespaces {
        let depth = usize::from(namespace != "default");
        if depth > 0 {
            lines.text += &format!("Namespace/{namespace}\n");
        }
        for &root in roots
            .iter()
            .filter(|&&root| namespace_of(&objects[root]) == namespace)
        {
            lines.add(root, depth);
        }
    }
    // Objects that own each other have no root.
    if lines.count < marks.iter().flatten().count() {
        return (String::new(), objects.to_vec());
    }
    let listed = objects.iter().zip(&marks).filter(|(_, marks)| marks.is_none());
    (lines.text, listed.map(|(object, _)| object.clone()).collect())
}

struct Lines<'a> {
    objects: &'a [Value],
    marks: &'a [Option<Vec<String>>],
    text: String,
    count: usize,
}

impl Lines<'_> {
    fn add(&mut self, index: usize, depth: usize) {
        let (objects, object) = (self.objects, &self.objects[index]);
        let name = format!("{}/{}", text(&object["kind"]), text(&object["metadata"]["name"]));
        let words = Vec::from_iter(
            [name]
                .into_iter()
                .chain(self.marks[index].iter().flatten().cloned()),
        );
        self.text += &format!("{}{}\n", "  ".repeat(depth), words.join(" "));
        self.count += 1;
        for dependent in (0..objects.len()).filter(|&other| parent(&objects[other], objects) == Some(index)) {
            self.add(dependent, depth + 1);
        }
    }
}

fn namespace_of(object: &Value) -> &str {
    object["metadata"]["namespace"].as_str().unwrap_or("default")
}

fn owner_index(reference: &Value, objects: &[Value]) -> Option<usize> {
    objects.iter().position(|owner| {
        let metadata = &owner["metadata"];
        (&owner["kind"], &metadata["name"], &metadata["uid"])
            == (&reference["kind"], &reference["name"], &reference["uid"])
    })
}

/// The owner below which an object's line stands.
fn parent(object: &Value, objects: &[Value]) -> Option<usize> {
    let first = &object["metadata"]["ownerReferences"][0];
    owner_index(first, objects).filter(|_| first["controller"] == true || first["blockOwnerDeletion"] == true)
}

/// Whether a manifest names another object outside its labels and selectors.
pub(super) fn refers_to(object: &Value, name: &str) -> bool {
    let spec = &object["spec"];
    let pod = [
        &spec["template"]["spec"],
        &spec["jobTemplate"]["spec"]["template"]["spec"],
        spec,
    ];
    pod.iter().any(|pod| {
        let containers = items(&pod["containers"])
            .iter()
            .chain(items(&pod["initContainers"]));
        let parts = containers.flat_map(|container| [&container["env"], &container["envFrom"]]);
        let others = ["volumes", "serviceAccountName", "imagePullSecrets"].map(|key| &pod[key]);
        parts.chain(others).any(|part| mentions(part, name))
    })
}

/// Whether an action or another object depends on a part of the manifest that a line lacks.
fn is_needed(object: &Value, objects: &[Value], actions: &Value) -> bool {
    let name = text(&object["metadata"]["name"]);
    let has_containers = !is_empty(&object["spec"]["template"]["spec"]["containers"]);
    let depends = |entry: &Value| {
        let target = entry
            .as_object()
            .into_iter()
            .flatten()
            .find_map(|(_, target)| target["name"].as_str());
        let is_changed = target == Some(name) || entry["update"]["metadata"]["name"] == name;
        let changes_content = ["containers", "data", "json"]
            .iter()
            .any(|word| mentions(entry, word));
        // The name of a ReplicaSet has the hash of its template, and a drain takes Pods in the order of their names.
        let needs_hash = entry["drain"].is_object()
            || mentions(entry, "pod-template-hash")
            || target.is_some_and(|target| {
                let set = target
                    .strip_prefix("replicaset/")
                    .or(mentions(entry, "ReplicaSet").then_some(target));
                set.is_some_and(|set| set.starts_with(&format!("{name}-")))
            });
        is_changed && (changes_content || entry["update"].is_object())
            || has_containers && needs_hash
            || refers_to(&entry["create"], name)
    };
    items(actions).iter().any(depends) || objects.iter().any(|other| refers_to(other, name))
}

/// `None` if a line cannot stand for the object.
fn marks_of(object: &Value, objects: &[Value]) -> Option<Vec<String>> {
    let (kind, metadata, spec) = (text(&object["kind"]), &object["metadata"], &object["spec"]);
    let is_name = |name: &str| {
        name.bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'))
    };
    let annotations = ["kubectl.kubernetes.io/last-applied-configuration"];
    (has_only(
        object,
        &["apiVersion", "kind", "metadata", "spec", "status", "data", "type"],
    ) && has_only(metadata, &METADATA_FIELDS)
        && has_only(&metadata["annotations"], &annotations)
        && metadata["name"].as_str().is_some_and(is_name))
    .then_some(())?;

    let mut marks = Vec::new();
    for (index, reference) in items(&metadata["ownerReferences"]).iter().enumerate() {
        let owner = &objects[owner_index(reference, objects)?];
        (owner["metadata"]["namespace"] == metadata["namespace"] && owner["kind"] != "Namespace")
            .then_some(())?;
        match (
            index == 0 && parent(object, objects).is_some(),
            reference["blockOwnerDeletion"] == true,
        ) {
            (true, true) => {}
            (true, false) => marks.push("nonblocking".to_owned()),
            (false, false) => marks.push(format!(
                "owner={}/{}",
                text(&owner["kind"]),
                text(&reference["name"])
            )),
            (false, true) => return None,
        }
    }
    marks.extend(
        items(&metadata["finalizers"])
            .iter()
            .map(|name| format!("finalizer={}", text(name))),
    );
    let inherited_app = inherited_app(object, objects);
    let mut select = |labels: &Value| {
        has_only(labels, &["app"]).then_some(())?;
        let app = labels["app"].as_str();
        marks.extend(
            app.filter(|&app| app != inherited_app)
                .map(|app| format!("app={app}")),
        );
        Some(())
    };
    match kind {
        _ if WORKLOADS.contains(&kind) => {
            let template = &spec["template"];
            select(&template["metadata"]["labels"])?;
            (has_only(&template["metadata"], &["labels"])
                && has_only(&spec["selector"], &["matchLabels"])
                && spec["selector"]["matchLabels"] == template["metadata"]["labels"])
                .then_some(())?;
            let has_dependents = objects.iter().any(|other| {
                matches!(text(&other["kind"]), "Pod" | "ReplicaSet")
                    && parent(other, objects).is_some_and(|owner| objects[owner] == *object)
            });
            if kind != "DaemonSet" && !has_dependents && !is_empty(spec) {
                marks.push(format!("replicas={}", spec["replicas"].as_u64().unwrap_or(1)));
            }
            for (key, value) in spec.as_object().into_iter().flatten() {
                if !["replicas", "selector", "template", "serviceName"].contains(&key.as_str()) {
                    add_fields(&format!("spec.{key}"), value, &mut marks)?;
                }
            }
            is_empty(&template["spec"]["nodeName"]).then_some(())?;
            add_pod_fields("spec.template.spec", &template["spec"], &mut marks)?;
        }
        "Pod" => {
            select(&metadata["labels"])?;
            let mut conditions = items(&object["status"]["conditions"]).iter();
            // The scheduler places a Pod without a node before the figure starts.
            let phase = object["status"]["phase"].as_str();
            ((matches!(phase, None | Some("Running"))
                || phase == Some("Pending") && spec["nodeName"].is_null())
                && conditions.all(|condition| condition["status"] == "True"))
            .then_some(())?;
            let is_node =
                |other: &Value| other["kind"] == "Node" && other["metadata"]["name"] == spec["nodeName"];
            if objects.iter().any(is_node) {
                marks.push(format!("node={}", text(&spec["nodeName"])));
            } else if !matches!(spec["nodeName"].as_str(), None | Some("node-1")) {
                marks.push(format!("spec.nodeName={}", text(&spec["nodeName"])));
            }
            add_pod_fields("spec", spec, &mut marks)?;
        }
        "Service" => {
            select(&spec["selector"])?;
            (has_only(spec, &["selector", "ports", "type"]) && spec["type"] != "LoadBalancer")
                .then_some(())?;
        }
        "PodDisruptionBudget" => {
            select(&spec["selector"]["matchLabels"])?;
            spec["selector"]["matchLabels"]["app"].as_str()?;
            has_only(&spec["selector"], &["matchLabels"]).then_some(())?;
            for (key, value) in spec.as_object()?.iter().filter(|(key, _)| *key != "selector") {
                add_fields(&format!("spec.{key}"), value, &mut marks)?;
            }
        }
        "Namespace" => (marks.is_empty() && has_only(&metadata["labels"], &["kubernetes.io/metadata.name"]))
            .then_some(())?,
        "Node" => {
            (is_empty(spec) && is_empty(&metadata["labels"]) && is_empty(&object["status"])).then_some(())?
        }
        _ => (is_empty(spec) && is_empty(&object["status"])).then_some(())?,
    }
    Some(marks)
}

/// The value of the label `app` that a line gets without a mark.
fn inherited_app<'a>(object: &'a Value, objects: &'a [Value]) -> &'a str {
    let owners = std::iter::successors(Some(object), |object| Some(&objects[parent(object, objects)?]));
    let workloads = owners
        .take(objects.len())
        .skip(1)
        .filter(|owner| WORKLOADS.contains(&text(&owner["kind"])));
    match workloads.last() {
        Some(top) => top["spec"]["template"]["metadata"]["labels"]["app"]
            .as_str()
            .unwrap_or(text(&top["metadata"]["name"])),
        None if object["kind"] == "Pod" => "",
        None => text(&object["metadata"]["name"]),
    }
}

fn add_pod_fields(path: &str, spec: &Value, marks: &mut Vec<String>) -> Option<()> {
    for (key, value) in spec.as_object().into_iter().flatten() {
        match key.as_str() {
            "containers" => {
                let is_plain =
                    |one: &Value| has_only(one, &CONTAINER_FIELDS) && !mentions(&one["env"], "valueFrom");
                items(value).iter().all(is_plain).then_some(())?;
            }
            "nodeName" => {}
            "tolerations" if items(value).iter().all(is_default_toleration) => {}
            "terminationGracePeriodSeconds" if *value == json!(30) => {}
            _ => add_fields(&format!("{path}.{key}"), value, marks)?,
        }
    }
    Some(())
}

/// Whether admission gives it to every Pod.
fn is_default_toleration(toleration: &Value) -> bool {
    ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].iter().any(|key| {
        *toleration == json!({ "key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300 })
    })
}

/// Adds a mark for each value below a path. `None` if one of them cannot be written as a word.
fn add_fields(path: &str, value: &Value, marks: &mut Vec<String>) -> Option<()> {
    let word = match value {
        _ if is_empty(value) => return Some(()),
        Value::Object(fields) => {
            return fields.iter().try_for_each(|(key, value)| {
                key.bytes()
                    .all(|byte| byte.is_ascii_alphanumeric())
                    .then_some(())?;
                add_fields(&format!("{path}.{key}"), value, marks)
            });
        }
        Value::Array(_) => return None,
        Value::String(word) if word.is_empty() || word.contains(char::is_whitespace) => return None,
        Value::String(word) if serde_json::from_str::<Value>(word).is_err() => word.clone(),
        _ => value.to_string(),
    };
    let key = match path {
        "spec.minAvailable" | "spec.maxUnavailable" => &path["spec.".len()..],
        _ => path.strip_prefix("spec.strategy.rollingUpdate.").unwrap_or(path),
    };
    marks.push(format!("{key}={word}"));
    Some(())
}
