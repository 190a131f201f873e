use super::load::SAMPLES;
use super::{Collision, CompareWith, LabelMatches, LoadRequest, Panel, Search, VersionTable, Workload};
use crate::state::LensSource;
use kubeloupe_core::hash::Form;
use kubeloupe_core::hash::schema::OLDEST_MINOR;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

/// The state of the hash lens. Only [`HashState::after`] changes it. It is compared by address.
#[derive(Clone)]
pub struct HashState {
    /// The files that are being read.
    pub load: Option<Rc<LoadRequest>>,
    /// The preset or scenario that the workloads came from.
    pub source: Option<LensSource>,
    /// Whether the workloads are those of the open cluster.
    pub is_from_cluster: bool,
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

impl PartialEq for HashState {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The progress of long work: the amount done, and the total.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Busy {
    /// In bytes.
    Reading(u64, u64),
    /// In ReplicaSets.
    Matching(u64, u64),
}

pub enum HashAction {
    /// Starts or stops reading files.
    Load(Option<Rc<LoadRequest>>),
    /// Cancels reading and matching.
    Cancel,
    /// Replaces the workloads with those that were read.
    Open(Vec<Rc<Workload>>, Vec<Note>),
    /// The result of a request. It is ignored if a newer request has replaced that one.
    FinishLoad(Rc<LoadRequest>, Box<HashAction>),
    Select(usize),
    /// Selects an edited copy of the selected workload, and compares it with the original.
    Edit(Rc<Workload>),
    RejectEdit(Rc<str>),
    /// Removes the selected edited copy.
    DiscardEdits,
    /// Adds the colliding template to the workloads, and compares it with the original.
    CompareCollision(Rc<Collision>),
    SetForm(Form),
    SetMinor(u32),
    SetCollisionCount(Option<i32>),
    ShowPanel(Panel),
    CompareWith(Option<CompareWith>),
    SelectPart(Option<usize>),
    ShowAllFields(bool),
    ShowRaw(bool),
    SetVersions(Rc<VersionTable>),
    SetLabelMatches(Rc<LabelMatches>),
    SetLabel(Rc<str>),
    SetImage(Rc<str>),
    SetSearch(Search),
    SetBusy(Busy),
}

impl Default for HashState {
    /// Starts to read the samples.
    fn default() -> Self {
        let load = LoadRequest::samples();
        HashState {
            source: load.source.clone(),
            load: Some(Rc::new(load)),
            is_from_cluster: false,
            workloads: Rc::default(),
            notes: Rc::default(),
            forms_changed: false,
            selected: 0,
            minor: kubeloupe_core::versions::DEFAULT_MINOR,
            count_override: None,
            panel: Panel::default(),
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
        let image = self.workload().and_then(|workload| {
            let containers = workload.template.value().at(&["spec", "containers"])?;
            containers.elements().first()?.get("image")?.as_text()
        });
        let image = image.unwrap_or("app");
        // A colon before a slash belongs to a registry's port.
        let tag = image.rfind(':').filter(|&colon| !image[colon..].contains('/'));
        format!("{}:next", &image[..tag.unwrap_or(image.len())])
    }

    #[must_use]
    pub fn after(&self, action: HashAction) -> Self {
        let mut state = self.clone();
        match action {
            HashAction::Load(load) => (state.load, state.busy) = (load, None),
            HashAction::Cancel => (state.load, state.matching, state.busy) = (None, None, None),
            HashAction::Open(workloads, notes) => state = self.opened(workloads, notes),
            HashAction::FinishLoad(load, action) => {
                if self
                    .load
                    .as_ref()
                    .is_some_and(|current| Rc::ptr_eq(current, &load))
                {
                    state = self.after(*action);
                }
            }
            HashAction::Select(index) => state.select(index),
            HashAction::Edit(workload) => state.edit(workload),
            HashAction::RejectEdit(error) => state.edit_error = Some(error),
            HashAction::DiscardEdits => state.discard_edits(),
            HashAction::CompareCollision(collision) => state.compare_collision(&collision),
            HashAction::SetForm(form) => {
                if let Some(workload) = Rc::make_mut(&mut state.workloads).get_mut(self.selected) {
                    *workload = Rc::new(workload.with_form(form));
                    (state.forms_changed, state.part) = (true, None);
                }
            }
            HashAction::SetMinor(minor) => (state.minor, state.part) = (minor, None),
            HashAction::SetCollisionCount(count) => state.count_override = count,
            HashAction::ShowPanel(panel) => state.panel = panel,
            HashAction::CompareWith(side) => state.compare_with = side,
            HashAction::SelectPart(part) => state.part = part,
            HashAction::ShowAllFields(all) => state.all_fields = all,
            HashAction::ShowRaw(raw) => state.raw = raw,
            HashAction::SetVersions(table) => state.versions = Some(table),
            HashAction::SetLabelMatches(matches) => {
                (state.label_matches, state.matching, state.busy) = (Some(matches), None, None);
            }
            HashAction::SetLabel(label) => state.label = label,
            HashAction::SetImage(image) => (state.image, state.search) = (Some(image), Search::Idle),
            HashAction::SetSearch(search) => state.search = search,
            HashAction::SetBusy(busy) => state.busy = Some(busy),
        }
        state
    }

    /// Keeps only the settings that do not refer to a workload.
    fn opened(&self, workloads: Vec<Rc<Workload>>, notes: Vec<Note>) -> Self {
        let mut state = HashState {
            load: None,
            source: self.load.as_ref().and_then(|load| load.source.clone()),
            is_from_cluster: self.load.as_ref().is_some_and(|load| load.cluster.is_some()),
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
        state
    }

    fn select(&mut self, index: usize) {
        if index >= self.workloads.len() {
            return;
        }
        (self.selected, self.count_override, self.label, self.image) = (index, None, Rc::from(""), None);
        (self.part, self.search, self.edit_error) = (None, Search::Idle, None);
        self.compare_with
            .take_if(|side| *side == CompareWith::Workload(index));
    }

    /// The first edit inserts a copy after the original. Later edits replace the copy.
    fn edit(&mut self, workload: Rc<Workload>) {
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

    fn discard_edits(&mut self) {
        self.edit_error = None;
        if self.workload().is_some_and(|workload| workload.is_edited) {
            Rc::make_mut(&mut self.workloads).remove(self.selected);
            self.select(self.selected.saturating_sub(1));
            self.compare_with = None;
        }
    }

    fn compare_collision(&mut self, collision: &Collision) {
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

    fn samples() -> HashState {
        HashState::default().after(HashAction::Open(sample_workloads(), Vec::new()))
    }

    #[test]
    fn the_result_of_a_replaced_request_is_ignored() {
        let [old, new] = [(); 2].map(|()| Rc::new(LoadRequest::samples()));
        let finish =
            |load| HashAction::FinishLoad(load, HashAction::Open(sample_workloads(), Vec::new()).into());
        let state = HashState::default()
            .after(HashAction::Load(Some(new.clone())))
            .after(finish(old));
        assert!(state.workloads.is_empty() && state.load.is_some());
        assert!(!state.after(finish(new)).workloads.is_empty());
    }

    #[test]
    fn edits_change_one_copy_that_is_compared_with_the_original() {
        let state = samples();
        let (count, original) = (state.workloads.len(), state.workload().unwrap());
        let set_image = |image: &str| {
            let text = original.text.as_ref().unwrap().replace("image: nginx", image);
            HashAction::Edit(original.with_text(&text, Lang::En).unwrap().into())
        };
        let summary = |state: &HashState| (state.selected, state.compare_with, state.workloads.len());
        let first = state.after(set_image("image: nginx:2"));
        assert_eq!(summary(&first), (1, Some(CompareWith::Workload(0)), count + 1));
        let second = first.after(set_image("image: nginx:3"));
        assert_eq!(summary(&second), summary(&first));
        let discarded = second.after(HashAction::DiscardEdits);
        assert_eq!(summary(&discarded), (0, None, count));
        assert_eq!(
            summary(&discarded.after(HashAction::DiscardEdits)),
            (0, None, count)
        );
    }

    #[test]
    fn selecting_resets_the_settings_of_the_previous_workload() {
        let state = samples()
            .after(HashAction::CompareWith(Some(CompareWith::Workload(2))))
            .after(HashAction::SetCollisionCount(Some(3)))
            .after(HashAction::SelectPart(Some(7)))
            .after(HashAction::Select(2));
        assert_eq!(
            (
                state.selected,
                state.compare_with,
                state.count_override,
                state.part
            ),
            (2, None, None, None)
        );
        assert_eq!(state.after(HashAction::Select(1_000)).selected, 2);
    }

    #[test]
    fn default_collision_image_has_another_tag() {
        let state = samples();
        assert_eq!(state.collision_image(), "nginx:next");
        assert_eq!(
            state.after(HashAction::Select(1)).collision_image(),
            "registry.example.com/shop/web:next"
        );
    }
}
