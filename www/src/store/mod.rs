//! The state that the shell and all lenses share. Each lens keeps its own state in its folder.
//!
//! A component reads a store with its hook, such as [`use_shell`], and changes it through [`use_stores`]. Changes take
//! effect at once; the components that read the store render afterwards.

mod cluster;
mod document;
mod hooks;
mod lenses;

mod observable;
mod shell;
mod timeline;

pub use cluster::{ClusterState, ClusterStore, Origin};
pub use document::DocumentStore;
pub use hooks::{
    OpenDocument, use_busy, use_cluster, use_document, use_hash_request, use_open_document, use_panel,
    use_shell, use_stores,
};
pub use observable::{Observable, Store, use_observed, use_store};
pub use shell::{Activity, ShellState, ShellStore};
pub use timeline::TimelineController;

use crate::host::Host;
use lenses::LensStore;

use std::rc::Rc;

/// A handle to the shared stores. It stays equal when their contents change.
#[derive(Clone)]
pub struct Stores {
    pub shell: Rc<ShellStore>,
    pub lenses: Rc<LensStore>,
    pub cluster: Rc<ClusterStore>,
    pub document: Rc<DocumentStore>,
}

impl Stores {
    pub fn new(host: &Host) -> Self {
        let shell = Rc::new(ShellStore::new(host));
        let lenses = Rc::new(LensStore::new(&shell));
        Stores {
            cluster: Rc::new(ClusterStore::new(shell.preferred_minor())),
            document: Rc::new(DocumentStore::new(&lenses.timeline)),
            lenses,
            shell,
        }
    }

    pub fn host(&self) -> &Host {
        &self.shell.host
    }
}

impl PartialEq for Stores {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.shell, &other.shell)
    }
}
