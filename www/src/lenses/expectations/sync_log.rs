//! The syncs of the run with expectations, newest first.

use super::counters::verdict_badge;
use super::state::{Command, Comparison, RequestKind, SyncRecord};
use crate::text::format_clock;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const MAX_ROWS: usize = 40;

pub fn sync_log(comparison: &Comparison, send: &Callback<Command>, lang: Lang) -> Html {
    let (view, run) = (&comparison.views[0], comparison.session.primary());
    let syncs = run
        .recorder
        .syncs
        .iter()
        .rev()
        .filter(|sync| sync.start <= view.position && view.shows(sync.key));
    let count = syncs.clone().count();
    let rows = syncs.take(MAX_ROWS).map(|sync| {
        let start = comparison.timeline_position(sync.start).unwrap_or(0);
        html! {
            <tr key={sync.start} class={(!sync.has_ended(view.position)).then_some("now")}>
                <td><button type="button" class="link" onclick={send.reform(move |_| Command::Seek(start))}>{format_clock(lang, sync.time)}</button></td>
                if view.sets.len() > 1 {
                    <td>{run.world().cluster().names.text(sync.key)}</td>
                }
                <td>{sync.verdict.map(|verdict| verdict_badge(Some(verdict), lang))}</td>
                <td>{sync.counted.map(|(cached, desired)| format!("{cached} / {desired}"))}</td>
                <td>{result(sync, view.position, lang)}</td>
            </tr>
        }
    });
    html! {
        <section class="ex-log card" aria-label={tr!(lang, ex_syncs)} tabindex="0">
            <h3>{tr!(lang, ex_syncs)}<small>{count}</small></h3>
            if count == 0 {
                <p class="empty">{tr!(lang, ex_no_syncs)}</p>
            } else {
                <table>
                    <thead><tr>
                        <th scope="col">{tr!(lang, ex_sync_time)}</th>
                        if view.sets.len() > 1 {
                            <th scope="col">{"ReplicaSet"}</th>
                        }
                        <th scope="col">{tr!(lang, ex_counters)}</th>
                        <th scope="col">{tr!(lang, ex_sync_pods)}</th>
                        <th scope="col">{tr!(lang, ex_sync_result)}</th>
                    </tr></thead>
                    <tbody>{for rows}</tbody>
                </table>
            }
            if count > MAX_ROWS {
                <p class="more">{tr!(lang, ex_earlier, count = count - MAX_ROWS)}</p>
            }
        </section>
    }
}

fn result(sync: &SyncRecord, position: usize, lang: Lang) -> String {
    let done = |kind| sync.results(kind, position).filter(|ok| *ok).count();
    let failed = sync.failed && sync.has_ended(position);
    let sentences = [
        (sync.creations > 0).then(|| {
            tr!(
                lang,
                ex_sync_created,
                done = done(RequestKind::Create),
                count = sync.creations
            )
        }),
        (sync.deletions > 0).then(|| {
            tr!(
                lang,
                ex_sync_deleted,
                done = done(RequestKind::Delete),
                count = sync.deletions
            )
        }),
        (done(RequestKind::Claim) > 0).then(|| tr!(lang, ex_sync_claimed, count = done(RequestKind::Claim))),
        (done(RequestKind::Status) > 0).then(|| tr!(lang, ex_sync_status).into()),
        (failed && sync.verdict.is_some()).then(|| tr!(lang, ex_sync_failed).into()),
        (failed && sync.verdict.is_none()).then(|| tr!(lang, ex_sync_stale).into()),
    ];
    let text = sentences
        .into_iter()
        .flatten()
        .reduce(|text, next| text + " " + &next);
    text.unwrap_or_else(|| tr!(lang, ex_sync_nothing).into())
}
