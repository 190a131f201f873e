//! Finds the workloads of a scenario without `assume` that wait for something which that field would supply.

use super::assume;
use super::namespaces::{name_of, text};
use crate::catalogue::Lang;
use crate::error::imported::{Assumption, ImportNote, Subject};
use crate::scenario::Scenario;
use crate::survival::Cause;
use crate::wire::object_json;
use crate::wire::reference::key_display_name;
use kubeloupe_core::Map;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::unfinished::MissingRequirement;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::iter::successors;

/// A Pod, its ReplicaSet or Job, and their Deployment or CronJob.
const MAX_OWNER_DEPTH: usize = 3;

/// A Pod that does not start because the scenario's objects lack something.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Lack {
    /// The written object that the Pod belongs to, as `Kind namespace/name`.
    workload: String,
    /// The Pod, or the workload whose Pods are refused.
    pub(crate) pod: ObjectKey,
    cause: Cause,
}

impl Lack {
    /// The cause, and the field that removes it.
    pub(crate) fn describe_cause(&self, lang: Lang) -> String {
        tr!(lang, import_lack_cause, cause = self.cause.describe(lang))
    }
}

/// One sentence for each workload that waits in `world` for something that `assume` would supply.
pub fn describe_lacks(scenario: &Scenario, world: &World, lang: Lang) -> Vec<String> {
    let mut lacks = find_lacks(scenario, world);
    let mut seen = BTreeSet::new();
    lacks.retain(|lack| seen.insert(lack.workload.clone()));
    lacks
        .iter()
        .map(|lack| {
            tr!(
                lang,
                import_lack,
                object = lack.workload,
                cause = lack.describe_cause(lang)
            )
        })
        .collect()
}

/// The lacks in `world`, which is a state of a run of `scenario`. What an action has removed is not among them.
pub(crate) fn find_lacks(scenario: &Scenario, world: &World) -> Vec<Lack> {
    let assumptions = assumptions_for(scenario);
    if assumptions.is_empty() {
        return Vec::new();
    }
    let by_uid: Map<_, &Object> = world
        .api()
        .objects()
        .map(|object| (object.meta.uid, &**object))
        .collect();
    let name = |object: &Object| key_display_name(world.cluster(), object.key());
    let pods = Vec::from_iter(world.pending_pods().into_iter().map(|(pod, _)| pod));
    let pending = pods
        .iter()
        .zip(world.missing_requirements(&pods))
        .filter_map(|(pod, missing)| {
            let missing = missing?;
            let owners = successors(world.api().get(pod).map(|pod| &**pod), |object| {
                by_uid.get(&controller_of(object)?.uid).copied()
            });
            let workload = owners.take(MAX_OWNER_DEPTH).map(name).find(|owner| {
                let mut assumed = assumptions
                    .iter()
                    .filter(|assumption| assumption.needed_by.contains(owner));
                assumed.any(|assumption| supplies(&assumption.subject, &missing))
            })?;
            Some(Lack {
                workload,
                pod: *pod,
                cause: Cause::of_requirement(missing)?,
            })
        });
    let refused = world.api().objects().filter_map(|object| {
        let workload = world.has_refused_pods().then(|| name(object))?;
        let mut assumed = assumptions.iter().filter(|assumption| assumption.needed_by.contains(&workload)).peekable();
        assumed.peek()?;
        let cause = Cause::of_refusal(world, object)?;
        let is_supplied = |assumption: &Assumption| {
            matches!((&assumption.subject, &cause), (Subject::Object(manifest), Cause::Pending(_, missing)) if kind_and_name(manifest) == *missing)
        };
        assumed.any(is_supplied).then(|| Lack { workload: name(object), pod: object.key(), cause: cause.clone() })
    });
    pending.chain(refused).collect()
}

/// What `assume` would add to the written objects. It is empty unless they are applied without assumptions.
fn assumptions_for(scenario: &Scenario) -> Vec<Assumption> {
    let cluster = &scenario.cluster;
    let has_assumed =
        (scenario.notes.iter()).any(|note| matches!(note.imported(), Some(ImportNote::Assumed(_))));
    let Some(authorship) = cluster.contents.authorship.as_ref().filter(|_| !has_assumed) else {
        return Vec::new();
    };
    let written = scenario.objects.iter().filter(|object| {
        let key = (cluster.kinds.get(object.kind).kind, object.meta.name);
        authorship.named.contains(&key)
    });
    let objects = written.map(|object| object_json(cluster, scenario.epoch, &[], object));
    let mut file = json!({ "objects": Value::from_iter(objects) });
    assume(&mut file);
    let notes: Vec<ImportNote> = serde_json::from_value(file["imported"].take()).unwrap_or_default();
    let assumptions = notes.into_iter().filter_map(|note| match note {
        ImportNote::Assumed(assumption) => Some(assumption),
        _ => None,
    });
    assumptions.collect()
}

fn supplies(subject: &Subject, missing: &MissingRequirement) -> bool {
    use MissingRequirement::{
        AffinityKey, Claim, Configuration, NodeLabel, Resource, SpreadKey, Storage, VolumeFor, VolumeLabel,
    };
    match (subject, missing) {
        (Subject::Object(manifest), Configuration(object) | Storage(object)) => {
            kind_and_name(manifest) == *object
        }
        (Subject::Object(manifest), Claim(claim)) => {
            manifest["kind"] == "PersistentVolumeClaim" && name_of(manifest) == claim
        }
        (Subject::Object(manifest), VolumeFor(_)) => manifest["kind"] == "PersistentVolume",
        (Subject::Nodes(_), Resource(_) | NodeLabel(_) | VolumeLabel(_) | SpreadKey(_) | AffinityKey(_)) => {
            true
        }
        _ => false,
    }
}

fn kind_and_name(manifest: &Value) -> String {
    format!("{} {}", text(&manifest["kind"]), name_of(manifest))
}
