//! Each cluster in a released link or in released browser storage opens with its objects and actions, and its objects
//! meet the same fates. A release's `clusters.json` lists them; see `tests/compat/README.md`.

use super::*;
use crate::stored::tests::{recorded_releases, recorded_state};
use regex_lite::Regex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// What a cluster must keep. It has no steps, digests, UIDs or generated names.
#[derive(Clone, Serialize, Deserialize)]
struct Contents {
    /// The objects at the start of the run.
    objects: Vec<String>,
    /// The actions of the scenario and of the user, in order, and then the steps that the user chose.
    actions: Vec<String>,
    /// The objects that the run removes, changes or creates.
    fates: Vec<String>,
}

impl Contents {
    fn of(lens: Lens, editor: Editor<Setup>) -> Self {
        let operations = editor
            .document()
            .actions
            .iter()
            .map(|action| action.operation.clone());
        let choices =
            operations.filter(|operation| matches!(operation, Operation::Choice(_) | Operation::Schedule(_)));
        let choices = Vec::from_iter(choices.map(Value::from));
        let mut view = View::new(lens, editor);
        view.seek(usize::MAX);
        let end = objects_by_uid(&view.world());
        let file = ScenarioSource::new("export", view.export().as_str())
            .expanded()
            .unwrap();
        let actions = file["actions"].as_array().into_iter().flatten().chain(&choices);
        view.seek(0);
        let start = objects_by_uid(&view.world());

        let mut fates = Vec::from_iter(start.iter().filter_map(|(uid, before)| match end.get(uid) {
            None => Some(format!("removed {}", subject(before))),
            Some(after) => (after != before).then(|| format!("changed {after}")),
        }));
        let created = end.iter().filter(|(uid, _)| !start.contains_key(*uid));
        fates.extend(created.map(|(_, object)| format!("created {object}")));
        fates.sort();
        let mut objects = Vec::from_iter(start.into_values());
        objects.sort();
        Contents {
            objects,
            actions: Vec::from_iter(actions.map(|action| without_generated_names(&describe(action)))),
            fates,
        }
    }

    /// What `actual` has lost, each with the kind of comparison that found it. It may have further objects.
    fn losses(&self, actual: &Contents) -> Vec<(&'static str, String)> {
        let mut losses = Vec::new();
        for object in missing(&self.objects, &actual.objects) {
            losses.push(("objects", format!("{object} is missing")));
        }
        if self.actions != actual.actions {
            losses.push((
                "actions",
                format!("{:?} are now {:?}", self.actions, actual.actions),
            ));
        }
        for fate in missing(&self.fates, &actual.fates) {
            losses.push(("fates", format!("no longer {fate}")));
        }
        for fate in missing(&actual.fates, &self.fates) {
            let (verb, object) = fate.split_once(' ').unwrap();
            if verb != "created" && self.objects.iter().any(|own| subject(own) == subject(object)) {
                losses.push(("fates", format!("now {fate}")));
            }
        }
        losses
    }
}

/// The entries of `expected` that `actual` does not have as often.
fn missing<'a>(expected: &'a [String], actual: &[String]) -> Vec<&'a String> {
    let mut unmatched = Vec::from_iter(actual);
    let is_missing = |entry: &&String| {
        let index = unmatched.iter().position(|other| other == entry);
        index.map(|index| unmatched.swap_remove(index)).is_none()
    };
    expected.iter().filter(is_missing).collect()
}

/// The `Kind/namespace/name` at the start of an object's description.
fn subject(object: &str) -> &str {
    object.split(' ').next().unwrap()
}

fn without_generated_names(text: &str) -> String {
    static GENERATED: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"-[b-df-hj-np-tv-xz24-9]{5}\b|(pvc)-[0-9a-f-]{36}").unwrap());
    GENERATED.replace_all(text, "${1}-*").into_owned()
}

/// Describes each object with its owners and finalizers. Leases are left out, because they only carry heartbeats.
fn objects_by_uid(world: &World) -> BTreeMap<String, String> {
    let cluster = world.cluster();
    let text = |name| cluster.names.text(name);
    let objects = world.api().objects().filter_map(|object| {
        let (kind, meta) = (text(cluster.kinds.get(object.kind).kind), &object.meta);
        let mut words = vec![format!("{kind}/{}/{}", text(meta.namespace), text(meta.name))];
        let owners = meta.owner_references.iter();
        words.extend(owners.map(|owner| format!("owner={}", text(owner.name))));
        words.extend(
            meta.finalizers
                .iter()
                .map(|&name| format!("finalizer={}", text(name))),
        );
        words.extend(meta.is_deleting().then(|| "Terminating".to_owned()));
        (kind != "Lease").then(|| {
            (
                text(meta.uid).to_owned(),
                without_generated_names(&words.join(" ")),
            )
        })
    });
    objects.collect()
}

/// An action with sorted keys, and without its place in the run.
fn describe(action: &Value) -> String {
    const OMITTED: [&str; 4] = ["at", "afterSteps", "uid", "resourceVersion"];
    match action {
        Value::Object(fields) => {
            let fields = fields.iter().filter(|(key, _)| !OMITTED.contains(&key.as_str()));
            let mut fields = Vec::from_iter(fields.map(|(key, value)| format!("{key}: {}", describe(value))));
            fields.sort();
            format!("{{{}}}", fields.join(", "))
        }
        Value::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(describe)).join(", ")),
        Value::String(text) => text.clone(),
        Value::Null | Value::Bool(_) | Value::Number(_) => action.to_string(),
    }
}

/// The clusters in the links and the browser storage of a release's `app.json`, by name.
fn clusters(app: &Value) -> BTreeMap<String, (Lens, StoredState)> {
    let mut clusters = BTreeMap::new();
    let mut cases = Vec::from_iter(["drawings", "savedCluster"].map(|name| (name.to_owned(), &app[name])));
    for section in ["links", "storage"] {
        let entries = app[section].as_object().unwrap();
        cases.extend(
            entries
                .iter()
                .map(|(name, case)| (format!("{section}: {name}"), case)),
        );
    }
    for (name, case) in cases {
        let lens = Lens::from_slug(case["state"]["screen"].as_str().unwrap_or("deletion"));
        let Some(lens) = lens.filter(|lens| LENSES.contains(lens)) else {
            continue;
        };
        clusters.extend(recorded_state(case).map(|saved| (name.clone(), (lens, saved))));
        let areas = ["local", "session"].map(|area| case["storage"][area].as_object());
        for (key, text) in areas.into_iter().flatten().flatten() {
            clusters.extend(
                of_key(key, text).map(|stored| (format!("{name}: {key}"), (stored.saved.lens(), stored))),
            );
        }
    }
    clusters
}

/// Reads `clusters.json`, in which the name of another cluster stands for that cluster's list.
fn read_contents(text: &str) -> BTreeMap<String, Contents> {
    let file: Value = text.parse().unwrap();
    let clusters = file.as_object().unwrap().iter().map(|(name, lists)| {
        let lists = lists.as_object().unwrap().iter();
        let lists =
            lists.map(|(key, list)| (key, list.as_str().map_or(list, |other| &file[other][key]).clone()));
        (
            name.clone(),
            serde_json::from_value(Value::from_iter(lists)).unwrap(),
        )
    });
    clusters.collect()
}

fn write_contents(clusters: &BTreeMap<String, Contents>) -> String {
    let mut first_names = BTreeMap::new();
    let entries = clusters.iter().map(|(name, contents)| {
        let Contents {
            objects,
            actions,
            fates,
        } = contents;
        let lists = [("objects", objects), ("actions", actions), ("fates", fates)].map(|(key, list)| {
            let first = *first_names.entry((key, list)).or_insert(name);
            let value = if first == name || list.is_empty() {
                json!(list)
            } else {
                json!(first)
            };
            format!("    \"{key}\": {value}")
        });
        format!("  {}: {{\n{}\n  }}", json!(name), lists.join(",\n"))
    });
    format!("{{\n{}\n}}\n", Vec::from_iter(entries).join(",\n"))
}

#[test]
fn released_clusters_keep_their_objects_actions_and_fates() {
    let mut losses = Vec::new();
    for (folder, app) in recorded_releases() {
        let release = folder.file_name().unwrap().display();
        let actual = BTreeMap::from_iter(clusters(&app).into_iter().map(|(name, (lens, saved))| {
            // A test's output is only shown if it fails. This names the case of a panic.
            println!("{release}: {name}");
            (name, Contents::of(lens, restored(&saved)))
        }));
        let path = folder.join("clusters.json");
        let is_recording = std::env::var_os("KUBELOUPE_RELEASE").is_some();
        if is_recording && !path.exists() {
            std::fs::write(&path, write_contents(&actual)).unwrap();
        }
        let recorded = read_contents(&std::fs::read_to_string(&path).unwrap());
        assert_eq!(Vec::from_iter(actual.keys()), Vec::from_iter(recorded.keys()));
        for (name, contents) in recorded {
            let lost = contents.losses(&actual[&name]).into_iter();
            losses.extend(lost.map(|(kind, loss)| format!("{release}: {name}: {kind}: {loss}")));
        }
    }
    assert!(losses.is_empty(), "{}", losses.join("\n"));
}

#[test]
fn comparison_finds_a_lost_object_action_or_fate() {
    let (_, app) = recorded_releases()
        .into_iter()
        .find(|(folder, _)| folder.ends_with("83ed94b2"))
        .unwrap();
    let (lens, saved) = &clusters(&app)["links: drawn-actions"];
    let whole = Contents::of(*lens, restored(saved));
    let after = |change: &dyn Fn(&mut Editor<Setup>)| {
        let mut editor = restored(saved);
        change(&mut editor);
        Contents::of(*lens, editor)
    };
    let edited =
        |change: &dyn Fn(&mut Vec<Value>)| after(&|editor| super::names::edit_objects(editor, change));
    let kinds = |expected: &Contents, actual: &Contents| {
        let mut kinds = Vec::from_iter(expected.losses(actual).into_iter().map(|(kind, _)| kind));
        kinds.dedup();
        kinds
    };

    let added = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "namespace": "default", "name": "added" } });
    let larger = edited(&|objects| objects.push(added.clone()));
    assert_eq!(whole.losses(&larger), []);
    assert_eq!(kinds(&larger, &whole), ["objects"]);

    let without_actions = after(&|editor| editor.start_over());
    assert_eq!(kinds(&whole, &without_actions), ["actions", "fates"]);

    // An object that the run should keep is removed, and one that it should remove is kept.
    let mut removing = larger.clone();
    removing.fates.push("removed Secret/default/added".to_owned());
    assert_eq!(kinds(&larger, &removing), ["fates"]);
    assert_eq!(kinds(&removing, &larger), ["fates"]);
}
