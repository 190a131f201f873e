use super::parts::{button, field_list, limited_list, run};
use crate::browser::{download, read_text};
use crate::lenses::deletion::state::{use_deletion, use_playback};
use crate::store::use_cluster;
use crate::text::format_duration;
use crate::ui::use_lang;
use kubeloupe_core::controllers::garbage_collector::{DotForm, dot_nodes, write_dot};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::internal::Metrics;
use kubeloupe_formats::LoadError;
use kubeloupe_formats::dot::{DotGraph, diff, read};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::text::{Lang, describe_error};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const MAX_DIFFERENCES: usize = 200;

/// The collector's metrics at the shown step (GC-61), and its graph: saved as DOT, or compared with a real one (GC-62).
#[component]
pub fn CollectorMetrics() -> Html {
    let (lang, stores) = (use_lang(), use_deletion());
    // The world changes with either store.
    let _subscriptions = (use_cluster(), use_playback());
    let differences = use_state(Vec::<String>::new);
    let save = |form: DotForm, name: &'static str| {
        let stores = stores.clone();
        run(move || {
            if let Some(text) = stores.workspace.with_world(|world| dot(world, form)) {
                download(name, "text/vnd.graphviz", &text);
            }
        })
    };
    let onchange = {
        let (stores, differences) = (stores.clone(), differences.setter());
        Callback::from(move |event: Event| {
            let files = event.target_unchecked_into::<HtmlInputElement>().files();
            let Some(file) = files.and_then(|files| files.get(0)) else {
                return;
            };
            let (stores, differences) = (stores.clone(), differences.clone());
            spawn_local(async move {
                let text = read_text(&file).await;
                let report = stores
                    .workspace
                    .with_world(|world| compare(world, &file.name(), text, lang));
                let report = report.unwrap_or_default();
                differences.set(
                    report
                        .lines()
                        .filter(|line| !line.is_empty())
                        .map(str::to_owned)
                        .collect(),
                );
            });
        })
    };
    html! {
        <>
            if let Some(metrics) = stores.workspace.with_world(World::metrics) { {tables(lang, &metrics)} }
            <h3>{tr!(lang, metrics_graph)}</h3>
            <p class="hint">{tr!(lang, metrics_graph_about)}</p>
            <p class="actions">
                {button(tr!(lang, metrics_save_upstream), save(DotForm::Upstream, "graph.dot"))}
                {button(tr!(lang, metrics_save_corrected), save(DotForm::Corrected, "graph-corrected.dot"))}
                <label class="ghost file-button">{tr!(lang, metrics_compare)}<input type="file" class="unseen" accept=".dot,.txt,text/plain" {onchange} /></label>
            </p>
            <div role="status">
                {limited_list(lang, "bullets", differences.len(), MAX_DIFFERENCES, &|index| html! { {&differences[index]} })}
            </div>
        </>
    }
}

fn tables(lang: Lang, metrics: &Metrics) -> Html {
    let headings = [
        tr!(lang, metrics_queue),
        tr!(lang, metrics_depth),
        tr!(lang, metrics_delayed),
        tr!(lang, metrics_adds),
        tr!(lang, metrics_retries),
        tr!(lang, metrics_dequeued),
    ];
    let fields = [
        (
            tr!(lang, metrics_graph_size),
            tr!(
                lang,
                metrics_nodes,
                count = metrics.graph_nodes,
                unobserved = metrics.virtual_nodes
            ),
        ),
        (
            tr!(lang, metrics_absent_cache),
            tr!(
                lang,
                metrics_cache_counts,
                entries = metrics.absent_owners,
                hits = metrics.absent_owner_hits,
                misses = metrics.absent_owner_misses
            ),
        ),
        (tr!(lang, metrics_monitors), metrics.monitors.to_string()),
        (
            tr!(lang, metrics_discovery_errors),
            metrics.resources_sync_errors.to_string(),
        ),
        (
            tr!(lang, metrics_throttling),
            tr!(
                lang,
                metrics_throttled,
                count = metrics.delayed_calls,
                duration = format_duration(lang, metrics.call_delay)
            ),
        ),
    ];
    html! {
        <>
            <table class="queue-metrics">
                <thead><tr>for heading in headings { <th scope="col">{heading}</th> }</tr></thead>
                <tbody>
                    for queue in &metrics.queues {
                        <tr>
                            <th scope="row" title={queue.queue.metric_name()}>for part in queue.queue.metric_name().trim_start_matches("garbage_collector_").split_inclusive('_') { {part}<wbr /> }</th>
                            <td>{queue.depth}</td><td>{queue.delayed}</td><td>{queue.counts.adds}</td><td>{queue.counts.retries}</td><td>{queue.counts.taken}</td>
                        </tr>
                    }
                </tbody>
            </table>
            {field_list(&fields)}
        </>
    }
}

fn dot(world: &World, form: DotForm) -> String {
    let nodes = dot_nodes(world.gc().graph());
    write_dot(&world.cluster().names, &nodes.iter().collect::<Vec<_>>(), form)
}

/// The differences between a cluster's graph and the simulated one, or why the file is invalid.
fn compare(world: &World, name: &str, text: Result<String, LoadError>, lang: Lang) -> String {
    match text.and_then(|text| read(name, &text, &Limits::default())) {
        Ok(real) => {
            let simulated = DotGraph::from_nodes(&world.cluster().names, &dot_nodes(world.gc().graph()));
            diff(&real, &simulated).text(lang)
        }
        Err(error) => describe_error(&error, lang),
    }
}
