use super::parts::{button, limited_list, run, use_spoiler};
use crate::lenses::deletion::state::{use_deletion, use_forecast};
use crate::state::OpenScenario;
use crate::ui::use_lang;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The open scenario's expected and actual outcomes.
#[component]
pub fn Scenario() -> Html {
    let (lang, stores, forecast, spoiler) = (use_lang(), use_deletion(), use_forecast(), use_spoiler());
    let Some(scenario) = &forecast.scenario else {
        return html! { <div hidden=true></div> };
    };
    let checks = &scenario.expectations;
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
    let switch = match forecast.plays_scenario {
        true => button(
            tr!(lang, scenario_try_deletion),
            run(move || stores.plan_deletion(Vec::new())),
        ),
        false => button(tr!(lang, scenario_back), run(move || stores.play_file(true))),
    };
    html! {
        <section class="scenario">
            if !checks.is_empty() {
                <h3>{tr!(lang, scenario_checks_passed, passed = scenario.met_expectations(), count = checks.len())}</h3>
                <div class={classes!(spoiler)}>{limited_list(lang, "rows scenario-checks", checks.len(), usize::MAX, &check)}</div>
            }
            <p class="actions">{switch}</p>
        </section>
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
