//! The objects that a run changes. They are recorded so that the ownership graph can reserve space for them without
//! replaying the run.

use super::drains::refused_pods;
use super::extract::finalizers;
use super::status::workload_status;
use crate::recorder::RecordedStep;
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::internal::kinds::{CLAIM, NODE, POD};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, OwnerReference, Time};
use kubeloupe_core::sim::{Effect, World};
use std::ops::Range;
use std::sync::Arc;

/// The maximum number of records for one [`Episode`]. It is several times the number of objects that the ownership graph can show.
const MAX_RECORDS: usize = 1_000;

/// An object with the relations (owners, node and storage) that it has from step `position` onwards.
#[derive(Clone, Debug)]
pub struct ObjectRecord {
    pub position: usize,
    pub object: Arc<Object>,
    /// The names of a Pod's claims, or of a claim's volume.
    pub storage_names: Vec<String>,
    /// A status such as `ImagePullBackOff`.
    pub status: Option<&'static str>,
    /// The UID of the PodDisruptionBudget that refuses to let this Pod be evicted.
    pub budget: Option<Name>,
}

impl ObjectRecord {
    pub fn new(world: &World, object: &Arc<Object>, position: usize) -> Self {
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
            status: workload_status(world, object),
            budget: None,
        }
    }

    /// The Node that runs a Pod.
    pub fn node(&self) -> Option<Name> {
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
            || self.status.is_some() && self.status != earlier.status
            || self
                .storage_names
                .iter()
                .any(|name| !earlier.storage_names.contains(name))
    }
}

/// Whether a write changes the ownership graph: it creates or removes an object, starts its deletion, or changes its
/// finalizers or owners.
pub fn is_visible_write(change: Change, before: Option<&Object>, after: &Object) -> bool {
    change != Change::Modified
        || before.is_some_and(|before| {
            before.meta.deletion_timestamp != after.meta.deletion_timestamp
                || before.meta.owner_references != after.meta.owner_references
                || !finalizers(before).eq(finalizers(after))
        })
}

/// The stored owner that a reference from this namespace names.
pub fn stored_owner<'w>(
    world: &'w World,
    reference: &OwnerReference,
    namespace: Name,
) -> Option<&'w Arc<Object>> {
    let kinds = &world.cluster().kinds;
    let kind = kinds.find_served(reference.api_version, reference.kind)?;
    let namespace = if kinds.get(kind).is_namespaced() {
        namespace
    } else {
        Name::EMPTY
    };
    world
        .api()
        .get(&ObjectKey {
            kind,
            namespace,
            name: reference.name,
        })
        .filter(|owner| owner.meta.uid == reference.uid)
}

/// The actions at one time, and all that follows until the next action. The first episode includes the start of the run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Episode {
    /// The position before its first step.
    pub start: usize,
    /// The position after its first action.
    pub first_action: usize,
    /// The UIDs of the objects that its actions name.
    pub subjects: Vec<Name>,
    /// The UIDs of the Nodes whose last action was to fail or recover together with others.
    pub grouped_nodes: Vec<Name>,
    pub records: Range<usize>,
}

/// For each [`Episode`], stores one record for each object that changes and for its owners, and another record whenever
/// that object gains a relation.
#[derive(Clone, Debug, Default)]
pub struct AffectedObjects {
    /// Each record, with the position of the step that added it.
    records: Vec<(usize, ObjectRecord)>,
    /// The position, the time and the subject's UID of each action, and whether it continues a fault of several Nodes.
    actions: Vec<(usize, Time, Name, bool)>,
    /// The position at which a recorded object loses an owner, by their UIDs. Its removal has an empty owner.
    ends: Map<(Name, Name), usize>,
}

impl AffectedObjects {
    /// The records of an episode or of the whole run, or `None` if their number has reached `MAX_RECORDS`.
    pub fn records(&self, episode: Option<&Episode>) -> Option<impl Iterator<Item = &ObjectRecord>> {
        let records = episode.map_or(&self.records[..], |episode| {
            &self.records[episode.records.clone()]
        });
        (records.len() < MAX_RECORDS).then(|| records.iter().map(|(_, record)| record))
    }

    pub fn episode_at(&self, position: usize) -> Episode {
        let (start, actions) = self.actions_at(position);
        let end = self
            .actions
            .get(actions.end)
            .map_or(usize::MAX, |next| next.0 - 1);
        let mut grouped_nodes = Vec::new();
        for (index, action) in self.actions[..actions.end].iter().enumerate() {
            match action.3 || self.actions.get(index + 1).is_some_and(|next| next.3) {
                true => grouped_nodes.push(action.2),
                false => grouped_nodes.retain(|&uid| uid != action.2),
            }
        }
        let actions = &self.actions[actions];
        Episode {
            grouped_nodes,
            start,
            first_action: actions.first().map_or(usize::MAX, |action| action.0),
            subjects: actions
                .iter()
                .map(|action| action.2)
                .filter(|&uid| uid != Name::EMPTY)
                .collect(),
            records: self.count_up_to(start)..self.count_up_to(end),
        }
    }

    /// [`Episode::start`], and the indexes of the episode's actions.
    fn actions_at(&self, position: usize) -> (usize, Range<usize>) {
        let latest = self
            .actions
            .partition_point(|action| action.0 <= position)
            .saturating_sub(1);
        let time = self.actions.get(latest).map_or(Time::START, |action| action.1);
        let first = self.actions.partition_point(|action| action.1 < time);
        (
            if first == 0 { 0 } else { self.actions[first].0 - 1 },
            first..self.actions.partition_point(|action| action.1 <= time),
        )
    }

    fn count_up_to(&self, position: usize) -> usize {
        self.records.partition_point(|record| record.0 <= position)
    }

    pub fn is_removed_by(&self, uid: Name, position: usize) -> bool {
        self.ends
            .get(&(uid, Name::EMPTY))
            .is_some_and(|&end| end <= position)
    }

    /// Whether a dependent has lost its reference to `owner` by `position`, or is gone itself.
    pub fn is_unlinked_by(&self, dependent: Name, owner: Name, position: usize) -> bool {
        self.is_removed_by(dependent, position)
            || self
                .ends
                .get(&(dependent, owner))
                .is_some_and(|&end| end <= position)
    }

    /// Records the objects that a step writes, if their UIDs are in `first_affected_at`.
    pub(super) fn record(&mut self, step: &RecordedStep<'_>, first_affected_at: &Map<Name, usize>) {
        self.actions.extend(step.title.map(|action| {
            let is_grouped = action.count > 1 && matches!(action.verb(), "fail" | "recover");
            (step.position, action.time, action.uid, is_grouped)
        }));
        let first = self.count_up_to(self.actions_at(step.position).0);
        self.record_refused_evictions(step, first);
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
            let is_named_node = step.world.config().has_zones
                && cluster.is_kind(after.kind, NODE)
                && !cluster.is_implied(after);
            if self.records.len() - first >= MAX_RECORDS
                || !(is_named_node || first_affected_at.contains_key(&uid))
            {
                continue;
            }
            let owners = before
                .iter()
                .flat_map(|before| &before.meta.owner_references)
                .map(|owner| owner.uid);
            let lost =
                owners.filter(|&owner| after.meta.owner_references.iter().all(|kept| kept.uid != owner));
            for owner in lost.chain((*change == Change::Deleted).then_some(Name::EMPTY)) {
                self.ends.insert((uid, owner), step.position);
            }
            let record = ObjectRecord::new(step.world, after, step.position);
            if self.latest(first, uid).is_none() {
                // A Pod that an earlier action created can get its node only now.
                let is_binding = before.as_ref().is_some_and(
                    |before| matches!(&before.facts, Facts::Pod(pod) if Some(pod.node) != record.node()),
                );
                match before.as_ref().filter(|_| *change != Change::Added) {
                    _ if !is_named_node
                        && !is_binding
                        && record.status.is_none()
                        && !is_visible_write(*change, before.as_deref(), after) =>
                    {
                        continue;
                    }
                    None if *change == Change::Added => self.add(step, first, record.clone()),
                    before => self.add(
                        step,
                        first,
                        ObjectRecord::new(step.world, before.unwrap_or(after), 0),
                    ),
                }
            }
            if self
                .latest(first, uid)
                .is_some_and(|earlier| record.adds_relations_to(earlier))
            {
                self.add(step, first, record);
            }
        }
    }

    fn record_refused_evictions(&mut self, step: &RecordedStep<'_>, first: usize) {
        let is_refusal = |effect: &Effect| matches!(effect, Effect::Call(call) if call.response.code == 429);
        if !step.effects.iter().any(is_refusal) {
            return;
        }
        let world = step.world;
        for (pod, budget) in world.drains().iter().flat_map(|drain| refused_pods(world, drain)) {
            let mut known = self.records[first..].iter().map(|record| &record.1);
            if !known.any(|record| record.object.meta.uid == pod.meta.uid && record.budget.is_some()) {
                self.add(step, first, ObjectRecord::new(world, budget, 0));
                self.add(step, first, ObjectRecord::new(world, pod, 0));
                let record = ObjectRecord {
                    budget: Some(budget.meta.uid),
                    ..ObjectRecord::new(world, pod, step.position)
                };
                self.add(step, first, record);
            }
        }
    }

    /// An object's last record, among those from the index `first`.
    fn latest(&self, first: usize, uid: Name) -> Option<&ObjectRecord> {
        self.records[first..]
            .iter()
            .map(|record| &record.1)
            .rfind(|record| record.object.meta.uid == uid)
    }

    fn add(&mut self, step: &RecordedStep<'_>, first: usize, record: ObjectRecord) {
        let mut next = self.records.len();
        self.records.push((step.position, record));
        while next < self.records.len() && self.records.len() - first < MAX_RECORDS {
            let object = self.records[next].1.object.clone();
            for owner in object
                .meta
                .owner_references
                .iter()
                .filter_map(|owner| stored_owner(step.world, owner, object.meta.namespace))
            {
                if self.latest(first, owner.meta.uid).is_none() {
                    self.records
                        .push((step.position, ObjectRecord::new(step.world, owner, 0)));
                }
            }
            next += 1;
        }
    }

    pub(super) fn truncate(&mut self, length: usize) {
        self.records.retain(|&(position, _)| position <= length);
        self.actions.retain(|action| action.0 <= length);
        self.ends.retain(|_, position| *position <= length);
    }
}
