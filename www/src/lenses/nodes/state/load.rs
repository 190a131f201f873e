//! Turns the open cluster into a [`LoadedScenario`], in slices.

use super::export::observed_file;
use super::loaded::BATCH;
use super::{Checkpoint, LoadedScenario, NodesState};
use crate::cluster::Source;
use crate::state::{NodeOptions, ScenarioSource, Settings};
use kubeloupe_core::Set;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Facts, Object, Time};
use kubeloupe_core::sim::Config;
use kubeloupe_engine::document::UserAction;
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::{Scenario, Until};
use kubeloupe_formats::snapshot::{NodeSnapshot, Snapshot, assume_recent_heartbeats};
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::sync::Arc;

/// How long the lens follows a cluster that does not come from a scenario file.
const DEFAULT_END: Time = Time::from_secs(600);
const OBSERVED_END: Time = Time::from_secs(900);

/// The error is a message for the user. It is empty if the job was cancelled.
pub async fn load(
    state: &NodesState,
    lang: Lang,
    job: &mut impl Checkpoint,
) -> Result<LoadedScenario, String> {
    let (document, cluster) = (state.document(), &state.open.cluster);
    let (read, snapshot) = match (&cluster.scenario, &cluster.source) {
        (Some(scenario), _) => (scenario.clone(), None),
        (None, _) if let Some(mut scenario) = document.scenario.observed_scenario() => {
            scenario.until = Until::Time(OBSERVED_END);
            let (cluster, objects) = (&scenario.cluster, scenario.objects.iter().map(Arc::as_ref));
            let snapshot = NodeSnapshot::new(cluster, scenario.epoch, objects);
            (scenario.into(), Some(snapshot))
        }
        (None, source) => {
            let (scenario, snapshot) = from_cluster(state, source.as_ref().ok_or("")?, lang, job).await?;
            (scenario.into(), Some(snapshot))
        }
    };
    // Each run applies its own flags.
    let settings = Settings {
        nodes: NodeOptions::default(),
        ..document.scenario.settings.clone()
    };
    let mut scenario = settings.configure_automatic(&read);
    if scenario.config.is_snapshot() {
        // This lens shows heartbeats, so the node controllers have work from the start.
        scenario.config.nodes.found_running = true;
    }
    if scenario.until == Until::Quiescent && document.scenario.file().is_none() {
        scenario.until = Until::Time(DEFAULT_END);
    }

    // The picture has a place for each Node that the user creates.
    let mut world = new_world(scenario.config.clone(), scenario.cluster.clone(), scenario.seed);
    let entries = document
        .actions
        .iter()
        .flat_map(UserAction::entries)
        .filter(creates_node);
    let created = entries
        .filter_map(|entry| scenario.read_entry(&entry, &mut world).ok())
        .flatten();
    let created = created.collect();
    scenario.cluster.take_names_of(world.cluster());
    Ok(LoadedScenario::new(lang, scenario, created)?.with_snapshot(snapshot))
}

pub(super) fn creates_node(entry: &Value) -> bool {
    entry["create"]["kind"] == "Node"
}

/// The part of a large dump that the node controllers read.
async fn from_cluster(
    state: &NodesState,
    source: &Source,
    lang: Lang,
    job: &mut impl Checkpoint,
) -> Result<(Scenario, NodeSnapshot), String> {
    let mut scenario = ScenarioSource::of_value(&observed_file(state)).read(lang)?;
    let Scenario {
        cluster,
        objects,
        config,
        ..
    } = &mut scenario;
    let catalog = &source.catalog;
    cluster.take_names_of(&source.current_cluster());
    cluster.kinds = catalog.kinds().clone();
    config.silent_nodes.extend(source.silent_nodes.iter().copied());
    let of_kind = |kind| {
        let kind = source.cluster.kind_named(kind);
        let all = catalog.opened().filter_map(|id| catalog.get(id).object.as_ref());
        all.filter(move |object| Some(object.kind) == kind).cloned()
    };
    for kind in [
        ("", "Node"),
        ("coordination.k8s.io", "Lease"),
        ("", "Pod"),
        ("policy", "PodDisruptionBudget"),
    ] {
        objects.extend(of_kind(kind));
        job.checkpoint().await.ok_or("")?;
    }
    if of_kind(("policy", "PodDisruptionBudget")).next().is_some() {
        // A budget reads the replicas of its Pods' controllers.
        let kinds = ["Deployment", "StatefulSet"]
            .into_iter()
            .chain((!state.replaces_pods()).then_some("ReplicaSet"));
        objects.extend(kinds.flat_map(|kind| of_kind(("apps", kind))));
    }
    if state.replaces_pods() {
        // As in a forecast, a ReplicaSet is simulated only if the dump has all of its pods.
        let workloads = of_kind(("", "Pod"))
            .chain(of_kind(("apps", "ReplicaSet")))
            .collect();
        let config = Config::for_snapshot(ControllerSet::all());
        let snapshot = Snapshot::new(cluster.clone(), workloads, &Set::default(), config, 1);
        cluster.take_names_of(snapshot.world.cluster());
        objects.extend(
            snapshot
                .objects
                .into_iter()
                .filter(|object| matches!(object.facts, Facts::ReplicaSet(_))),
        );
    }
    let mut snapshot = NodeSnapshot::new(cluster, source.epoch, objects.iter().map(Arc::<Object>::as_ref));
    for batch in objects.chunks_mut(BATCH) {
        job.checkpoint().await.ok_or("")?;
        for object in batch {
            if let Some(facts) = snapshot.facts(cluster, object) {
                Arc::make_mut(object).facts = facts;
            }
        }
    }
    assume_recent_heartbeats(objects, config);
    Ok((scenario, snapshot))
}
