//! The Settings tab: options, and the scenario's upcoming actions.

use super::state::{Comparison, MenuAction};
use super::store::ExpectationsState;
use crate::state::ExpectationsOptions;
use crate::store::Store;
use crate::text::describe_action;
use crate::ui::{Icon, Shape};
use kubeloupe_core::versions::Switch;
use kubeloupe_engine::text::format_time;
use kubeloupe_formats::text::Lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const MAX_UPCOMING: usize = 20;

pub fn settings(state: &Store<ExpectationsState>, lang: Lang) -> Html {
    let comparison = &*state.comparison.borrow();
    let (options, config) = (comparison.options(), &comparison.scenario().config);
    let configure = |set: fn(&mut ExpectationsOptions, bool)| {
        let options = options.clone();
        state.callback(ExpectationsState::configure).reform(move |on| {
            let mut options = options.clone();
            set(&mut options, on);
            options
        })
    };
    let consistency = Switch::RsConsistencyStore;
    html! {
        <div class="ex-settings">
            {checkbox(tr!(lang, expectations_compare), tr!(lang, expectations_compare_help), !options.single, configure(|options, on| options.single = !on))}
            {checkbox(tr!(lang, expectations_all_steps), tr!(lang, expectations_all_steps_help), state.all_steps, state.callback(|state, on| state.all_steps = on))}
            if consistency.is_on_in(config.minor) {
                {checkbox(tr!(lang, expectations_consistency), tr!(lang, expectations_consistency_help), config.switches().has(consistency), configure(|options, on| options.consistency = Some(on)))}
            }
            <details class="rare-settings">
                <summary>{tr!(lang, schedule_title)}</summary>
                {checkbox(tr!(lang, expectations_by_request), tr!(lang, expectations_by_request_help), config.steps_by_request, configure(|options, on| options.step_by_request = Some(on)))}
            </details>
            {upcoming(comparison, &state.callback(ExpectationsState::perform), lang)}
        </div>
    }
}

fn checkbox(label: &'static str, help: &'static str, checked: bool, on_change: Callback<bool>) -> Html {
    let onchange =
        on_change.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().checked());
    html! { <label class="ex-option"><input type="checkbox" {checked} {onchange} /><b>{label}</b><span>{help}</span></label> }
}

fn upcoming(comparison: &Comparison, perform: &Callback<MenuAction>, lang: Lang) -> Html {
    let actions = Vec::from_iter(
        comparison
            .listed_actions()
            .enumerate()
            .skip(comparison.listed_done()),
    );
    let count = actions.len();
    let rows = actions.into_iter().take(MAX_UPCOMING).map(|(index, (_, timed))| {
        let run = comparison.session.primary();
        let entry = comparison.scenario().actions.element_offset(timed);
        let position = (0..=run.length()).find(|&position| Some(run.actions_done(position)) > entry);
        let label = match position.and_then(|position| run.titles().at(position)) {
            Some(title) => title.single_request().title(lang),
            None => describe_action(lang, run.world(), &|time| time, &timed.action),
        };
        let cancel = tr!(lang, expectations_cancel, action = label);
        html! {
            <li>
                <time>{format_time(lang, timed.at)}</time>
                <span>{label}</span>
                <button type="button" class="square" aria-label={cancel} onclick={perform.reform(move |_| MenuAction::Cancel(index))}><Icon shape={Shape::Cross} /></button>
            </li>
        }
    });
    html! {
        if count > 0 {
            <section class="ex-upcoming">
                <h3>{tr!(lang, expectations_upcoming)}</h3>
                <ul>{for rows}</ul>
                if count > MAX_UPCOMING {
                    <p class="note">{tr!(lang, expectations_more, count = count - MAX_UPCOMING)}</p>
                }
            </section>
        }
    }
}
