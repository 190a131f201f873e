//! Reads manifests or a dump as the app does, for the command line and JavaScript.

use super::TableError;
use crate::document::initial::InitialState;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::LoadError;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::error::Problem;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::application::Application;
use kubeloupe_formats::versions::VersionChoice;
use std::sync::Arc;

pub use kubeloupe_formats::scenario::application::{InputFile, InputOptions};

/// The cluster of these files, without actions.
pub fn read_input(files: &[InputFile<'_>], options: &InputOptions) -> Result<Scenario, TableError> {
    let application = Application::read(files)?;
    let has_nodes = application.as_ref().is_none_or(Application::has_nodes);
    match application {
        _ if has_nodes && !options.zones.is_null() => Err(TableError::OwnNodes),
        Some(application) => application.start(options).map_err(|error| match error.problem {
            Problem::TooManyPods => TableError::TooLarge,
            _ => error.into(),
        }),
        None => Ok(read_dump(files, &options.version)?),
    }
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
