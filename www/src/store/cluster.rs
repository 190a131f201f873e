//! The open cluster, its simulated version and the selected object.

use super::observable::Observable;
use crate::browser::FileSelection;
use crate::cluster::{ObjectId, ObjectStatus, Sample, Source};
use crate::state::{ExampleScenario, Inputs, Workspace};
use kubeloupe_core::sim::World;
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
pub(super) enum Origin {
    /// A link, a drawing, a scenario, an element or a running cluster.
    #[default]
    Unavailable,
    Sample(Sample),
    /// Files or pasted text.
    Files(FileSelection),
}

/// How a new workspace relates to the one that it replaces.
pub(super) enum Replacement {
    Opened(Origin),
    Edited,
    /// It has the same objects, with another version or other controllers.
    Reconfigured,
}

impl Replacement {
    /// The id of an object of `before` in the source that replaces it.
    pub(super) fn map_id(&self, before: &Source, after: &Source, id: ObjectId) -> Option<ObjectId> {
        match self {
            Replacement::Opened(_) => None,
            Replacement::Edited => after.catalog.carried(&before.catalog, id),
            Replacement::Reconfigured => after.catalog.has_id(id).then_some(id),
        }
    }
}

pub struct ClusterStore {
    pub(super) state: Observable<ClusterState>,
    pub(super) selection: Observable<Option<ObjectId>>,
    workspace: RefCell<Option<Workspace>>,
    origin: RefCell<Origin>,
    edited: Cell<bool>,
}

impl ClusterStore {
    pub(super) fn new(minor: u32) -> Self {
        ClusterStore {
            state: Observable::new(ClusterState {
                source: None,
                minor,
                previous_minor: minor,
                generation: 0,
            }),
            selection: Observable::default(),
            workspace: RefCell::default(),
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

    pub fn selected(&self) -> Option<ObjectId> {
        *self.selection.get()
    }

    pub fn select(&self, id: Option<ObjectId>) {
        let exists = |id: &ObjectId| self.source().is_some_and(|source| source.catalog.has_id(*id));
        self.selection.set(id.filter(exists));
    }

    /// Reads the world at the shown step. Returns `None` while it has names that the source cannot resolve yet.
    pub fn with_world<T>(&self, read: impl FnOnce(&World) -> T) -> Option<T> {
        self.read_shown(|workspace| read(workspace.world()))
    }

    /// Reads the world before playback.
    pub fn with_initial_world<T>(&self, read: impl FnOnce(&World) -> T) -> Option<T> {
        self.read(|workspace| read(workspace.initial_world()))
    }

    /// The state of an object at the shown step.
    pub fn status(&self, id: ObjectId) -> ObjectStatus {
        self.read(|workspace| {
            workspace
                .source()
                .catalog
                .has_id(id)
                .then(|| workspace.status(id))
        })
        .flatten()
        .unwrap_or(ObjectStatus::Exists)
    }

    /// The open sample, unless it was edited.
    pub fn unedited_sample(&self) -> Option<Sample> {
        match *self.origin.borrow() {
            Origin::Sample(sample) if !self.edited.get() => Some(sample),
            _ => None,
        }
    }

    /// Whether the cluster is a sample or a built-in scenario, and so holds none of the user's data.
    pub(super) fn is_built_in(&self) -> bool {
        let example = self.read(|workspace| ExampleScenario::of_scenario_file(workspace.scenario_file()?));
        self.unedited_sample().is_some() || example.flatten().is_some()
    }

    /// Whether [`ClusterStore::read_again`] returns the input, with its pod templates.
    pub fn has_templates(&self) -> bool {
        !matches!(*self.origin.borrow(), Origin::Unavailable)
    }

    pub async fn read_again(&self) -> Option<Inputs> {
        let origin = self.origin.borrow().clone();
        match origin {
            Origin::Unavailable => None,
            Origin::Sample(sample) => Some(Inputs::of_sample(sample)),
            Origin::Files(selection) => Some(selection.gather().await.inputs),
        }
    }

    pub(super) fn read<T>(&self, read: impl FnOnce(&Workspace) -> T) -> Option<T> {
        self.workspace.borrow().as_ref().map(read)
    }

    /// Like [`ClusterStore::read`], but only if the source can resolve all of the world's names.
    pub(super) fn read_shown<T>(&self, read: impl FnOnce(&Workspace) -> T) -> Option<T> {
        self.read(|workspace| (!workspace.is_source_stale()).then(|| read(workspace)))?
    }

    /// Changes the workspace, and publishes its source if that changed.
    pub(super) fn write<T>(&self, change: impl FnOnce(&mut Workspace) -> T) -> Option<T> {
        let result = self.workspace.borrow_mut().as_mut().map(change);
        self.publish_source();
        result
    }

    fn publish_source(&self) {
        let source = self.read(|workspace| workspace.source().clone());
        if source != self.source() {
            self.state.update(|state| state.source = source);
            self.select(self.selected());
        }
    }

    /// Changes the version that is shown, without reloading the cluster.
    pub(super) fn set_minor(&self, minor: u32) {
        if minor != self.state().minor {
            self.state
                .update(|state| (state.previous_minor, state.minor) = (state.minor, minor));
        }
    }

    pub(super) fn replace(&self, workspace: Workspace, replacement: Replacement) {
        let source = workspace.source().clone();
        let selected = self.selected().zip(self.source());
        let selected = selected.and_then(|(id, before)| replacement.map_id(&before, &source, id));
        let is_edit = matches!(replacement, Replacement::Edited);
        if let Replacement::Opened(origin) = replacement {
            self.origin.replace(origin);
            self.edited.set(false);
        }
        self.edited.set(self.edited.get() || is_edit);
        self.workspace.replace(Some(workspace));
        self.set_minor(source.cluster.minor);
        self.state.update(|state| {
            state.source = Some(source);
            state.generation += u64::from(!is_edit);
        });
        self.select(selected);
    }

    pub(super) fn clear(&self) {
        self.workspace.take();
        self.origin.take();
        self.publish_source();
    }
}
