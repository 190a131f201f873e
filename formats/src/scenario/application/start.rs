//! Starts the cluster of an application's manifests, for the table of zones and for forecasts.

use super::namespaces::{Scopes, namespace_of};
use super::{Application, DumpPolicy, ManifestReader, assume, has_too_many_pods};
use crate::dump::FileSkipReason;
use crate::error::Problem;
use crate::input::source_error;
use crate::limits::Limits;
use crate::scenario::Scenario;
use crate::scenario::read::read_scenario_as;
use crate::versions::VersionChoice;
use crate::{LoadError, Source};
use serde_json::{Value, json};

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

impl Application {
    /// The manifests in these files, or `None` if they must be read as a dump.
    pub fn read(files: &[InputFile<'_>]) -> Result<Option<Self>, LoadError> {
        let mut reader = ManifestReader::new(DumpPolicy::UseNodes, Limits::default());
        for &file in files {
            match file {
                InputFile::Named(source) => reader.add(source.name, source.bytes, false),
                InputFile::Found(source) => reader.add(source.name, source.bytes, true),
                InputFile::Skipped(name, reason) => reader.note_skipped_file(name, reason),
            }
        }
        reader.finish()
    }

    pub fn has_nodes(&self) -> bool {
        let mut objects = self.objects.iter();
        objects.any(|object| object["kind"] == "Node" && object["apiVersion"] == "v1")
    }

    /// Puts the objects that need a namespace and have none in this one, as `kubectl apply -n` does.
    pub fn set_default_namespace(&mut self, namespace: &str) {
        let mut scopes = Scopes::new(self.objects.iter());
        scopes.own_namespace = namespace.to_owned();
        for object in &mut self.objects {
            if object["metadata"].is_object()
                && namespace_of(object).is_empty()
                && scopes.needs_namespace(object)
            {
                object["metadata"]["namespace"] = namespace.into();
            }
        }
    }

    /// The running cluster, without actions.
    pub fn start(self, options: &InputOptions) -> Result<Scenario, LoadError> {
        let has_nodes = self.has_nodes();
        let mut file = json!({ "kubeloupe": "v2" });
        let unstored = self.add_to(&mut file);
        if !options.zones.is_null() {
            file["zones"] = options.zones.clone();
        } else if options.assumes_nothing && !has_nodes {
            file["zones"] = DEFAULT_ZONE_COUNT.into();
        }
        if !options.assumes_nothing {
            assume(&mut file);
        }
        if has_too_many_pods(&file) {
            return Err(source_error("", Problem::TooManyPods));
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
}
