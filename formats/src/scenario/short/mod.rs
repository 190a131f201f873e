//! The short form of a scenario, which has `tree` or `steps`. It is expanded into the ordinary fields.

mod lines;
mod manifests;

use super::tree::{has_section, locate, read_tree};
use crate::error::{Issue, LoadError, Problem};
use crate::input::Source;
use crate::limits::Limits;
use kubeloupe_core::object::{Kinds, Names, builtin_kinds};
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde_json::{Value, json};

/// Whether a file is a scenario in the short form. It can still be invalid.
#[doc(hidden)]
pub fn is_short_form(source: Source<'_>) -> bool {
    let bytes = source.bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(source.bytes);
    let has = |key: &str| {
        let starts_line = |index: usize| {
            matches!(
                (bytes[..index].last(), bytes.get(index + key.len())),
                (None | Some(b'\n' | b'\r'), Some(b':'))
            )
        };
        memchr::memmem::find_iter(bytes, key).any(starts_line)
            || bytes.trim_ascii_start().starts_with(b"{")
                && memchr::memmem::find(bytes, format!("\"{key}\"").as_bytes()).is_some()
                && has_section(source, key)
    };
    // Other tools' files have `steps` too.
    has("tree") || has("steps") && ["objects", "generate", "kubeloupe"].into_iter().any(has)
}

/// Like [`read_tree`], but a scenario in the short form is expanded.
#[doc(hidden)]
pub fn read_expanded(source: Source<'_>, limits: Limits) -> Result<Value, LoadError> {
    let mut file = read_tree(source, limits)?;
    let Some(fields) = file
        .as_object_mut()
        .filter(|fields| fields.contains_key("tree") || fields.contains_key("steps"))
    else {
        return Ok(file);
    };
    let (tree, steps) = (fields.remove("tree").unwrap_or_default(), fields.remove("steps"));
    let error = |field: &str, problem: Problem| {
        LoadError::for_field(locate(source, field), field.to_owned(), problem)
    };
    if !(tree.is_string() || tree.is_null()) {
        return Err(error("tree", Issue::TreeNotText.into()));
    }
    if steps.is_some() && !file["lesson"]["steps"].is_null() {
        return Err(error("steps", Issue::RepeatedKey("steps".into()).into()));
    }
    let mut expansion = Expansion::new(&mut file);
    let added = lines::parse(tree.as_str().unwrap_or_default()).and_then(|lines| expansion.add_lines(&lines));
    if let Err((index, issue)) = added {
        let mut error = error("tree", issue.into());
        error.place.line = line_in_file(source, index);
        return Err(error);
    }
    expansion.write(&mut file, steps);
    Ok(file)
}

/// The line of the file on which the line of `tree` with this index stands.
fn line_in_file(source: Source<'_>, index: usize) -> u64 {
    let mut text = source.bytes.split(|&byte| byte == b'\n').zip(1..);
    let start = text.find(|(line, _)| {
        line.strip_prefix(b"tree:")
            .is_some_and(|rest| rest.trim_ascii_start().starts_with(b"|"))
    });
    start.map_or_else(
        || locate(source, "tree").line,
        |(_, line)| line + 1 + index as u64,
    )
}

/// For a field of the expanded scenario that belongs to an object of `tree`, its path and line in the file.
#[doc(hidden)]
pub fn locate_in_tree(source: Source<'_>, field: &str) -> Option<(String, u64)> {
    let (index, rest) = field.strip_prefix("objects[")?.split_once(']')?;
    let (index, file) = (
        index.parse::<usize>().ok()?,
        read_tree(source, Limits::default()).ok()?,
    );
    let lines = lines::parse(
        file["tree"]
            .as_str()
            .filter(|_| file["objects"][index].is_null())?,
    )
    .ok()?;
    let object = &read_expanded(source, Limits::default()).ok()?["objects"][index];
    let line = lines
        .iter()
        .find(|line| object["kind"] == line.kind && object["metadata"]["name"] == line.name);
    Some((
        format!("tree{rest}"),
        line_in_file(source, line.map_or(0, |line| line.number)),
    ))
}

/// Points an error in the expanded scenario at the file as it is written.
pub(super) fn relocate(mut error: LoadError, source: Source<'_>) -> LoadError {
    if error.place.source == source.name {
        *error.place = locate(source, &error.field);
        if let Some(place) = locate_in_tree(source, &error.field) {
            (error.field, error.place.line) = place;
        }
    }
    error
}

struct Expansion {
    /// Those under `objects`, and then those of `tree`.
    objects: Vec<Value>,
    listed_count: usize,
    declared_kinds: Value,
    timed_finalizers: Vec<(String, Value)>,
    /// Whether the file leaves the choice of controllers to kubeloupe. Its workloads are then only drawn, and are
    /// completed when the cluster starts.
    is_authored: bool,
    has_nodes: bool,
    has_zones: bool,
    names: Names,
    built_in_kinds: Kinds,
}

impl Expansion {
    fn new(file: &mut Value) -> Self {
        let (mut names, mut objects) = (Names::default(), Vec::new());
        if let Value::Array(listed) = file["objects"].take() {
            objects = listed;
        }
        let mut expansion = Expansion {
            listed_count: objects.len(),
            has_nodes: !file["generate"].is_null() || objects.iter().any(|object| object["kind"] == "Node"),
            has_zones: !file["generate"].is_null(),
            is_authored: file["authored"]
                .as_bool()
                .unwrap_or(file["controllers"].is_null() && file["snapshot"] != true),
            objects,
            declared_kinds: file["kinds"].take(),
            timed_finalizers: Vec::new(),
            built_in_kinds: builtin_kinds(&mut names, DEFAULT_MINOR),
            names,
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
        expansion
    }

    /// The API version of a kind, and whether it is namespaced. An unknown kind is declared, unless it looks misspelled.
    fn kind(&mut self, name: &str) -> Result<(Value, bool), Issue> {
        if let Some(declared) = self
            .declared_kinds
            .as_array()
            .into_iter()
            .flatten()
            .find(|kind| kind["kind"] == name)
        {
            return Ok((declared["apiVersion"].clone(), declared["namespaced"] != false));
        }
        let listed = &self.objects[..self.listed_count];
        if let Some(spec) = listed
            .iter()
            .map(|object| &object["spec"])
            .find(|spec| spec["names"]["kind"] == name)
        {
            let [group, version] =
                [&spec["group"], &spec["versions"][0]["name"]].map(|text| text.as_str().unwrap_or_default());
            return Ok((json!(format!("{group}/{version}")), spec["scope"] != "Cluster"));
        }
        let built_in = || {
            self.built_in_kinds
                .ids()
                .map(|id| self.built_in_kinds.get(id))
                .filter(|kind| kind.is_served())
        };
        if let Some(kind) = built_in().find(|kind| self.names.text(kind.kind) == name) {
            return Ok((
                json!(self.names.text(kind.preferred_api_version())),
                kind.is_namespaced(),
            ));
        }
        let listed = listed.iter().find(|object| object["kind"] == name);
        let is_similar = |other: &str| {
            other.eq_ignore_ascii_case(name) || name.len() > 4 && strsim::osa_distance(name, other) < 2
        };
        if let Some(similar) =
            built_in().find(|kind| listed.is_none() && is_similar(self.names.text(kind.kind)))
        {
            return Err(Issue::TreeKind(self.names.text(similar.kind).into()));
        }
        let api_version = listed.map_or(json!("example.com/v1"), |object| object["apiVersion"].clone());
        push(
            &mut self.declared_kinds,
            json!({ "apiVersion": api_version, "kind": name }),
        );
        Ok((api_version, true))
    }

    fn has_kind(&self, kind: &str) -> bool {
        self.objects.iter().any(|object| object["kind"] == kind) || kind == "Node" && self.has_nodes
    }

    fn write(mut self, file: &mut Value, steps: Option<Value>) {
        // If there is any Namespace, the others are not assumed to exist.
        for index in 0..self.objects.len() {
            let name = self.objects[index]["metadata"]["namespace"].clone();
            let is_listed =
                |object: &Value| object["kind"] == "Namespace" && object["metadata"]["name"] == name;
            if name.is_string() && self.has_kind("Namespace") && !self.objects.iter().any(is_listed) {
                self.objects.push(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name }, "spec": { "finalizers": ["kubernetes"] } }));
            }
        }
        let commands = steps
            .as_ref()
            .map(Value::to_string)
            .unwrap_or_default()
            .to_lowercase();
        if self.is_authored {
            set_default(file, "authored", json!(true));
        }
        set_default(file, "kubeloupe", json!("v1"));
        set_default(file, "lesson", json!({}));
        if self.has_zones
            || self.has_nodes && (self.has_kind("PodDisruptionBudget") || commands.contains("kubectl drain"))
        {
            set_default(&mut file["lesson"], "view", json!("nodes"));
        }
        if !self.is_authored
            && (self.has_kind("StatefulSet") || self.has_kind("DaemonSet"))
            && file["lesson"]["view"].is_null()
        {
            set_default(&mut file["lesson"], "hide", json!(["ControllerRevision"]));
        }
        if let Some(steps) = steps {
            set_default(&mut file["lesson"], "steps", steps);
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
