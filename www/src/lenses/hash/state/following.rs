//! Decides when the lens reads the templates of the open document.

use super::HashState;
use crate::state::ClusterDocument;
use std::rc::Rc;

#[derive(Default)]
pub struct Following {
    /// The document that was open when the lens got its templates.
    known: Option<Rc<ClusterDocument>>,
    /// Whether the templates were asked for by a link, a reload or a menu.
    is_requested: bool,
}

impl Following {
    /// The requested templates stay until the document that is open next has changed.
    pub fn after_request() -> Self {
        Following {
            known: None,
            is_requested: true,
        }
    }

    /// Takes note of a document while the lens is hidden.
    pub fn note(&mut self, document: &Rc<ClusterDocument>) {
        self.known.get_or_insert_with(|| document.clone());
    }

    /// Starts to read the document if the lens does not show it yet. Another cluster or other actions replace whatever
    /// the lens has, including a trial edit. With `starts_with_samples`, nothing else replaces the samples.
    pub fn show(&mut self, document: &Rc<ClusterDocument>, state: &mut HashState, starts_with_samples: bool) {
        let known = self.known.replace(document.clone());
        let known = known.as_ref().unwrap_or(document);
        let is_same_cluster = Rc::ptr_eq(&known.scenario.start, &document.scenario.start);
        let is_outdated = match state.is_from_cluster {
            true => !known.scenario.starts_like(&document.scenario),
            false => state.has_only_samples() && !self.is_requested && !starts_with_samples,
        };
        if !is_same_cluster || known.actions != document.actions || is_outdated && !state.has_edits() {
            state.read_cluster(is_same_cluster, None);
        }
    }
}
