use super::DrawerKind;
use super::parts::{button, limited_list, run, use_spoiler};
use crate::lenses::deletion::model::call_detail;
use crate::lenses::deletion::state::{use_deletion, use_forecast, use_playback};
use crate::state::{ExampleScenario, OpenScenario};
use crate::text::{describe_action, format_time};
use crate::ui::{StepCommand, use_lang};
use kubeloupe_core::sim::Action;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const MAX_ROWS: usize = 200;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub on_open: Callback<Option<DrawerKind>>,
}

/// The open scenario's actions, each of which goes to its step, and its expected and actual outcomes.
#[component]
pub fn Scenario(Props { on_open }: &Props) -> Html {
    let (lang, stores, forecast, spoiler) = (use_lang(), use_deletion(), use_forecast(), use_spoiler());
    let position = use_playback().frame.as_ref().map_or(0, |frame| frame.position);
    let Some(scenario) = &forecast.scenario else {
        return html! { <p class="hint">{tr!(lang, scenario_closed)}</p> };
    };
    let steps = if forecast.plays_scenario {
        &scenario.action_positions[..]
    } else {
        &[]
    };
    let (actions, checks) = (scenario.actions(), &scenario.expectations);
    let current = steps.iter().rposition(|&step| step <= position);
    let action = |index: usize| {
        let (timed, step, stores) = (&actions[index], steps.get(index).copied(), stores.clone());
        let mut text = describe_action(lang, &scenario.world, &|time| time, &timed.action);
        if let Action::Client(request) = &timed.action {
            let detail = call_detail(&scenario.world.cluster().names, &request.verb);
            if !detail.is_empty() {
                text = format!("{text}, {detail}");
            }
        }
        let onclick = run(move || {
            if let Some(step) = step {
                stores.playback.command(StepCommand::Seek(step));
            }
        });
        html! {
            <button type="button" class={classes!((Some(index) > current).then_some("ahead"))} disabled={step.is_none()} aria-current={(current == Some(index)).then_some("step")} {onclick}>
                <time>{format_time(lang, timed.at)}</time><span>{text}</span>
            </button>
        }
    };
    let check = |index: usize| {
        let check = &checks[index];
        html! {
            <>
                <span>
                    <b>{&check.reference}</b>
                    <small>{tr!(lang, scenario_expected_outcome, outcome = &check.expected)}</small>
                    <small>{tr!(lang, scenario_actual_outcome, outcome = &check.actual)}</small>
                </span>
                <span class={if check.ok { "check-passed" } else { "check-failed" }}>{if check.ok { tr!(lang, scenario_passed) } else { tr!(lang, scenario_failed) }}</span>
            </>
        }
    };
    let switch = if forecast.plays_scenario {
        let stores = stores.clone();
        let onclick = on_open.reform(move |_| {
            stores.plan_deletion(Vec::new());
            None
        });
        button(tr!(lang, scenario_try_deletion), onclick)
    } else {
        let stores = stores.clone();
        button(
            tr!(lang, scenario_back),
            run(move || stores.playback.play_scenario()),
        )
    };
    html! {
        <>
            if let Some((example, _)) = ExampleScenario::of_scenario_file(&scenario.scenario_file) {
                <p class={classes!(spoiler)}>{example.about(lang)}</p>
            }
            <h3>{tr!(lang, scenario_actions)}</h3>
            if actions.is_empty() { <p class="hint">{tr!(lang, scenario_no_actions)}</p> }
            {limited_list(lang, "timeline scenario-actions", actions.len(), MAX_ROWS, &action)}
            if !checks.is_empty() {
                <h3>{tr!(lang, scenario_checks_passed, passed = scenario.met_expectations(), count = checks.len())}</h3>
                <div class={classes!(spoiler)}>{limited_list(lang, "rows scenario-checks", checks.len(), usize::MAX, &check)}</div>
            }
            <p class="actions">{switch}</p>
        </>
    }
}

/// How many of the scenario's expectations hold: `✓ 2/2`.
pub fn checks_badge(lang: Lang, scenario: &OpenScenario) -> Html {
    let (passed, count) = (scenario.met_expectations(), scenario.expectations.len());
    let (class, symbol) = if passed == count {
        ("check-passed", "✓")
    } else {
        ("check-failed", "✗")
    };
    html! {
        <span class={classes!("badge", class)} role="img" aria-label={tr!(lang, scenario_checks_passed, passed = passed, count = count)}>{format!("{symbol} {passed}/{count}")}</span>
    }
}
