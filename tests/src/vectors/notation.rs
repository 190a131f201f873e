//! The notation for objects, identities and owner references in [test vectors](super).
//!
//! An identity is written `v1 Pod ns1/p#uid`, without `ns1/` for a cluster-scoped kind. A vector's `objects` field
//! assigns short names to identities and object definitions. An owner reference is the owner's short name or identity,
//! followed by any of `blocking`, `nonblocking`, `controller` and `noncontroller`.

use super::strings;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{
    CrdFacts, DefaultPolicy, Facts, Kind, KindSource, List, Name, NamespaceFacts, NamespacePhase, Object,
    ObjectMeta, OwnerReference, PodFacts, PodPhase, Scope, ServedVersion, Time, builtin_kinds,
};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The short names defined in a vector's `objects` field.
#[derive(Default)]
pub(super) struct ObjectTable {
    definitions: BTreeMap<String, Value>,
    identities: Vec<(String, Identity)>,
}

/// Returns a cluster with the built-in kinds of `1.minor` and those in the vector's `kinds` field.
///
/// A kind is written `apiVersion Kind resource`, followed by any of `cluster` (for its scope) and `unmonitored`.
pub(super) fn build_cluster(vector: &Value, minor: u32) -> Result<Cluster, String> {
    let mut cluster = Cluster {
        minor,
        ..Cluster::default()
    };
    let names = Arc::make_mut(&mut cluster.names);
    let mut kinds = builtin_kinds(names, minor);
    for text in strings(&vector["kinds"])? {
        let tokens: Vec<&str> = text.split(' ').collect();
        let [api_version, kind, resource, options @ ..] = tokens.as_slice() else {
            return Err(format!("{text} is not a valid kind"));
        };
        let group = names.intern(api_version.split_once('/').map_or("", |(group, _)| group));
        let version = ServedVersion {
            api_version: names.intern(api_version),
            served: true,
        };
        let kind = names.intern(kind);
        let existing_kind = kinds.find_by_group(group, kind).map(|id| kinds.get(id).clone());
        let definition = match existing_kind {
            Some(mut existing_kind) => {
                existing_kind
                    .versions
                    .retain(|served| served.api_version != version.api_version);
                existing_kind.versions.push(version);
                existing_kind
            }
            None => Kind {
                group,
                kind,
                resource: names.intern(resource),
                versions: vec![version],
                scope: if options.contains(&"cluster") {
                    Scope::Cluster
                } else {
                    Scope::Namespaced
                },
                // The kind is declared explicitly, as discovery would list it.
                known_from: KindSource::Stated,
                custom: true,
                default_policy: DefaultPolicy::DeleteDependents,
                graceful: false,
                has_generation: true,
                monitored: !options.contains(&"unmonitored"),
            },
        };
        kinds.add(definition);
    }
    cluster.kinds = Arc::new(kinds);
    Ok(cluster)
}

impl ObjectTable {
    pub(super) fn read(vector: &Value, cluster: &mut Cluster) -> Result<Self, String> {
        let mut table = ObjectTable::default();
        for (name, definition) in vector["objects"].as_object().into_iter().flatten() {
            // A definition is an identity, or a JSON object with the identity in `is`.
            let text = definition["is"]
                .as_str()
                .or(definition.as_str())
                .ok_or(format!("{name} has no identity"))?;
            table
                .identities
                .push((name.clone(), parse_identity(cluster, text)?));
            table.definitions.insert(name.clone(), definition.clone());
        }
        Ok(table)
    }

    /// Resolves a short name, or parses a full identity.
    pub(super) fn resolve_identity(&self, cluster: &mut Cluster, text: &str) -> Result<Identity, String> {
        match self.identities.iter().find(|(name, _)| name == text) {
            Some((_, identity)) => Ok(*identity),
            None => parse_identity(cluster, text),
        }
    }

    /// Points `name` at the newly created object with this UID.
    pub(super) fn rebind(&mut self, name: &str, uid: Name) {
        if let Some((_, identity)) = self
            .identities
            .iter_mut()
            .find(|(short_name, _)| short_name == name)
        {
            identity.uid = uid;
        }
    }

    /// Returns the short name of an identity, or the full identity if it has none.
    pub(super) fn format_identity(&self, cluster: &Cluster, identity: &Identity) -> String {
        match self
            .identities
            .iter()
            .find(|(_, candidate)| candidate == identity)
        {
            Some((name, _)) => name.clone(),
            None => format!(
                "{}#{}",
                identity.describe(&cluster.names),
                cluster.names.text(identity.uid)
            ),
        }
    }

    /// Like [`Self::format_identity`], but for a stored object. A short name defined with any API version of the
    /// object's kind matches.
    pub(super) fn format_object(&self, cluster: &Cluster, object: &Object) -> String {
        let kind = cluster.kinds.get(object.kind);
        for version in &kind.versions {
            let identity = Identity::of(object, version.api_version, kind.kind);
            if let Some((name, _)) = self
                .identities
                .iter()
                .find(|(_, candidate)| *candidate == identity)
            {
                return name.clone();
            }
        }
        self.format_identity(
            cluster,
            &Identity::of(object, kind.preferred_api_version(), kind.kind),
        )
    }

    pub(super) fn parse_reference(
        &self,
        cluster: &mut Cluster,
        text: &str,
    ) -> Result<OwnerReference, String> {
        let mut text = text;
        let (mut controller, mut blocking) = (None, None);
        while let Some((rest, option)) = text.rsplit_once(' ') {
            match option {
                "blocking" => blocking = Some(true),
                "nonblocking" => blocking = Some(false),
                "controller" => controller = Some(true),
                "noncontroller" => controller = Some(false),
                _ => break,
            }
            text = rest;
        }
        let owner = self.resolve_identity(cluster, text)?;
        Ok(OwnerReference {
            api_version: owner.api_version,
            kind: owner.kind,
            name: owner.name,
            uid: owner.uid,
            controller,
            block_owner_deletion: blocking,
        })
    }

    pub(super) fn parse_references(
        &self,
        cluster: &mut Cluster,
        list: &Value,
    ) -> Result<List<OwnerReference>, String> {
        strings(list)?
            .iter()
            .map(|text| self.parse_reference(cluster, text))
            .collect()
    }

    pub(super) fn format_reference(&self, cluster: &Cluster, reference: &OwnerReference) -> String {
        let entry = self.identities.iter().find(|(_, candidate)| {
            // Compare the apiVersion, kind, name and UID. An owner reference has no namespace.
            candidate.same_coordinates(&Identity::of_reference(reference, candidate.namespace))
        });
        let mut text = match entry {
            Some((name, _)) => name.clone(),
            None => self.format_identity(cluster, &Identity::of_reference(reference, Name::EMPTY)),
        };
        match reference.block_owner_deletion {
            Some(true) => text.push_str(" blocking"),
            Some(false) => text.push_str(" nonblocking"),
            None => {}
        }
        match reference.controller {
            Some(true) => text.push_str(" controller"),
            Some(false) => text.push_str(" noncontroller"),
            None => {}
        }
        text
    }

    /// Builds the object that a step refers to. `args` is a short name, or a JSON object with the name in `object` and
    /// other fields that override the definition.
    pub(super) fn build_object(
        &self,
        cluster: &mut Cluster,
        args: &Value,
    ) -> Result<(String, Object), String> {
        let name = args["object"]
            .as_str()
            .or(args.as_str())
            .ok_or(format!("{args} does not name an object"))?;
        let mut fields: Map<String, Value> = Map::new();
        for source in [self.definitions.get(name).unwrap_or(&Value::Null), args] {
            fields.extend(source.as_object().cloned().into_iter().flatten());
        }
        let identity = self.resolve_identity(cluster, name)?;
        let kind = cluster
            .kinds
            .find_by_api_version(identity.api_version, identity.kind)
            .ok_or(format!("{name}: unknown kind"))?;
        let field = |name: &str| fields.get(name).unwrap_or(&Value::Null);
        let owner_references = self.parse_references(cluster, field("owners"))?;
        let names = Arc::make_mut(&mut cluster.names);
        let finalizers = strings(field("finalizers"))?
            .iter()
            .map(|text| names.intern(text))
            .collect();
        let mut labels: Vec<(String, String)> = Vec::new();
        for (key, value) in field("labels").as_object().into_iter().flatten() {
            labels.push((key.clone(), value.as_str().unwrap_or_default().to_owned()));
        }
        labels.sort();
        let labels = labels
            .iter()
            .map(|(key, value)| (names.intern(key), names.intern(value)))
            .collect();
        let deleting = field("deleting") == &Value::Bool(true);
        let grace_period_s = field("grace").as_i64();
        let deletion_timestamp = deleting.then(|| Time::from_secs(field("deletedAt").as_i64().unwrap_or(0)));
        let meta = ObjectMeta {
            name: identity.name,
            namespace: identity.namespace,
            uid: identity.uid,
            resource_version: field("resourceVersion").as_u64().unwrap_or(0),
            generation: field("generation").as_i64().unwrap_or(0),
            deletion_timestamp,
            deletion_grace_period_s: deletion_timestamp.and(grace_period_s.or(Some(0))),
            finalizers,
            owner_references,
            labels,
            ..ObjectMeta::default()
        };
        let facts = match (names.text(identity.api_version), names.text(identity.kind)) {
            ("v1", "Pod") => Facts::Pod(PodFacts {
                node: names.intern(field("node").as_str().unwrap_or_default()),
                phase: parse_pod_phase(field("phase"))?,
                termination_grace_period_s: field("terminationGracePeriodSeconds").as_i64().unwrap_or(30),
                detail: None,
            }),
            ("v1", "Namespace") => Facts::Namespace(Arc::new(NamespaceFacts {
                spec_finalizers: [Name::KUBERNETES].into_iter().collect::<Vec<_>>().into(),
                phase: if deleting {
                    NamespacePhase::Terminating
                } else {
                    NamespacePhase::Active
                },
                ..NamespaceFacts::default()
            })),
            ("apiextensions.k8s.io/v1", "CustomResourceDefinition") => {
                let defined_kind = field("defines")
                    .as_str()
                    .ok_or("a CustomResourceDefinition needs defines")?;
                let (api_version, kind) = defined_kind.split_once(' ').ok_or("defines: apiVersion Kind")?;
                let (api_version, kind) = (names.intern(api_version), names.intern(kind));
                Facts::Crd(CrdFacts {
                    defines: cluster.kinds.find_by_api_version(api_version, kind),
                })
            }
            _ => Facts::None,
        };
        Ok((name.to_owned(), Object { kind, meta, facts }))
    }
}

fn parse_pod_phase(text: &Value) -> Result<PodPhase, String> {
    Ok(match text.as_str() {
        None | Some("Running") => PodPhase::Running,
        Some("Pending") => PodPhase::Pending,
        Some("Succeeded") => PodPhase::Succeeded,
        Some("Failed") => PodPhase::Failed,
        Some(other) => return Err(format!("unknown phase {other}")),
    })
}

fn parse_identity(cluster: &mut Cluster, text: &str) -> Result<Identity, String> {
    let invalid_identity_error = || format!("{text} is not a valid identity");
    let (path, uid) = text.rsplit_once('#').ok_or_else(invalid_identity_error)?;
    let mut tokens = path.splitn(3, ' ');
    let (Some(api_version), Some(kind), Some(path)) = (tokens.next(), tokens.next(), tokens.next()) else {
        return Err(invalid_identity_error());
    };
    let (namespace, name) = path.split_once('/').unwrap_or(("", path));
    let names = Arc::make_mut(&mut cluster.names);
    Ok(Identity {
        api_version: names.intern(api_version),
        kind: names.intern(kind),
        namespace: names.intern(namespace),
        name: names.intern(name),
        uid: names.intern(uid),
    })
}
