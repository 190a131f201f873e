//! The expectations of one ReplicaSet: both counters, their recent changes and their expiry.

use super::state::Comparison;
use crate::text::{format_clock, format_duration};
use kubeloupe_core::object::{Names, Time};
use kubeloupe_core::workloads::{EXPECTATIONS_TIMEOUT, Expected, Verdict, WorkloadWhat};
use kubeloupe_engine::workloads::{counter_labels, verdict_label};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const MAX_CHANGES: usize = 4;
const MAX_TRACKED: usize = 8;

pub fn counters(comparison: &Comparison, run: usize, index: usize, lang: Lang) -> Html {
    let (view, run) = (&comparison.views[run], &comparison.session.runs()[run]);
    let (set, names) = (&view.sets[index], &run.world().cluster().names);
    let column = |is_add: bool, label: &str, count: i64| {
        let effects = run.recorder.effects.iter().rev();
        let changes = effects
            .filter(|(position, _, effect)| *position <= view.position && effect.key == set.key)
            .filter_map(|(_, time, effect)| Some((*time, change(&effect.what, is_add, names, lang)?)));
        let value = set
            .expected
            .map_or("–".to_owned(), |_| count.to_string().replace('-', "−"));
        html! {
            <div class={classes!("ex-counter", (count > 0).then_some("unmet"))}>
                <p><b>{value}</b><span>{label}</span></p>
                <ol>
                    for (time, (amount, cause)) in changes.take(MAX_CHANGES) {
                        <li><b>{amount}</b><span title={cause.clone()}>{cause}</span><small>{format_clock(lang, time)}</small></li>
                    }
                </ol>
            </div>
        }
    };
    html! {
        <div class={format!("ex-counting set{index}")}>
            if view.sets.len() > 1 {
                <h4 class="ex-set-name">{&set.name}</h4>
            }
            <p class="ex-status">{tr!(lang, ex_counters)}{verdict_badge(set.verdict, lang)}</p>
            <div class="ex-two">
                {column(true, counter_labels(lang)[0], set.counts.add)}
                {column(false, counter_labels(lang)[1], set.counts.del)}
            </div>
            <p class="ex-tracked">
                if let Some(expected) = set.expected.filter(|expected| set.verdict.is_some() && !expected.is_fulfilled()) {
                    {expiry(expected, view.time, lang)}
                }
                if !set.tracked.is_empty() {
                    <span>{tr!(lang, ex_tracked_pods)}</span>
                }
                for pod in set.tracked.iter().take(MAX_TRACKED) {
                    <code>{pod}</code>
                }
                if set.tracked.len() > MAX_TRACKED {
                    {tr!(lang, ex_more, count = set.tracked.len() - MAX_TRACKED)}
                }
            </p>
        </div>
    }
}

pub fn verdict_badge(verdict: Option<Verdict>, lang: Lang) -> Html {
    let (id, label) = verdict_label(lang, verdict);
    html! { <b class={classes!("ex-verdict", id)} title={tr!(lang, ex_verdict_help, verdict = id)}>{label}</b> }
}

fn expiry(expected: Expected, now: Time, lang: Lang) -> Html {
    let time = format_clock(lang, expected.holds_until());
    let text = if expected.is_expired(now) {
        tr!(lang, ex_expired, time = time)
    } else {
        tr!(
            lang,
            ex_expires,
            time = time,
            delay = format_duration(lang, expected.holds_until() - now)
        )
    };
    let elapsed = (now - expected.set_at).0;
    html! { <><progress aria-hidden="true" max={EXPECTATIONS_TIMEOUT.0.to_string()} value={elapsed.to_string()} /><span class="grow">{text}</span></> }
}

/// How an effect changed the counter of creations or of deletions, and why.
fn change(what: &WorkloadWhat, is_add: bool, names: &Names, lang: Lang) -> Option<(String, String)> {
    use WorkloadWhat as What;
    Some(match (what, is_add) {
        (What::ExpectsCreations(count), true) => (format!("= {count}"), tr!(lang, ex_change_set).into()),
        (What::ExpectsDeletions(pods), false) => {
            (format!("= {}", pods.len()), tr!(lang, ex_change_set).into())
        }
        (What::ExpectsCreations(_), false) => ("= 0".into(), tr!(lang, ex_change_reset_del).into()),
        (What::ExpectsDeletions(_), true) => ("= 0".into(), tr!(lang, ex_change_reset_add).into()),
        (What::CreationObserved { left: Some(_) }, true) => ("−1".into(), tr!(lang, ex_change_added).into()),
        (What::Skipped { number, .. }, true) => (format!("−{number}"), tr!(lang, ex_change_skipped).into()),
        (What::DeletionObserved { pod, tracked, .. }, false) if *tracked => (
            "−1".into(),
            tr!(lang, ex_change_deleted, pod = names.text(pod.name)),
        ),
        (What::DeletionObserved { pod, left, .. }, false) if left.is_some() => (
            "±0".into(),
            tr!(lang, ex_change_untracked, pod = names.text(pod.name)),
        ),
        (What::DeletionFailed { pod, .. }, false) => (
            "−1".into(),
            tr!(lang, ex_change_failed, pod = names.text(pod.name)),
        ),
        (What::ExpectationsDeleted, _) => ("–".into(), tr!(lang, ex_change_cleared).into()),
        _ => return None,
    })
}
