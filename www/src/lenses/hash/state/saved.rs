//! The lens's state in links and scenario files.

use super::manifest::manifest;
use super::{CompareWith, HashState, Panel, Search, Workload};
use crate::state::{LensSource, LensState, ScenarioSource};
use kubeloupe_core::hash::internal::Form;
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::object::internal::merge_fields;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::rc::Rc;

/// The options in links and storage, which refer to workloads by index. The field names are part of the format.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct HashOptions {
    template: usize,
    minor: Option<u32>,
    count: Option<i32>,
    /// The discriminant of the [`Panel`].
    tab: Option<usize>,
    other: Option<CompareWith>,
    field: Option<usize>,
    all_fields: bool,
    raw: bool,
    label: String,
    image: Option<String>,
    collision: bool,
    /// The templates that are hashed as stored. Absent if the source determines them.
    stored: Option<Vec<usize>>,
    edited: Vec<usize>,
    /// Whether the templates are those of the open cluster.
    pub cluster: bool,
}

impl HashOptions {
    /// The name of an option that is out of range.
    pub fn invalid(&self) -> Option<&'static str> {
        let is_known = |minor| (OLDEST_MINOR..=NEWEST_MINOR).contains(&minor);
        let checks = [
            ("minor", self.minor.is_none_or(is_known)),
            ("count", self.count.is_none_or(|count| count >= 0)),
            ("tab", self.tab < Some(Panel::ALL.len())),
            (
                "other",
                !matches!(self.other, Some(CompareWith::Version(minor)) if !is_known(minor)),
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

    /// Applies the options to a state whose templates were just read.
    pub(super) fn apply(&self, state: &mut HashState) {
        if let Some(stored) = &self.stored {
            state.forms_changed = true;
            for (index, workload) in Rc::make_mut(&mut state.workloads).iter_mut().enumerate() {
                let form = if stored.binary_search(&index).is_ok() {
                    Form::Stored
                } else {
                    Form::Manifest
                };
                *workload = Rc::new(Workload {
                    is_edited: index > 0 && self.edited.binary_search(&index).is_ok(),
                    ..workload.with_form(form)
                });
            }
        }
        state.selected = self.template.min(state.workloads.len().saturating_sub(1));
        state.minor = self.minor.unwrap_or(state.minor);
        state.count_override = self.count;
        state.panel = self.tab.and_then(Panel::from_saved).unwrap_or_default();
        state.compare_with = self.other.filter(
            |other| !matches!(other, CompareWith::Workload(index) if *index >= state.workloads.len()),
        );
        state.part = self.field;
        state.all_fields = self.all_fields;
        state.raw = self.raw;
        state.label = self.label.as_str().into();
        state.image = self.image.as_deref().map(Rc::from);
        if self.collision {
            state.search = Search::START;
        }
    }
}

impl HashState {
    /// The state for a link. Unless the templates are built in and unedited, its source is a file that lists them.
    pub fn saved(&self, page_minor: u32) -> LensState<HashOptions> {
        let indexes = |predicate: fn(&Workload) -> bool| {
            (0..self.workloads.len())
                .filter(|&index| predicate(&self.workloads[index]))
                .collect::<Vec<_>>()
        };
        let edited = indexes(|workload| workload.is_edited);
        let source = self
            .source
            .clone()
            .filter(|source| edited.is_empty() && !source.is_own_file());
        let options = HashOptions {
            template: self.selected,
            minor: (self.minor != page_minor).then_some(self.minor),
            count: self.count_override,
            tab: Some(self.panel as usize),
            other: self.compare_with,
            field: self.part,
            all_fields: self.all_fields,
            raw: self.raw,
            label: self.label.to_string(),
            image: self.image.as_deref().map(str::to_owned),
            collision: matches!(self.search, Search::Running { .. } | Search::Found(_)),
            stored: (self.forms_changed || source.is_none())
                .then(|| indexes(|workload| workload.object.form != Form::Manifest)),
            edited,
            cluster: self.is_from_cluster && matches!(source, None | Some(LensSource::Cluster)),
        };
        let source = source.unwrap_or_else(|| {
            let objects: Value = self
                .workloads
                .iter()
                .map(|workload| manifest_json(workload))
                .collect();
            LensSource::Scenario(ScenarioSource {
                name: self
                    .workload()
                    .map_or("", |workload| &workload.object.source)
                    .into(),
                text: objects.to_string().into(),
                files: [].into(),
                minor: None,
                framing: None,
                is_built_in: false,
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
        for workload in self.workloads.iter() {
            let mut object = manifest_json(workload);
            if workload.object.kind.is_empty() {
                let name = format!("template-{}", objects.len());
                object = json!({ "apiVersion": "v1", "kind": "PodTemplate", "metadata": { "name": name }, "template": object });
            } else if object["apiVersion"] == "apps/v1" {
                let spec = &mut object["spec"];
                if let Some(label) = &workload.object.hash_label {
                    merge_fields(
                        spec,
                        &json!({ "template": { "metadata": { "labels": { "pod-template-hash": label } } } }),
                    );
                }
                spec["selector"] = json!({ "matchLabels": spec["template"]["metadata"]["labels"] });
            }
            if workload.object.kind.is_empty() || seen.insert(workload.title()) {
                objects.push(object);
            } else {
                actions.push(json!({ "at": format!("{}m", actions.len() + 1), "update": object }));
            }
        }
        let scenario = json!({
            "kubeloupe": "v2",
            "start": "listed",
            "kubernetes": format!("1.{minor}"),
            "controllers": ["kubelet", "deployment", "replicaset", "statefulset", "daemonset"],
            "objects": objects,
            "actions": actions,
        });
        format!("{scenario:#}")
    }
}

pub(super) fn manifest_json(workload: &Workload) -> Value {
    let mut object = manifest(&workload.object, &workload.template);
    if !workload.object.kind.is_empty() {
        merge_fields(
            &mut object,
            &json!({ "metadata": workload.lineage.metadata(&workload.object) }),
        );
    }
    object
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::super::{HashedTemplate, LoadRequest};
    use super::*;
    use crate::state::Lens;
    use crate::stored::tests::assert_released_states;
    use kubeloupe_formats::scenario::{RunOptions, run_scenario};
    use kubeloupe_formats::template::internal::RevisionComparison;
    use kubeloupe_formats::text::Lang::En;

    fn reopened(source: LensSource, options: HashOptions) -> HashState {
        opened_in(HashState::default(), source, options)
    }

    fn opened_in(state: HashState, source: LensSource, options: HashOptions) -> HashState {
        let mut load = LoadRequest::from_source(source, En).unwrap();
        load.options = Some(options);
        let read = load.start(En).0.read_all().unwrap();
        state
            .after(|state| state.set_load(Some(load.into())))
            .after(|state| state.open(read.workloads, read.notes))
    }

    fn hashes(state: &HashState) -> Vec<String> {
        state
            .workloads
            .iter()
            .map(|workload| HashedTemplate::new(workload, 37, None).unwrap().result.hash)
            .collect()
    }

    #[test]
    fn released_links_and_stored_states_open_in_the_same_state() {
        assert_released_states(Lens::Hash, |stored| {
            let saved = stored.saved;
            let LensState {
                source,
                position,
                options,
            } = saved.hash.unwrap();
            let options: HashOptions = serde_json::from_value::<Option<_>>(options)
                .unwrap()
                .unwrap_or_default();
            let (link, minor) = (
                LensState {
                    source,
                    position,
                    options,
                },
                saved.minor.unwrap(),
            );
            assert_eq!(link.options.invalid(), None);
            let before = HashState::default().after(|state| state.set_minor(minor));
            let state = opened_in(before, link.source, link.options);
            let hashed = HashedTemplate::new(state.workload().unwrap(), state.minor, state.collision_count());
            let result = hashed.unwrap().result;
            json!({
                "kubernetes": format!("1.{minor}"),
                "template": state.selected,
                "hashedFor": format!("1.{}", result.minor),
                "collisionCount": state.count_override.map(|count| count.to_string()).unwrap_or_default(),
                "comparedWith": state.compare_with.map(CompareWith::key).unwrap_or_default(),
                "tab": state.panel.id(),
                "hash": result.hash,
            })
        });
    }

    #[test]
    fn edited_templates_keep_their_hashes_and_revisions() {
        let state = HashState::default().after(|state| state.open(sample_workloads(), Vec::new()));
        assert!(!state.saved(37).source.is_own_file());
        let text = state.workloads[0]
            .text
            .as_ref()
            .unwrap()
            .replace("image: nginx", "image: nginx:2");
        let state = state.after(|state| state.edit(state.workloads[0].with_text(&text, En).unwrap().into()));
        let saved = state.saved(37);
        assert!(saved.source.is_own_file());
        let restored = reopened(saved.source, saved.options);
        assert_eq!(hashes(&restored), hashes(&state));
        assert_eq!(
            (
                restored.selected,
                restored.compare_with,
                restored.workloads[1].is_edited
            ),
            (1, state.compare_with, true)
        );
        let revisions = |state: &HashState| {
            let objects: Vec<_> = state
                .workloads
                .iter()
                .map(|workload| (&workload.object, &workload.lineage))
                .collect();
            RevisionComparison::with_previous(&objects, 7)
                .unwrap()
                .summary(En)
        };
        assert_eq!(revisions(&restored), revisions(&state));

        // The exported scenario rolls the edit out, and the simulated controller computes the same hash.
        let script = ScenarioSource {
            name: "export".into(),
            text: state.scenario(37).into(),
            files: [].into(),
            minor: None,
            framing: None,
            is_built_in: false,
        };
        let result = run_scenario(&script.read(En).unwrap(), RunOptions::default());
        assert!(
            serde_json::to_string(&result)
                .unwrap()
                .contains(&format!("nginx-{}", hashes(&state)[1]))
        );
        let mut expected = hashes(&state);
        expected[1..].rotate_left(1);
        assert_eq!(
            hashes(&reopened(LensSource::Scenario(script), HashOptions::default())),
            expected
        );
    }
}
