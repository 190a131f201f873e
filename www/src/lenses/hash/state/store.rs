use super::load::SAMPLES;
use super::{
    Collision, CompareWith, HashOptions, LabelMatches, LoadRequest, Panel, Search, SimulatedCluster,
    VersionTable, Workload,
};
use crate::state::LensSource;
use kubeloupe_core::hash::internal::Form;
use kubeloupe_core::hash::schema::OLDEST_MINOR;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::rc::Rc;

/// The state of the hash lens.
#[derive(Clone)]
pub struct HashState {
    /// The files that are being read.
    pub load: Option<Rc<LoadRequest>>,
    /// The preset or scenario that the workloads came from.
    pub source: Option<LensSource>,
    /// Whether the workloads are those of the open cluster.
    pub is_from_cluster: bool,
    /// That cluster, if it can be simulated.
    pub cluster: Option<Rc<SimulatedCluster>>,
    /// Why the open cluster has no templates to show.
    pub absence: Option<Rc<str>>,
    pub workloads: Rc<Vec<Rc<Workload>>>,
    /// The reader's notes about the files.
    pub notes: Rc<[Note]>,
    /// Whether the user chose the form of a workload.
    pub forms_changed: bool,
    /// An index into `workloads`.
    pub selected: usize,
    pub minor: u32,
    /// The `collisionCount` that the user entered. It overrides the workload's status.
    pub count_override: Option<i32>,
    pub panel: Panel,
    /// Whether the user has closed the editor. A tool is shown regardless.
    pub is_panel_closed: bool,
    pub compare_with: Option<CompareWith>,
    /// The index of the selected part of the hashed text.
    pub part: Option<usize>,
    /// Whether unset fields are listed.
    pub all_fields: bool,
    /// Whether the hashed text is shown without added line breaks.
    pub raw: bool,
    /// While the selected workload's table is being computed, this is the previous one.
    pub versions: Option<Rc<VersionTable>>,
    /// The workloads whose labels are being matched to versions.
    pub matching: Option<Rc<Vec<Rc<Workload>>>>,
    pub label_matches: Option<Rc<LabelMatches>>,
    /// The label that the user wants to match against the selected workload.
    pub label: Rc<str>,
    /// The image that the user entered for the colliding template.
    pub image: Option<Rc<str>>,
    pub search: Search,
    pub busy: Option<Busy>,
    /// Why the editor's text is invalid. The last valid text stays in effect.
    pub edit_error: Option<Rc<str>>,
}

/// What Next does to give the selected workload another image.
#[derive(Clone, PartialEq, Debug)]
pub enum Suggestion {
    /// Adds these requests to the open document.
    SetImage(Vec<Value>),
    /// Enters this manifest as a trial edit, because the workload is not simulated.
    Try(String),
}

/// The progress of long work: the amount done, and the total.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Busy {
    /// In bytes.
    Reading(u64, u64),
    /// In ReplicaSets.
    Matching(u64, u64),
}

impl Default for HashState {
    /// Starts to read the samples.
    fn default() -> Self {
        let load = LoadRequest::samples();
        HashState {
            source: load.source.clone(),
            load: Some(Rc::new(load)),
            is_from_cluster: false,
            cluster: None,
            absence: None,
            workloads: Rc::default(),
            notes: Rc::default(),
            forms_changed: false,
            selected: 0,
            minor: kubeloupe_core::versions::DEFAULT_MINOR,
            count_override: None,
            panel: Panel::default(),
            is_panel_closed: false,
            compare_with: None,
            part: None,
            all_fields: false,
            raw: false,
            versions: None,
            matching: None,
            label_matches: None,
            label: Rc::from(""),
            image: None,
            search: Search::default(),
            busy: None,
            edit_error: None,
        }
    }
}

impl HashState {
    /// The selected workload.
    pub fn workload(&self) -> Option<&Rc<Workload>> {
        self.workloads.get(self.selected)
    }

    /// The name of the samples or of the first file. It is `None` for the open cluster.
    pub fn source_name(&self, lang: Lang) -> Option<String> {
        match &self.source {
            _ if self.is_from_cluster => None,
            Some(LensSource::Preset(slug)) if slug == SAMPLES => Some(tr!(lang, hash_samples).to_owned()),
            _ => Some(self.workloads.first()?.object.source.clone()),
        }
    }

    /// Whether the lens shows or loads its default preset.
    pub fn has_only_samples(&self) -> bool {
        let source = self.load.as_ref().map_or(&self.source, |load| &load.source);
        matches!(source, Some(LensSource::Preset(slug)) if slug == SAMPLES)
    }

    pub fn collision_count(&self) -> Option<i32> {
        self.count_override
            .or_else(|| self.workload()?.object.collision_count)
    }

    /// The version table, if it belongs to the selected workload and count.
    pub fn current_versions(&self) -> Option<&VersionTable> {
        let table = self.versions.as_deref()?;
        (self.workload() == Some(&table.workload) && table.collision_count == self.collision_count())
            .then_some(table)
    }

    /// The user's choice, or else the nearest Kubernetes version with another hash.
    pub fn second_side(&self) -> CompareWith {
        let neighbour = if self.minor > OLDEST_MINOR {
            self.minor - 1
        } else {
            self.minor + 1
        };
        let different = self
            .current_versions()
            .and_then(|table| table.nearest_different(self.minor));
        self.compare_with
            .unwrap_or(CompareWith::Version(different.unwrap_or(neighbour)))
    }

    /// The image of the colliding template: the user's, or the first container's with the tag `next`.
    pub fn collision_image(&self) -> String {
        if let Some(image) = &self.image {
            return image.to_string();
        }
        let image = self.first_image().unwrap_or("app");
        // A colon before a slash belongs to a registry's port.
        let tag = image.rfind(':').filter(|&colon| !image[colon..].contains('/'));
        format!("{}:next", &image[..tag.unwrap_or(image.len())])
    }

    pub fn has_edits(&self) -> bool {
        self.workloads.iter().any(|workload| workload.is_edited)
    }

    /// There is none once the user has edited a template or opened a tool, or if the workload has that image.
    pub fn suggestion(&self) -> Option<Suggestion> {
        let is_untouched = self.panel == Panel::Overview && self.edit_error.is_none() && !self.has_edits();
        let (workload, image) = (self.workload()?, self.collision_image());
        if !is_untouched || self.load.is_some() || self.first_image()? == image {
            return None;
        }
        let requests = self
            .cluster
            .as_ref()
            .and_then(|cluster| cluster.set_image(workload, &image));
        requests
            .map(Suggestion::SetImage)
            .or_else(|| self.suggested_text().map(Suggestion::Try))
    }

    /// The selected manifest with another image.
    fn suggested_text(&self) -> Option<String> {
        let text = self.workload()?.text.as_deref()?;
        let containers = text.find(" containers:")?;
        let (before, rest) = text.split_at(containers + text[containers..].find("image:")? + "image:".len());
        let edited = rest.replacen(self.first_image()?, &self.collision_image(), 1);
        (edited != rest).then(|| format!("{before}{edited}"))
    }

    /// Takes the editor's text. If it is invalid, the last valid one stays in effect.
    pub fn enter_text(&mut self, text: &str, lang: Lang) {
        match self.workload().map(|workload| workload.with_text(text, lang)) {
            Some(Ok(edited)) => self.edit(edited.into()),
            Some(Err(error)) => self.edit_error = Some(error.into()),
            None => {}
        }
    }

    fn first_image(&self) -> Option<&str> {
        self.workload()?.first_container("image")
    }

    /// Starts to read the open cluster. Until then, only the workloads of the same cluster stay.
    pub fn read_cluster(&mut self, is_same_cluster: bool, options: Option<HashOptions>) {
        if !is_same_cluster || !self.is_from_cluster {
            self.open(Vec::new(), Vec::new());
        }
        let mut load = LoadRequest::default();
        (load.source, load.is_from_cluster, load.options) = (Some(LensSource::Cluster), true, options);
        (self.source, self.is_from_cluster) = (load.source.clone(), true);
        self.set_load(Some(load.into()));
    }

    /// Like [`HashState::open`], for the workloads of the open cluster. Unless a link says otherwise, it selects the one
    /// that the user has last acted on, and compares a patched Deployment with its previous ReplicaSet.
    pub fn open_cluster(
        &mut self,
        cluster: Rc<SimulatedCluster>,
        workloads: Vec<Rc<Workload>>,
        notes: Vec<Note>,
    ) {
        let is_linked = self.load.as_ref().is_some_and(|load| load.options.is_some());
        let shown = self.workload().map(|workload| workload.title());
        let workloads = Vec::from_iter(
            workloads
                .into_iter()
                .filter_map(|workload| cluster.update(workload)),
        );
        let selected = cluster
            .subject(&workloads)
            .or_else(|| {
                workloads
                    .iter()
                    .position(|workload| Some(workload.title()) == shown)
            })
            .or_else(|| workloads.iter().position(|workload| cluster.runs_pods(workload)));
        self.open(workloads, notes);
        if let (false, Some(selected)) = (is_linked, selected) {
            let owner = &self.workloads[selected];
            let previous = cluster
                .replica_sets(owner)
                .get(1)
                .copied()
                .filter(|_| cluster.is_patched(owner));
            let previous = self.workloads.iter().position(|workload| {
                let object = &workload.object;
                object.kind == "ReplicaSet"
                    && object.namespace == owner.object.namespace
                    && Some(&*object.name) == previous
            });
            (self.selected, self.compare_with) = (selected, previous.map(CompareWith::Workload));
        }
        self.cluster = Some(cluster);
    }

    /// Says why the open cluster has no templates, instead of showing any others.
    pub fn show_absence(&mut self, cause: &str) {
        self.open(Vec::new(), Vec::new());
        (self.source, self.absence) = (Some(LensSource::Cluster), Some(cause.into()));
    }

    /// Starts or stops reading files.
    pub fn set_load(&mut self, load: Option<Rc<LoadRequest>>) {
        (self.load, self.busy) = (load, None);
    }

    /// Whether no newer request has replaced this one.
    pub fn is_loading(&self, load: &Rc<LoadRequest>) -> bool {
        self.load
            .as_ref()
            .is_some_and(|current| Rc::ptr_eq(current, load))
    }

    /// Cancels reading and matching.
    pub fn cancel(&mut self) {
        (self.load, self.matching, self.busy) = (None, None, None);
    }

    pub fn set_form(&mut self, form: Form) {
        if let Some(workload) = Rc::make_mut(&mut self.workloads).get_mut(self.selected) {
            *workload = Rc::new(workload.with_form(form));
            (self.forms_changed, self.part) = (true, None);
        }
    }

    pub fn set_minor(&mut self, minor: u32) {
        (self.minor, self.part) = (minor, None);
    }

    pub fn set_image(&mut self, image: Rc<str>) {
        (self.image, self.search) = (Some(image), Search::Idle);
    }

    pub fn set_label_matches(&mut self, matches: Rc<LabelMatches>) {
        (self.label_matches, self.matching, self.busy) = (Some(matches), None, None);
    }

    /// Replaces the workloads with those that were read. Keeps only the settings that do not refer to a workload.
    pub fn open(&mut self, workloads: Vec<Rc<Workload>>, notes: Vec<Note>) {
        let mut state = HashState {
            load: None,
            source: self.load.as_ref().and_then(|load| load.source.clone()),
            is_from_cluster: self.load.as_ref().is_some_and(|load| load.is_from_cluster),
            workloads: workloads.into(),
            notes: notes.into(),
            minor: self.minor,
            panel: self.panel,
            all_fields: self.all_fields,
            raw: self.raw,
            versions: self.versions.clone(),
            ..HashState::default()
        };
        if let Some(options) = self.load.as_ref().and_then(|load| load.options.as_ref()) {
            options.apply(&mut state);
        }
        state.matching = Some(state.workloads.clone());
        *self = state;
    }

    pub fn select(&mut self, index: usize) {
        if index >= self.workloads.len() {
            return;
        }
        (self.selected, self.count_override, self.label, self.image) = (index, None, Rc::from(""), None);
        (self.part, self.search, self.edit_error) = (None, Search::Idle, None);
        self.compare_with
            .take_if(|side| *side == CompareWith::Workload(index));
    }

    /// The first edit inserts a copy after the original. Later edits replace the copy.
    pub fn edit(&mut self, workload: Rc<Workload>) {
        let is_copy = self.workload().is_some_and(|workload| workload.is_edited);
        let workloads = Rc::make_mut(&mut self.workloads);
        if is_copy {
            workloads[self.selected] = workload;
        } else {
            self.compare_with = Some(CompareWith::Workload(self.selected));
            self.selected = (self.selected + 1).min(workloads.len());
            workloads.insert(self.selected, workload);
        }
        (self.part, self.search, self.edit_error) = (None, Search::Idle, None);
    }

    pub fn discard_edits(&mut self) {
        self.edit_error = None;
        if self.workload().is_some_and(|workload| workload.is_edited) {
            Rc::make_mut(&mut self.workloads).remove(self.selected);
            self.select(self.selected.saturating_sub(1));
            self.compare_with = None;
        }
    }

    /// Adds the colliding template to the workloads, and compares it with the original.
    pub fn compare_collision(&mut self, collision: &Collision) {
        let Some(original) = self
            .workloads
            .iter()
            .position(|workload| *workload == collision.original)
        else {
            return;
        };
        Rc::make_mut(&mut self.workloads).insert(original + 1, collision.colliding.clone());
        self.select(original + 1);
        self.minor = collision.minor;
        self.compare_with = Some(CompareWith::Workload(original));
        self.panel = Panel::Compare;
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;

    impl HashState {
        pub fn after(&self, change: impl FnOnce(&mut Self)) -> Self {
            let mut state = self.clone();
            change(&mut state);
            state
        }
    }

    fn samples() -> HashState {
        HashState::default().after(|state| state.open(sample_workloads(), Vec::new()))
    }

    #[test]
    fn only_the_latest_request_is_loading() {
        let [old, new] = [(); 2].map(|()| Rc::new(LoadRequest::samples()));
        let state = HashState::default().after(|state| state.set_load(Some(new.clone())));
        assert!(state.is_loading(&new) && !state.is_loading(&old));
    }

    #[test]
    fn edits_change_one_copy_that_is_compared_with_the_original() {
        let state = samples();
        let (count, original) = (state.workloads.len(), state.workload().unwrap());
        let set_image = |image: &str| {
            let text = original.text.as_ref().unwrap().replace("image: nginx", image);
            let edited = original.with_text(&text, Lang::En).unwrap();
            |state: &mut HashState| state.edit(edited.into())
        };
        let summary = |state: &HashState| (state.selected, state.compare_with, state.workloads.len());
        let first = state.after(set_image("image: nginx:2"));
        assert_eq!(summary(&first), (1, Some(CompareWith::Workload(0)), count + 1));
        let second = first.after(set_image("image: nginx:3"));
        assert_eq!(summary(&second), summary(&first));
        let discarded = second.after(|state| state.discard_edits());
        assert_eq!(summary(&discarded), (0, None, count));
        assert_eq!(
            summary(&discarded.after(|state| state.discard_edits())),
            (0, None, count)
        );
    }

    #[test]
    fn selecting_resets_the_settings_of_the_previous_workload() {
        let state = samples()
            .after(|state| state.compare_with = Some(CompareWith::Workload(2)))
            .after(|state| state.count_override = Some(3))
            .after(|state| state.part = Some(7))
            .after(|state| state.select(2));
        assert_eq!(
            (
                state.selected,
                state.compare_with,
                state.count_override,
                state.part
            ),
            (2, None, None, None)
        );
        assert_eq!(state.after(|state| state.select(1_000)).selected, 2);
    }

    #[test]
    fn suggestion_changes_the_image_once() {
        for index in 0..samples().workloads.len() {
            let state = samples().after(|state| state.select(index));
            let Some(Suggestion::Try(text)) = state.suggestion() else {
                panic!("a sample gets a trial edit");
            };
            let edited = state.after(|state| state.enter_text(&text, Lang::En));
            assert_eq!(edited.first_image(), Some(&*state.collision_image()));
            assert_eq!(edited.suggestion(), None);
        }
    }

    #[test]
    fn default_collision_image_has_another_tag() {
        let state = samples();
        assert_eq!(state.collision_image(), "nginx:next");
        assert_eq!(
            state.after(|state| state.select(1)).collision_image(),
            "registry.example.com/shop/web:next"
        );
    }
}
