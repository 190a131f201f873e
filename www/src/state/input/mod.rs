//! The files that the user opens, and what they turn out to be.

mod detect;
mod lessons;

pub use detect::{DetectedScenario, is_scenario};
pub use lessons::{classify, is_course_list};

use super::SharedCluster;
use super::share::snapshot_controllers;
use crate::cluster::Sample;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::dump::internal::FileSkipReason;
use kubeloupe_formats::scenario::application::{DumpPolicy, ManifestReader};
use serde_json::{Value, json};
use std::borrow::Cow;

/// The `accept` attribute of file pickers for dumps.
pub const FILE_TYPES: &str = ".json,.jsonl,.ndjson,.yaml,.yml,.txt,.dot,.gz,.tgz,.tar,.zip,application/json";

pub struct Inputs {
    pub files: Vec<Input>,
    /// The files of a folder that are not read, with the reason.
    pub skipped: Vec<(String, FileSkipReason)>,
    /// The time that becomes virtual time 0. By default, the newest in the dump.
    pub epoch: Option<Epoch>,
    /// The scenario of a link or a drawing, whose objects are the only file. Null for other inputs.
    pub scenario: Value,
    /// The controllers to run on a snapshot. `None` for a listed cluster.
    pub controllers: Option<ControllerSet>,
    /// A sample that is not downloaded yet. Once it is, it becomes the only file.
    pub missing_sample: Option<Sample>,
}

impl Default for Inputs {
    fn default() -> Self {
        Inputs {
            files: Vec::new(),
            skipped: Vec::new(),
            epoch: None,
            scenario: Value::Null,
            controllers: Some(ControllerSet::all()),
            missing_sample: None,
        }
    }
}

pub struct Input {
    pub name: String,
    pub bytes: Cow<'static, [u8]>,
    /// It is one of several files. If it is invalid or has no objects, it is skipped with a note instead of an error.
    pub found: bool,
    /// The contents of a file that is streamed. `bytes` is then empty.
    pub blob: Option<web_sys::Blob>,
}

impl Input {
    pub fn new(name: impl Into<String>, bytes: impl Into<Cow<'static, [u8]>>) -> Self {
        let mut input = Input {
            name: name.into(),
            bytes: Cow::default(),
            found: false,
            blob: None,
        };
        input.set_bytes(bytes.into());
        input
    }

    /// Text becomes UTF-8 without a byte order mark. The readers unpack other bytes, or refuse them.
    pub fn set_bytes(&mut self, bytes: Cow<'static, [u8]>) {
        let source = kubeloupe_formats::Source {
            name: "",
            bytes: &bytes,
        };
        self.bytes = match source.text() {
            Ok(text) if *text.as_bytes() != *bytes => text.into_owned().into_bytes().into(),
            _ => bytes,
        };
        self.blob = None;
    }
}

impl Inputs {
    pub fn one(name: impl Into<String>, bytes: impl Into<Cow<'static, [u8]>>) -> Self {
        Inputs {
            files: vec![Input::new(name, bytes)],
            ..Inputs::default()
        }
    }

    pub fn of_sample(sample: Sample) -> Self {
        match sample.json {
            Some(json) => Inputs::one(sample.name, json.as_bytes()),
            None => Inputs {
                missing_sample: Some(sample),
                ..Inputs::default()
            },
        }
    }

    /// The objects of a link.
    pub fn of_shared(shared: &SharedCluster) -> Self {
        if let Some(sample) = shared.sample() {
            return Inputs::of_sample(sample);
        }
        let title = shared.scenario["title"].as_str().unwrap_or_default();
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": shared.scenario["objects"] });
        Inputs {
            epoch: shared.epoch,
            controllers: snapshot_controllers(&shared.scenario),
            scenario: shared.scenario.clone(),
            ..Inputs::one(title, list.to_string().into_bytes())
        }
    }

    /// The names and contents of the files that the prompt can read.
    pub fn small_files(&self) -> Vec<(String, Vec<u8>)> {
        const MAX_BYTES: usize = 1 << 20;
        let files = self
            .files
            .iter()
            .filter(|file| file.blob.is_none() && file.bytes.len() <= MAX_BYTES);
        files
            .map(|file| (file.name.clone(), file.bytes.to_vec()))
            .collect()
    }

    pub fn manifest_reader(&self) -> ManifestReader<'_> {
        let mut reader = ManifestReader::new(DumpPolicy::UseNodes, Default::default());
        for file in &self.files {
            match &file.blob {
                Some(blob) => reader.add_streamed(&file.name, blob.size() as u64, file.found),
                None => reader.add(&file.name, &*file.bytes, file.found),
            }
        }
        for (name, reason) in &self.skipped {
            reader.note_skipped_file(name, *reason);
        }
        reader
    }

    pub fn title(&self) -> String {
        let first = self.files.first().map_or("", |file| file.name.as_str());
        // Files from one folder are named after it.
        let folder = first.split_once('/').map(|(folder, _)| folder);
        let in_folder = |file: &Input| file.name.split_once('/').map(|(one, _)| one) == folder;
        match (folder, self.files.len()) {
            (Some(folder), _) if self.files.iter().all(in_folder) => folder.to_owned(),
            (_, 0 | 1) => first.to_owned(),
            (_, count) => format!("{first} +{}", count - 1),
        }
    }
}
