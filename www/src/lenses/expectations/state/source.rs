//! Turns the open cluster into the scenario that the lens plays.

use crate::cluster::Source;
use crate::state::{ClusterDocument, ExpectationsOptions, Lens, ScenarioSource, Start};
use crate::store::OpenDocument;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::internal::kinds::{POD, REPLICA_SET};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::Object;
use kubeloupe_engine::document::UserAction;
use kubeloupe_engine::lenses::expectations::queue_key;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::object_json;
use serde_json::{Value, json};
use std::rc::Rc;

pub struct ComparedScenario {
    pub scenario: Scenario,
    pub options: ExpectationsOptions,
    pub start: Rc<Start>,
    /// For a dump that is simulated in part, the scenario file with the one ReplicaSet that is simulated.
    pub part: Option<Value>,
}

impl PartialEq for ComparedScenario {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl ComparedScenario {
    /// The error says what the cluster lacks.
    pub fn new(OpenDocument { cluster, document }: &OpenDocument, lang: Lang) -> Result<Self, String> {
        let (settings, start) = (&document.scenario.settings, document.scenario.start.clone());
        let mut options = settings.expectations.clone();
        let (scenario, part) = match (&cluster.scenario, &cluster.source) {
            (Some(scenario), _) => (settings.configure_automatic(scenario), None),
            (None, source) if let Some(scenario) = document.scenario.observed_scenario() => {
                if options.replica_set.is_empty() {
                    options.replica_set = source.as_deref().and_then(first_replica_set).unwrap_or_default();
                }
                (settings.configure_automatic(&scenario), None)
            }
            (None, source) => {
                let part = source.as_ref().and_then(|source| {
                    let chosen = extract(source, &options.replica_set);
                    chosen.or_else(|| extract(source, &first_replica_set(source)?))
                });
                let part = part.ok_or(tr!(lang, expectations_no_replica_set))?;
                options.replica_set = part["title"].as_str().unwrap_or_default().to_owned();
                (
                    settings.configure_automatic(&ScenarioSource::of_value(&part).read(lang)?),
                    Some(part),
                )
            }
        };
        if !scenario.config.runs(ControllerId::ReplicaSet) {
            return Err(tr!(lang, lens_controller_off, controller = "replicaset"));
        } else if !Lens::Expectations.applies_to(&scenario) && !creates_workload(document) {
            return Err(tr!(lang, expectations_none).to_owned());
        }
        Ok(ComparedScenario {
            scenario,
            options,
            start,
            part,
        })
    }
}

/// Whether one of the user's actions creates a ReplicaSet or a Deployment.
pub fn creates_workload(document: &ClusterDocument) -> bool {
    let mut entries = document.actions.iter().flat_map(UserAction::requests);
    entries.any(|entry| {
        matches!(
            entry["create"]["kind"].as_str(),
            Some("ReplicaSet" | "Deployment")
        )
    })
}

/// The ReplicaSets of the open cluster, each with its `namespace/name`.
pub fn replica_sets(source: &Source) -> impl Iterator<Item = (String, &Object)> {
    let kind = source.cluster.kind_named(REPLICA_SET);
    objects(source)
        .filter(move |object| Some(object.kind) == kind)
        .map(|set| (queue_key(&source.cluster.names, set), set))
}

/// The key of a ReplicaSet that can be simulated, preferably one with Pods.
fn first_replica_set(source: &Source) -> Option<String> {
    let candidates = replica_sets(source).filter_map(|(key, set)| {
        let spec = object_json(&source.cluster, source.epoch, &[], set)["spec"].take();
        (spec["selector"].is_object() && spec["template"].is_object()).then(|| (key, spec["replicas"] != 0))
    });
    let mut first = None;
    for (key, has_pods) in candidates {
        if has_pods {
            return Some(key);
        }
        first.get_or_insert(key);
    }
    first
}

fn objects(source: &Source) -> impl Iterator<Item = &Object> {
    source
        .catalog
        .opened()
        .filter_map(|id| source.catalog.get(id).object.as_deref())
}

/// A scenario with one ReplicaSet and its Pods. No Deployment controller runs, because it would undo the user's scaling.
fn extract(source: &Source, key: &str) -> Option<Value> {
    let (_, set) = replica_sets(source).find(|(name, _)| name == key)?;
    let pods = objects(source).filter(|pod| {
        controller_of(pod).is_some_and(|owner| owner.uid == set.meta.uid)
            && source.cluster.is_kind(pod.kind, POD)
    });
    let write = |object| object_json(&source.cluster, source.epoch, &[], object);
    let objects: Vec<_> = [set].into_iter().chain(pods).map(write).collect();
    let spec = &objects[0]["spec"];
    // The run without expectations may never become quiescent. Each user action postpones the end.
    let scenario = json!({
        "kubeloupe": "v2", "start": "listed", "title": key, "kubernetes": format!("1.{}", source.cluster.minor), "until": "5s",
        "controllers": ["replicaset", "kubelet"], "objects": objects,
    });
    (spec["selector"].is_object() && spec["template"].is_object()).then_some(scenario)
}
