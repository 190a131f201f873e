//! The open cluster and its simulated version.

use super::observable::Observable;
use crate::browser::FileSelection;
use crate::cluster::{Sample, Source};
use crate::state::{Inputs, Setup, Start};
use kubeloupe_formats::scenario::Scenario;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub struct ClusterState {
    /// What the cluster was loaded from.
    pub setup: Option<Setup>,
    /// The started cluster and the actions of its file, unless it is observed.
    pub scenario: Option<Arc<Scenario>>,
    /// It is replaced when the cluster is edited, and when playback creates objects.
    pub source: Option<Rc<Source>>,
    /// The simulated version: 37 for Kubernetes 1.37.
    pub minor: u32,
    /// The version before the last change.
    pub previous_minor: u32,
    /// Increases when another cluster, version or set of controllers is loaded. An edit does not change it.
    pub generation: u64,
}

impl ClusterState {
    pub fn is_loaded_from(&self, setup: &Setup) -> bool {
        self.setup
            .as_ref()
            .is_some_and(|loaded| loaded.starts_like(setup))
    }
}

/// Where the open cluster can be read again. The reader skips pod templates, so the Hash lens needs the input.
#[derive(Clone, Default)]
pub enum Origin {
    /// A link, a drawing, a scenario, an element or a running cluster.
    #[default]
    Unavailable,
    Sample(Sample),

    /// Files or pasted text.
    Files(FileSelection),
}

pub struct ClusterStore {
    pub state: Observable<ClusterState>,
    origin: RefCell<Origin>,
    /// The start of the document when it was opened.
    opened: RefCell<Option<Rc<Start>>>,
}

impl ClusterStore {
    pub fn new(minor: u32) -> Self {
        ClusterStore {
            state: Observable::new(ClusterState {
                minor,
                previous_minor: minor,
                ..ClusterState::default()
            }),
            origin: RefCell::default(),
            opened: RefCell::default(),
        }
    }

    pub fn state(&self) -> Rc<ClusterState> {
        self.state.get()
    }

    pub fn source(&self) -> Option<Rc<Source>> {
        self.state().source.clone()
    }

    /// The sample that was opened, even if it has been edited since.
    pub fn sample(&self) -> Option<Sample> {
        match *self.origin.borrow() {
            Origin::Sample(sample) => Some(sample),
            _ => None,
        }
    }

    /// Whether the objects of `setup` differ from those that were opened.
    pub fn is_edited(&self, setup: &Setup) -> bool {
        self.opened
            .borrow()
            .as_ref()
            .is_some_and(|opened| !Rc::ptr_eq(opened, &setup.start))
    }

    /// Whether a sample or an example was opened, which hold none of the user's data.
    pub fn is_built_in(&self) -> bool {
        self.sample().is_some()
            || self
                .opened
                .borrow()
                .as_ref()
                .is_some_and(|start| start.is_example())
    }

    /// Whether the user has opened or pasted files that are not a scenario.
    pub fn has_files(&self) -> bool {
        matches!(*self.origin.borrow(), Origin::Files(_))
    }

    /// The input with its pod templates, unless it is [`Origin::Unavailable`].
    pub async fn read_again(&self) -> Option<Inputs> {
        let origin = self.origin.borrow().clone();
        match origin {
            Origin::Unavailable => None,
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

    /// Makes the lenses lay out the open cluster as if it had just been loaded.
    pub fn show_afresh(&self) {
        self.state.update(|state| state.generation += 1);
    }

    /// Publishes a newly loaded cluster. Without `origin`, it comes from the same input as the previous one.
    pub fn replace(
        &self,
        setup: Setup,
        scenario: Option<Arc<Scenario>>,
        source: Rc<Source>,
        origin: Option<Origin>,
    ) {
        let has_same_rules = self.state().setup.as_ref().is_some_and(|before| {
            (before.minor, &before.settings.controllers) == (setup.minor, &setup.settings.controllers)
        });
        let is_edit = has_same_rules && origin.is_none();
        if let Some(origin) = origin {
            self.origin.replace(origin);
            self.opened.replace(Some(setup.start.clone()));
        }
        self.set_minor(source.cluster.minor);
        self.state.update(|state| {
            (state.setup, state.scenario, state.source) = (Some(setup), scenario, Some(source));
            state.generation += u64::from(!is_edit);
        });
    }

    pub fn clear(&self) {
        self.origin.take();
        self.opened.take();
        self.state
            .update(|state| (state.setup, state.scenario, state.source) = (None, None, None));
    }
}
