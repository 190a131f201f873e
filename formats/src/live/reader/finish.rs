//! Assembles the listed objects and the discovered kinds into a [`LiveSnapshot`].

use super::{DiscoveryRoot, LiveReader};
use crate::dump::note::NotListed;
use crate::dump::{Accumulator, AssembledObjects, Dump, Note, assemble};
use crate::live::resource::register_kinds;
use crate::wire::epoch::Epoch;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::internal::Contents;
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
        let mut kinds = builtin_kinds(&mut self.names, self.simulated_minor);
        let roots = &self.discovery_roots;
        // Whether discovery of an API group succeeded. The core group is under `/api`, all others under `/apis`.
        let is_fully_discovered = |group: &str| {
            let root = &roots[usize::from(!group.is_empty())];
            root.failure.is_none()
                && root
                    .group_versions
                    .iter()
                    .all(|version| version.group() != group || version.failure.is_none())
        };
        let kind_ids = register_kinds(&self.resources, is_fully_discovered, &mut self.names, &mut kinds);
        let failures = group_failures(roots, &mut self.names);
        let mut accumulator = Accumulator::default();
        let mut listed_kinds = Vec::new();
        let mut short_names = Vec::new();
        let listings = std::mem::take(&mut self.listings);
        for ((resource, listing), &kind) in self.resources.iter().zip(listings).zip(&kind_ids) {
            short_names.extend(
                resource
                    .short_names
                    .iter()
                    .map(|name| (self.names.intern(name), kind)),
            );
            if listing.outcome == Some(Ok(()))
                && self.should_list(resource)
                && !listing.uses_fallback_namespace
            {
                listed_kinds.push(kind);
            }
            accumulator.drafts.extend(listing.drafts);
        }
        // Keep an object only once if several API groups serve it.
        accumulator.repairs_uids = true;
        accumulator.newest_timestamp = self.newest_timestamp;
        accumulator.notes = self.notes;
        let newest_epoch = self.newest_timestamp.map(Epoch::from_unix_ns_rounded_up);
        let mut contents = Contents::default();
        let AssembledObjects {
            mut objects,
            mut notes,
            epoch,
            short_names: _,
            discovery_failure: _,
            graphs,
            unresponsive_nodes: silent_nodes,
            guessed_owners,
        } = assemble(
            &mut self.names,
            &mut kinds,
            &mut contents,
            accumulator,
            self.options.now.max(newest_epoch),
        );
        let mut metadata_only_pod_count = 0;
        let placeholder_node = self.names.intern(NODE_NOT_READ);
        for object in &mut objects {
            match &mut object.facts {
                Facts::Crd(facts) => *facts = crd_facts(&self.names, &mut kinds, object.meta.name),
                // Without `options.facts`, only the pod's metadata was read, so its node and phase are unknown.
                Facts::Pod(facts) if !self.options.facts => {
                    metadata_only_pod_count += 1;
                    facts.node = placeholder_node;
                    facts.phase = PodPhase::Running;
                }
                _ => {}
            }
        }
        if metadata_only_pod_count > 0 {
            notes.push(Note::PodsTakenAsRunning(metadata_only_pod_count));
        }
        let discovery_failure = DiscoveryFailure::from_groups(&self.names, failures);
        LiveSnapshot {
            cluster: Cluster {
                names: Arc::new(self.names),
                kinds: Arc::new(kinds),
                contents: Arc::new(contents),
                minor: self.simulated_minor,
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
            listed: listed_kinds,
            version: self.server_version,
        }
    }
}

/// Finds the discovered kind that a CustomResourceDefinition defines, using only its name, which is `plural.group`.
fn crd_facts(names: &Names, kinds: &mut Kinds, crd_name: Name) -> CrdFacts {
    let (plural, group) = names.text(crd_name).split_once('.').unwrap_or_default();
    let defined_kind = kinds.ids().find(|&id| {
        let kind = kinds.get(id);
        kind.known_from != KindSource::BuiltIn
            && names.text(kind.resource) == plural
            && names.text(kind.group) == group
    });
    if let Some(defined_kind) = defined_kind {
        kinds.get_mut(defined_kind).known_from = KindSource::Crd;
    }
    CrdFacts {
        defines: defined_kind,
    }
}

/// The group versions whose discovery failed, as the namespace controller reports them in conditions (NS-12).
fn group_failures(roots: &[DiscoveryRoot; 2], names: &mut Names) -> Vec<GroupFailure> {
    let group_versions = roots.iter().flat_map(|root| &root.group_versions);
    group_versions
        .filter_map(|version| {
            let error = match version.failure? {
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
