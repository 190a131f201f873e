//! Reading objects from dumps and manifests.

mod clusters;
mod errors;
mod key_order;
mod manifests;

use crate::support::read_data;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_formats::LoadError;
use kubeloupe_formats::dump::{Dump, Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::input::Source;
use std::collections::BTreeMap;

struct LoadedDump {
    cluster: Cluster,
    dump: Dump,
}

fn try_read_sources(sources: &[(&str, &[u8])], options: &Options) -> Result<LoadedDump, LoadError> {
    let mut cluster = built_in_cluster(37);
    let sources: Vec<Source<'_>> = sources
        .iter()
        .map(|&(name, bytes)| Source { name, bytes })
        .collect();
    let dump = read_dump(&sources, &mut cluster, options)?;
    Ok(LoadedDump { cluster, dump })
}

fn try_read(text: &str) -> Result<LoadedDump, LoadError> {
    try_read_sources(&[("input", text.as_bytes())], &Options::default())
}

fn read(text: &str) -> LoadedDump {
    try_read(text).unwrap_or_else(|error| panic!("{error}"))
}

fn read_file(name: &str) -> LoadedDump {
    try_read_sources(&[(name, &read_data(name))], &Options::default())
        .unwrap_or_else(|error| panic!("{error}"))
}

impl LoadedDump {
    fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }

    fn reference(&self, object: &Object) -> String {
        let kind = self.text(self.cluster.kinds.get(object.kind).kind);
        let name = self.text(object.meta.name);
        match self.text(object.meta.namespace) {
            "" => format!("{kind} {name}"),
            namespace => format!("{kind} {namespace}/{name}"),
        }
    }

    fn references(&self) -> Vec<String> {
        self.dump
            .objects
            .iter()
            .map(|object| self.reference(object))
            .collect()
    }

    fn object(&self, reference: &str) -> &Object {
        let found = self
            .dump
            .objects
            .iter()
            .find(|object| self.reference(object) == reference);
        found.unwrap_or_else(|| panic!("no {reference} among {:?}", self.references()))
    }

    /// Describes every object as a string, so that two loaded dumps can be compared.
    fn descriptions(&self) -> BTreeMap<String, String> {
        let describe = |object: &Object| {
            let meta = &object.meta;
            let owners: Vec<String> = meta
                .owner_references
                .iter()
                .map(|owner| {
                    let parts =
                        [owner.api_version, owner.kind, owner.name, owner.uid].map(|name| self.text(name));
                    format!(
                        "{parts:?} {:?} {:?}",
                        owner.controller, owner.block_owner_deletion
                    )
                })
                .collect();
            let finalizers: Vec<&str> = meta.finalizers.iter().map(|&name| self.text(name)).collect();
            let labels: Vec<[&str; 2]> = meta
                .labels
                .iter()
                .map(|&(key, value)| [self.text(key), self.text(value)])
                .collect();
            let times = [meta.creation_timestamp, meta.deletion_timestamp]
                .map(|time| time.map(|time| self.dump.epoch.timestamp(time)));
            let facts = match &object.facts {
                Facts::Pod(pod) => format!(
                    "{} {:?} {}",
                    self.text(pod.node),
                    pod.phase,
                    pod.termination_grace_period_s
                ),
                Facts::Namespace(namespace) => {
                    let spec_finalizers: Vec<&str> = namespace
                        .spec_finalizers
                        .iter()
                        .map(|&name| self.text(name))
                        .collect();
                    format!(
                        "{spec_finalizers:?} {:?} {}",
                        namespace.phase,
                        namespace.conditions.len()
                    )
                }
                facts => format!("{}", matches!(facts, Facts::None)),
            };
            format!(
                "{} {} {} {times:?} {:?} {finalizers:?} {owners:?} {labels:?} {facts}",
                self.text(meta.uid),
                meta.resource_version,
                meta.generation,
                meta.deletion_grace_period_s,
            )
        };
        self.dump
            .objects
            .iter()
            .map(|object| (self.reference(object), describe(object)))
            .collect()
    }
}
