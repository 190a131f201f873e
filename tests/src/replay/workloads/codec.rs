//! Converts between the JSON objects of the workload recordings and the simulation's objects.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::workloads::WorkloadCache;
use kubeloupe_core::hash::internal::Form;
use kubeloupe_core::object::{
    Facts, KindId, List, Name, Object, ObjectMeta, OwnerReference, PodTemplate, Time, builtin_kinds,
};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::wire::{
    HashedTemplate, WorkloadReader, hash_template, read_deployment, read_pod, read_replica_set,
};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The time at which every recording starts.
pub(super) const EPOCH: Epoch = Epoch { unix_s: 946_684_800 };

/// Non-numeric resourceVersions are mapped to numbers from this one upwards. No API server counts this high.
const FIRST_NON_NUMERIC_VERSION: u64 = 1 << 63;

/// Converts the objects of one recording. It owns the cluster, and the data that simulated objects do not retain.
pub(super) struct Codec {
    pub(super) cluster: Cluster,
    pub(super) pod_kind: KindId,
    pub(super) replica_set_kind: KindId,
    pub(super) deployment_kind: KindId,
    /// The recorded pod templates, keyed by content digest.
    templates: BTreeMap<u128, Value>,
    non_numeric_versions: Vec<String>,
    /// A cache that has seen all names in sorted order, and therefore lists objects in that order.
    pub(super) empty_cache: WorkloadCache,
}

impl Codec {
    pub(super) fn new(recording: &Value) -> Codec {
        let mut cluster = Cluster {
            minor: 37,
            ..Cluster::default()
        };
        let names = Arc::make_mut(&mut cluster.names);
        // The recordings break ties by name, and `MemoryApi` lists objects in the order in which their names were interned.
        let mut sorted_names = BTreeSet::new();
        collect_texts(recording, "name", &mut sorted_names);
        let sorted_names = Vec::from_iter(sorted_names.into_iter().map(|name| names.intern(name)));
        let mut namespaces = BTreeSet::new();
        collect_texts(recording, "namespace", &mut namespaces);
        let mut empty_cache = WorkloadCache::default();
        for namespace in namespaces {
            let namespace = names.intern(namespace);
            for &name in &sorted_names {
                let meta = ObjectMeta {
                    namespace,
                    name,
                    ..ObjectMeta::default()
                };
                let object = Arc::new(Object {
                    meta,
                    kind: KindId(0),
                    facts: Facts::default(),
                });
                for store in [
                    &mut empty_cache.pods,
                    &mut empty_cache.replica_sets,
                    &mut empty_cache.deployments,
                ] {
                    store.insert(object.clone());
                    store.remove(namespace, name, 0);
                }
            }
        }
        cluster.kinds = Arc::new(builtin_kinds(names, 37));
        let find_kind = |group: &str, kind: &str| {
            let (group, kind) = (cluster.names.find(group), cluster.names.find(kind));
            let found = group
                .zip(kind)
                .and_then(|(group, kind)| cluster.kinds.find_by_group(group, kind));
            found.expect("a built-in kind")
        };
        Codec {
            pod_kind: find_kind("", "Pod"),
            replica_set_kind: find_kind("apps", "ReplicaSet"),
            deployment_kind: find_kind("apps", "Deployment"),
            cluster,
            templates: BTreeMap::new(),
            non_numeric_versions: Vec::new(),
            empty_cache,
        }
    }

    pub(super) fn kind_of_resource(&self, resource: &str) -> KindId {
        let ids = self.cluster.kinds.ids();
        let has_resource = |id: &KindId| self.text(self.cluster.kinds.get(*id).resource) == resource;
        ids.into_iter().find(has_resource).expect("a built-in resource")
    }

    pub(super) fn intern(&mut self, text: &str) -> Name {
        Arc::make_mut(&mut self.cluster.names).intern(text)
    }

    pub(super) fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }

    /// Parses a recorded object.
    pub(super) fn parse_object(&mut self, kind: KindId, recorded: &Value) -> Result<Arc<Object>, String> {
        let meta = self.parse_meta(&recorded["metadata"])?;
        if let Some(template) = recorded["spec"].get("template") {
            let mut without_hash_label = template.clone();
            if let Some(labels) = without_hash_label["metadata"]["labels"].as_object_mut() {
                labels.remove("pod-template-hash");
            }
            let digest = hash_recorded_template(&without_hash_label).content;
            self.templates.entry(digest).or_insert_with(|| template.clone());
        }
        let mut reader = WorkloadReader {
            names: Arc::make_mut(&mut self.cluster.names),
            epoch: EPOCH,
            template: |template: &Value| Some(hash_recorded_template(template)),
            keep_annotation: |_| true,
        };
        let facts = if kind == self.pod_kind {
            read_pod(&mut reader, recorded).map(Facts::Pod)
        } else if kind == self.replica_set_kind {
            read_replica_set(&mut reader, recorded).map(|facts| Facts::ReplicaSet(Arc::new(facts)))
        } else if kind == self.deployment_kind {
            read_deployment(&mut reader, recorded).map(|facts| Facts::Deployment(Arc::new(facts)))
        } else {
            Ok(Facts::None)
        };
        let facts = facts.map_err(|error| format!("{}: {:?}", error.field, error.problem))?;
        Ok(Arc::new(Object { kind, meta, facts }))
    }

    fn parse_meta(&mut self, recorded: &Value) -> Result<ObjectMeta, String> {
        let parse_time = |text: &Value| match text.as_str() {
            None => Ok(None),
            Some(text) => match Epoch::parse(text) {
                Some(parsed) => Ok(Some(Time::from_secs(parsed.unix_s - EPOCH.unix_s))),
                None => Err(format!("invalid timestamp: {text}")),
            },
        };
        let (creation_timestamp, deletion_timestamp) = (
            parse_time(&recorded["creationTimestamp"])?,
            parse_time(&recorded["deletionTimestamp"])?,
        );
        let references = recorded["ownerReferences"]
            .as_array()
            .cloned()
            .unwrap_or_default();
        let owner_references: Vec<OwnerReference> = references
            .iter()
            .map(|reference| self.parse_owner_reference(reference))
            .collect();
        let mut labels: Vec<(Name, Name)> = Vec::new();
        for (key, value) in recorded["labels"].as_object().into_iter().flatten() {
            labels.push((self.intern(key), self.intern(value.as_str().unwrap_or_default())));
        }
        let finalizers: List<Name> = super::strings(&recorded["finalizers"])
            .iter()
            .map(|name| self.intern(name))
            .collect();
        let field = |name: &str| recorded[name].as_str().unwrap_or_default().to_owned();
        Ok(ObjectMeta {
            name: self.intern(&field("name")),
            namespace: self.intern(&field("namespace")),
            uid: self.intern(&field("uid")),
            resource_version: self.parse_version(&recorded["resourceVersion"]),
            generation: recorded["generation"].as_i64().unwrap_or(0),
            creation_timestamp,
            deletion_timestamp,
            finalizers,
            owner_references: owner_references.into(),
            labels: labels.into(),
            ..ObjectMeta::default()
        })
    }

    fn parse_owner_reference(&mut self, recorded: &Value) -> OwnerReference {
        let mut intern_field = |field: &str| {
            let text = recorded[field].as_str().unwrap_or_default();
            Arc::make_mut(&mut self.cluster.names).intern(text)
        };
        OwnerReference {
            api_version: intern_field("apiVersion"),
            kind: intern_field("kind"),
            name: intern_field("name"),
            uid: intern_field("uid"),
            controller: recorded["controller"].as_bool(),
            block_owner_deletion: recorded["blockOwnerDeletion"].as_bool(),
        }
    }

    /// Parses a resourceVersion. All numbers too large for `u64` map to the same value. Each distinct non-numeric
    /// string maps to a value of its own.
    pub(super) fn parse_version(&mut self, recorded: &Value) -> u64 {
        let text = recorded.as_str().unwrap_or_default();
        if text.is_empty() {
            return 0;
        }
        let is_numeric = text.bytes().all(|byte| byte.is_ascii_digit()) && !text.starts_with('0');
        if is_numeric {
            return text.parse().unwrap_or(FIRST_NON_NUMERIC_VERSION - 1);
        }
        let known_index = self.non_numeric_versions.iter().position(|other| other == text);
        let index = known_index.unwrap_or_else(|| {
            self.non_numeric_versions.push(text.to_owned());
            self.non_numeric_versions.len() - 1
        });
        FIRST_NON_NUMERIC_VERSION + index as u64
    }

    /// Formats a value returned by [`Self::parse_version`].
    pub(super) fn format_version(&self, version: u64) -> String {
        match version.checked_sub(FIRST_NON_NUMERIC_VERSION) {
            Some(index) => {
                self.non_numeric_versions[usize::try_from(index).expect("the index fits in a usize")].clone()
            }
            None => version.to_string(),
        }
    }

    /// Renders a pod template as the API returns it.
    pub(super) fn render_template(&self, pod_template: &PodTemplate) -> Value {
        let mut rendered = self
            .templates
            .get(&pod_template.content)
            .cloned()
            .unwrap_or_else(|| json!({}));
        if !pod_template.labels.is_empty() {
            rendered["metadata"]["labels"] = self.render_string_map(&pod_template.labels);
        } else if let Some(meta) = rendered.get_mut("metadata").and_then(Value::as_object_mut) {
            meta.remove("labels");
        }
        rendered
    }

    pub(super) fn render_string_map(&self, pairs: &[(Name, Name)]) -> Value {
        let pairs = pairs
            .iter()
            .map(|&(key, value)| (self.text(key).to_owned(), Value::from(self.text(value))));
        Value::Object(pairs.collect())
    }
}

fn collect_texts<'r>(value: &'r Value, key: &str, names: &mut BTreeSet<&'r str>) {
    match value {
        Value::Object(fields) => {
            if let Some(name) = fields.get(key).and_then(Value::as_str) {
                names.insert(name);
            }
            fields.values().for_each(|field| collect_texts(field, key, names));
        }
        Value::Array(elements) => elements
            .iter()
            .for_each(|element| collect_texts(element, key, names)),
        _ => {}
    }
}

/// Hashes a recorded template. Some are synthetic and cannot be decoded, so their JSON text is digested instead.
fn hash_recorded_template(template: &Value) -> HashedTemplate {
    hash_template(template, 37, Some(Form::Stored)).unwrap_or_else(|| {
        let text = template.to_string();
        let digest = text.bytes().fold(0_u128, |hash, byte| {
            hash.wrapping_mul(0x0100_0000_01b3)
                .wrapping_add(u128::from(byte) + 1)
        });
        HashedTemplate {
            // The FNV state, from which `pod-template-hash` is computed.
            state: 0,
            content: digest,
        }
    })
}
