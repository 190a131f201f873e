//! Parses dumps in slices, and builds their initial state.

use super::visible_names::visible_names;

use crate::state::Inputs;
use kubeloupe_core::Set;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{KindId, Names, builtin_kinds};
use kubeloupe_core::sim::Config;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::initial::{InitialState, declare_kinds};
use kubeloupe_formats::LoadError;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::dump::{Dump, Note, Options};
use kubeloupe_formats::live::LiveSnapshot;
use kubeloupe_formats::text::internal::describe_note;
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::versions::InferredVersion;
use serde_json::Value;
use std::sync::Arc;

pub struct DumpParser<'a> {
    title: String,
    language: Lang,
    /// Whether the input is text for the prompt.
    has_commands: bool,
    pub reader: DumpReader<'a>,
    inferred_version: Option<InferredVersion>,
    controllers: Option<ControllerSet>,
    scenario: Value,
}

/// Parsed objects, with their names and kinds.
pub struct ParsedDump {
    title: String,
    cluster: Cluster,
    dump: Dump,
    inferred_version: Option<InferredVersion>,
    controllers: Option<ControllerSet>,
    /// The scenario of a link or a drawing, or null.
    scenario: Value,
    /// The kinds that were listed completely.
    listed: Set<KindId>,
}

impl<'a> DumpParser<'a> {
    /// Starts to read files as a cluster of version 1.`minor`. Errors are messages in `language`.
    pub fn new(inputs: &'a Inputs, minor: u32, language: Lang) -> Self {
        let mut names = Names::default();
        let kinds = builtin_kinds(&mut names, minor);
        let mut cluster = Cluster {
            names: Arc::new(names),
            kinds: Arc::new(kinds),
            minor,
            ..Cluster::default()
        };
        declare_kinds(&mut cluster, &inputs.scenario["kinds"]);
        let title = inputs.title();
        let options = Options {
            epoch: inputs.epoch,
            ..Options::default()
        };
        let mut reader = DumpReader::new(cluster, options);
        if inputs.controllers.is_none() {
            reader.keep_shared_uids();
        }
        for file in &inputs.files {
            match &file.blob {
                Some(blob) => reader.add_streamed(&file.name, blob.size() as u64, file.found),
                None if file.found => reader.add_from_folder(&file.name, &*file.bytes),
                None => reader.add(&file.name, &*file.bytes),
            }
        }
        for (name, why) in &inputs.skipped {
            reader.note_skipped_file(name, *why);
        }
        DumpParser {
            title,
            language,
            has_commands: inputs.are_commands(),
            reader,
            inferred_version: None,
            controllers: inputs.controllers,
            scenario: inputs.scenario.clone(),
        }
    }

    /// Switches to the version that the objects indicate, if any. Call it once everything is read.
    pub fn infer_version(&mut self) {
        self.inferred_version = self.reader.infer_version();
    }

    /// The message for an error in these files.
    pub fn refuse(&self, error: &LoadError) -> String {
        if self.has_commands {
            return tr!(self.language, prompt_for_commands).to_owned();
        }
        let why = describe_error(error, self.language);
        format!("{} {why}", tr!(self.language, open_failed, name = self.title))
    }

    #[cfg(test)]
    pub fn finish(self) -> Result<ParsedDump, String> {
        kubeloupe_core::slices::run_to_completion(self.finish_in_slices(&mut WorkBudget::default()))
    }

    /// Returns the objects. Call it when the reader reports that it is done.
    pub async fn finish_in_slices(self, work_budget: &mut WorkBudget) -> Result<ParsedDump, String> {
        let DumpParser {
            title,
            language,
            has_commands,
            reader,
            controllers,
            inferred_version,
            scenario,
        } = self;
        let refuse = |why: &str| {
            if has_commands {
                tr!(language, prompt_for_commands).to_owned()
            } else {
                format!("{} {why}", tr!(language, open_failed, name = title))
            }
        };
        let (cluster, dump) = reader.finish_in_slices(work_budget).await;
        let dump = dump.map_err(|error| refuse(&describe_error(&error, language)))?;
        if dump.objects.is_empty() {
            // If everything was skipped, report the first reason.
            let omitted = dump.notes.iter().find(|note| {
                matches!(
                    note,
                    Note::FileSkipped(_)
                        | Note::Warning(_)
                        | Note::FilesPassedOver { .. }
                        | Note::Skipped { .. }
                )
            });
            let why = omitted.map(|note| describe_note(note, &cluster, language));
            return Err(refuse(
                &why.unwrap_or_else(|| tr!(language, open_no_objects).to_owned()),
            ));
        }
        Ok(ParsedDump {
            title,
            cluster,
            dump,
            controllers,
            inferred_version,
            scenario,
            listed: Set::default(),
        })
    }
}

impl ParsedDump {
    pub fn of_cluster(title: String, read: LiveSnapshot, language: Lang) -> Result<Self, String> {
        let LiveSnapshot {
            cluster,
            dump,
            listed,
            ..
        } = read;
        if dump.objects.is_empty() {
            return Err(format!(
                "{} {}",
                tr!(language, open_failed, name = title),
                tr!(language, open_no_objects)
            ));
        }
        Ok(ParsedDump {
            title,
            cluster,
            dump,
            controllers: Some(ControllerSet::all()),
            inferred_version: None,
            scenario: Value::Null,
            listed: listed.into_iter().collect(),
        })
    }

    pub async fn into_state(self, work_budget: &mut WorkBudget) -> InitialState {
        let ParsedDump {
            title,
            mut cluster,
            dump,
            listed,
            controllers,
            inferred_version,
            scenario,
        } = self;
        if let Some(plain) = visible_names(&cluster.names, work_budget).await {
            cluster.names = Arc::new(plain);
        }
        let config = dump.config(controllers.map_or_else(Config::default, Config::for_snapshot));
        let mut objects = Vec::with_capacity(dump.objects.len());
        for object in dump.objects {
            objects.push(Arc::new(object));
            work_budget.record_work(1).await;
        }
        let mut state = InitialState {
            title,
            cluster,
            objects,
            listed,
            config,
            notes: dump.notes,
            epoch: dump.epoch,
            silent_nodes: dump.silent_nodes,
            inferred_version,
            positions: Default::default(),
        };
        if !scenario.is_null() {
            // Only a damaged link has an object that cannot be read again. It keeps the fields of a dump.
            let _ = state.restore(&scenario);
        }
        state
    }
}
