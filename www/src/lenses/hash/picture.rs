use super::results::Results;
use super::state::{HashedTemplate, Panel};
use crate::ui::{Activation, Stage, use_lang};
use kubeloupe_core::hash::internal::HASH_LABEL;
use kubeloupe_core::object::Time;
use kubeloupe_figures::figure::{HashPipeline, Viewport};
use kubeloupe_figures::picture::{Clip, Transition};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub results: Option<Results>,
    pub collision_count: Option<i32>,
    pub on_open: Callback<Panel>,
}

/// The pipeline from the selected template to its name. Its controls open the tools in the panel.
#[component]
pub fn Picture(props: &Props) -> Html {
    let (lang, viewport) = (use_lang(), use_state_eq(|| None::<Viewport>));
    let inputs = (props.results.clone(), props.collision_count, *viewport, lang);
    let clip = use_memo(inputs, |(results, count, viewport, lang)| {
        let drawing = pipeline(results.as_ref()?, *count, *lang).draw_in((*viewport)?, *lang);
        let mut clip = Clip::default();
        clip.push(drawing, Transition::CHANGE, 0, Time::START);
        Some(Rc::new(clip))
    });
    let on_activate = props.on_open.reform(|Activation { control, .. }| {
        Panel::ALL
            .into_iter()
            .find(|panel| panel.id() == control)
            .unwrap_or_default()
    });
    let on_resize = move |size| viewport.set(Some(size));
    html! { <Stage clip={(*clip).clone()} label={tr!(lang, hash_picture)} {on_resize} {on_activate} /> }
}

fn pipeline(results: &Results, collision_count: Option<i32>, lang: Lang) -> HashPipeline {
    let HashedTemplate {
        workload,
        explained,
        result,
        ..
    } = &*results.hashed;
    let other = results.comparison.as_ref().map(|comparison| &comparison.second);
    let mut pipeline = HashPipeline::new(
        &workload.template,
        other.map(|other| &other.workload.template),
        &explained.text,
    );
    pipeline.minor = Some(result.minor);
    pipeline.collision_count = collision_count.or(workload.hashes_revision_data().then_some(0));
    pipeline.sum = result.sum;
    pipeline.name = result.name.as_ref().unwrap_or(&result.hash).clone();
    pipeline.kind = result.name.as_ref().map(|_| workload.named_kind());
    pipeline.note = match other {
        Some(other) => tr!(lang, hash_compared_with, hash = other.result.hash),
        None if workload.object.kind == "Deployment" => format!("{HASH_LABEL}: {}", result.label),
        None => String::new(),
    };
    pipeline
}
