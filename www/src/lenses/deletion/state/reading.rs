//! Feeds opened files to their reader in the background, and shows the progress.

use super::loader::Loader;
use crate::browser::{BlobChunks, load_sample};
use crate::lenses::deletion::model::{DumpParser, InitialState};
use crate::state::{Busy, Inputs, Start};
use crate::ui::{Job, paint};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::dump::internal::{DumpReader, Progress};
use kubeloupe_formats::scenario::application::{ManifestReader, has_too_many_pods};
use kubeloupe_formats::survival::describe_too_large;
use kubeloupe_formats::{LoadError, Problem};

/// The number of bytes that are parsed between two checks for the end of a time slice.
const BATCH_BYTES: usize = 16 << 10;

enum Reader<'r, 'a> {
    Dump(&'r mut DumpReader<'a>),
    Manifests(&'r mut ManifestReader<'a>),
}

impl Loader {
    /// Parses a dump. Without `minor`, the version is inferred if possible.
    pub async fn read(&self, job: &mut Job, inputs: Inputs, minor: Option<u32>) -> Option<InitialState> {
        paint().await;
        let lang = self.shell.language();
        let inputs = load_sample(inputs, lang).await;
        job.ensure_active()?;
        let inputs = self.or_report(inputs)?;
        let mut parser = DumpParser::new(&inputs, minor.unwrap_or_else(|| self.default_minor()), lang);
        let chunks = &mut BlobChunks::new(&inputs.files);
        while !has_ended(
            &self
                .advance(job, Reader::Dump(&mut parser.reader), chunks)
                .await?,
        ) {}
        self.finish_dump(job, parser, minor.is_none()).await
    }

    /// Reads the user's files, which are manifests or a dump.
    pub async fn read_files(&self, job: &mut Job, inputs: &Inputs, should_assume: bool) -> Option<Start> {
        paint().await;
        let minor = self.default_minor();
        let mut parser = DumpParser::new(inputs, minor, self.shell.language());
        let (chunks, mut is_dump, mut is_done) = (&mut BlobChunks::new(&inputs.files), false, false);
        while !is_done {
            is_done = has_ended(
                &self
                    .advance(job, Reader::Dump(&mut parser.reader), chunks)
                    .await?,
            );
            if is_dump || !parser.reader.may_have_manifests(is_done) {
                continue;
            }
            let (mut reader, chunks) = (inputs.manifest_reader(), &mut BlobChunks::new(&inputs.files));
            let application = loop {
                let progress = self.advance(job, Reader::Manifests(&mut reader), chunks).await?;
                if has_ended(&progress) {
                    break progress.and_then(|_| reader.finish());
                }
            };
            match self.or_report(application.map_err(|error| parser.refuse(&error)))? {
                Some(application) => {
                    let start = Start::of_application(application, &inputs.title(), minor, should_assume);
                    if matches!(&start, Start::Applied(file, _) if has_too_many_pods(file)) {
                        return self.or_report(Err(describe_too_large(self.shell.language())));
                    }
                    return Some(start);
                }
                None => is_dump = true,
            }
        }
        let reason = parser.reader.dump_reason();
        let mut state = self.finish_dump(job, parser, true).await?;
        state.notes.extend(reason);
        Some(Start::Observed(state.into()))
    }

    /// Reads one batch. Returns `None` if the job was cancelled, or after reporting that a file or the parser is unavailable.
    async fn advance(
        &self,
        job: &mut Job,
        mut reader: Reader<'_, '_>,
        chunks: &mut BlobChunks,
    ) -> Option<Result<Progress, LoadError>> {
        loop {
            let awaited = match &reader {
                Reader::Dump(reader) => reader.awaited_source(),
                Reader::Manifests(reader) => reader.awaited_source(),
            };
            if let Some(index) = awaited {
                let chunk = chunks.next(index, self.shell.language()).await;
                job.ensure_active()?;
                match (&mut reader, self.or_report(chunk)?) {
                    (Reader::Dump(reader), chunk) => reader.supply(chunk),
                    (Reader::Manifests(reader), chunk) => reader.supply(chunk),
                }
            }
            let result = match &mut reader {
                Reader::Dump(reader) => reader.advance(BATCH_BYTES),
                Reader::Manifests(reader) => reader.advance(BATCH_BYTES),
            };
            if let (true, Ok(progress)) = (job.checkpoint().await?, &result) {
                self.show_progress(Busy::Reading(progress.read, progress.added));
            }
            match result {
                Err(error) if error.problem == Problem::YamlNotBuiltIn => self.require_yaml(job).await?,
                _ => return Some(result),
            }
        }
    }

    /// This also reports an error that has ended the reading.
    async fn finish_dump(
        &self,
        job: &mut Job,
        mut parser: DumpParser<'_>,
        infers_version: bool,
    ) -> Option<InitialState> {
        if infers_version {
            parser.infer_version();
        }
        let read = job
            .run(parser.finish_in_slices(&mut WorkBudget::default()))
            .await?;
        job.run(self.or_report(read)?.into_state(&mut WorkBudget::default()))
            .await
    }
}

fn has_ended(progress: &Result<Progress, LoadError>) -> bool {
    !matches!(progress, Ok(Progress { done: false, .. }))
}
