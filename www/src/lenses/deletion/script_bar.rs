use super::policy_choice::counts;
use crate::cluster::Source;
use crate::lenses::deletion::legacy::{Act, Sheet, use_desk};
use crate::state::{ExampleScenario, Frame, OpenScenario, call_detail};
use crate::text::{describe_action, format_time};
use crate::ui::use_lang;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::Action;
use std::rc::Rc;
use yew::prelude::*;

/// The scenario that is played.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Its objects.
    pub source: Rc<Source>,
    /// What is told of it.
    pub told: Rc<OpenScenario>,
    /// The step that is shown.
    pub frame: Option<Rc<Frame>>,
    /// What is laid over the page.
    pub sheet: Option<Sheet>,
}

/// More actions than these are counted.
const SHOWN: usize = 200;

/// What a scenario does and when, what it comes to, and whether that is as expected.
#[component]
pub fn ScriptBar(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let Props { source, told, .. } = props;
    let position = props.frame.as_ref().map_or(0, |frame| frame.position);
    let on_ask = {
        let desk = desk.clone();
        move |_| desk.plan_deletion(Vec::new())
    };
    let on_play = {
        let desk = desk.clone();
        move |_| desk.watch()
    };
    let on_expected = {
        let desk = desk.clone();
        move |_| desk.act(Act::Sheet(Some(Sheet::Expected)))
    };
    let last = told.acted.iter().rposition(|&at| at <= position);
    let act = |number: usize, at: Time, action: &Action| {
        let after = told.acted.get(number).copied();
        let desk = desk.clone();
        let onclick = move |_| {
            if let Some(after) = after {
                desk.seek(after);
            }
        };
        let done = last.is_some_and(|last| number <= last);
        let mut sentence = describe_action(lang, &told.world, &|time| time, action);
        if let Action::Client(request) = action {
            let detail = call_detail(&told.world.cluster().names, &request.verb);
            if !detail.is_empty() {
                sentence = format!("{sentence}, {detail}");
            }
        }
        html! {
            <li key={number} class={if done { "done" } else { "ahead" }}>
                <button type="button" disabled={after.is_none()} aria-current={(last == Some(number)).then_some("step")} {onclick}>
                    <time>{format_time(lang, at)}</time><span>{sentence}</span>
                </button>
            </li>
        }
    };
    let (holds, all) = (told.as_expected(), told.expectations.len());
    let actions = told.actions();
    html! {
        <section class="question script" aria-label={tr!(lang, scenario_title)}>
            <div class="plot">
                <h2 class="lead">{source.name.clone()}</h2>
                <span class="counts spoiler" data-steps={told.outcomes.impact.forecast.steps.to_string()}>{counts(lang, &told.outcomes)}</span>
                if all > 0 {
                    <button type="button" class={classes!("ghost", "outcome", if holds == all { "ok" } else { "bad" })} aria-expanded={(props.sheet == Some(Sheet::Expected)).to_string()} onclick={on_expected}>
                        {tr!(lang, scenario_checks_passed, passed = holds, count = all)}
                    </button>
                }
            </div>
            if actions.is_empty() {
                <p class="acts none">{tr!(lang, scenario_no_actions)}</p>
            } else {
                <ol class="acts" aria-label={tr!(lang, scenario_actions)}>
                    for (number, timed) in actions.iter().take(SHOWN).enumerate() {
                        {act(number, timed.at, &timed.action)}
                    }
                    if actions.len() > SHOWN {
                        <li class="more">{tr!(lang, app_more, count = actions.len() - SHOWN)}</li>
                    }
                </ol>
            }
            <div class="go">
                <button type="button" class="ghost" title={tr!(lang, scenario_try_deletion_about)} onclick={on_ask}>{tr!(lang, scenario_try_deletion)}</button>
                <button type="button" class="primary watch" onclick={on_play}>{tr!(lang, scenario_play)}</button>
            </div>
            if let Some((example, _)) = ExampleScenario::of_script(&told.script) {
                <p class="description spoiler">{example.about(lang)}</p>
            }
        </section>
    }
}
