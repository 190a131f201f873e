//! The simulation of the open cluster, the selected object, and the positions of the picture's boxes.

use crate::cluster::{ObjectId, ObjectStatus};
use crate::lenses::deletion::model::Workspace;

use crate::store::{ClusterStore, Observable};
use kubeloupe_core::sim::World;
use kubeloupe_figures::figure::Positions;
use std::cell::RefCell;
use std::rc::Rc;

/// Which part of the cluster the picture shows. Objects are given by UID.
#[derive(Clone, Default, serde::Serialize, serde::Deserialize)]
pub struct View {
    pub whole_cluster: bool,
    /// Whether the cluster opened without a summary, and so stays whole when a deletion is planned.
    pub stays_whole: bool,
    pub selected: Option<String>,
    /// The objects that the user added to the picture.
    pub pinned: Vec<String>,
}

pub struct WorkspaceStore {
    pub(super) selection: Observable<Option<ObjectId>>,
    pub(super) positions: Observable<Positions>,
    pub(super) cluster: Rc<ClusterStore>,
    workspace: RefCell<Option<Workspace>>,
    /// What the picture shows of the cluster, for a reload.
    pub view: RefCell<View>,
    /// The view in which the next cluster opens.
    pub restored_view: RefCell<Option<View>>,
}

impl WorkspaceStore {
    pub(super) fn new(cluster: &Rc<ClusterStore>) -> Self {
        WorkspaceStore {
            selection: Observable::default(),
            positions: Observable::default(),
            cluster: cluster.clone(),
            workspace: RefCell::default(),
            view: RefCell::default(),
            restored_view: RefCell::default(),
        }
    }

    pub fn selected(&self) -> Option<ObjectId> {
        *self.selection.get()
    }

    pub fn select(&self, id: Option<ObjectId>) {
        let exists = |id: &ObjectId| {
            self.cluster
                .source()
                .is_some_and(|source| source.catalog.has_id(*id))
        };
        self.selection.set(id.filter(exists));
    }

    pub(super) fn set_positions(&self, positions: Positions) {
        self.positions.set(positions);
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

    pub fn read<T>(&self, read: impl FnOnce(&Workspace) -> T) -> Option<T> {
        self.workspace.borrow().as_ref().map(read)
    }

    /// Like [`WorkspaceStore::read`], but only if the source can resolve all of the world's names.
    pub fn read_shown<T>(&self, read: impl FnOnce(&Workspace) -> T) -> Option<T> {
        self.read(|workspace| (!workspace.is_source_stale()).then(|| read(workspace)))?
    }

    /// Changes the workspace, and publishes its source if that changed.
    pub fn write<T>(&self, change: impl FnOnce(&mut Workspace) -> T) -> Option<T> {
        let result = self.workspace.borrow_mut().as_mut().map(change);
        self.publish_source();
        result
    }

    fn publish_source(&self) {
        let source = self.read(|workspace| workspace.source().clone());
        if source.is_some() && source != self.cluster.source() {
            self.cluster.set_source(source);
            self.select(self.selected());
        }
    }

    /// There is no workspace until the Deletion lens needs one.
    pub(super) fn replace(&self, workspace: Option<Workspace>) {
        self.workspace.replace(workspace);
    }

    pub fn is_loaded(&self) -> bool {
        self.workspace.borrow().is_some()
    }

    pub(super) fn clear(&self) {
        self.workspace.take();
        self.cluster.clear();
    }
}
