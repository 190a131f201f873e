//! One run: its ReplicaSets, Pods, expectations and batches.

use super::batches::batches;
use super::counters::counters;
use super::lanes::lanes;
use super::state::Comparison;
use kubeloupe_core::object::Name;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

pub fn run_card(
    comparison: &Comparison,
    run: usize,
    selected: &UseStateHandle<Option<Name>>,
    lang: Lang,
) -> Html {
    let view = &comparison.views[run];
    let (title, subtitle) = match run {
        0 => (tr!(lang, ex_with), tr!(lang, ex_with_help)),
        _ => (tr!(lang, ex_without), tr!(lang, ex_without_help)),
    };
    let surplus: i64 = view.sets.iter().map(|set| set.counts.surplus()).sum();
    let focus = view.sets.first().map(|set| set.counts).unwrap_or_default();
    html! {
        <article class={classes!("ex-world", (run > 0).then_some("other"))} aria-label={title} data-active={focus.stored.to_string()} data-observed={focus.cached.to_string()}>
            <header>
                <h3>{title}</h3>
                <small>{subtitle}</small>
                if surplus > 0 {
                    <b class="ex-over">{tr!(lang, ex_surplus, count = surplus)}</b>
                }
            </header>
            <ul class="ex-sets">
                for (index, set) in view.sets.iter().enumerate() {
                    <li class={format!("ex-set set{index}")}>
                        <b class="ex-set-name">{format!("ReplicaSet {}", set.name)}</b>
                        <span><b>{set.counts.desired}</b>{tr!(lang, ex_desired)}</span>
                        if let Some(count) = set.desired_cached.filter(|count| *count != set.counts.desired) {
                            <small>{tr!(lang, ex_desired_cached, count = count)}</small>
                        }
                        <span class={(set.counts.stored != set.counts.desired).then_some("off")}><b>{set.counts.stored}</b>{tr!(lang, ex_stored)}</span>
                        <span class={(set.counts.cached != set.counts.stored).then_some("off")}><b>{set.counts.cached}</b>{tr!(lang, ex_cached)}</span>
                    </li>
                }
            </ul>
            {lanes(view, (run == 0).then_some(selected), lang)}
            <div class="ex-cards">
                <div class="ex-card" role="group" aria-label={tr!(lang, ex_counters)}>
                    {for (0..view.sets.len()).map(|set| counters(comparison, run, set, lang))}
                </div>
                {batches(&comparison.session.runs()[run].recorder.syncs, view, lang)}
            </div>
        </article>
    }
}
