//! The slow start batches of the last sync that created Pods.

use super::state::{RequestKind, RunView, SyncRecord};
use crate::text::format_clock;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// A larger batch is drawn as a bar instead of a square for each request.
const MAX_SQUARES: usize = 16;

pub fn batches(syncs: &[SyncRecord], view: &RunView, lang: Lang) -> Html {
    let (title, position) = (tr!(lang, ex_batches), view.position);
    let last = syncs
        .iter()
        .rfind(|sync| sync.start <= position && sync.creations > 0 && view.shows(sync.key));
    let Some(sync) = last else {
        return html! { <div class="ex-card ex-batches"><h4>{title}</h4><p class="none">{tr!(lang, ex_no_batches)}</p></div> };
    };
    let sizes: Vec<usize> = sync
        .batches
        .iter()
        .filter(|batch| batch.0 <= position)
        .map(|batch| batch.1)
        .collect();
    let skipped = sync.creations.saturating_sub(sizes.iter().sum());
    let rejected = sync
        .results(RequestKind::Create, position)
        .filter(|ok| !ok)
        .count();
    let mut results = sync.results(RequestKind::Create, position);
    let items = sizes.iter().zip(1..).map(|(&size, number)| {
        batch(
            number,
            size,
            &results.by_ref().take(size).collect::<Vec<_>>(),
            lang,
        )
    });
    html! {
        <div class="ex-card ex-batches">
            <h4>{title}<small>{tr!(lang, ex_batches_of, count = sync.creations, time = format_clock(lang, sync.time))}</small></h4>
            <div class="ex-batch-list">
                {for items}
                if sync.has_ended(position) && skipped > 0 {
                    <small class="ex-untried">{tr!(lang, ex_skipped, count = skipped)}</small>
                }
            </div>
            <p class="note">{tr!(lang, ex_batch_count, started = sizes.len(), planned = sync.creations.ilog2() + 1)}</p>
            if let Some(size) = sizes.last().filter(|_| sync.has_ended(position) && rejected > 0) {
                <p class="note ex-rejected">{tr!(lang, ex_rejected, count = rejected, size = size, all = rejected + skipped)}</p>
            }
        </div>
    }
}

fn batch(number: usize, size: usize, results: &[bool], lang: Lang) -> Html {
    let created = results.iter().filter(|ok| **ok).count();
    let (rejected, unsent) = (results.len() - created, size - results.len());
    let label = tr!(
        lang,
        ex_batch,
        number = number,
        created = created,
        rejected = rejected,
        unsent = unsent
    );
    let is_bar = size > MAX_SQUARES;
    html! {
        <div class="ex-batch" role="img" aria-label={label.clone()} title={label}>
            <small>{size}</small>
            <span class={classes!("ex-calls", is_bar.then_some("bar"))} ~style={format!("--size:{}", size.min(64))}>
                for (class, count) in [("made", created), ("refused", rejected), ("open", unsent)] {
                    if is_bar && count > 0 {
                        <i {class} ~style={format!("flex:{count}")}></i>
                    } else {
                        {for (0..count).map(|_| html! { <i {class}></i> })}
                    }
                }
            </span>
        </div>
    }
}
