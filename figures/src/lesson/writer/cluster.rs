//! Writes the fields of a figure that describe its cluster.

use super::{
    FigureRequest, FigureWarning, is_empty, items, mentions, remove, retain_objects, surplus, text, tree,
};
use crate::figure::Story;
use kubeloupe_core::object::KindSource;
use kubeloupe_core::versions::DEFAULT_MINOR;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::scenario::internal::Start;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The kinds that the nodes and expectations views do not draw, and that matter only to the objects that name them.
#[rustfmt::skip]
const UNDRAWN_KINDS: [&str; 10] = [
    "Service", "Ingress", "NetworkPolicy", "ServiceAccount", "ConfigMap", "Secret", "Role", "RoleBinding",
    "ClusterRole", "ClusterRoleBinding",
];
/// A longer list of controllers is the app's own, and is written as `*`.
const MAX_LISTED_CONTROLLERS: usize = 6;
/// A longer UID was generated.
const MAX_WRITTEN_UID_BYTES: usize = 8;

/// The workbench's scenario, without what a figure cannot use.
pub(super) fn exact_form(
    mut file: Value,
    request: &FigureRequest,
    lens: Lens,
    warnings: &mut Vec<FigureWarning>,
) -> Value {
    let hidden = file["lesson"]["hide"].clone();
    // The user's actions outdate a scenario's checks and captions. Assumed objects keep their annotation.
    remove(&mut file, &["expect", "lesson", "imported"]);
    if !hidden.is_null() {
        file["lesson"]["hide"] = hidden;
    }
    if file["kubernetes"] == format!("1.{DEFAULT_MINOR}") {
        remove(&mut file, &["kubernetes"]);
    }
    let is_written = !request.is_file && Start::of(&file) == Start::Applied;
    if !request.is_file {
        // It is the name of a sample, a file or a host.
        remove(&mut file, &["title"]);
    }
    if is_written {
        // The Nodes lens pads its run with quiet minutes.
        remove(&mut file, &["until"]);
    }
    if lens == Lens::Deletion && !request.is_file {
        if is_written {
            warnings.extend(surplus::remove_bystanders(&mut file));
        } else if is_cut(&file, request) {
            retain_objects(&mut file, |object| request.drawn.contains(&subject_of(object)));
        }
        warnings.extend(
            items(&file["actions"])
                .is_empty()
                .then_some(FigureWarning::NoDeletion),
        );
    }
    if lens == Lens::Expectations && mentions(&file["actions"], "lagEvents") {
        warnings.push(FigureWarning::OneRun);
    }
    remove_empty_lists(&mut file);
    file
}

/// Whether the picture has some objects of a dump.
fn is_cut(file: &Value, request: &FigureRequest) -> bool {
    let mut objects = items(&file["objects"]).iter();
    file["snapshot"] == true && objects.any(|object| request.drawn.contains(&subject_of(object)))
}

/// Whether the run is about the collector's queues, which a figure with steps omits by default. With several actions, the
/// queues would leave too little room for the objects.
pub(super) fn is_about_queues(file: &Value) -> bool {
    let has_flag = ["concurrent-gc-syncs", "kube-api-qps", "kube-api-burst"].map(|flag| &file["flags"][flag]);
    let has_policy = ["Foreground", "Orphan"].map(|policy| mentions(&file["actions"], policy));
    items(&file["actions"]).len() == 1
        && (has_flag.iter().any(|flag| !flag.is_null()) || has_policy.contains(&true))
}

/// The exact form with a `tree`, and without the fields that usually have no effect. `keeps_names` is set if the figure
/// depends on the generated names.
pub(super) fn short_form(exact: &Value, request: &FigureRequest, run: &Story, keeps_names: bool) -> Value {
    let lens = run.lens();
    let (mut file, actions) = (exact.clone(), &exact["actions"]);
    if request.is_file {
        return file;
    }
    let only_deletes =
        (items(actions).iter()).all(|entry| entry["delete"].is_object() && entry["delete"]["kind"] != "Node");
    // An action can refer to an owner by its UID, and a command to any object by its labels.
    let mut words = request.commands.iter().flat_map(|command| &command.words);
    let has_selector = words.any(|word| word.starts_with("-l") || word.starts_with("--selector"));
    let keeps_objects = keeps_names || has_selector || mentions(actions, "uid");
    if Start::of(&file) == Start::Applied && lens != Lens::Deletion {
        let is_undrawn = |object: &Value| UNDRAWN_KINDS.contains(&text(&object["kind"]));
        retain_objects(&mut file, |object| {
            let name = text(&object["metadata"]["name"]);
            let is_used = |other: &Value| !is_undrawn(other) && tree::refers_to(other, name);
            !is_undrawn(object)
                || mentions(actions, text(&object["kind"]))
                || !is_empty(&object["metadata"]["ownerReferences"])
                || object["kind"] != "Service" && items(&exact["objects"]).iter().any(is_used)
                || object["kind"] != "Service" && mentions(actions, name)
        });
    }
    if Start::of(&file) == Start::Applied && !keeps_objects {
        let (lines, listed) = tree::split(items(&file["objects"]), actions);
        let needs_nodes =
            !listed.is_empty() || ["Node", "DaemonSet"].iter().any(|kind| mentions(exact, kind));
        if lens == Lens::Deletion && only_deletes && !needs_nodes {
            remove(&mut file, &["zones"]);
        }
        file["objects"] = listed.into();
        if !lines.is_empty() {
            file["tree"] = lines.into();
        }
    }
    for object in file["objects"].as_array_mut().into_iter().flatten() {
        remove(&mut object["metadata"], &["resourceVersion", "managedFields"]);
        if only_deletes {
            remove(
                &mut object["metadata"],
                &["creationTimestamp", "generation", "generateName"],
            );
            if ["Deployment", "ReplicaSet"].contains(&text(&object["kind"])) {
                remove(object, &["status"]);
            }
            if exact["snapshot"] == true {
                remove_pod_details(object);
            }
        }
    }
    if !keeps_objects {
        shorten_uids(&mut file["objects"]);
    }
    if items(&file["controllers"]).len() > MAX_LISTED_CONTROLLERS {
        file["controllers"] = json!(["*"]);
    }
    let is_used = |kind: &&Value| {
        [&exact["objects"], actions]
            .iter()
            .any(|part| mentions(part, text(&kind["kind"])))
    };
    let assumed = if exact["snapshot"] == true {
        assumed_kinds(run)
    } else {
        Vec::new()
    };
    file["kinds"] = items(&exact["kinds"])
        .iter()
        .chain(&assumed)
        .filter(is_used)
        .cloned()
        .collect();
    remove_empty_lists(&mut file);
    file
}

/// The kinds of a dump's owners that its run assumes to be served. The run of a step's command does not assume that.
fn assumed_kinds(run: &Story) -> Vec<Value> {
    let (known, cluster) = (&run.scenario().cluster.kinds, run.world().cluster());
    let kinds = cluster
        .kinds
        .ids()
        .skip(known.len())
        .map(|id| cluster.kinds.get(id));
    Vec::from_iter(
        kinds
            .filter(|kind| kind.known_from == KindSource::Objects)
            .map(|kind| {
                let [api_version, name] =
                    [kind.preferred_api_version(), kind.kind].map(|name| cluster.names.text(name));
                json!({ "apiVersion": api_version, "kind": name, "namespaced": kind.is_namespaced() })
            }),
    )
}

/// Removes the fields of a dump's Pod or template that decide where and whether it runs, but not how it is deleted.
fn remove_pod_details(object: &mut Value) {
    let is_pod = object["kind"] == "Pod";
    if let Some(spec) = object.pointer_mut(if is_pod { "/spec" } else { "/spec/template/spec" }) {
        remove(
            spec,
            &[
                "containers",
                "initContainers",
                "tolerations",
                "priority",
                "affinity",
                "topologySpreadConstraints",
            ],
        );
    }
    if let Some(status) = object.get_mut("status").filter(|_| is_pod) {
        remove(status, &["qosClass"]);
    }
}

pub(super) fn remove_empty_lists(file: &mut Value) {
    if let Some(fields) = file.as_object_mut() {
        fields.retain(|key, value| key == "controllers" || !value.is_null() && *value != json!([]));
    }
}

/// `Kind namespace/name` or `Kind name`.
pub(super) fn subject_of(object: &Value) -> String {
    let (kind, name) = (text(&object["kind"]), text(&object["metadata"]["name"]));
    match text(&object["metadata"]["namespace"]) {
        "" => format!("{kind} {name}"),
        namespace => format!("{kind} {namespace}/{name}"),
    }
}

/// Only an object that another refers to needs a UID, and its name makes a readable one.
fn shorten_uids(objects: &mut Value) {
    let mut short = BTreeMap::<String, String>::new();
    for object in objects.as_array_mut().into_iter().flatten() {
        let Value::Object(fields) = object else { continue };
        for (key, part) in fields {
            let references = match key.as_str() {
                "metadata" => part.get_mut("ownerReferences").and_then(Value::as_array_mut),
                _ => None,
            };
            match references {
                Some(references) => references.iter_mut().for_each(|one| shorten_uid(one, &mut short)),
                None => part
                    .get_mut("claimRef")
                    .into_iter()
                    .for_each(|one| shorten_uid(one, &mut short)),
            }
        }
    }
    for object in objects.as_array_mut().into_iter().flatten() {
        match short.get(text(&object["metadata"]["uid"])) {
            Some(uid) => object["metadata"]["uid"] = uid.as_str().into(),
            None => remove(&mut object["metadata"], &["uid"]),
        }
    }
}

fn shorten_uid(reference: &mut Value, short: &mut BTreeMap<String, String>) {
    let Some(uid) = reference["uid"].as_str() else {
        return;
    };
    if !short.contains_key(uid) {
        let stem = if uid.len() <= MAX_WRITTEN_UID_BYTES {
            uid
        } else {
            text(&reference["name"])
        };
        let mut candidates = [stem.to_owned()]
            .into_iter()
            .chain((2..).map(|count| format!("{stem}-{count}")));
        let free = candidates.find(|candidate| short.values().all(|taken| taken != candidate));
        short.insert(uid.to_owned(), free.unwrap_or_default());
    }
    reference["uid"] = short[uid].as_str().into();
}
