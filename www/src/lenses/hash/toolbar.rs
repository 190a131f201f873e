use super::state::{CompareWith, HashState, Workload};
use crate::components::UndoButtons;
use crate::lenses::deletion::SaveStatus;
use crate::store::Store;
use crate::ui::{Select, use_lang};
use kubeloupe_core::Set;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub state: Store<HashState>,
    pub hidden: bool,
}

#[component]
pub(super) fn Toolbar(Props { state, hidden }: &Props) -> Html {
    let lang = use_lang();
    let store = state.clone();
    let on_change = move |key: String| {
        if let Some(CompareWith::Workload(index)) = CompareWith::from_key(&key) {
            store.update(|state| state.select(index));
        }
    };
    let is_private = use_memo(Rc::as_ptr(&state.workloads), |_| {
        // Holding the list keeps its address from being used again.
        (
            state.saved(state.minor).source.is_private(),
            state.workloads.clone(),
        )
    });
    let outcome = state
        .versions
        .as_ref()
        .filter(|_| !state.workloads.is_empty())
        .map(|table| {
            let hashes: Set<&str> = table.ranges.iter().map(|range| &*range.newest().hash).collect();
            tr!(
                lang,
                hash_distinct,
                count = hashes.len(),
                newest = kubeloupe_core::hash::schema::NEWEST_MINOR
            )
        });
    html! {
        <div class="toolbar">
            <label class="hash-workload" hidden={state.workloads.is_empty()}>
                <span class="unseen">{tr!(lang, hash_workload)}</span>
                <Select value={CompareWith::Workload(state.selected).key()} {on_change}>
                    <WorkloadOptions workloads={&state.workloads} />
                </Select>
            </label>
            if state.is_from_cluster {
                <UndoButtons hidden={*hidden} />
            }
            <SaveStatus has_private_templates={is_private.0} />
            <p class="outcome" aria-busy={state.current_versions().is_none().to_string()}>{outcome.unwrap_or_default()}</p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct OptionsProps {
    pub workloads: Rc<Vec<Rc<Workload>>>,
    /// The index of a workload to omit.
    #[prop_or_default]
    pub without: Option<usize>,
}

/// An `<option>` for each workload. There can be thousands, so they render only when the list changes.
#[component]
pub fn WorkloadOptions(OptionsProps { workloads, without }: &OptionsProps) -> Html {
    let lang = use_lang();
    let listed = workloads
        .iter()
        .enumerate()
        .filter(|(index, _)| Some(*index) != *without);
    let option = |(index, workload): (usize, &Rc<Workload>)| {
        html! { <option value={CompareWith::Workload(index).key()}>{workload.label(lang)}</option> }
    };
    listed.map(option).collect()
}
