//! Collects the state of the lenses, and hands saved state and scenario files to them.

use super::desk::{Next, Origin};
use super::yaml::wants_yaml;
use super::{Desk, load_yaml};
use crate::cluster::{Sample, Source};
use crate::state::{
    Act, Inputs, Lens, LensExports, LensRequest, LensSource, LensState, LinkError, SavedState, Script,
    Shared, scenario,
};
use kubeloupe_formats::scenario::Scenario;
use serde_json::Value;
use std::rc::Rc;
use std::sync::Arc;
use wasm_bindgen_futures::spawn_local;

/// The shell's state for links and reloads.
#[derive(Default)]
pub(super) struct Sharing {
    lenses: [Option<Rc<LensExports>>; Lens::ALL.len()],
    /// The open cluster was drawn or edited.
    pub(super) edited: bool,
    /// The user allows the tab to store unfiltered files.
    pub(super) stores_private: bool,
    /// The record that is being restored, until its cluster is open.
    pub(super) record: Option<String>,
    /// What remains to be restored when the task with this number has opened the cluster.
    task: u64,
    waiting: Vec<(Lens, LensState)>,
    pub(super) restores_drawing: bool,
    pub(super) remote: super::remote::Remote,
}

impl Desk {
    /// Registers the functions that return the state of a lens.
    pub fn register_lens(&self, lens: Lens, exports: LensExports) {
        self.0.sharing.borrow_mut().lenses[lens as usize] = Some(Rc::new(exports));
    }

    fn exports(&self, lens: Lens) -> Option<Rc<LensExports>> {
        self.0.sharing.borrow().lenses[lens as usize].clone()
    }

    /// The sample that is open, unless it was edited.
    pub fn unedited_sample(&self) -> Option<Sample> {
        match *self.0.origin.borrow() {
            Origin::Sample(sample) if !self.0.sharing.borrow().edited => Some(sample),
            _ => None,
        }
    }

    /// Whether [`Desk::read_again`] returns whole pod templates.
    pub fn has_templates(&self) -> bool {
        matches!(*self.0.origin.borrow(), Origin::Sample(_) | Origin::Files(_))
    }

    /// The state of one lens, with the open cluster if the lens uses it.
    pub fn saved_state(&self, lens: Lens) -> Result<SavedState, LinkError> {
        let view = self.view();
        let mut saved = SavedState {
            minor: Some(view.minor),
            ..SavedState::default()
        };
        if lens != Lens::Deletion {
            saved
                .lenses
                .push((lens, (self.exports(lens).ok_or(LinkError::Loading)?.state)()));
        }
        if saved
            .lenses
            .iter()
            .any(|(_, state)| state.source != LensSource::Cluster)
        {
            return Ok(saved);
        }
        let question = if lens == Lens::Deletion {
            &view.question[..]
        } else {
            &[]
        };
        let mut cluster = self
            .with_session(|session| session.shared(question, view.cascade, view.schedule))
            .ok_or(LinkError::Loading)??;
        if lens != Lens::Deletion {
            cluster.place.step = None;
            cluster.place.chosen.clear();
        }
        if let Some(sample) = self.unedited_sample() {
            cluster.scenario["sample"] = sample.slug.into();
        }
        saved.cluster = Some(cluster);
        Ok(saved)
    }

    /// The scenario file of the lens that is shown.
    pub fn lens_scenario(&self) -> String {
        let view = self.view();
        let Some(exports) = self.exports(view.lens) else {
            return self.scenario_text();
        };
        let text = (exports.scenario)();
        let Some(source) = view
            .source
            .as_ref()
            .filter(|_| (exports.state)().source == LensSource::Cluster)
        else {
            return text;
        };
        let mut cluster = scenario(source, &[], view.cascade);
        let Ok(Value::Object(mut file)) = serde_json::from_str(&text) else {
            return format!(
                "{text}\nkinds: {}\nobjects: {}\n",
                cluster["kinds"], cluster["objects"]
            );
        };
        if !file.contains_key("objects") {
            file.extend(["kinds", "objects"].map(|field| (field.to_owned(), cluster[field].take())));
        }
        format!("{:#}", Value::Object(file))
    }

    /// Opens a saved state without changing which lens is shown.
    pub(super) fn restore(&self, saved: SavedState) {
        let view = self.view();
        let minor = saved.minor.unwrap_or(view.minor);
        let is_opening = self.0.preparing.get() != u64::MAX;
        match saved.cluster {
            Some(cluster) => self.restore_cluster(cluster),
            None if view.source.is_some() || is_opening => self.simulate(minor),
            None if self.host().is_page() => {
                // `open` reads the version before the next render.
                self.look_at(Rc::new(view.after(Act::Version(minor))));
                self.open_sample(Sample::SHOP);
            }
            None => {}
        }
        if !saved.lenses.is_empty() {
            self.act(Act::Version(minor));
        }
        let (waiting, ready): (Vec<_>, _) = saved
            .lenses
            .into_iter()
            .partition(|(_, state)| state.source == LensSource::Cluster);
        ready
            .into_iter()
            .for_each(|(lens, state)| self.send_to_lens(lens, state));
        let mut sharing = self.0.sharing.borrow_mut();
        (sharing.task, sharing.waiting, sharing.restores_drawing) = (self.0.preparing.get(), waiting, false);
    }

    pub(super) fn restore_cluster(&self, cluster: Shared) {
        if let Some(script) = cluster.script {
            return self.open_script(script, Next::Plays(Some(Box::new(cluster.place))));
        }
        let origin = cluster.sample().map_or(Origin::Nowhere, Origin::Sample);
        self.open(
            Inputs::of_shared(&cluster),
            Next::Follows(Box::new(cluster)),
            origin,
        );
    }

    /// Completes [`Desk::restore`] once `task` has opened a cluster.
    pub(super) fn finish_restore(&self, task: u64, source: &Rc<Source>) {
        let mut sharing = self.0.sharing.borrow_mut();
        sharing.record = None;
        if sharing.task != task {
            return;
        }
        let (waiting, is_drawing) = (std::mem::take(&mut sharing.waiting), sharing.restores_drawing);
        sharing.edited |= is_drawing;
        drop(sharing);
        if is_drawing {
            self.show_returned(source, true);
        }
        waiting
            .into_iter()
            .for_each(|(lens, state)| self.send_to_lens(lens, state));
    }

    fn send_to_lens(&self, lens: Lens, state: LensState) {
        let desk = self.clone();
        spawn_local(async move {
            let mut scenario = None;
            // The Hash lens parses its own files, which can be plain lists of templates.
            if let LensSource::Scenario(script) = &state.source
                && lens != Lens::Hash
            {
                let needs_yaml =
                    !script.is_json() || wants_yaml(script.files.iter().map(|(_, bytes)| &**bytes));
                let lang = desk.view().language;
                let read = if needs_yaml && !load_yaml().await {
                    Err(tr!(lang, open_yaml_unavailable).to_owned())
                } else {
                    script.read(lang)
                };
                match read {
                    Ok(read) if lens.applies_to(&read) => scenario = Some(Arc::new(read)),
                    Ok(_) => return desk.open_script(script.clone(), Next::Plays(None)),
                    Err(problem) => return desk.act(Act::Problem(Some(problem.into()))),
                }
            }
            desk.act(Act::Request(lens, Rc::new(LensRequest { state, scenario })));
        });
    }

    /// Hands a scenario to the lens that is shown, or switches to Deletion if that lens cannot play it.
    pub(super) fn route_scenario(&self, script: Script, scenario: Arc<Scenario>) {
        let lens = self.view().lens;
        if !can_play(lens, &script, &scenario) {
            self.act(Act::Look(Lens::Deletion));
        } else if lens != Lens::Deletion {
            self.act(Act::Version(scenario.config.minor));
            let state = self.starting_state(script);
            self.act(Act::Request(
                lens,
                Rc::new(LensRequest {
                    state,
                    scenario: Some(scenario),
                }),
            ));
        }
    }
}

/// Whether a lens has anything to show for a scenario file.
pub(super) fn can_play(lens: Lens, script: &Script, scenario: &Scenario) -> bool {
    // A parsed scenario has no templates, and deletion scenarios often omit them.
    let lacks_templates =
        lens == Lens::Hash && script.files.is_empty() && !script.text.contains("containers");
    lens.applies_to(scenario) && !lacks_templates
}
