//! The contract between a lens and the shell.
//!
//! Deletion, Nodes and Expectations show the open document, and change it through its store. The shell provides Share,
//! links and restoring after a reload. A lens never touches the address or browser storage.

use crate::state::{ClusterDocument, Lens};
use crate::store::{use_observed, use_shell, use_stores};
use crate::ui::{Move, Timeline};
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The properties of every lens.
#[derive(Properties, Clone, PartialEq)]
pub struct LensProps {
    /// Another lens is shown, so this one must ignore keys.
    pub hidden: bool,
}

/// Connects a lens to the timeline controller, and so to the element's methods and `step` event. Returns whether it
/// plays. A [`Dock`](super::Dock) calls this for its lens.
#[hook]
pub(super) fn use_timeline(lens: Lens, timeline: Option<Timeline>, on_move: Callback<Move>) -> bool {
    let (controller, shell, playing) = (
        use_stores().lenses.timeline.clone(),
        use_shell(),
        use_playing(lens),
    );
    controller.register(lens, timeline.unwrap_or_default(), on_move);
    if !shell.shows(lens) {
        controller.pause(lens);
    }
    use_effect_with(timeline.filter(|_| shell.lens == lens), move |timeline| {
        timeline.inspect(|&timeline| controller.report(timeline));
    });
    playing
}

#[hook]
pub(super) fn use_playing(lens: Lens) -> bool {
    let stores = use_stores();
    *use_observed(&stores.lenses.timeline.playing) == Some(lens)
}

/// The document's actions for a lens in which the user cannot choose each step.
pub(super) fn automatic_actions(document: &ClusterDocument) -> Vec<UserAction> {
    let mut actions = document.actions.clone();
    for action in actions
        .iter_mut()
        .filter(|action| action.operation == Operation::Schedule(Schedule::Manual))
    {
        action.operation = Operation::Schedule(Schedule::Fair);
    }
    actions
}

/// A note if the user has acted on an object of another kind than those which a lens simulates for a dump.
pub(super) fn describe_other_kinds(document: &ClusterDocument, kinds: &[&str], lang: Lang) -> Option<String> {
    let entries = document.actions.iter().flat_map(UserAction::requests);
    let requests = entries
        .filter_map(|entry| entry.as_object())
        .flat_map(|entry| entry.values());
    let kind = requests
        .filter_map(|request| request["kind"].as_str())
        .find(|kind| !kinds.contains(kind))?;
    Some(tr!(lang, status_kind_not_simulated, kind = kind))
}
