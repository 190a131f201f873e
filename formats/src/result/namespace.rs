use crate::wire::condition::message;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Facts, Name, NamespacePhase, Object, Time};
use kubeloupe_core::sim::internal::NamespaceDecision;
use kubeloupe_core::sim::{Decision, Effect, Item, QueueName, World};
use serde::Serialize;

/// The progress of a namespace deletion (NS-11 to NS-15).
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NamespaceResult {
    /// A reference to the namespace, such as `Namespace shop`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The final phase. Absent if the namespace was removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(type = "null | 'Active' | 'Terminating'"))]
    pub phase: Option<&'static str>,
    /// `spec.finalizers` at the end.
    #[serde(rename = "specFinalizers")]
    pub spec_finalizers: Vec<String>,
    /// `status.conditions` at the end.
    pub conditions: Vec<ConditionResult>,
    /// The namespace controller's first 100 syncs.
    pub passes: Vec<PassResult>,
}

/// A status condition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConditionResult {
    /// The condition type.
    #[serde(rename = "type")]
    pub condition: String,
    /// `True`, `False` or `Unknown`.
    pub status: String,
    /// The machine-readable reason.
    pub reason: String,
    /// The human-readable message.
    pub message: String,
}

/// The result of one sync of a terminating namespace.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PassResult {
    /// The virtual time.
    pub at: String,
    /// How the sync ended: `podsFirst` (Pods must be deleted before other content), `contentRemains`, `contentFails`
    /// (deleting some content failed), `discoveryIncomplete` or `finalize`.
    #[cfg_attr(
        test,
        ts(type = "'podsFirst' | 'contentRemains' | 'contentFails' | 'discoveryIncomplete' | 'finalize'")
    )]
    pub outcome: &'static str,
    /// Depending on `outcome`, the number of remaining Pods, of remaining objects, or of resources that failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// The estimated time until the contents are deleted (NS-13).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub estimate_seconds: Option<i64>,
    /// The time of the next sync.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
}

/// The maximum number of syncs that are listed per namespace.
const MAX_SYNCS: usize = 100;

/// Records the namespace controller's syncs, by namespace.
#[derive(Clone, Debug, Default)]
pub(crate) struct NamespaceSyncRecorder(Vec<(Name, Vec<PassResult>)>);

impl NamespaceSyncRecorder {
    /// Records the effects of a step that ended at `at`.
    pub(crate) fn record(&mut self, effects: &[Effect], at: Time) {
        for effect in effects {
            match effect {
                Effect::Decided {
                    item,
                    decision: Decision::Namespace(decision),
                    ..
                } => self.add_sync(item, decision, at),
                Effect::Enqueued {
                    queue: QueueName::Namespace,
                    item: Item::Namespace { name },
                    due: Some(due),
                    ..
                } => {
                    let entry = self.0.iter_mut().find(|(namespace, _)| namespace == name);
                    if let Some(sync) = entry.and_then(|(_, syncs)| syncs.last_mut()) {
                        sync.next = Some(due.to_string());
                    }
                }
                _ => {}
            }
        }
    }

    fn add_sync(&mut self, namespace_identity: &Identity, decision: &NamespaceDecision, at: Time) {
        let (outcome, count, estimate_seconds) = match *decision {
            NamespaceDecision::PodsFirst { pods } => ("podsFirst", Some(pods), None),
            NamespaceDecision::ContentRemains { objects, estimate_s } => {
                ("contentRemains", Some(objects), Some(estimate_s))
            }
            NamespaceDecision::ContentFails { resources } => ("contentFails", Some(resources), None),
            NamespaceDecision::DiscoveryIncomplete => ("discoveryIncomplete", None, None),
            NamespaceDecision::Finalize => ("finalize", None, None),
        };
        let sync = PassResult {
            at: at.to_string(),
            outcome,
            count,
            estimate_seconds,
            next: None,
        };
        let index = self
            .0
            .iter()
            .position(|(namespace, _)| *namespace == namespace_identity.name);
        let index = index.unwrap_or_else(|| {
            self.0.push((namespace_identity.name, Vec::new()));
            self.0.len() - 1
        });
        let syncs = &mut self.0[index].1;
        // The latest sync is kept beyond the limit, so that its requeue is not attributed to the last listed one.
        syncs.truncate(MAX_SYNCS);
        syncs.push(sync);
    }

    /// Returns a result for every namespace that was synced or is terminating at the end.
    pub(crate) fn finish(&self, world: &World) -> Vec<NamespaceResult> {
        let cluster = world.cluster();
        let find_namespace = |name: Name| {
            let kind = cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE)?;
            let mut namespaces = world.api().of_kind(kind);
            namespaces.find(|object| object.meta.name == name)
        };
        let mut results: Vec<NamespaceResult> = self
            .0
            .iter()
            .map(|(name, syncs)| {
                namespace_result(
                    cluster,
                    *name,
                    find_namespace(*name).map(AsRef::as_ref),
                    syncs.iter().take(MAX_SYNCS).cloned().collect(),
                )
            })
            .collect();
        let kind = cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE);
        let namespaces = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
        let terminating = namespaces.filter(|object| object.meta.is_deleting());
        for object in
            terminating.filter(|object| self.0.iter().all(|(namespace, _)| *namespace != object.meta.name))
        {
            results.push(namespace_result(
                cluster,
                object.meta.name,
                Some(object),
                Vec::new(),
            ));
        }
        results
    }
}

fn namespace_result(
    cluster: &Cluster,
    name: Name,
    stored: Option<&Object>,
    syncs: Vec<PassResult>,
) -> NamespaceResult {
    let names = &cluster.names;
    let facts = stored.and_then(|object| match &object.facts {
        Facts::Namespace(facts) => Some(facts),
        _ => None,
    });
    let conditions = facts.into_iter().flat_map(|facts| &facts.conditions);
    let finalizers = facts.into_iter().flat_map(|facts| &facts.spec_finalizers);
    NamespaceResult {
        reference: format!("Namespace {}", names.text(name)),
        phase: facts.map(|facts| match facts.phase {
            NamespacePhase::Active => "Active",
            NamespacePhase::Terminating => "Terminating",
        }),
        spec_finalizers: finalizers
            .map(|&finalizer| names.text(finalizer).to_owned())
            .collect(),
        conditions: conditions
            .map(|condition| ConditionResult {
                condition: names.text(condition.kind).to_owned(),
                status: names.text(condition.status).to_owned(),
                reason: names.text(condition.reason).to_owned(),
                // Format the message as the namespace controller writes it.
                message: message(names, names.text(name), condition),
            })
            .collect(),
        passes: syncs,
    }
}
