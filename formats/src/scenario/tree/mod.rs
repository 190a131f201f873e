//! Expands a scenario's `tree` into objects, and moves its `steps` into its `lesson` section.

mod created;
mod definitions;
mod kinds;
mod lines;
mod manifests;
mod steps;

pub use created::expand_created;

use super::Start;
use super::value::{has_section, locate, read_tree};
use crate::error::{LoadError, Problem};
use crate::input::Source;
use crate::limits::Limits;
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Names, builtin_kinds};
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde_json::{Value, json};
pub use steps::is_command;

/// Whether a file is a scenario with `tree` or `steps`. It can still be invalid.
pub fn has_tree_or_steps(source: Source<'_>) -> bool {
    let text = source.text();
    let source = Source {
        bytes: text.as_deref().map_or(source.bytes, str::as_bytes),
        ..source
    };
    // Searching first avoids parsing most other files. No key shows in a compressed one.
    let has = |key: &str| text.as_ref().map_or(true, |text| text.contains(key)) && has_section(source, key);
    // The parser does not reach a key that follows a syntax error, or that is in a later document.
    let has_line = |key: &str| {
        let mut lines = source.bytes.split(|byte| matches!(byte, b'\n' | b'\r'));
        lines.any(|line| {
            line.strip_prefix(key.as_bytes())
                .is_some_and(|rest| rest.starts_with(b":"))
        })
    };
    let has = |key: &str| has_line(key) || has(key);
    // Other tools' files have `steps` too.
    has("tree")
        || has("steps")
            && (["objects", "files", "generate", "kubeloupe", "zones"]
                .into_iter()
                .any(has)
                || read_tree(source, Limits::default()).is_ok_and(|file| steps::are_ours(&file["steps"])))
}

/// Whether a file has steps with commands, which only the engine performs.
pub fn has_commands(source: Source<'_>) -> Result<bool, LoadError> {
    if source.text().is_ok_and(|text| !text.contains("steps")) {
        return Ok(false);
    }
    let file = read_tree(source, Limits::default())?;
    let lists = [&file["steps"], &file["lesson"]["steps"]].map(Value::as_array);
    Ok(lists.into_iter().flatten().flatten().any(is_command))
}

/// The lines of `tree` that have added objects.
#[derive(Default)]
pub(super) struct TreeLines(Vec<([Value; 3], usize)>);

impl TreeLines {
    /// For a field of the expanded `file` that belongs to an object of the tree, its path and line in `source`.
    pub(super) fn locate(&self, source: Source<'_>, file: &Value, field: &str) -> Option<(String, u64)> {
        let (index, rest) = field.strip_prefix("objects[")?.split_once(']')?;
        let key = key_of(&file["objects"][index.parse::<usize>().ok()?]);
        let (_, line) = self.0.iter().find(|(other, _)| *other == key)?;
        Some((format!("tree{rest}"), line_in_file(source, *line)))
    }
}

fn key_of(object: &Value) -> [Value; 3] {
    let metadata = &object["metadata"];
    [&object["kind"], &metadata["namespace"], &metadata["name"]].map(Value::clone)
}

/// Replaces `tree` and `steps` with the fields that they stand for. `source` is the text of the `v2` value `file`.
pub(super) fn expand(file: &mut Value, source: Source<'_>) -> Result<TreeLines, LoadError> {
    let Some(fields) = file
        .as_object_mut()
        .filter(|fields| fields.contains_key("tree") || fields.contains_key("steps"))
    else {
        return Ok(TreeLines::default());
    };
    let (tree, steps) = (fields.remove("tree").unwrap_or_default(), fields.remove("steps"));
    let error = |field: &str, problem: Problem| {
        LoadError::for_field(locate(source, field), field.to_owned(), problem)
    };
    if !(tree.is_string() || tree.is_null()) {
        return Err(error("tree", Problem::TreeNotText));
    }
    if steps.is_some() && !file["lesson"]["steps"].is_null() {
        return Err(error("steps", Problem::RepeatedKey("steps".into())));
    }
    let mut expansion = Expansion::new(file);
    let created = steps::created_trees(steps.as_ref().unwrap_or(&file["lesson"]["steps"]));
    let added = lines::parse(tree.as_str().unwrap_or_default()).and_then(|mut lines| {
        expansion.declare_defined_kinds(&lines);
        expansion.resolve_kinds(&mut lines)?;
        created.iter().for_each(|tree| expansion.declare_for(tree));
        expansion.infer_scopes(&lines);
        expansion.add_lines(&lines)
    });
    if let Err((index, problem)) = added {
        let mut error = error("tree", problem);
        error.place.line = line_in_file(source, index);
        return Err(error);
    }
    let lines = expansion
        .object_lines
        .iter()
        .zip(&expansion.objects[expansion.listed_count..]);
    let lines = TreeLines(lines.map(|(&line, object)| (key_of(object), line)).collect());
    expansion.complete_definitions();
    expansion.write(file, steps);
    Ok(lines)
}

/// The first line of `tree` that gives a finalizer another duration than an earlier line. One operator removes a
/// finalizer from all objects, so only one duration has an effect.
pub fn conflicting_finalizer(source: Source<'_>) -> Option<LoadError> {
    let file = read_tree(source, Limits::default()).ok()?;
    let mut durations = Map::default();
    lines::parse(file["tree"].as_str()?)
        .ok()?
        .iter()
        .find_map(|line| {
            let mut timed = line
                .marks
                .iter()
                .filter(|mark| mark.0 == "finalizer")
                .filter_map(|mark| mark.1.split_once(':'));
            let (name, _) = timed.find(|&(name, time)| {
                let duration = super::parse_duration(time);
                *durations.entry(name).or_insert(duration) != duration
            })?;
            let mut error = LoadError::for_field(
                locate(source, "tree"),
                "tree".into(),
                Problem::TreeFinalizerTimes(name.into()),
            );
            error.place.line = line_in_file(source, line.number);
            Some(error)
        })
}

/// The line of the file on which the line of `tree` with this index stands.
fn line_in_file(source: Source<'_>, index: usize) -> u64 {
    let mut text = source.bytes.split(|&byte| byte == b'\n').zip(1..);
    let start = text.find(|(line, _)| {
        (line.trim_ascii_start().strip_prefix(b"tree:"))
            .is_some_and(|rest| rest.trim_ascii_start().starts_with(b"|"))
    });
    start.map_or_else(
        || locate(source, "tree").line,
        |(_, line)| line + 1 + index as u64,
    )
}

struct Expansion {
    /// Those under `objects`, and then those of `tree`.
    objects: Vec<Value>,
    listed_count: usize,
    /// The index of the line that has added each object of `tree`.
    object_lines: Vec<usize>,
    declared_kinds: Value,
    /// How many of `declared_kinds` the file declares or uses under `objects`.
    listed_kind_count: usize,
    timed_finalizers: Vec<(String, Value)>,
    /// The entries of `lesson.links` that marks stand for.
    links: Vec<Value>,
    /// The namespace of objects that are not below one.
    default_namespace: String,
    /// Whether requests will create the objects, which must then be whole and have no status.
    is_requested: bool,
    /// Whether the cluster is applied. Its workloads are then only drawn, and are
    /// completed when the cluster starts.
    is_applied: bool,
    has_nodes: bool,
    has_zones: bool,
    /// Has only the built-in kinds.
    built_in: Cluster,
}

impl Expansion {
    fn new(file: &mut Value) -> Self {
        let (mut names, mut objects) = (Names::default(), Vec::new());
        if let Value::Array(listed) = file["objects"].take() {
            objects = listed;
        }
        let mut expansion = Expansion {
            listed_count: objects.len(),
            object_lines: Vec::new(),
            has_nodes: !file["generate"].is_null()
                || !file["zones"].is_null()
                || file["assume"] == true
                || objects.iter().any(|object| object["kind"] == "Node"),
            has_zones: !file["generate"].is_null(),
            is_applied: Start::of(file) == Start::Applied,
            objects,
            declared_kinds: file["kinds"].take(),
            timed_finalizers: Vec::new(),
            listed_kind_count: 0,
            links: Vec::new(),
            default_namespace: "default".into(),
            is_requested: false,
            built_in: Cluster {
                kinds: builtin_kinds(&mut names, DEFAULT_MINOR).into(),
                names: names.into(),
                ..Cluster::default()
            },
        };
        for index in 0..expansion.listed_count {
            let object = &expansion.objects[index];
            let kind = object["kind"].as_str().unwrap_or_default().to_owned();
            if object["metadata"].is_object()
                && !kind.is_empty()
                && expansion.kind(&kind).is_ok_and(|kind| kind.1)
            {
                set_default(
                    &mut expansion.objects[index]["metadata"],
                    "namespace",
                    json!("default"),
                );
            }
        }
        expansion.listed_kind_count = expansion.declared_kinds.as_array().map_or(0, Vec::len);
        expansion
    }

    /// Whether the figure is about Pods on their nodes, and has nothing that only the deletion view draws.
    fn needs_nodes_view(&self, steps: &Value) -> bool {
        let is_managed_node = |object: &Value| {
            object["kind"] == "Node"
                && ["finalizers", "ownerReferences"]
                    .iter()
                    .any(|field| !object["metadata"][field][0].is_null())
        };
        // The events that a step can name depend on the view.
        let needs_boxes = !self.links.is_empty()
            || !steps::created_trees(steps).is_empty()
            || self.objects.iter().any(is_managed_node) && !steps::name_events(steps);
        self.has_zones
            || self.has_nodes
                && !needs_boxes
                && (self.has_kind("PodDisruptionBudget")
                    || steps::have_drain(steps)
                    || steps::have_failure(steps))
    }

    fn has_kind(&self, kind: &str) -> bool {
        self.objects.iter().any(|object| object["kind"] == kind) || kind == "Node" && self.has_nodes
    }

    fn write(mut self, file: &mut Value, steps: Option<Value>) {
        // If there is any Namespace, the others are not assumed to exist.
        let lists_namespaces = self.has_kind("Namespace") && file["assume"] != true;
        for index in 0..self.objects.len() {
            let name = self.objects[index]["metadata"]["namespace"].clone();
            let is_listed =
                |object: &Value| object["kind"] == "Namespace" && object["metadata"]["name"] == name;
            if name.is_string() && lists_namespaces && !self.objects.iter().any(is_listed) {
                self.objects.push(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name }, "spec": { "finalizers": ["kubernetes"] } }));
            }
        }
        if self.is_applied && self.has_zones && file["generate"].is_null() {
            set_default(&mut file["nodes"], "zonalVolumes", json!(true));
        }
        set_default(file, "lesson", json!({}));
        if self.needs_nodes_view(steps.as_ref().unwrap_or(&Value::Null)) {
            set_default(&mut file["lesson"], "view", json!("nodes"));
        }
        if !self.is_applied
            && (self.has_kind("StatefulSet") || self.has_kind("DaemonSet"))
            && file["lesson"]["view"].is_null()
        {
            set_default(&mut file["lesson"], "hide", json!(["ControllerRevision"]));
        }
        if let Some(steps) = steps {
            set_default(&mut file["lesson"], "steps", steps);
        }
        for link in self.links {
            set_default(&mut file["lesson"], "links", json!([]));
            if let Some(Value::Array(links)) = file["lesson"].get_mut("links") {
                links.push(link);
            }
        }
        for (name, controller) in self.timed_finalizers {
            set_default(&mut file["finalizers"], &name, controller);
        }
        (file["kinds"], file["objects"]) = (self.declared_kinds, self.objects.into());
        file.as_object_mut()
            .into_iter()
            .for_each(|fields| fields.retain(|_, value| !value.is_null()));
    }
}

/// Leaves a value of another type as it is, for the scenario's reader to report.
fn set_default(mapping: &mut Value, key: &str, value: Value) {
    if (mapping.is_object() || mapping.is_null()) && mapping[key].is_null() {
        mapping[key] = value;
    }
}

fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(items) => items.push(item),
        _ => *list = json!([item]),
    }
}
