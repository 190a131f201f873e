//! Gives the preview in a large cluster an entry in the browser's history, so that Back returns to the summary, and
//! Forward to the preview.

use super::presenter::{Content, Picture};
use super::state::{DeletionStores, View, use_deletion};
use crate::cluster::ObjectId;
use crate::state::Lens;
use crate::store::ClusterState;
use gloo_events::EventListener;
use std::rc::Rc;
use web_sys::History;
use yew::prelude::*;

/// The `history.state` of the two entries, which have the same address.
const SUMMARY: &str = "summary";
const PREVIEW: &str = "preview";

/// What the latest preview has shown.
struct Preview {
    cluster: Rc<ClusterState>,
    view: View,
    targets: Rc<Vec<ObjectId>>,
}

/// `is_shown` says whether a page shows the lens. `on_back` returns to the summary.
#[hook]
pub fn use_browser_history(is_shown: bool, picture: &Picture, on_back: Callback<()>) {
    let is_preview = is_shown && picture.has_summary;
    let stores = use_deletion();
    let latest = use_mut_ref(|| None);
    latest.replace(is_preview.then_some(on_back));
    let preview = use_mut_ref(|| None);
    if is_preview {
        preview.replace(Some(Preview::of(&stores)));
    }
    // The preview with which the lens appears gets no entry. Back may have led here, and Forward must keep working.
    let generation = stores.cluster.source().map(|_| stores.cluster.state().generation);
    let appeared_with = use_mut_ref(|| generation);
    if !is_shown {
        appeared_with.replace(generation);
    } else if picture.content == Content::Summary {
        appeared_with.take();
    }
    use_effect_with(is_preview, move |&is_preview| {
        if is_preview && appeared_with.take() != generation {
            enter_preview();
        }
    });
    use_effect_with((), move |()| {
        let window = web_sys::window().filter(|_| stores.host().is_page());
        let listener = window.and_then(|window| {
            let history = window.history().ok()?;
            Some(EventListener::new(&window, "popstate", move |_| {
                let on_back = latest.borrow().clone();
                match on_back {
                    Some(on_back) if is_at(&history, SUMMARY) => on_back.emit(()),
                    None if is_at(&history, PREVIEW) && stores.shell.state().shows(Lens::Deletion) => {
                        preview
                            .take()
                            .into_iter()
                            .for_each(|preview| preview.show(&stores));
                    }
                    _ => {}
                }
            }))
        });
        move || drop(listener)
    });
}

/// Drops the preview's entry, after the user has left the preview with a button.
pub fn leave_preview() -> Option<()> {
    let history = web_sys::window()?.history().ok()?;
    is_at(&history, PREVIEW).then(|| history.back().ok())?
}

fn enter_preview() -> Option<()> {
    let history = web_sys::window()?.history().ok()?;
    if !is_at(&history, PREVIEW) {
        history.replace_state(&SUMMARY.into(), "").ok()?;
        history.push_state(&PREVIEW.into(), "").ok()?;
    }
    Some(())
}

fn is_at(history: &History, entry: &str) -> bool {
    history.state().is_ok_and(|state| state == entry)
}

impl Preview {
    fn of(stores: &DeletionStores) -> Self {
        Preview {
            cluster: stores.cluster.state(),
            view: stores.workspace.view.borrow().clone(),
            targets: stores.forecast.state().targets.clone(),
        }
    }

    /// Does nothing if another cluster has been opened since.
    fn show(self, stores: &DeletionStores) {
        let cluster = stores.cluster.state();
        if cluster.generation != self.cluster.generation {
            return;
        }
        // An edit gives the objects other ids.
        if cluster.source == self.cluster.source && stores.document.get().actions.is_empty() {
            stores.forecast.plan(self.targets.to_vec());
        }
        stores.workspace.restored_view.replace(Some(self.view));
        stores.cluster.show_afresh();
    }
}
