use super::scenario::checks_badge;
use super::{DrawerKind, DrawerProps};
use crate::components::FateMark;
use crate::hooks::use_lens_keys;
use crate::lenses::deletion::model::mark_of;
use crate::lenses::deletion::state::{use_deletion, use_drawing, use_forecast, use_playback};
use crate::state::Lens;
use crate::store::{use_cluster, use_shell};
use crate::ui::{DrawerButton, use_lang};
use yew::prelude::*;

/// The toolbar buttons that open the drawers, and their keyboard shortcuts.
#[component]
pub fn DrawerButtons(DrawerProps { open, on_open }: &DrawerProps) -> Html {
    let (lang, stores, cluster, forecast) = (use_lang(), use_deletion(), use_cluster(), use_forecast());
    let all_steps = use_playback().all_steps;
    // The button stays after the last finding is resolved, so that the drawer can report that.
    let has_findings = [forecast.findings(), forecast.original_findings.as_ref()]
        .into_iter()
        .flatten()
        .any(|findings| !findings.list().is_empty());
    let on_key = {
        let on_open = on_open.clone();
        Callback::from(move |event: KeyboardEvent| {
            match event.key().to_lowercase().as_str() {
                "/" => on_open.emit(Some(DrawerKind::Objects)),
                "d" if has_findings => on_open.emit(Some(DrawerKind::Findings)),
                "k" => stores.playback.set_all_steps(!all_steps),
                "n" => stores.playback.next_due(),
                "i" => stores.playback.step_into(),
                "v" => stores.playback.step_over(),
                _ => return false,
            }
            true
        })
    };
    let is_shown = use_shell().shows(Lens::Deletion);
    use_lens_keys(!is_shown, on_key);
    let button = |kind: DrawerKind, label: &str, badge: Html| {
        html! {
            <DrawerButton open={*open == Some(kind)} on_toggle={on_open.reform(move |open: bool| open.then_some(kind))}>
                {label}{" "}{badge}
            </DrawerButton>
        }
    };
    let count = |count: usize| html! { <span class="badge">{tr!(lang, total_number, count = count)}</span> };
    let objects = cluster
        .source
        .as_ref()
        .map_or(0, |source| source.catalog.object_count());
    // In a drawing, the count would include Namespaces that the user did not draw.
    let objects = use_drawing()
        .current
        .map_or_else(|| count(objects), |_| Html::default());
    let findings = forecast.findings().map_or(&[][..], |findings| findings.list());
    html! {
        <>
            {button(DrawerKind::Objects, tr!(lang, objects_title), objects)}
            if has_findings {
                {button(DrawerKind::Findings, tr!(lang, findings_title), html! {
                    <>
                        if let Some(worst) = findings.first() { <span class="badge"><FateMark mark={mark_of(worst.outcome)} /></span> }
                        {count(findings.len())}
                    </>
                })}
            }
            if let Some(scenario) = &forecast.scenario {
                {button(DrawerKind::Scenario, tr!(lang, scenario_title), html! {
                    <>
                        <span class="badge scenario-title">{cluster.source.as_ref().map(|source| source.name.clone())}{" "}</span>
                        if !scenario.expectations.is_empty() { {checks_badge(lang, scenario)} }
                    </>
                })}
            }
            {button(DrawerKind::Advanced, tr!(lang, playback_advanced), Html::default())}
        </>
    }
}
