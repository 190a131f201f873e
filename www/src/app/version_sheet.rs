use crate::components::{RuleLink, SheetFrame};
use crate::store::use_stores;
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::versions::COMPARED_MINORS;
use kubeloupe_formats::versions::{VersionChange, what_changes};
use yew::prelude::*;

/// The versions.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The minor that is simulated.
    pub minor: u32,
    /// The one that was simulated before it.
    pub came_from: u32,
    /// Details and settings of the open source.
    pub children: Html,
}

/// The parts whose version differences affect a forecast.
const RUNNING: [&str; 6] = [
    "garbagecollector",
    "namespace",
    "apiserver",
    "informers",
    "replicaset",
    "deployment",
];

/// Which version of Kubernetes is simulated, and what it does differently from the one before.
#[component]
pub fn VersionSheet(props: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let choices: Vec<Segment> = COMPARED_MINORS
        .map(|minor| Segment::word(format!("1.{minor}")))
        .collect();
    let chosen = COMPARED_MINORS.clone().position(|minor| minor == props.minor);
    let on_choose = Callback::from(move |number: usize| {
        if let Some(minor) = COMPARED_MINORS.clone().nth(number) {
            stores.set_version(minor);
        }
    });
    let changes = what_changes(props.came_from, props.minor, lang);
    let (shown, hidden): (Vec<_>, Vec<_>) = changes
        .iter()
        .partition(|change| change.simulated && RUNNING.contains(&change.part));
    let (outcomes, requests): (Vec<_>, Vec<_>) = shown.into_iter().partition(|change| change.priority == 1);
    html! {
        <SheetFrame title={tr!(lang, version_title)} class="version">
            <p>{tr!(lang, version_lead)}</p>
            <Segments class="minors" label={tr!(lang, version_title)} {choices} chosen={chosen.unwrap_or(usize::MAX)} {on_choose} />
            if chosen.is_none() {
                <p class="note">{tr!(lang, version_older, minor = props.minor)}</p>
            }
            {props.children.clone()}
            <div aria-live="polite">
                if props.minor == props.came_from {
                    <p class="note">{tr!(lang, version_hint)}</p>
                } else {
                    <h3>{tr!(lang, version_changes, from = props.came_from, to = props.minor)}</h3>
                    if changes.is_empty() {
                        <p>{tr!(lang, version_same)}</p>
                    }
                    {list(tr!(lang, version_outcomes), &outcomes)}
                    {list(tr!(lang, version_requests), &requests)}
                    {list(tr!(lang, version_not_simulated), &hidden)}
                }
            </div>
        </SheetFrame>
    }
}

fn list(title: &'static str, changes: &[&VersionChange]) -> Html {
    html! {
        if !changes.is_empty() {
            <h4>{title}</h4>
            <ul class="changes">
                for change in changes {
                    <li key={change.switch}>
                        <p class="before">{change.before}</p>
                        <p class="after">{change.after}</p>
                        <p class="rules">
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
