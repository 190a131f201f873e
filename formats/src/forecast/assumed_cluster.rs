//! Prepares a forecast for manifests, on the cluster that is assumed for them.

use super::Forecaster;
use super::forecaster::prepare_snapshot;
use crate::LoadError;
use crate::dump::Note;
use crate::error::imported::{Assumption, ImportNote, Subject, hook_events};
use crate::manifest::new_world;
use crate::scenario::Scenario;
use crate::scenario::application::{Application, InputOptions};
use crate::snapshot::Snapshot;
use crate::snapshot::view::{array_items, manifest_fields};
use crate::survival::configuration::is_configuration;
use crate::versions::VersionChoice;
use kubeloupe_core::Set;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::controllers::internal::kinds::VOLUME;
use kubeloupe_core::object::{CrdFacts, Facts, KindId, Name, Object, ObjectKey};
use kubeloupe_core::sim::Knowledge;
use kubeloupe_core::sim::internal::Gaps;
use serde_json::Value;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

/// The running cluster of some manifests. `None` if they have owners, as a dump that was written by hand does.
pub(super) fn start(
    mut application: Application,
    version: &VersionChoice,
) -> Result<Option<Scenario>, LoadError> {
    let has_owner = |object: &Value| object["metadata"]["ownerReferences"][0].is_object();
    if application.objects.iter().any(has_owner) {
        return Ok(None);
    }
    application.objects.retain(|object| !is_finished_hook(object));
    let options = InputOptions {
        version: version.clone(),
        ..InputOptions::default()
    };
    application.start(&options).map(Some)
}

/// Whether the object is a Helm hook that no longer runs, or no longer exists, once its release is installed.
fn is_finished_hook(object: &Value) -> bool {
    let policy = object["metadata"]["annotations"]["helm.sh/hook-delete-policy"].as_str();
    let mut policies = policy.unwrap_or_default().split(',');
    !hook_events(object).is_empty()
        && (object["kind"] == "Job"
            || object["kind"] == "Pod"
            || policies.any(|policy| policy.trim() == "hook-succeeded"))
}

/// Treats the cluster as a snapshot that lists every built-in kind. Its assumed objects are placeholders.
pub(super) async fn prepare(
    mut scenario: Scenario,
    controllers: ControllerSet,
    step_count: Arc<AtomicU64>,
) -> Forecaster {
    let (assumed, short_names) = (assumed_uids(&mut scenario), short_names(&mut scenario));
    let Scenario {
        mut config,
        cluster,
        objects,
        mut notes,
        epoch,
        seed,
        ..
    } = scenario;
    config.select(controllers);
    config.knowledge = Knowledge::Partial(Arc::new(Gaps {
        assumed: assumed.clone(),
        listed: (cluster.kinds.ids())
            .filter(|&kind| !cluster.kinds.get(kind).custom)
            .collect(),
        ..Gaps::default()
    }));
    let snapshot = Snapshot {
        world: new_world(config, cluster, seed),
        objects,
        assumed,
    };
    // One line of the report stands for all assumptions.
    notes.retain(|note| assumption(note).is_none());
    Forecaster {
        notes,
        short_names,
        is_assumed: true,
        ..prepare_snapshot(snapshot, epoch, step_count).await
    }
}

/// The custom resources for which an operator may run pods that the assumed cluster lacks.
pub(super) fn operated_resources(forecaster: &Forecaster) -> Vec<ObjectKey> {
    let cluster = forecaster.cluster();
    let is_operated = |object: &&Object| {
        let kind = cluster.kinds.get(object.kind);
        let [group, name] = [kind.group, kind.kind].map(|name| cluster.names.text(name));
        kind.custom && !is_configuration(Some(group), name)
    };
    forecaster
        .objects()
        .filter(is_operated)
        .map(Object::key)
        .collect()
}

fn assumption(note: &Note) -> Option<&Assumption> {
    match note {
        Note::Import(note) if let ImportNote::Assumed(assumption) = &**note => Some(assumption),
        _ => None,
    }
}

/// The objects that the manifests only refer to, and the volumes of such claims.
fn assumed_uids(scenario: &mut Scenario) -> Set<Name> {
    let mut uids = Set::default();
    let names = Arc::make_mut(&mut scenario.cluster.names);
    for assumption in scenario.notes.iter().filter_map(assumption) {
        if let Subject::Object(manifest) = &assumption.subject {
            uids.extend(manifest["metadata"]["uid"].as_str().map(|uid| names.intern(uid)));
        }
    }
    let cluster = &scenario.cluster;
    let claims = Vec::from_iter(
        (scenario.objects.iter())
            .filter(|object| uids.contains(&object.meta.uid))
            .map(|object| manifest_fields(cluster, object)["spec"]["volumeName"].take()),
    );
    for object in &scenario.objects {
        let name = cluster.names.text(object.meta.name);
        if cluster.is_kind(object.kind, VOLUME) && claims.iter().any(|volume| volume == name) {
            uids.insert(object.meta.uid);
        }
    }
    uids
}

fn short_names(scenario: &mut Scenario) -> Vec<(Name, KindId)> {
    let mut short_names = Vec::new();
    for object in &scenario.objects {
        if let Facts::Crd(CrdFacts { defines: Some(kind) }) = object.facts {
            let fields = manifest_fields(&scenario.cluster, object);
            let names = Arc::make_mut(&mut scenario.cluster.names);
            for name in array_items(&fields["spec"]["names"]["shortNames"]) {
                short_names.extend(name.as_str().map(|name| (names.intern(name), kind)));
            }
        }
    }
    short_names
}
