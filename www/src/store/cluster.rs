//! The open cluster and its simulated version.

use super::observable::Observable;
use crate::browser::FileSelection;
use crate::cluster::{Sample, Source};
use crate::state::{Inputs, ScenarioSource};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct ClusterState {
    /// It is replaced when the cluster is edited, and when playback creates objects.
    pub source: Option<Rc<Source>>,
    /// The simulated version: 37 for Kubernetes 1.37.
    pub minor: u32,
    /// The version before the last change.
    pub previous_minor: u32,
    /// Increases when another cluster, version or set of controllers is loaded. An edit does not change it.
    pub generation: u64,
}

/// Where the open cluster can be read again. The reader skips pod templates, so the Hash lens needs the input.
#[derive(Clone, Default)]
pub enum Origin {
    /// A link, a drawing, an element or a running cluster.
    #[default]
    Unavailable,
    Sample(Sample),
    Scenario(ScenarioSource),
    /// Files or pasted text.
    Files(FileSelection),
}

pub struct ClusterStore {
    pub state: Observable<ClusterState>,
    origin: RefCell<Origin>,
    edited: Cell<bool>,
}

impl ClusterStore {
    pub fn new(minor: u32) -> Self {
        ClusterStore {
            state: Observable::new(ClusterState {
                source: None,
                minor,
                previous_minor: minor,
                generation: 0,
            }),
            origin: RefCell::default(),
            edited: Cell::new(false),
        }
    }

    pub fn state(&self) -> Rc<ClusterState> {
        self.state.get()
    }

    pub fn source(&self) -> Option<Rc<Source>> {
        self.state().source.clone()
    }

    /// The open sample, unless it was edited.
    pub fn unedited_sample(&self) -> Option<Sample> {
        match *self.origin.borrow() {
            Origin::Sample(sample) if !self.edited.get() => Some(sample),
            _ => None,
        }
    }

    /// Whether [`ClusterStore::read_again`] returns the input, with its pod templates.
    pub fn has_templates(&self) -> bool {
        matches!(*self.origin.borrow(), Origin::Sample(_) | Origin::Files(_))
    }

    pub async fn read_again(&self) -> Option<Inputs> {
        let origin = self.origin.borrow().clone();
        match origin {
            Origin::Unavailable | Origin::Scenario(_) => None,
            Origin::Sample(sample) => Some(Inputs::of_sample(sample)),
            Origin::Files(selection) => Some(selection.gather().await.inputs),
        }
    }

    /// Changes the version that is shown, without reloading the cluster.
    pub fn set_minor(&self, minor: u32) {
        if minor != self.state().minor {
            self.state
                .update(|state| (state.previous_minor, state.minor) = (state.minor, minor));
        }
    }

    /// Publishes the objects of the open cluster, after playback has added or dropped some.
    pub fn set_source(&self, source: Option<Rc<Source>>) {
        self.state.update(|state| state.source = source);
    }

    /// Publishes a newly loaded cluster. Without `origin`, it comes from the same input as the previous one.
    pub fn replace(&self, source: Rc<Source>, origin: Option<Origin>, is_edit: bool) {
        self.edited
            .set(is_edit || (origin.is_none() && self.edited.get()));
        if let Some(origin) = origin {
            self.origin.replace(origin);
        }
        self.set_minor(source.cluster.minor);
        self.state.update(|state| {
            state.source = Some(source);
            state.generation += u64::from(!is_edit);
        });
    }

    /// The scenario file that the cluster comes from.
    pub fn scenario_file(&self) -> Option<ScenarioSource> {
        match &*self.origin.borrow() {
            Origin::Scenario(file) if !self.edited.get() => Some(file.clone()),
            _ => None,
        }
    }

    pub fn clear(&self) {
        self.origin.take();
        self.set_source(None);
    }
}
