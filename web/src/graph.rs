//! Exports the garbage collector's graph in DOT, and compares it with a real one.

use crate::Sources;
use crate::error::{input_error, invalid_option_error};
use crate::sources::budget_bytes;
use crate::versions::parse_version_choice;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::controllers::garbage_collector::DotForm;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::dot::{GraphDiff, SimulatedGraph, read};
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::text::{Lang, describe_notes};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The garbage collector's graph.
#[wasm_bindgen]
#[derive(Debug)]
pub struct GraphReport {
    graph: SimulatedGraph,
    has_only_manifests: bool,
    /// Whether the DOT output lists a missing owner under its dependent's UID, as the garbage collector's debug endpoint
    /// does, or under its own UID.
    form: DotForm,
}

#[wasm_bindgen]
impl GraphReport {
    /// The graph in DOT.
    pub fn dot(&self) -> String {
        self.graph.text(self.form)
    }

    /// Compares the graph with the DOT text of a real one. `name` identifies that text in error messages.
    pub fn compare(&self, name: &str, real_dot: &str, language: &str) -> Result<GraphComparison, JsValue> {
        let real_graph = read(name, real_dot, &Limits::default())
            .map_err(|error| input_error(&error, Lang::of_tag(language)))?;
        Ok(GraphComparison {
            diff: self.graph.compare(&real_graph),
        })
    }

    /// Notes on what was assumed, synthesized or skipped while the input was read, one per line.
    #[wasm_bindgen(js_name = remarks)]
    pub fn notes(&self, language: &str) -> String {
        let lang = Lang::of_tag(language);
        let notes = describe_notes(self.graph.notes(), self.graph.cluster(), lang);
        let warning = self
            .has_only_manifests
            .then(|| DumpReader::manifest_warning(lang));
        [notes, Vec::from_iter(warning)].concat().join("\n")
    }
}

/// The differences between a real graph and the simulated one.
#[wasm_bindgen]
#[derive(Debug)]
pub struct GraphComparison {
    diff: GraphDiff,
}

#[wasm_bindgen]
impl GraphComparison {
    /// Whether the graphs are equal.
    #[wasm_bindgen(js_name = same)]
    pub fn is_equal(&self) -> bool {
        self.diff.is_empty()
    }

    /// The differences as one line of JSON.
    pub fn json(&self) -> String {
        self.diff.to_json()
    }

    /// The differences as plain text. `language` is `en` or `zh`.
    pub fn text(&self, language: &str) -> String {
        self.diff.text(Lang::of_tag(language))
    }
}

/// Reads dumps and builds the garbage collector's graph of their objects.
#[wasm_bindgen]
pub struct GraphHandle {
    reader: DumpReader<'static>,
    config: Config,
    form: DotForm,
    lang: Lang,
}

#[wasm_bindgen]
impl GraphHandle {
    /// `form` is `upstream` to reproduce the debug endpoint, which lists a missing owner under its dependent's UID, or
    /// `corrected` (the default) to list it once under its own UID. For the other options, see `CommandOptions::new`.
    #[wasm_bindgen(constructor)]
    pub fn new(
        dumps: Sources,
        form: Option<String>,
        language: &str,
        kubernetes: Option<String>,
        switches: Option<Vec<String>>,
        gates: Option<Vec<String>>,
    ) -> Result<Self, JsValue> {
        let lang = Lang::of_tag(language);
        let form = match form.as_deref() {
            None | Some("corrected") => DotForm::Corrected,
            Some("upstream") => DotForm::Upstream,
            Some(other) => {
                return Err(invalid_option_error(
                    "form",
                    other,
                    &["corrected", "upstream"],
                    lang,
                ));
            }
        };
        let mut config = Config::default();
        config.select(ControllerSet::BASIC);
        parse_version_choice(kubernetes.as_deref(), switches, gates, lang)?
            .configure(&mut config)
            .map_err(|error| input_error(&error, lang))?;
        let reader = dumps.into_dump_reader(built_in_cluster(config.minor), None);
        Ok(GraphHandle {
            reader,
            config,
            form,
            lang,
        })
    }

    /// Reads about `budget` kilobytes. Returns whether everything is read.
    pub fn advance(&mut self, budget: u32) -> Result<bool, JsValue> {
        let progress = self.reader.advance(budget_bytes(budget));
        Ok(progress.map_err(|error| input_error(&error, self.lang))?.done)
    }

    /// The index of the streamed input whose next chunk is needed, if any.
    #[wasm_bindgen(js_name = wanted)]
    pub fn awaited_source(&self) -> Option<usize> {
        self.reader.awaited_source()
    }

    /// Supplies the next chunk of the input that `awaited_source` returned. An empty chunk marks the end of that input.
    pub fn supply(&mut self, chunk: &[u8]) {
        self.reader.supply(chunk);
    }

    /// Builds the graph, once everything is read.
    pub fn finish(self) -> Result<GraphReport, JsValue> {
        let has_only_manifests = self.reader.has_only_manifests();
        let (cluster, dump) = self.reader.finish();
        let dump = dump.map_err(|error| input_error(&error, self.lang))?;
        Ok(GraphReport {
            graph: SimulatedGraph::of_dump(cluster, dump, self.config),
            has_only_manifests,
            form: self.form,
        })
    }
}

/// The garbage collector's graph of `dumps`, which are already in memory. See [`GraphHandle::new`] for the options.
pub fn graph(
    dumps: &Sources,
    form: Option<String>,
    language: &str,
    kubernetes: Option<String>,
    switches: Option<Vec<String>>,
    gates: Option<Vec<String>>,
) -> Result<GraphReport, JsValue> {
    GraphHandle::new(dumps.clone(), form, language, kubernetes, switches, gates)?.finish()
}
