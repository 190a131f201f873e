//! What the menus offer for an object, and the edit or scenario action that it becomes.

use crate::cluster::{ObjectId, Source};
use crate::state::{is_budget_of, new_budget};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Object, ObjectKey, OwnerReference};
use kubeloupe_core::sim::World;
use kubeloupe_engine::document::initial::{
    Change, Draft, Edit, KindDraft, Owner, Rejection, RejectionReason, deletion, manifest_of_copy, target,
};
use kubeloupe_formats::manifest::current;
use serde_json::{Value, json};

/// The key of the taint that the menu of a Node adds.
pub const TAINT_KEY: &str = "maintenance";

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MenuAction {
    Delete(ObjectId, Cascade),
    Create(Box<Draft>),
    Change(ObjectId, Change),
    /// Adds or removes a taint that evicts a Node's Pods.
    Taint(ObjectId, bool),
    /// Creates a PodDisruptionBudget that lets one Pod of a workload be unavailable.
    AddBudget(ObjectId),
    /// Creates a deleted object again, as applying its manifest would.
    Recreate(ObjectId),
    /// Adds a copy with another name to the drawing.
    Duplicate(ObjectId),
    /// Takes an object out of the drawing, without deleting it.
    Erase(ObjectId),
}

impl MenuAction {
    /// Whether the Kubernetes API can do it. Other actions can only edit the initial state.
    pub fn is_request(&self) -> bool {
        match self {
            MenuAction::Delete(..)
            | MenuAction::Taint(..)
            | MenuAction::AddBudget(_)
            | MenuAction::Recreate(_) => true,
            MenuAction::Create(draft) => matches!(draft.kind, KindDraft::Known(_)),
            MenuAction::Change(_, change) => change.is_request(),
            MenuAction::Duplicate(_) | MenuAction::Erase(_) => false,
        }
    }

    /// Whether it is part of drawing, if the user takes it before playback. It is a request instead if there is something
    /// to watch: a deletion, the end of one, or a controller's reaction to a label.
    pub fn is_drawing(&self, source: &Source) -> bool {
        match self {
            MenuAction::Delete(..)
            | MenuAction::Taint(..)
            | MenuAction::AddBudget(_)
            | MenuAction::Recreate(_) => false,
            MenuAction::Change(id, change) if let Ok(object) = original(source, *id) => {
                let is_watched = matches!(change, Change::Labels(_))
                    && matches!(source.catalog.kind_of(*id), "Pod" | "ReplicaSet")
                    && controller_of(object).is_some();
                !is_watched && !object.meta.is_deleting()
            }
            _ => true,
        }
    }

    /// The key of an object. An owner that exists only in references has none.
    pub fn key(source: &Source, id: ObjectId) -> Result<ObjectKey, Rejection> {
        Ok(original(source, id)?.key())
    }

    /// The action as an edit of the initial state.
    pub fn to_edit(&self, source: &Source) -> Result<Edit, Rejection> {
        let key = |id: &ObjectId| Self::key(source, *id);
        Ok(match self {
            MenuAction::Create(draft) => Edit::Add(draft.clone()),
            MenuAction::Change(id, change) => Edit::Change(key(id)?, change.clone()),
            MenuAction::Duplicate(id) => Edit::Duplicate(key(id)?),
            MenuAction::Erase(id) => Edit::Remove(key(id)?),
            MenuAction::Delete(..)
            | MenuAction::Taint(..)
            | MenuAction::AddBudget(_)
            | MenuAction::Recreate(_) => Err(RejectionReason::Gone)?,
        })
    }

    /// The action in the scenario format, for the current state of `world`.
    pub fn to_scenario_action(&self, source: &Source, world: &World) -> Result<Value, Rejection> {
        let (cluster, uid_of) = (world.cluster(), |key: &ObjectKey| {
            Some(world.api().get(key)?.meta.uid)
        });
        let stored = |id| {
            Ok::<_, Rejection>(
                world
                    .api()
                    .get(&Self::key(source, id)?)
                    .ok_or(RejectionReason::Gone)?,
            )
        };
        match self {
            &MenuAction::Delete(id, cascade) => {
                Ok(json!({ "delete": deletion(cluster, Self::key(source, id)?, cascade) }))
            }
            MenuAction::Create(draft) => match draft.kind {
                KindDraft::Known(kind) => Ok(json!({ "create": draft.manifest(cluster, kind, &uid_of)? })),
                KindDraft::Custom(_) => Err(RejectionReason::NotARequest.into()),
            },
            &MenuAction::Recreate(id) => {
                Ok(json!({ "create": manifest_of_copy(cluster, source.epoch, original(source, id)?) }))
            }
            MenuAction::Change(id, change) => change.to_request(cluster, stored(*id)?, &uid_of),
            &MenuAction::AddBudget(id) => {
                let manifest = |object: &Object| current(world, source.epoch, object);
                let (workload, kind) = (stored(id)?, cluster.kind_named(("policy", "PodDisruptionBudget")));
                let is_free = world.is_whole(workload)
                    && !workload.meta.is_deleting()
                    && controller_of(workload).is_none();
                let (workload, mut budgets) = (
                    manifest(workload),
                    kind.into_iter().flat_map(|kind| world.api().of_kind(kind)),
                );
                let budget = new_budget(&workload, 1)
                    .filter(|_| is_free && !budgets.any(|budget| is_budget_of(&manifest(budget), &workload)));
                Ok(json!({ "create": budget.ok_or(RejectionReason::NotARequest)? }))
            }
            &MenuAction::Taint(id, adds) => {
                let node = stored(id)?;
                let mut taints =
                    Vec::from_iter(adds.then(|| json!({ "key": TAINT_KEY, "effect": "NoExecute" })));
                let others = current(world, source.epoch, node)["spec"]["taints"].take();
                taints.extend(
                    others
                        .as_array()
                        .into_iter()
                        .flatten()
                        .filter(|taint| taint["key"] != TAINT_KEY)
                        .cloned(),
                );
                let mut patch = target(cluster, node.key());
                patch["spec"] = json!({ "taints": taints });
                Ok(json!({ "patch": patch }))
            }
            MenuAction::Duplicate(_) | MenuAction::Erase(_) => Err(RejectionReason::NotARequest.into()),
        }
    }
}

pub fn owner_of(source: &Source, id: ObjectId) -> Owner {
    let entry = source.catalog.get(id);
    match &entry.object {
        Some(object) => Owner::Object(object.key()),
        None => Owner::Absent(OwnerReference {
            api_version: entry.identity.api_version,
            kind: entry.identity.kind,
            name: entry.identity.name,
            uid: entry.identity.uid,
            ..OwnerReference::default()
        }),
    }
}

fn original(source: &Source, id: ObjectId) -> Result<&Object, Rejection> {
    let entry = source.catalog.has_id(id).then(|| source.catalog.get(id));
    Ok(entry
        .and_then(|entry| entry.object.as_deref())
        .ok_or(RejectionReason::Gone)?)
}
