use super::state::{Subject, by_revision};
use crate::ui::Figure;
use kubeloupe_engine::figure::{HashPipeline, Width};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// What the hash is for, and how the template becomes a name. The style sheet shows the drawing that fits.
pub fn overview_stage(subject: &Subject, count: Option<i32>, lang: Lang) -> Html {
    let Subject { entry, row, .. } = subject;
    let mut pipeline = HashPipeline::new(&entry.template, None, &subject.explained.text);
    pipeline.collision_count = count.or(by_revision(entry).then_some(0));
    pipeline.sum = row.sum;
    pipeline.name = row.name.as_ref().unwrap_or(&row.hash).clone();
    pipeline.kind = row.name.as_ref().map(|_| subject.named_kind());
    let label = tr!(
        lang,
        hash_pipeline,
        sum = row.sum.to_string(),
        name = pipeline.name
    );
    html! {
        <div class="hash-scroll hash-overview" tabindex="0">
            <p>{tr!(lang, hash_purpose, kind = entry.object.kind)}</p>
            for (class, width) in [("hash-wide", Width::Wide), ("hash-narrow", Width::Narrow)] {
                <div {class}><Figure drawing={Rc::new(pipeline.drawing(width, lang))} label={label.clone()} /></div>
            }
            <p class="note">{tr!(lang, hash_overview_hint)}</p>
        </div>
    }
}
