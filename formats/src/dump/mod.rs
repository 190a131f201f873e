//! Reads the output of `kubectl get -o json|yaml` and similar tools.
//!
//! Only metadata and the few fields that controllers read are kept. Everything else, such as Secret data, environment
//! variables and most annotations, is skipped while parsing and never stored.

mod accumulator;
mod allow_list;
mod assemble;
mod body;
mod bundle;
mod convert;
mod custom_kinds;
mod custom_references;
mod document;
mod dot_objects;
mod draft;
pub(crate) mod inference;
mod json_buffer;
mod leases;
mod managed_fields;
mod metadata;
pub(crate) mod minor;
mod node_fields;
mod node_status;
pub(crate) mod note;
mod pages;
mod reader;
mod shared_uids;
mod source_notes;
mod template_sample;
mod watch;

pub use crate::error::imported::ImportNote;
pub use crate::wire::epoch::Epoch;
pub use note::Note;

pub(crate) use accumulator::{Accumulator, NameGenerator};
pub(crate) use allow_list::is_custom_group;
pub(crate) use assemble::{AssembledObjects, assemble};
pub(crate) use bundle::resource_from_bundle_path;
pub(crate) use convert::{draft_to_object, intern_draft_fields};
pub(crate) use custom_kinds::{CustomKind, group_of, register_crd_kind};
pub(crate) use custom_references::references_in;
pub(crate) use document::{Document, is_truncated_list};
pub(crate) use draft::{Draft, DraftFacts};
pub(crate) use metadata::SNAKE_CASE_KEYS;
pub(crate) use shared_uids::{is_redacted, reused_uid};
pub(crate) use watch::{WatchEvent, keep_flags_after_events};

use crate::error::LoadError;
use crate::input::{Context, Feed, Source};
use crate::limits::Limits;
use kubeloupe_core::analyse::internal::unconfirmed_pods;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{KindId, Name, Object};
use kubeloupe_core::sim::Config;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::accumulator::Graph;
    pub use super::custom_kinds::guess_plural;
    pub use super::note::Skipped;
    pub use super::reader::{DumpReader, Progress, are_manifests};
    pub use crate::input::source::FileSkipReason;
}

/// The objects of one or more dumps.
#[derive(Clone, Debug)]
pub struct Dump {
    /// The objects in input order, without duplicates.
    pub objects: Vec<Object>,
    /// What the reader assumed, generated or skipped. Show these notes together with any result.
    pub notes: Vec<Note>,
    /// The wall-clock time of simulated time 0.
    pub epoch: Epoch,
    /// Short names that CustomResourceDefinitions give to their kinds.
    pub short_names: Vec<(Name, KindId)>,
    /// The dumps of the garbage collector's graph that were among the sources.
    pub graphs: Vec<Graph>,
    /// Nodes whose kubelets had stopped renewing their Leases, and so confirm no pod deletions
    /// (`Config::silent_nodes`).
    pub silent_nodes: Vec<Name>,
    /// Pairs of a dependent's uid and an owner uid that was guessed from the reference's kind and name
    /// (`Config::guessed_owners`).
    pub guessed_owners: Vec<(Name, Name)>,
}

impl Dump {
    /// Returns `config` with [`Self::silent_nodes`], [`Self::guessed_owners`] and the pods whose termination is overdue
    /// added to it.
    pub fn config(&self, mut config: Config) -> Config {
        config.silent_nodes.extend(self.silent_nodes.iter().copied());
        config
            .unconfirmed_pods
            .extend(unconfirmed_pods(self.objects.iter()));
        config.guessed_owners.extend(self.guessed_owners.iter().copied());
        config
    }
}

/// Options for reading a dump.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options {
    pub limits: Limits,
    /// The wall-clock time of simulated time 0. The default is the newest timestamp in the dump.
    pub epoch: Option<Epoch>,
    /// Keep the fields of Nodes, pods and Leases that the node controllers read.
    pub nodes: bool,
    /// Keep the fields of workloads and pods that the workload controllers read, including pod templates.
    pub workloads: bool,
}

/// Reads the objects in `sources`.
///
/// `cluster` must already have the built-in kinds of its version. It receives the dump's interned strings, its custom
/// kinds and its discovery failures. If any source is invalid, no objects are returned.
pub fn read_dump(
    sources: &[Source<'_>],
    cluster: &mut Cluster,
    options: &Options,
) -> Result<Dump, LoadError> {
    let mut reader = DumpReader::new(std::mem::take(cluster), *options);
    for source in sources {
        reader.add(source.name, source.bytes);
    }
    let (updated_cluster, dump) = reader.finish();
    *cluster = updated_cluster;
    dump
}

/// Reads a source that a scenario lists under `files`.
pub(crate) fn read_listed_file(
    source: Source<'_>,
    context: &mut Context<'_>,
    accumulator: &mut Accumulator,
) -> Result<(), LoadError> {
    let mut feed = Feed::default();
    feed.add(source.name.to_owned(), source.bytes.into(), false);
    feed.finish(&mut document::Reader::new(context, accumulator))?;
    accumulator.replay_watch_events();
    accumulator.note_missing_pages();
    Ok(())
}
