use crate::cluster::{ObjectId, Source};
use crate::lenses::deletion::legacy::use_desk;
use crate::text::{format_duration, short_uid};
use crate::ui::use_lang;
use kubeloupe_core::object::{Duration, Facts, KindSource, Name, Object, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use std::sync::Arc;
use yew::prelude::*;

/// Whose metadata.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The thing.
    pub thing: ObjectId,
    /// Grows when the world that is shown changes.
    pub revision: u64,
}

/// Finalizers with who removes them, and the rest of the metadata as it is at the present step.
#[component]
pub fn Metadata(Props { source, thing, .. }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let Some(read) = source.catalog.get(*thing).object.clone() else {
        return html! { <div class="metadata-box"></div> };
    };
    let shown = desk.with_world(|world| {
        let stored = world
            .api()
            .get(&read.key())
            .filter(|stored| stored.meta.uid == read.meta.uid);
        Shown::new(lang, world, stored.unwrap_or(&read))
    });
    let Some(shown) = shown else {
        return html! { <div class="metadata-box"></div> };
    };
    html! {
        <div class="metadata-box">
            if !shown.finalizers.is_empty() {
                <h3>{tr!(lang, finalizer_title)}</h3>
                <ul class="finalizers">
                    for (finalizer, about) in &shown.finalizers {
                        <li><code>{finalizer.clone()}</code><small>{*about}</small></li>
                    }
                </ul>
            }
            <h3>{tr!(lang, meta_title)}</h3>
            <dl class="metadata">
                for (name, value, title) in &shown.rows {
                    <dt>{*name}</dt><dd title={title.clone()}>{value.clone()}</dd>
                }
            </dl>
        </div>
    }
}

/// The texts, gathered while the world can be looked at.
struct Shown {
    finalizers: Vec<(String, &'static str)>,
    rows: Vec<(&'static str, String, String)>,
}

impl Shown {
    fn new(lang: Lang, world: &World, object: &Arc<Object>) -> Self {
        let names = &world.cluster().names;
        let meta = &object.meta;
        let kind = world.cluster().kinds.get(object.kind);
        let mut rows: Vec<(&'static str, String, String)> = Vec::new();
        let uid = names.text(meta.uid);
        rows.push((
            "apiVersion",
            names.text(kind.preferred()).to_owned(),
            String::new(),
        ));
        rows.push(("uid", short_uid(uid), uid.to_owned()));
        rows.push((
            "resourceVersion",
            meta.resource_version.to_string(),
            String::new(),
        ));
        if meta.generation > 0 {
            rows.push(("generation", meta.generation.to_string(), String::new()));
        }
        if let Some(created) = meta.creation_timestamp {
            rows.push((
                tr!(lang, meta_created),
                relative(lang, created, world.now()),
                String::new(),
            ));
        }
        if let Some(deleted) = meta.deletion_timestamp {
            rows.push((
                tr!(lang, meta_deleting),
                relative(lang, deleted, world.now()),
                String::new(),
            ));
        }
        if let Some(grace) = meta.deletion_grace_period_s {
            rows.push((
                tr!(lang, meta_grace),
                format_duration(lang, Duration::from_secs(grace)),
                String::new(),
            ));
        }
        if let Facts::Pod(pod) = &object.facts {
            let node = names.text(pod.node);
            if !node.is_empty() {
                rows.push((tr!(lang, meta_node), node.to_owned(), String::new()));
            }
        }
        let kind_source = match kind.known_from {
            KindSource::BuiltIn => None,
            KindSource::Crd => Some("CRD"),
            KindSource::Stated => Some(tr!(lang, meta_kind_declared)),
            KindSource::Objects => Some(tr!(lang, meta_kind_inferred)),
        };
        if let Some(source) = kind_source {
            rows.push((tr!(lang, meta_kind_from), source.to_owned(), String::new()));
        }
        if !meta.labels.is_empty() {
            let labels: Vec<String> = meta
                .labels
                .iter()
                .map(|(key, value)| format!("{}={}", names.text(*key), names.text(*value)))
                .collect();
            rows.push((tr!(lang, meta_labels), labels.join("\n"), String::new()));
        }
        let finalizers = meta
            .finalizers
            .iter()
            .map(|&finalizer| {
                (
                    names.text(finalizer).to_owned(),
                    remover(lang, finalizer, names.text(finalizer)),
                )
            })
            .collect();
        Shown { finalizers, rows }
    }
}

fn remover(lang: Lang, finalizer: Name, text: &str) -> &'static str {
    match finalizer {
        Name::FOREGROUND_DELETION => tr!(lang, finalizer_foreground),
        Name::ORPHAN => tr!(lang, finalizer_orphan),
        Name::KUBERNETES => tr!(lang, finalizer_kubernetes),
        Name::CUSTOM_RESOURCE_CLEANUP => tr!(lang, finalizer_crd),
        _ if text.starts_with("kubernetes.io/") && text.ends_with("-protection") => {
            tr!(lang, finalizer_protection)
        }
        _ => tr!(lang, finalizer_custom),
    }
}

fn relative(lang: Lang, time: Time, now: Time) -> String {
    if time > now {
        tr!(
            lang,
            duration_from_now,
            duration = format_duration(lang, time - now)
        )
    } else {
        tr!(lang, duration_ago, duration = format_duration(lang, now - time))
    }
}
