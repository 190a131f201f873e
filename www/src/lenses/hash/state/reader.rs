use super::cluster_workloads::ClusterWorkloads;
use super::load::CREATED;
use super::workload::{MAX_EDITED_BYTES, Workload, limits};
use crate::state::Inputs;
use kubeloupe_core::hash::internal::form_of;
use kubeloupe_core::{Map, Set};
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::template::internal::{Lineage, Templates};
use kubeloupe_formats::template::{TemplateObject, TemplateReader};
use kubeloupe_formats::text::{Lang, describe_error};
use std::rc::Rc;

/// Templates that are validated between two checkpoints.
const TEMPLATES_PER_SLICE: usize = 8;
/// Further workloads without a template are only counted.
const MAX_NAMED: usize = 5;

/// Reads the workloads of files, a slice at a time.
pub struct WorkloadReader {
    /// Whether the files belong to a scenario.
    pub(super) is_scenario: bool,
    /// If the files are those of the open cluster, only its current workloads are kept, under their current names.
    pub(super) cluster: Option<ClusterWorkloads>,
    lang: Lang,
    /// `None` once all bytes are read.
    reader: Option<TemplateReader<'static>>,
    progress: (u64, u64),
    /// The text of each small file, by name. A file with a single object is edited as it was written.
    texts: Map<String, Rc<str>>,
    templates: Templates,
    /// The number of templates that were validated.
    validated: usize,
    workloads: Vec<Rc<Workload>>,
    skip_reason: Option<String>,
}

#[derive(Debug)]
pub struct ReadWorkloads {
    pub workloads: Vec<Rc<Workload>>,
    /// Why the first skipped object was skipped.
    pub skip_reason: Option<String>,
    /// The reader's notes about the files.
    pub notes: Vec<Note>,
}

impl WorkloadReader {
    pub fn new(inputs: Inputs, lang: Lang) -> Self {
        let mut reader = TemplateReader::with_limits(limits());
        let mut texts = Map::default();
        for file in inputs.files {
            if (1..=MAX_EDITED_BYTES).contains(&file.bytes.len())
                && let Ok(text) = std::str::from_utf8(&file.bytes)
                && !text.starts_with('[')
            {
                texts.insert(file.name.clone(), text.into());
            }
            match file.blob {
                Some(blob) => reader.add_streamed(file.name, blob.size() as u64, file.found),
                None if file.found => reader.add_from_folder(file.name, file.bytes),
                None => reader.add(file.name, file.bytes),
            }
        }
        for (name, reason) in inputs.skipped {
            reader.note_skipped_file(name, reason);
        }
        WorkloadReader {
            is_scenario: false,
            cluster: None,
            lang,
            progress: reader.progress(),
            reader: Some(reader),
            texts,
            templates: Templates::default(),
            validated: 0,
            workloads: Vec::new(),
            skip_reason: None,
        }
    }

    /// The bytes read, and the total.
    pub fn progress(&self) -> (u64, u64) {
        self.progress
    }

    /// The index of the streamed file whose next chunk is needed, if any.
    pub fn awaited_file(&self) -> Option<usize> {
        self.reader.as_ref()?.awaited_source()
    }

    /// Supplies the next chunk of that file. An empty chunk ends it.
    pub fn supply(&mut self, chunk: &[u8]) {
        if let Some(reader) = &mut self.reader {
            reader.supply(chunk);
        }
    }

    /// Reads about `bytes` more, or validates a few templates. Returns whether the work is complete.
    pub fn advance(&mut self, bytes: usize) -> Result<bool, String> {
        let describe = |error| describe_error(&error, self.lang);
        if let Some(reader) = &mut self.reader {
            let done = reader.advance(bytes).map_err(describe)?;
            self.progress = reader.progress();
            if let Some(reader) = self.reader.take_if(|_| done) {
                reader.finish_into(&mut self.templates).map_err(describe)?;
                let mut seen = Set::default();
                for object in self.templates.objects() {
                    if !seen.insert(&object.source) {
                        self.texts.swap_remove(&object.source);
                    }
                }
            }
            return Ok(false);
        }
        let batch: Vec<_> = (self.templates.with_lineages().into_iter())
            .skip(self.validated)
            .take(TEMPLATES_PER_SLICE)
            .map(|(object, lineage)| (object.clone(), lineage.clone()))
            .collect();
        self.validated += batch.len();
        for (object, lineage) in batch {
            self.add(object, lineage);
        }
        Ok(self.validated == self.templates.objects().len())
    }

    /// Fails if there is no workload.
    pub fn finish(self) -> Result<ReadWorkloads, String> {
        match self
            .skip_reason
            .clone()
            .or_else(|| self.describe_missing_templates())
        {
            Some(reason) if self.workloads.is_empty() => Err(reason),
            skip_reason => Ok(ReadWorkloads {
                workloads: self.workloads,
                skip_reason,
                notes: self.templates.notes().to_vec(),
            }),
        }
    }

    /// Reports the open cluster's workloads that are in no file, or that it has none at all.
    fn describe_missing_templates(&self) -> Option<String> {
        let (mut names, lang) = (self.cluster.as_ref()?.without_template(), self.lang);
        if names.is_empty() {
            return self
                .workloads
                .is_empty()
                .then(|| tr!(lang, hash_no_workloads).to_owned());
        }
        if names.len() > MAX_NAMED {
            let more = tr!(lang, hash_more, count = names.split_off(MAX_NAMED).len());
            names.push(more);
        }
        Some(tr!(lang, hash_drawn, names = names.join(", ")))
    }

    /// Skips an object whose template cannot be hashed, or that was removed from the open cluster.
    fn add(&mut self, mut object: TemplateObject, lineage: Lineage) {
        let mut text = self.texts.swap_remove(&object.source);
        // Scenarios give manifests a UID, so only the template shows whether it was defaulted.
        if let (true, Ok(template)) = (self.is_scenario, &object.template) {
            object.form = form_of(template);
        }
        if let Some(cluster) = self.cluster.as_mut().filter(|_| object.source != CREATED) {
            let Some((current, is_unchanged)) = cluster.resolve(object) else {
                return;
            };
            (object, text) = (current, text.filter(|_| is_unchanged));
        }
        match Workload::new(object, text, self.lang) {
            Ok(workload) => self.workloads.push(Rc::new(Workload {
                lineage,
                newer_cluster: self.templates.unsupported_kubelet_minor(),
                ..workload
            })),
            Err(reason) => drop(self.skip_reason.get_or_insert(reason)),
        }
    }

    #[cfg(test)]
    pub(super) fn read_all(mut self) -> Result<ReadWorkloads, String> {
        while !self.advance(1 << 10)? {}
        self.finish()
    }
}

#[cfg(test)]
pub(super) fn sample_workloads() -> Vec<Rc<Workload>> {
    let read = super::LoadRequest::samples()
        .start(Lang::En)
        .0
        .read_all()
        .unwrap();
    assert_eq!((read.skip_reason, read.notes), (None, Vec::new()));
    read.workloads
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Input;

    #[test]
    fn limits_apply_to_files_and_edits() {
        let workload = &sample_workloads()[0];
        let mut aliases = String::from("a: &a [x, x, x, x, x, x, x, x, x]\n");
        for (previous, letter) in ('a'..'h').zip('b'..) {
            let nine = vec![format!("*{previous}"); 9].join(", ");
            aliases.push_str(&format!("{letter}: &{letter} [{nine}]\n"));
        }
        aliases.push_str("spec: {containers: [{name: c, args: *h}]}\n");
        let env = "{name: a, value: b}, ".repeat(8_000);
        let large = format!("spec: {{containers: [{{name: c, env: [{env}]}}]}}\n");
        for (text, expected) in [
            (aliases, "expanded from aliases"),
            (large, "20,000 values per object"),
        ] {
            let error = workload.with_text(&text, Lang::En).expect_err(expected);
            assert!(error.contains(expected), "{error}");
            let error = workload.with_text(&text, Lang::Zh).expect_err(expected);
            assert!(error.contains("超出上限"), "{error}");
            let reader = WorkloadReader::new(Inputs::one("f.yaml", text.into_bytes()), Lang::En);
            let error = reader.read_all().expect_err(expected);
            assert!(error.contains(expected), "{error}");
        }
    }

    #[test]
    fn invalid_file_fails_alone_and_is_skipped_among_others() {
        let file = |text: &'static str, found| Input {
            found,
            ..Input::new("f.yaml", text.as_bytes())
        };
        let read = |files| {
            let inputs = Inputs {
                files,
                ..Inputs::default()
            };
            let read = WorkloadReader::new(inputs, Lang::En).read_all();
            read.map(|read| {
                (
                    read.workloads.len(),
                    read.notes.iter().any(Note::is_missing_input),
                )
            })
        };
        let error = read(vec![file("kind: [", false)]).unwrap_err();
        assert!(error.contains("f.yaml"), "{error}");
        assert!(read(vec![file("kind: [", true)]).is_err());
        let valid = "spec: {containers: [{name: c, image: i}]}";
        assert_eq!(
            read(vec![file("kind: [", true), file(valid, true)]),
            Ok((1, true))
        );
        assert!(
            read(vec![file("kind: Pod", false)])
                .unwrap_err()
                .contains("template")
        );
    }
}
