use super::assemble::assemble_in_slices;
use super::document::Reader;
use super::{Accumulator, AssembledObjects, Dump, Note, Options};
use crate::catalogue::Lang;
use crate::dump::inference::InferredVersion;
use crate::error::imported::ImportNote;
use crate::error::{LoadError, Problem};
use crate::input::source::FileSkipReason;
use crate::input::{Context, Feed, Source};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::builtin_kinds;
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use std::borrow::Cow;
use std::sync::Arc;

/// Reads dumps incrementally, so that the caller can show progress. Add sources, call [`advance`](Self::advance) until
/// it is done, then call [`finish`](Self::finish). Drop the reader to cancel.
///
/// A streamed source is never held in memory as a whole, unless it is a zip archive:
///
/// ```
/// use kubeloupe_formats::dump::{Options, internal::DumpReader};
/// use kubeloupe_formats::forecast::internal::built_in_cluster;
///
/// let file = br#"{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}"#;
/// let mut chunks = file.chunks(16);
///
/// let mut reader = DumpReader::new(built_in_cluster(37), Options::default());
/// reader.add_streamed("dump.json", file.len() as u64, false);
/// while !reader.advance(1 << 20)?.done {
///     if reader.awaited_source().is_some() {
///         reader.supply(chunks.next().unwrap_or_default());
///     }
/// }
/// let (_cluster, dump) = reader.finish();
/// assert_eq!(dump?.objects.len(), 1);
/// # Ok::<(), kubeloupe_formats::LoadError>(())
/// ```
pub struct DumpReader<'a> {
    cluster: Cluster,
    options: Options,
    sources: Feed<'a>,
    accumulator: Accumulator,
    error: Option<LoadError>,
}

/// The progress of a [`DumpReader`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    /// Bytes read. A compressed source counts with its compressed size.
    pub read: u64,
    /// The total size of the added sources, in bytes.
    pub added: u64,
    /// Objects read so far.
    pub objects: usize,
    /// All added sources have been read.
    pub done: bool,
}

impl<'a> DumpReader<'a> {
    /// Creates a reader. `cluster` must already have the built-in kinds of its version.
    pub fn new(cluster: Cluster, options: Options) -> Self {
        let mut accumulator = Accumulator::default();
        accumulator.repairs_uids = true;
        accumulator.bundle_kinds = (*cluster.kinds).clone();
        DumpReader {
            cluster,
            options,
            sources: Feed::default(),
            accumulator,
            error: None,
        }
    }

    /// Leaves objects that share a uid unchanged, as a scenario does. By default, an object that several API groups
    /// serve is kept once, and uids that were overwritten when the dump was anonymized are replaced.
    ///
    /// As in a scenario, a YAML list that looks cut off is then only a warning, and the Kubernetes version is not
    /// inferred from pod-template hashes.
    pub fn keep_shared_uids(&mut self) {
        self.accumulator.repairs_uids = false;
    }

    /// Puts namespaced objects without a namespace in `namespace` instead of `default`, as `kubectl apply -n` does.
    pub fn set_default_namespace(&mut self, namespace: impl Into<String>) {
        self.accumulator.default_namespace = Some(namespace.into());
    }

    /// Adds a source: text, compressed text or an archive. Reading fails if it is invalid or has no Kubernetes objects.
    pub fn add(&mut self, name: impl Into<String>, bytes: impl Into<Cow<'a, [u8]>>) {
        self.sources.add(name.into(), bytes.into(), false);
    }

    /// Adds a file that was found in a folder. If it is invalid or has no Kubernetes objects, it is skipped with a
    /// note.
    pub fn add_from_folder(&mut self, name: impl Into<String>, bytes: impl Into<Cow<'a, [u8]>>) {
        self.sources.add(name.into(), bytes.into(), true);
    }

    /// Adds a source whose bytes are passed to [`Self::supply`]. `size` is 0 if it is unknown. With `skip_if_invalid`,
    /// the source is treated as in [`Self::add_from_folder`].
    pub fn add_streamed(&mut self, name: impl Into<String>, size: u64, skip_if_invalid: bool) {
        self.sources.add_streamed(name.into(), size, skip_if_invalid);
    }

    /// The number of the streamed source whose next chunk is needed to continue. Streamed sources are numbered from 0
    /// in the order in which they were added. A source that is skipped is not read to its end.
    pub fn awaited_source(&self) -> Option<usize> {
        self.sources.awaited_source()
    }

    /// Passes the next chunk of the [awaited source](Self::awaited_source). An empty chunk ends it.
    pub fn supply(&mut self, chunk: &[u8]) {
        self.sources.supply(chunk);
    }

    /// Records that a file in a folder was not opened.
    pub fn note_skipped_file(&mut self, name: impl Into<String>, reason: FileSkipReason) {
        self.accumulator.note_skipped_file(name.into(), reason);
    }

    /// Reads about `bytes` more bytes of text.
    ///
    /// An error is final, except for [`Problem::YamlNotBuiltIn`]: reading continues once a parser is installed.
    pub fn advance(&mut self, bytes: usize) -> Result<Progress, LoadError> {
        let done = self.with_reader(|feed, reader| feed.advance(reader, bytes))?;
        let (read, added) = self.sources.progress();
        Ok(Progress {
            read,
            added,
            // A draft is a parsed object whose kind is not resolved yet.
            objects: self.accumulator.drafts.len(),
            done,
        })
    }

    /// Calls `read` with the sources and a document reader. A final error is stored, and returned by every later call.
    fn with_reader<T>(
        &mut self,
        read: impl FnOnce(&mut Feed<'a>, &mut Reader<'_, '_>) -> Result<T, LoadError>,
    ) -> Result<T, LoadError> {
        if let Some(error) = &self.error {
            return Err(error.clone());
        }
        let names = Arc::make_mut(&mut self.cluster.names);
        let mut context = Context::new(names, self.options.limits);
        context.keep_node_fields = self.options.nodes;
        context.keep_workload_fields = self.options.workloads;
        read(
            &mut self.sources,
            &mut Reader::new(&mut context, &mut self.accumulator),
        )
        .inspect_err(|error| {
            if error.problem != Problem::YamlNotBuiltIn {
                self.error = Some(error.clone());
            }
        })
    }

    /// Whether the objects read so far are manifests that someone wrote: none comes from an API server, and not all have
    /// UIDs.
    pub fn has_only_manifests(&self) -> bool {
        self.accumulator.stored_object.is_none() && self.accumulator.has_object_without_uid
    }

    /// Whether an object that was read so far, other than a Node, comes from an API server.
    pub fn has_stored_content(&self) -> bool {
        self.accumulator.has_stored_content
    }

    /// Whether an object that was read so far has no UID, as in a manifest.
    pub fn has_object_without_uid(&self) -> bool {
        self.accumulator.has_object_without_uid
    }

    /// The warning for a command that needs a dump, if the input [has only manifests](Self::has_only_manifests).
    pub fn manifest_warning(lang: Lang) -> String {
        tr!(lang, note_manifests, advice = tr!(lang, note_manifests_advice))
    }

    /// Whether the input may be an application's files, which only a
    /// [`ManifestReader`](crate::scenario::application::ManifestReader) can decide. A plain dump is thus read only once.
    pub fn may_have_manifests(&self, is_done: bool) -> bool {
        let read = &self.accumulator;
        read.has_written_object
            || read.stored_object.is_none() && (self.error.is_some() || is_done && read.drafts.is_empty())
    }

    /// The note that says why the objects are not manifests.
    pub fn dump_reason(&self) -> Option<Note> {
        let read = &self.accumulator;
        let by_uids =
            (!read.has_object_without_uid && !read.drafts.is_empty()).then(|| ImportNote::ReadAsDump {
                object: String::new(),
                file: String::new(),
                field: "uid".into(),
            });
        read.stored_object
            .as_ref()
            .or(by_uids.as_ref())
            .map(|note| Note::Import(Box::new(note.clone())))
    }

    /// Infers the Kubernetes version from the Nodes and ReplicaSets. If they indicate a version, the cluster's minor
    /// and kinds become those of that version. Call it when [`Progress::done`] is true, before [`Self::finish`].
    pub fn infer_version(&mut self) -> Option<InferredVersion> {
        let version = super::node_status::infer_version(&self.cluster.names, &self.accumulator)?;
        self.cluster.minor = version.minor;
        self.cluster.kinds = Arc::new(builtin_kinds(
            Arc::make_mut(&mut self.cluster.names),
            version.minor,
        ));
        Some(version)
    }

    /// Reads any remaining input, and returns the cluster and the objects. After an error, the cluster's kinds are
    /// unchanged.
    pub fn finish(self) -> (Cluster, Result<Dump, LoadError>) {
        run_to_completion(self.finish_in_slices(&mut WorkBudget::default()))
    }

    /// Like [`Self::finish`], but pauses regularly so that the caller stays responsive; see
    /// [`Job`](kubeloupe_core::slices::Job). It pauses only after all input is read.
    pub async fn finish_in_slices(
        mut self,
        work_budget: &mut WorkBudget,
    ) -> (Cluster, Result<Dump, LoadError>) {
        let result = self.with_reader(|feed, reader| feed.finish(reader));
        self.accumulator.replay_watch_events();
        self.accumulator.note_missing_pages();
        let names = Arc::make_mut(&mut self.cluster.names);
        let result = result.and_then(|()| {
            self.accumulator
                .add_drafts_from_graphs(names, &self.options.limits)
        });
        if let Err(error) = result {
            return (self.cluster, Err(error));
        }
        for drafts in self.accumulator.drafts.chunks(256) {
            let newest_condition_time = super::node_status::newest_condition_time(names, drafts);
            self.accumulator.newest_timestamp = self.accumulator.newest_timestamp.max(newest_condition_time);
            // Count a chunk with Nodes as more work towards the next pause, because each Node's status is parsed.
            work_budget
                .record_work(drafts.len() * if newest_condition_time.is_some() { 32 } else { 1 })
                .await;
        }
        self.accumulator.add_summary_notes();
        let kinds = Arc::make_mut(&mut self.cluster.kinds);
        let AssembledObjects {
            objects,
            notes,
            epoch,
            short_names,
            discovery_failure,
            graphs,
            unresponsive_nodes: silent_nodes,
            guessed_owners,
        } = assemble_in_slices(
            names,
            kinds,
            Arc::make_mut(&mut self.cluster.contents),
            self.accumulator,
            self.options.epoch,
            work_budget,
        )
        .await;
        self.cluster.discovery_failure = discovery_failure;
        let dump = Dump {
            objects,
            notes,
            epoch,
            short_names,
            graphs,
            silent_nodes,
            guessed_owners,
        };
        (self.cluster, Ok(dump))
    }
}

/// Whether the readable sources [have only manifests](DumpReader::has_only_manifests). Reads only the start of a dump.
pub fn are_manifests(sources: &[Source<'_>]) -> bool {
    let mut reader = DumpReader::new(Cluster::default(), Options::default());
    for source in sources {
        reader.add_from_folder(source.name, source.bytes);
    }
    while reader.accumulator.stored_object.is_none()
        && reader.advance(1 << 16).is_ok_and(|progress| !progress.done)
    {}
    reader.has_only_manifests()
}
