use crate::cluster::{ObjectId, Outcomes, Source};
use crate::lenses::deletion::legacy::Desk;
use kubeloupe_core::analyse::Verdict;
use std::rc::Rc;
use yew::prelude::*;

/// Which thing.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Where it is from.
    pub source: Rc<Source>,
    /// The thing.
    pub thing: ObjectId,
}

/// `Deployment shop/web`, with what matters least in the background.
#[component]
pub fn ObjectName(Props { source, thing }: &Props) -> Html {
    let catalog = &source.catalog;
    name(
        catalog.kind_of(*thing),
        catalog.namespace_of(*thing),
        catalog.name_of(*thing),
    )
}

/// The object of a verdict: a button that selects it, or plain text if only the forecast knows it.
pub(super) fn verdict_object(desk: &Desk, source: &Source, answer: &Outcomes, verdict: &Verdict) -> Html {
    let (cluster, object) = (&answer.impact.cluster, &verdict.object);
    let text = |name| cluster.names.text(name);
    let label = name(
        text(cluster.kinds.get(object.kind).kind),
        text(object.meta.namespace),
        text(object.meta.name),
    );
    let Some(thing) = answer.thing(&source.catalog, verdict) else {
        return label;
    };
    let desk = desk.clone();
    html! { <button type="button" class="thing" onclick={move |_| desk.choose_seen(thing)}>{label}</button> }
}

fn name(kind: &str, namespace: &str, name: &str) -> Html {
    html! {
        <span class="thing-name">
            <em class="kind">{kind.to_owned()}</em>
            if !namespace.is_empty() {
                <span class="namespace">{format!("{namespace}/")}</span>
            }
            <b>{name.to_owned()}</b>
        </span>
    }
}
