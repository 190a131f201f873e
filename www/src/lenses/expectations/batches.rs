//! The slow start batches of the last sync that created Pods.

use super::state::{RunView, SyncRecord};
use crate::text::format_clock;
use kubeloupe_engine::workloads::Batch;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// A larger batch is drawn as a bar instead of a square for each request.
const MAX_SQUARES: usize = 16;

pub fn batches(syncs: &[SyncRecord], view: &RunView, lang: Lang) -> Html {
    let (title, position) = (tr!(lang, ex_batches), view.position);
    let Some(sync) = view.last_creating_sync(syncs) else {
        return html! { <div class="ex-card ex-batches"><h4>{title}</h4><p class="none">{tr!(lang, ex_no_batches)}</p></div> };
    };
    let started = sync.batches_at(position);
    let skipped = sync
        .creations
        .saturating_sub(started.iter().map(|batch| batch.size).sum());
    let rejected: usize = started.iter().map(|batch| batch.rejected).sum();
    let items = started
        .iter()
        .zip(1..)
        .map(|(one, number)| batch(number, *one, lang));
    html! {
        <div class="ex-card ex-batches">
            <h4>{title}<small>{tr!(lang, ex_batches_of, count = sync.creations, time = format_clock(lang, sync.time))}</small></h4>
            <div class="ex-batch-list">
                {for items}
                if sync.has_ended(position) && skipped > 0 {
                    <small class="ex-untried">{tr!(lang, ex_skipped, count = skipped)}</small>
                }
            </div>
            <p class="note">{tr!(lang, ex_batch_count, started = started.len(), planned = sync.creations.ilog2() + 1)}</p>
            if let Some(Batch { size, .. }) = started.last().filter(|_| sync.has_ended(position) && rejected > 0) {
                <p class="note ex-rejected">{tr!(lang, ex_rejected, count = rejected, size = size, all = rejected + skipped)}</p>
            }
        </div>
    }
}

fn batch(
    number: usize,
    Batch {
        size,
        created,
        rejected,
    }: Batch,
    lang: Lang,
) -> Html {
    let unsent = size - created - rejected;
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
