//! Assembles the listed objects and the discovered kinds into a [`LiveSnapshot`].

use super::{DiscoveryRoot, LiveReader};
use crate::dump::note::NotListed;
use crate::dump::{Assembled, Collector, Dump, Note, assemble};
use crate::epoch::Epoch;
use crate::live::resource::register_kinds;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{
    CrdFacts, DiscoveryFailure, Facts, GroupError, GroupFailure, KindId, KindSource, Kinds, Name, Names,
    PodPhase, builtin_kinds,
};
use std::sync::Arc;

/// The node name given to pods of which only metadata was read. It is not a valid name for a real node.
pub(super) const NODE_NOT_READ: &str = "(not read)";

/// The result of reading a live cluster.
#[derive(Debug)]
pub struct LiveSnapshot {
    /// The interned strings, the discovered kinds and the simulated minor.
    pub cluster: Cluster,
    pub dump: Dump,
    /// The kinds that were listed completely. An object of such a kind that is not in the dump does not exist.
    pub listed: Vec<KindId>,
    /// The server's `gitVersion`, such as `v1.37.2`.
    pub version: String,
}

impl LiveReader {
    /// Builds the result. Call it when [`Self::is_done`] returns `true`.
    pub fn finish(mut self) -> LiveSnapshot {
        let mut kinds = builtin_kinds(&mut self.names, self.minor);
        let roots = &self.roots;
        let is_complete = |group: &str| {
            let root = &roots[usize::from(!group.is_empty())];
            root.failed.is_none()
                && root
                    .group_versions
                    .iter()
                    .all(|version| version.group() != group || version.failed.is_none())
        };
        let kind_of = register_kinds(&self.resources, is_complete, &mut self.names, &mut kinds);
        let failures = group_failures(roots, &mut self.names);
        let mut collector = Collector::default();
        let mut listed = Vec::new();
        let mut short_names = Vec::new();
        let listings = std::mem::take(&mut self.listings);
        for ((resource, listing), &kind) in self.resources.iter().zip(listings).zip(&kind_of) {
            short_names.extend(
                resource
                    .short_names
                    .iter()
                    .map(|name| (self.names.intern(name), kind)),
            );
            if listing.outcome == Some(Ok(())) && self.should_list(resource) && !listing.narrowed {
                listed.push(kind);
            }
            collector.drafts.extend(listing.drafts);
        }
        collector.repairs_uids = true;
        collector.newest = self.newest;
        collector.notes = self.notes;
        let newest = self.newest.map(Epoch::not_before);
        let Assembled {
            mut objects,
            mut notes,
            epoch,
            short_names: _,
            discovery_failure: _,
            graphs,
            silent_nodes,
            guessed_owners,
        } = assemble(
            &mut self.names,
            &mut kinds,
            collector,
            self.options.now.max(newest),
        );
        let mut metadata_only_pods = 0;
        let not_read = self.names.intern(NODE_NOT_READ);
        for object in &mut objects {
            match &mut object.facts {
                Facts::Crd(facts) => *facts = crd_facts(&self.names, &mut kinds, object.meta.name),
                Facts::Pod(facts) if !self.options.facts => {
                    metadata_only_pods += 1;
                    facts.node = not_read;
                    facts.phase = PodPhase::Running;
                }
                _ => {}
            }
        }
        if metadata_only_pods > 0 {
            notes.push(Note::PodsTakenAsRunning(metadata_only_pods));
        }
        let discovery_failure = DiscoveryFailure::from_groups(&self.names, failures);
        LiveSnapshot {
            cluster: Cluster {
                names: Arc::new(self.names),
                kinds: Arc::new(kinds),
                minor: self.minor,
                discovery_failure,
                ..Cluster::default()
            },
            dump: Dump {
                objects,
                notes,
                epoch,
                short_names,
                graphs,
                silent_nodes,
                guessed_owners,
            },
            listed,
            version: self.version,
        }
    }
}

/// Finds the discovered kind that a CustomResourceDefinition defines, using only its name, which is `plural.group`.
fn crd_facts(names: &Names, kinds: &mut Kinds, definition: Name) -> CrdFacts {
    let (plural, group) = names.text(definition).split_once('.').unwrap_or_default();
    let defined = kinds.ids().find(|&id| {
        let kind = kinds.get(id);
        kind.known_from != KindSource::BuiltIn
            && names.text(kind.resource) == plural
            && names.text(kind.group) == group
    });
    if let Some(defined) = defined {
        kinds.get_mut(defined).known_from = KindSource::Crd;
    }
    CrdFacts { defines: defined }
}

/// The group versions whose discovery failed, as the namespace controller reports them in conditions (NS-12).
fn group_failures(roots: &[DiscoveryRoot; 2], names: &mut Names) -> Vec<GroupFailure> {
    let group_versions = roots.iter().flat_map(|root| &root.group_versions);
    group_versions
        .filter_map(|version| {
            let error = match version.failed? {
                NotListed::Status(503) => GroupError::Stale,
                _ => GroupError::Unavailable,
            };
            Some(GroupFailure {
                group_version: names.intern(&version.name),
                error,
            })
        })
        .collect()
}
