//! The syncs of the run with expectations, newest first.

use super::state::Comparison;
use crate::ui::StepCommand;
use kubeloupe_engine::lenses::expectations::{RequestKind, SyncRecord, timeline_position, verdict_label};
use kubeloupe_engine::text::format_clock;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const MAX_ROWS: usize = 40;

pub fn sync_log(comparison: &Comparison, on_command: &Callback<StepCommand>, lang: Lang) -> Html {
    let (session, sets) = (&comparison.session, &comparison.scenes()[0].replica_sets);
    let position = session.run_position(0, session.position());
    let syncs = session
        .primary()
        .recorder
        .syncs
        .iter()
        .rev()
        .filter(|sync| sync.start <= position);
    let syncs = syncs.filter_map(|sync| Some((sync, sets.iter().find(|set| set.key == sync.key)?)));
    let count = syncs.clone().count();
    let rows = syncs.take(MAX_ROWS).map(|(sync, set)| {
        let start = timeline_position(session, 0, sync.start).unwrap_or(0);
        html! {
            <tr key={sync.start}>
                <td><button type="button" class="link" onclick={on_command.reform(move |_| StepCommand::Seek(start))}>{format_clock(lang, sync.time)}</button></td>
                <td>{&set.name}</td>
                <td>{sync.verdict.map(|verdict| verdict_label(lang, Some(verdict)).1)}</td>
                <td>{sync.counted.map(|(cached, desired)| format!("{cached} / {desired}"))}</td>
                <td>{result(sync, position, lang)}</td>
            </tr>
        }
    });
    let headings = [
        tr!(lang, expectations_sync_time),
        "ReplicaSet",
        tr!(lang, expectations_counters),
        tr!(lang, expectations_sync_pods),
        tr!(lang, expectations_sync_result),
    ];
    html! {
        <>
        if count > 0 {
            <table class="ex-syncs">
                <caption>{tr!(lang, expectations_syncs)}</caption>
                <thead><tr>{for headings.map(|heading| html! { <th scope="col">{heading}</th> })}</tr></thead>
                <tbody>{for rows}</tbody>
            </table>
        }
        if count > MAX_ROWS {
            <p class="note">{tr!(lang, expectations_earlier, count = count - MAX_ROWS)}</p>
        }
        </>
    }
}

fn result(sync: &SyncRecord, position: usize, lang: Lang) -> String {
    let done = |kind| sync.results(kind, position).filter(|ok| *ok).count();
    let failed = sync.failed && sync.has_ended(position);
    let sentences = [
        (sync.creations > 0).then(|| {
            tr!(
                lang,
                expectations_sync_created,
                done = done(RequestKind::Create),
                count = sync.creations
            )
        }),
        (sync.deletions > 0).then(|| {
            tr!(
                lang,
                expectations_sync_deleted,
                done = done(RequestKind::Delete),
                count = sync.deletions
            )
        }),
        (done(RequestKind::Claim) > 0)
            .then(|| tr!(lang, expectations_sync_claimed, count = done(RequestKind::Claim))),
        (done(RequestKind::Status) > 0).then(|| tr!(lang, expectations_sync_status).into()),
        (failed && sync.verdict.is_some()).then(|| tr!(lang, expectations_sync_failed).into()),
        (failed && sync.verdict.is_none()).then(|| tr!(lang, expectations_sync_stale).into()),
    ];
    let text = sentences
        .into_iter()
        .flatten()
        .reduce(|text, next| text + " " + &next);
    text.unwrap_or_else(|| tr!(lang, expectations_sync_nothing).into())
}
