//! Reads manifests or a dump as the app does, for the command line and JavaScript.

use super::TableError;
use crate::document::initial::InitialState;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::dump::internal::{DumpReader, FileSkipReason};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::application::{
    Application, DumpPolicy, ManifestReader, assume, has_too_many_pods,
};
use kubeloupe_formats::scenario::internal::read_scenario_as;
use kubeloupe_formats::versions::VersionChoice;
use kubeloupe_formats::{LoadError, Source};
use serde_json::{Value, json};
use std::sync::Arc;

const DEFAULT_ZONE_COUNT: u32 = 3;

#[derive(Clone, Copy)]
pub enum InputFile<'a> {
    Named(Source<'a>),
    /// It was found in a folder, so it need not have Kubernetes objects.
    Found(Source<'a>),
    Skipped(&'a str, FileSkipReason),
}

#[derive(Clone, Default)]
pub struct InputOptions {
    /// The value of a scenario's `zones`, or null.
    pub zones: Value,
    /// Whether the cluster has only its zones and what the manifests contain.
    pub assumes_nothing: bool,
    pub version: VersionChoice,
}

/// The cluster of these files, without actions.
pub fn read_input(files: &[InputFile<'_>], options: &InputOptions) -> Result<Scenario, TableError> {
    let mut reader = ManifestReader::new(DumpPolicy::UseNodes, Limits::default());
    for &file in files {
        match file {
            InputFile::Named(source) => reader.add(source.name, source.bytes, false),
            InputFile::Found(source) => reader.add(source.name, source.bytes, true),
            InputFile::Skipped(name, reason) => reader.note_skipped_file(name, reason),
        }
    }
    let application = reader.finish()?;
    let has_nodes = application.as_ref().is_none_or(|application| {
        let mut objects = application.objects.iter();
        objects.any(|object| object["kind"] == "Node" && object["apiVersion"] == "v1")
    });
    match application {
        _ if has_nodes && !options.zones.is_null() => Err(TableError::OwnNodes),
        Some(application) => start_application(application, has_nodes, options),
        None => Ok(read_dump(files, &options.version)?),
    }
}

fn start_application(
    application: Application,
    has_nodes: bool,
    options: &InputOptions,
) -> Result<Scenario, TableError> {
    let mut file = json!({ "kubeloupe": "v2" });
    let unstored = application.add_to(&mut file);
    if !options.zones.is_null() {
        file["zones"] = options.zones.clone();
    } else if options.assumes_nothing && !has_nodes {
        file["zones"] = DEFAULT_ZONE_COUNT.into();
    }
    if !options.assumes_nothing {
        assume(&mut file);
    }
    if has_too_many_pods(&file) {
        return Err(TableError::TooLarge);
    }
    let text = file.to_string();
    let source = Source {
        name: "",
        bytes: text.as_bytes(),
    };
    let scenario = read_scenario_as(
        source,
        &mut |_| Err(String::new()),
        Limits::default(),
        &options.version,
    );
    // The place of an error is in a text that the user has never seen.
    let mut scenario = scenario.map_err(|error| LoadError {
        place: Box::default(),
        ..error
    })?;
    unstored.add_to(&mut scenario);
    Ok(scenario)
}

fn read_dump(files: &[InputFile<'_>], version: &VersionChoice) -> Result<Scenario, LoadError> {
    let mut reader = DumpReader::new(built_in_cluster(version.minor()), Options::default());
    for &file in files {
        match file {
            InputFile::Named(source) => reader.add(source.name, source.bytes),
            InputFile::Found(source) => reader.add_from_folder(source.name, source.bytes),
            InputFile::Skipped(name, reason) => reader.note_skipped_file(name, reason),
        }
    }
    while !reader.advance(usize::MAX)?.done {}
    if version.minor.is_none() {
        reader.infer_version();
    }
    let (cluster, dump) = reader.finish();
    let (dump, mut version) = (dump?, version.clone());
    let mut config = dump.config(Config::for_snapshot(ControllerSet::all()));
    version.minor = Some(cluster.minor);
    version.configure(&mut config)?;
    let state = InitialState {
        title: String::new(),
        cluster,
        objects: dump.objects.into_iter().map(Arc::new).collect(),
        listed: Default::default(),
        config,
        notes: dump.notes,
        epoch: dump.epoch,
        silent_nodes: dump.silent_nodes,
        inferred_version: None,
        positions: Default::default(),
    };
    Ok(state.into_runnable())
}
