//! The objects that a run changes. They are recorded so that the ownership graph can reserve space for them without
//! replaying the run.

use super::extract::finalizers;
use crate::recorder::RecordedStep;
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::kinds::{CLAIM, NODE, POD};
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::{Effect, World};
use std::sync::Arc;

/// The maximum number of records. It is several times the number of objects that the ownership graph can show.
const MAX_RECORDS: usize = 1_000;

/// An object with the relations (owners, node and storage) that it has from step `position` onwards.
#[derive(Clone, Debug)]
pub(crate) struct ObjectRecord {
    pub position: usize,
    pub object: Arc<Object>,
    /// The names of a Pod's claims, or of a claim's volume.
    pub storage_names: Vec<String>,
}

impl ObjectRecord {
    pub(crate) fn new(world: &World, object: &Arc<Object>, position: usize) -> Self {
        let mut storage_names = Vec::new();
        if world.cluster().is_kind(object.kind, POD) {
            let fields = world.fields(object);
            let volumes = fields["spec"]["volumes"].as_array().into_iter().flatten();
            let claims = volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str());
            storage_names.extend(claims.map(str::to_owned));
        } else if world.cluster().is_kind(object.kind, CLAIM) {
            storage_names.extend(
                world.fields(object)["spec"]["volumeName"]
                    .as_str()
                    .map(str::to_owned),
            );
        }
        ObjectRecord {
            position,
            object: object.clone(),
            storage_names,
        }
    }

    /// The Node that runs a Pod.
    pub(crate) fn node(&self) -> Option<Name> {
        match &self.object.facts {
            Facts::Pod(pod) => Some(pod.node),
            _ => None,
        }
    }

    fn adds_relations_to(&self, earlier: &ObjectRecord) -> bool {
        let earlier_owners = &earlier.object.meta.owner_references;
        let mut owners = self.object.meta.owner_references.iter();
        owners.any(|owner| earlier_owners.iter().all(|other| other.uid != owner.uid))
            || self.node() != earlier.node()
            || self
                .storage_names
                .iter()
                .any(|name| !earlier.storage_names.contains(name))
    }
}

/// Whether a write changes the ownership graph: it creates or removes an object, starts its deletion, or changes its
/// finalizers or owners.
pub(crate) fn is_visible_write(change: Change, before: Option<&Object>, after: &Object) -> bool {
    change != Change::Modified
        || before.is_some_and(|before| {
            before.meta.deletion_timestamp != after.meta.deletion_timestamp
                || before.meta.owner_references != after.meta.owner_references
                || !finalizers(before).eq(finalizers(after))
        })
}

/// Stores one record for each object that the run changes, and another record whenever that object gains a relation.
#[derive(Clone, Debug, Default)]
pub(crate) struct AffectedObjects {
    /// Each record, with the position of the step that added it.
    records: Vec<(usize, ObjectRecord)>,
}

impl AffectedObjects {
    /// All records, or `None` if their number has reached `MAX_RECORDS`.
    pub(crate) fn records(&self) -> Option<impl Iterator<Item = &ObjectRecord>> {
        (self.records.len() < MAX_RECORDS).then(|| self.records.iter().map(|(_, record)| record))
    }

    /// Records the objects that a step writes, if their UIDs are in `first_affected_at`.
    pub(super) fn record(&mut self, step: &RecordedStep<'_>, first_affected_at: &Map<Name, usize>) {
        for effect in step.effects {
            let Effect::Written {
                change,
                before,
                after,
                ..
            } = effect
            else {
                continue;
            };
            let uid = after.meta.uid;
            // A Node that `zones` provides is missing from the first picture, and joins it once an action names it.
            let cluster = step.world.cluster();
            let is_named_node = step.world.config().has_zones()
                && cluster.is_kind(after.kind, NODE)
                && !cluster.is_implied(after);
            if self.records.len() >= MAX_RECORDS || !(is_named_node || first_affected_at.contains_key(&uid)) {
                continue;
            }
            let existing_index = self
                .records
                .iter()
                .rposition(|(_, record)| record.object.meta.uid == uid);
            if existing_index.is_none() {
                if !is_named_node && !is_visible_write(*change, before.as_deref(), after) {
                    continue;
                }
                let first_record = match change {
                    Change::Added => ObjectRecord::new(step.world, after, step.position),
                    _ => ObjectRecord::new(step.world, before.as_ref().unwrap_or(after), 0),
                };
                self.records.push((step.position, first_record));
            }
            let latest_record = ObjectRecord::new(step.world, after, step.position);
            if latest_record
                .adds_relations_to(&self.records[existing_index.unwrap_or(self.records.len() - 1)].1)
            {
                self.records.push((step.position, latest_record));
            }
        }
    }

    pub(super) fn truncate(&mut self, length: usize) {
        self.records.retain(|&(position, _)| position <= length);
    }
}
