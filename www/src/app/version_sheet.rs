use super::controller_picker::ControllerPicker;
use super::workbench::use_workbench;
use crate::components::{RuleLink, SheetFrame};

use crate::state::Lens;
use crate::store::{use_cluster, use_shell};
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::versions::internal::COMPARED_MINORS;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::versions::{VersionChange, release_candidate_note, version_changes};
use yew::prelude::*;

/// The components whose version differences affect a forecast.
const FORECAST_COMPONENTS: [&str; 6] = [
    "garbagecollector",
    "namespace",
    "apiserver",
    "informers",
    "replicaset",
    "deployment",
];

/// Selects the simulated Kubernetes version and the controllers.
#[component]
pub fn VersionSheet() -> Html {
    let (lang, stores, shell) = (use_lang(), use_workbench(), use_shell());
    let cluster = use_cluster();
    let choices = Vec::from_iter(COMPARED_MINORS.map(|minor| Segment::word(format!("1.{minor}"))));
    let chosen = COMPARED_MINORS.clone().position(|minor| minor == cluster.minor);
    let on_choose = move |index: usize| {
        if let Some(minor) = COMPARED_MINORS.clone().nth(index) {
            stores.set_version(minor);
        }
    };
    let source = cluster.source.as_ref();
    html! {
        <SheetFrame title={tr!(lang, version_title)} class="version">
            <p>{tr!(lang, version_lead)}</p>
            <Segments label={tr!(lang, version_title)} {choices} chosen={chosen.unwrap_or(usize::MAX)} {on_choose} />
            if chosen.is_none() {
                <p class="note">{tr!(lang, version_older, minor = cluster.minor)}</p>
            }
            if let Some(note) = release_candidate_note(cluster.minor, lang) {
                <p class="note">{note}</p>
            }
            if let Some(inferred) = source.and_then(|source| source.inferred_version.as_ref()) {
                <p>{inferred.describe(lang)}</p>
            }
            <div class="version-changes" aria-live="polite">{changes(cluster.previous_minor, cluster.minor, lang)}</div>
            if let Some(source) = source.filter(|_| shell.lens == Lens::Deletion || shell.lens != Lens::Hash && cluster.scenario.is_some()) {
                <hr />
                if cluster.setup.as_ref().is_some_and(|setup| setup.file().is_some()) {
                    <p class="note">{tr!(lang, controllers_of_scenario)}</p>
                } else {
                    <ControllerPicker controllers={source.config.controllers} />
                }
            }
        </SheetFrame>
    }
}

fn changes(from: u32, to: u32, lang: Lang) -> Html {
    if from == to {
        return html! { <p class="note">{tr!(lang, version_hint)}</p> };
    }
    let changes = version_changes(from, to, lang);
    let (simulated, others): (Vec<_>, Vec<_>) = changes
        .iter()
        .partition(|change| change.simulated && FORECAST_COMPONENTS.contains(&change.part));
    let (outcomes, requests): (Vec<_>, Vec<_>) =
        simulated.into_iter().partition(|change| change.priority == 1);
    html! {
        <>
            <h3>{tr!(lang, version_changes, from = from, to = to)}</h3>
            if changes.is_empty() {
                <p>{tr!(lang, version_same)}</p>
            }
            {list(tr!(lang, version_outcomes), &outcomes)}
            {list(tr!(lang, version_requests), &requests)}
            {list(tr!(lang, version_not_simulated), &others)}
        </>
    }
}

fn list(title: &'static str, changes: &[&VersionChange]) -> Html {
    html! {
        if !changes.is_empty() {
            <h4>{title}</h4>
            <ul class="sheet-list">
                for change in changes {
                    <li key={change.switch}>
                        <p class="before">{change.before}</p>
                        <p class="after">{change.after}</p>
                        <p class="sheet-row">
                            for &rule in change.rules {
                                <RuleLink {rule} />
                            }
                            if let Some(gate) = change.gate {
                                <code>{gate}</code>
                            }
                        </p>
                    </li>
                }
            </ul>
        }
    }
}
