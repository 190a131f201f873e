//! The lens's state in links and scenario files.

use super::entry::manifest;
use super::{Entry, HashView, Other, Search, Stage};
use crate::state::{LensSource, LensState, ScenarioSource};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{Form, Integers, go_json};
use kubeloupe_core::object::merge_fields;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::rc::Rc;

/// The view options. Templates are referred to by index.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct HashOptions {
    template: usize,
    minor: Option<u32>,
    count: Option<i32>,
    tab: Option<usize>,
    other: Option<Other>,
    field: Option<usize>,
    all_fields: bool,
    raw: bool,
    label: String,
    image: Option<String>,
    collision: bool,
    /// The templates that are hashed as stored. Absent if the source determines them.
    stored: Option<Vec<usize>>,
    edited: Vec<usize>,
}

impl HashOptions {
    /// The name of an option that is out of range.
    pub fn invalid(&self) -> Option<&'static str> {
        let is_known = |minor| (OLDEST_MINOR..=NEWEST_MINOR).contains(&minor);
        let checks = [
            ("minor", self.minor.is_none_or(is_known)),
            ("count", self.count.is_none_or(|count| count >= 0)),
            ("tab", self.tab < Some(Stage::ALL.len())),
            (
                "other",
                !matches!(self.other, Some(Other::Minor(minor)) if !is_known(minor)),
            ),
            ("field", self.field < Some(1 << 24)),
            ("label", self.label.len() <= 128),
            (
                "image",
                self.image.as_ref().is_none_or(|image| image.len() <= 2048),
            ),
        ];
        checks
            .into_iter()
            .find_map(|(name, is_valid)| (!is_valid).then_some(name))
    }

    /// Applies the options to a view whose templates were just read.
    pub(super) fn apply(&self, view: &mut HashView) {
        if let Some(stored) = &self.stored {
            view.forms_changed = true;
            for (index, entry) in Rc::make_mut(&mut view.entries).iter_mut().enumerate() {
                let form = if stored.binary_search(&index).is_ok() {
                    Form::Stored
                } else {
                    Form::Manifest
                };
                *entry = Rc::new(Entry {
                    changed: index > 0 && self.edited.binary_search(&index).is_ok(),
                    ..entry.taken_as(form)
                });
            }
        }
        view.chosen = self.template.min(view.entries.len().saturating_sub(1));
        view.minor = self.minor.unwrap_or(view.minor);
        view.count = self.count;
        view.stage = self.tab.map_or(Stage::Overview, |tab| Stage::ALL[tab]);
        view.other = self
            .other
            .filter(|other| !matches!(other, Other::Entry(index) if *index >= view.entries.len()));
        view.part = self.field;
        view.all_fields = self.all_fields;
        view.broken = !self.raw;
        view.label = self.label.as_str().into();
        view.image = self.image.as_deref().map(Rc::from);
        if self.collision {
            view.search = Search::On(0, 0);
        }
    }
}

impl HashView {
    /// The state for a link. Unless the templates are built in and unedited, its source is a file that lists them.
    pub fn saved(&self, page_minor: u32) -> LensState<HashOptions> {
        let indexes = |wanted: fn(&Entry) -> bool| {
            (0..self.entries.len())
                .filter(|&index| wanted(&self.entries[index]))
                .collect::<Vec<_>>()
        };
        let edited = indexes(|entry| entry.changed);
        let source = self
            .source
            .clone()
            .filter(|source| edited.is_empty() && !source.is_private());
        let options = HashOptions {
            template: self.chosen,
            minor: (self.minor != page_minor).then_some(self.minor),
            count: self.count,
            tab: Some(self.stage as usize),
            other: self.other,
            field: self.part,
            all_fields: self.all_fields,
            raw: !self.broken,
            label: self.label.to_string(),
            image: self.image.as_deref().map(str::to_owned),
            collision: matches!(self.search, Search::On(..) | Search::Met(_)),
            stored: (self.forms_changed || source.is_none())
                .then(|| indexes(|entry| entry.object.form != Form::Manifest)),
            edited,
        };
        let source = source.unwrap_or_else(|| {
            let objects: Value = self.entries.iter().map(|entry| object(entry)).collect();
            LensSource::Scenario(ScenarioSource {
                name: self.entry().map_or("", |entry| &entry.object.source).into(),
                text: objects.to_string().into(),
                files: [].into(),
                minor: None,
                reconcilers: true,
            })
        });
        LensState {
            source,
            position: 0,
            options,
        }
    }

    /// A scenario with the open workloads. Each further template of a workload is an update, one minute after the last.
    pub fn scenario(&self, minor: u32) -> String {
        let (mut objects, mut actions, mut seen) = (Vec::new(), Vec::new(), kubeloupe_core::Set::default());
        for entry in self.entries.iter() {
            let mut object = object(entry);
            if entry.object.kind.is_empty() {
                let name = format!("template-{}", objects.len());
                object = json!({ "apiVersion": "v1", "kind": "PodTemplate", "metadata": { "name": name }, "template": object });
            } else if object["apiVersion"] == "apps/v1" {
                let spec = &mut object["spec"];
                if let Some(label) = &entry.object.hash_label {
                    merge_fields(
                        spec,
                        &json!({ "template": { "metadata": { "labels": { "pod-template-hash": label } } } }),
                    );
                }
                spec["selector"] = json!({ "matchLabels": spec["template"]["metadata"]["labels"] });
            }
            if entry.object.kind.is_empty() || seen.insert(entry.title()) {
                objects.push(object);
            } else {
                actions.push(json!({ "at": format!("{}m", actions.len() + 1), "update": object }));
            }
        }
        let scenario = json!({
            "kubeloupe": "v1",
            "kubernetes": format!("1.{minor}"),
            "controllers": ["kubelet", "deployment", "replicaset", "statefulset", "daemonset"],
            "objects": objects,
            "actions": actions,
        });
        format!("{scenario:#}")
    }
}

fn object(entry: &Entry) -> Value {
    let text = go_json(&manifest(&entry.object, &entry.template), Integers::Exact);
    let mut object = serde_json::from_str(&text).unwrap_or_default();
    if !entry.object.kind.is_empty() {
        merge_fields(
            &mut object,
            &json!({ "metadata": entry.lineage.metadata(&entry.object) }),
        );
    }
    object
}

#[cfg(test)]
mod tests {
    use super::super::entry::sample_entries;
    use super::super::{HashAct, Load, Subject, edited};
    use super::*;
    use kubeloupe_formats::scenario::{RunOptions, run_scenario};
    use kubeloupe_formats::template::RevisionComparison;
    use kubeloupe_formats::text::Lang::En;

    fn reopened(source: LensSource, options: HashOptions) -> HashView {
        let mut load = Load::from_source(source, En).unwrap();
        load.options = Some(options);
        let (mut reading, _) = load.start(En);
        while !reading.advance(1 << 16).unwrap() {}
        HashView::default()
            .after(HashAct::Load(Some(load.into())))
            .after(HashAct::Open(reading.finish().unwrap().entries.into()))
    }

    fn hashes(view: &HashView) -> Vec<String> {
        view.entries
            .iter()
            .map(|entry| Subject::new(entry, 37, None).unwrap().row.hash)
            .collect()
    }

    #[test]
    fn edited_templates_are_private_and_keep_their_hashes_and_revisions() {
        let view = HashView::default().after(HashAct::Open(sample_entries().into()));
        assert!(!view.saved(37).source.is_private());
        let text = view.entries[0]
            .text
            .as_ref()
            .unwrap()
            .replace("image: nginx", "image: nginx:2");
        let view = view.after(HashAct::Edit(edited(&view.entries[0], &text, En).unwrap().into()));
        let saved = view.saved(37);
        assert!(saved.source.is_private());
        let again = reopened(saved.source, saved.options);
        assert_eq!(hashes(&again), hashes(&view));
        assert_eq!(
            (again.chosen, again.other, again.entries[1].changed),
            (1, view.other, true)
        );
        let revisions = |view: &HashView| {
            let objects: Vec<_> = view
                .entries
                .iter()
                .map(|entry| (&entry.object, &entry.lineage))
                .collect();
            RevisionComparison::with_previous(&objects, 7)
                .unwrap()
                .summary(En)
        };
        assert_eq!(revisions(&again), revisions(&view));

        // The exported scenario rolls the edit out, and the simulated controller computes the same hash.
        let script = ScenarioSource {
            name: "export".into(),
            text: view.scenario(37).into(),
            files: [].into(),
            minor: None,
            reconcilers: true,
        };
        let result = run_scenario(&script.read(En).unwrap(), RunOptions::default());
        assert!(
            serde_json::to_string(&result)
                .unwrap()
                .contains(&format!("nginx-{}", hashes(&view)[1]))
        );
        let mut expected = hashes(&view);
        expected[1..].rotate_left(1);
        assert_eq!(
            hashes(&reopened(LensSource::Scenario(script), HashOptions::default())),
            expected
        );
    }
}
