use crate::cluster::Source;
use crate::components::SheetFrame;
use crate::hooks::{download, read_text};
use crate::lenses::deletion::legacy::use_desk;
use crate::text::format_duration;
use crate::ui::use_lang;
use kubeloupe_core::gc::{DotForm, DotNode, dot_nodes, write_dot};
use kubeloupe_core::sim::{Metrics, World};
use kubeloupe_formats::dot::{DotGraph, diff, read};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::text::{Lang, describe_error};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the collector says of itself.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// Grows when the world that is shown changes.
    pub revision: u64,
}

/// Lines of a comparison that are shown.
const SHOWN: usize = 200;

/// The collector's metrics at the present step (GC-61), and its graph: saved as DOT, or compared with a real one (GC-62).
#[component]
pub fn CollectorSheet(_props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let compared = use_state(|| None::<Vec<AttrValue>>);
    let save = |form: DotForm, name: &'static str| {
        let desk = desk.clone();
        move |_: MouseEvent| {
            if let Some(text) = desk.with_world(|world| dot(world, form)) {
                download(name, "text/vnd.graphviz", &text);
            }
        }
    };
    let on_compare = {
        let (desk, compared) = (desk.clone(), compared.clone());
        Callback::from(move |event: Event| {
            let field = event.target_dyn_into::<HtmlInputElement>();
            let file = field
                .and_then(|field| field.files())
                .and_then(|files| files.get(0));
            let Some(file) = file else { return };
            let (desk, compared) = (desk.clone(), compared.clone());
            spawn_local(async move {
                let text = read_text(&file).await;
                let lines = desk.with_world(|world| compare(world, &file.name(), &text, lang));
                compared.set(lines);
            });
        })
    };
    let metrics = desk.with_world(World::metrics);
    html! {
        <SheetFrame title={tr!(lang, metrics_title)} class="notes collector">
            if let Some(metrics) = metrics {
                {queues(lang, &metrics)}
                {figures(lang, &metrics)}
            }
            <h3>{tr!(lang, metrics_graph)}</h3>
            <p>{tr!(lang, metrics_graph_about)}</p>
            <p class="saves">
                <button type="button" class="ghost" onclick={save(DotForm::Upstream, "graph.dot")}>{tr!(lang, metrics_save_upstream)}</button>
                <button type="button" class="ghost" onclick={save(DotForm::Corrected, "graph-corrected.dot")}>{tr!(lang, metrics_save_corrected)}</button>
            </p>
            <p class="saves"><label class="file ghost">{tr!(lang, metrics_compare)}<input type="file" accept=".dot,.txt,text/plain" onchange={on_compare} /></label></p>
            <div role="status">
                if let Some(lines) = &*compared {
                    <ul class="facts">
                        for (number, line) in lines.iter().take(SHOWN).enumerate() {
                            <li key={number}>{line}</li>
                        }
                        if lines.len() > SHOWN {
                            <li class="more">{tr!(lang, app_more, count = lines.len() - SHOWN)}</li>
                        }
                    </ul>
                }
            </div>
        </SheetFrame>
    }
}

fn queues(lang: Lang, metrics: &Metrics) -> Html {
    html! {
        <div class="scroll" tabindex="0" role="region" aria-label={tr!(lang, metrics_queue)}>
            <table class="metrics">
                <thead><tr>
                    <th scope="col">{tr!(lang, metrics_queue)}</th>
                    for head in [tr!(lang, metrics_depth), tr!(lang, metrics_delayed), tr!(lang, metrics_adds), tr!(lang, metrics_retries), tr!(lang, metrics_dequeued)] {
                        <th scope="col">{head}</th>
                    }
                </tr></thead>
                <tbody>
                    for one in &metrics.queues {
                        <tr key={one.queue.metric_name()}>
                            <th scope="row">{one.queue.metric_name()}</th>
                            <td>{one.depth}</td><td>{one.delayed}</td><td>{one.counts.adds}</td><td>{one.counts.retries}</td><td>{one.counts.taken}</td>
                        </tr>
                    }
                </tbody>
            </table>
        </div>
    }
}

fn figures(lang: Lang, metrics: &Metrics) -> Html {
    let [nodes, absent, monitors, errors, client] = [
        tr!(lang, metrics_graph_size),
        tr!(lang, metrics_absent_cache),
        tr!(lang, metrics_monitors),
        tr!(lang, metrics_discovery_errors),
        tr!(lang, metrics_throttling),
    ];
    let rows = [
        (
            nodes,
            tr!(
                lang,
                metrics_nodes,
                count = metrics.graph_nodes,
                unobserved = metrics.virtual_nodes
            ),
        ),
        (
            absent,
            tr!(
                lang,
                metrics_cache_counts,
                entries = metrics.absent_owners,
                hits = metrics.absent_owner_hits,
                misses = metrics.absent_owner_misses
            ),
        ),
        (monitors, metrics.monitors.to_string()),
        (errors, metrics.resources_sync_errors.to_string()),
        (
            client,
            tr!(
                lang,
                metrics_throttled,
                count = metrics.delayed_calls,
                duration = format_duration(lang, metrics.call_delay)
            ),
        ),
    ];
    html! {
        <dl class="metrics">
            for (name, value) in rows {
                <div key={name}><dt>{name}</dt><dd>{value}</dd></div>
            }
        </dl>
    }
}

fn dot(world: &World, form: DotForm) -> String {
    let nodes = dot_nodes(world.gc().graph());
    let nodes: Vec<&DotNode> = nodes.iter().collect();
    write_dot(&world.cluster().names, &nodes, form)
}

/// What tells a real graph from the present one, a line each.
fn compare(world: &World, name: &str, real: &str, lang: Lang) -> Vec<AttrValue> {
    let real = match read(name, real, &Limits::default()) {
        Ok(real) => real,
        Err(error) => return vec![describe_error(&error, lang).into()],
    };
    let nodes = dot_nodes(world.gc().graph());
    let found = diff(&real, &DotGraph::of(&world.cluster().names, &nodes));
    let text = found.text(lang);
    text.lines()
        .filter(|line| !line.is_empty())
        .map(|line| line.to_owned().into())
        .collect()
}
