//! The hooks that read the shared stores.

use super::document::DocumentState;
use super::{ClusterState, ShellState, Stores, use_observed};
use crate::state::{Busy, ClusterDocument, LensRequest};
use crate::ui::PanelState;
use std::rc::Rc;
use yew::prelude::*;

/// The handle for changing the stores. It never causes a render.
#[hook]
pub fn use_stores() -> Stores {
    use_context().expect("the root component provides the stores")
}

#[hook]
pub fn use_shell() -> Rc<ShellState> {
    let stores = use_stores();
    use_observed(&stores.shell.state)
}

/// The shared panel as a lens shows it, which is closed while the lens is hidden, and the callback that changes it.
#[hook]
pub fn use_panel(hidden: bool) -> (PanelState, Callback<PanelState>) {
    let (shell, panel) = (use_stores().shell.clone(), use_shell().panel);
    let state = PanelState {
        is_open: panel.is_open && !hidden,
        ..panel
    };
    (state, Callback::from(move |panel| shell.set_panel(panel)))
}

/// The progress of the most important background work.
#[hook]
pub fn use_busy() -> Option<Busy> {
    let stores = use_stores();
    let progress = use_observed(&stores.shell.progress);
    progress.iter().find_map(|busy| *busy)
}

#[hook]
pub fn use_cluster() -> Rc<ClusterState> {
    let stores = use_stores();
    use_observed(&stores.cluster.state)
}

#[hook]
pub fn use_document() -> Rc<DocumentState> {
    let stores = use_stores();
    use_observed(&stores.document.state)
}

/// A document, and the cluster that was loaded from it.
#[derive(Clone)]
pub struct OpenDocument {
    pub cluster: Rc<ClusterState>,
    pub document: Rc<ClusterDocument>,
}

impl PartialEq for OpenDocument {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.cluster, &other.cluster) && Rc::ptr_eq(&self.document, &other.document)
    }
}

/// The open document for a lens. It stays the same while the lens is hidden, and until an edit has been loaded.
#[hook]
pub fn use_open_document(hidden: bool) -> Option<OpenDocument> {
    let (cluster, document, shown) = (
        use_cluster(),
        use_document().document.clone(),
        use_mut_ref(|| None),
    );
    if !hidden && cluster.is_loaded_from(&document.scenario) {
        shown.replace(Some(OpenDocument { cluster, document }));
    }
    shown.borrow().clone()
}

/// The latest request to the Hash lens.
#[hook]
pub fn use_hash_request() -> Option<Rc<LensRequest>> {
    let stores = use_stores();
    Option::clone(&use_observed(&stores.lenses.hash_request))
}
