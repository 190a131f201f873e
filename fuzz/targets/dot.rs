//! Reads a DOT graph, compares it with a simulated one, and reads it as a dump.
#![no_main]

use kubeloupe_core::controllers::garbage_collector::{DotForm};
use kubeloupe_core::sim::Config;
use kubeloupe_formats::dot::{self, SimulatedGraph};
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::text::Lang;
use kubeloupe_fuzz::{check_error, seeds, small_limits, source};

libfuzzer_sys::fuzz_target!(init: seeds::write(graphs), |bytes: &[u8]| {
    let graph = match dot::read("input", &String::from_utf8_lossy(bytes), &small_limits()) {
        Ok(graph) => graph,
        Err(error) => return check_error(&error),
    };
    for edge in &graph.edges {
        assert!(graph.vertices.contains_key(&edge.owner) && graph.vertices.contains_key(&edge.dependent));
    }
    assert!(dot::diff(&graph, &graph).is_empty());
    if let Some(simulated) = simulate(bytes) {
        let difference = simulated.compare(&graph);
        std::hint::black_box((difference.text(Lang::En), difference.to_json()));
        // Like Kubernetes, the writer does not preserve an invalid `apiVersion`.
        if graph.vertices.values().any(|vertex| !is_valid_api_version(&vertex.api_version)) {
            return;
        }
        // `DotForm::Corrected` draws each missing owner once, without the bug in upstream's writer.
        let dot_text = simulated.text(DotForm::Corrected);
        let parsed = dot::read("written", &dot_text, &Default::default()).unwrap();
        let difference = simulated.compare(&parsed);
        assert!(difference.is_empty(), "{}", difference.text(Lang::En));
    }
});

fn is_valid_api_version(api_version: &str) -> bool {
    api_version.split('/').count() <= 2 && api_version.split('/').all(|part| !part.is_empty())
}

fn simulate(bytes: &[u8]) -> Option<SimulatedGraph> {
    let config = Config::default();
    let mut cluster = built_in_cluster(config.minor);
    let dump = read_dump(&[source(bytes)], &mut cluster, &Options::default()).ok()?;
    Some(SimulatedGraph::of_dump(cluster, dump, config))
}

fn graphs() -> Vec<Vec<u8>> {
    let simulated = seeds::documents()
        .into_iter()
        .filter_map(|bytes| simulate(&bytes));
    simulated
        .map(|graph| graph.text(DotForm::Upstream).into_bytes())
        .collect()
}
