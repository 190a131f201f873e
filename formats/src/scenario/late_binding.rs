//! Resolves the actions whose request depends on the state of the cluster when they run: each [`ExtendedAction`], and
//! two ways to refer to a Pod through its ReplicaSet.
//!
//! `replicaset/NAME/INDEX` is one of the [`active_pods`] of that ReplicaSet. `replicaset/NAME/deleted` is its most
//! recently deleted Pod whose deletion the workload controllers have not yet observed.

use kubeloupe_core::apiserver::{Change, Request, Target, Verb};
use kubeloupe_core::controllers::kinds::{POD, REPLICA_SET};
use kubeloupe_core::hash::HASH_LABEL;
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, PodTemplate};
use kubeloupe_core::sim::{Action, ActionKind, ExtendedAction, InformerId, Watcher, World};
use kubeloupe_core::workloads::{controller_of, is_active};
use std::sync::Arc;

/// The active Pods that `owner` controls, oldest first and then by name. `replicaset/NAME/INDEX` counts in this order.
pub fn active_pods<'w>(world: &'w World, owner: &Object) -> Vec<&'w Arc<Object>> {
    let kind = world.cluster().kind_named(POD);
    let pods = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
    let mut pods: Vec<_> = pods
        .filter(|pod| is_active(pod) && controls(owner, pod))
        .collect();
    let names = &world.cluster().names;
    pods.sort_by_key(|pod| (pod.meta.creation_timestamp, names.text(pod.meta.name)));
    pods
}

/// Resolves `scale`, `rollback` and references to Pods in one of a scenario's actions. [`next_step`](super::next_step) calls this.
///
/// A reference that matches nothing is left unchanged, so that the API server rejects the request.
pub fn resolve_action(world: &World, action: &Action) -> Action {
    let mut resolved_action = action.clone();
    if let Action::Client(request) = &mut resolved_action {
        match action.kind(&world.cluster().names) {
            ActionKind::Extended {
                action: ExtendedAction::Scale(replicas),
                target,
                ..
            } => {
                request.target = target;
                resolve_scale(world, request, replicas)
            }
            ActionKind::Extended {
                action: ExtendedAction::Rollback(revision),
                target,
                ..
            } => resolve_rollback(world, request, target, revision),
            _ => resolve_pod_reference(world, request),
        };
    }
    resolved_action
}

/// Turns `request` into an update that sets the target's replicas. Returns `None` if the target does not exist.
fn resolve_scale(world: &World, request: &mut Request, replicas: i32) -> Option<()> {
    let mut object = Object::clone(world.api().get(&request.target.key())?);
    if let Facts::ReplicaSet(facts) = &mut object.facts {
        Arc::make_mut(facts).spec.replicas = replicas;
    } else if let Facts::Deployment(facts) = &mut object.facts {
        Arc::make_mut(facts).spec.replicas = replicas;
    }
    request.verb = Verb::Update(Box::new(object));
    Some(())
}

/// The templates of a Deployment's ReplicaSets with their revisions, oldest revision first.
#[doc(hidden)]
pub fn revisions<'w>(world: &'w World, deployment: &Object) -> Vec<(i64, &'w PodTemplate)> {
    let (names, kind) = (&world.cluster().names, world.cluster().kind_named(REPLICA_SET));
    let replica_sets = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
    let mut revisions: Vec<_> = replica_sets
        .filter(|replica_set| controls(deployment, replica_set))
        .filter_map(|replica_set| {
            let Facts::ReplicaSet(facts) = &replica_set.facts else {
                return None;
            };
            let mut annotations = facts.annotations.iter();
            let (_, revision) =
                annotations.find(|(key, _)| names.text(*key) == "deployment.kubernetes.io/revision")?;
            Some((names.text(*revision).parse().ok()?, &*facts.spec.template))
        })
        .collect();
    revisions.sort_by_key(|(revision, _)| *revision);
    revisions
}

/// The Deployment's template at `revision`, or at the previous revision if it is 0 (kubectl: `deploymentRevision`).
#[doc(hidden)]
pub fn revision_to_restore(world: &World, deployment: &Object, revision: i64) -> Option<PodTemplate> {
    let mut revisions = revisions(world, deployment).into_iter();
    let (_, template) = match revision {
        0 => revisions.nth_back(1),
        _ => revisions.find(|(number, _)| *number == revision),
    }?;
    let labels = template.labels.iter().copied();
    Some(PodTemplate {
        labels: labels
            .filter(|(key, _)| world.cluster().names.text(*key) != HASH_LABEL)
            .collect(),
        ..template.clone()
    })
}

/// Turns `request` into an update that restores a template. Returns `None` if there is no such revision.
fn resolve_rollback(world: &World, request: &mut Request, target: Target, revision: i64) -> Option<()> {
    let mut object = Object::clone(world.api().get(&target.key())?);
    let template = revision_to_restore(world, &object, revision)?;
    let Facts::Deployment(facts) = &mut object.facts else {
        return None;
    };
    Arc::make_mut(facts).spec.template = Arc::new(template);
    *request = Request {
        target,
        verb: Verb::Update(Box::new(object)),
    };
    Some(())
}

/// Replaces a `replicaset/NAME/…` reference in `request` with the Pod's name. Returns `None` if there is no such
/// reference, or if it matches no Pod.
fn resolve_pod_reference(world: &World, request: &mut Request) -> Option<()> {
    let cluster = world.cluster();
    let Target { kind, namespace, .. } = request.target;
    let name: &mut Name = match &mut request.verb {
        _ if !cluster.is_kind(kind, POD) => return None,
        Verb::Create(create) => &mut create.object.meta.name,
        _ => &mut request.target.name,
    };
    let (owner_name, index_or_deleted) = cluster
        .names
        .text(*name)
        .strip_prefix("replicaset/")?
        .split_once('/')?;
    let owner = world.api().get(&ObjectKey {
        kind: cluster.kind_named(REPLICA_SET)?,
        namespace,
        name: cluster.names.find(owner_name)?,
    })?;
    let pod = if index_or_deleted == "deleted" {
        let watcher = Watcher::Workloads;
        let events = world.informers().get(InformerId { watcher, kind })?.pending();
        let delete_events =
            events.filter(|(_, event)| event.change == Change::Deleted && controls(owner, &event.object));
        &delete_events.last()?.1.object
    } else {
        *active_pods(world, owner).get(index_or_deleted.parse::<usize>().ok()?)?
    };
    *name = pod.meta.name;
    Some(())
}

fn controls(owner: &Object, pod: &Object) -> bool {
    controller_of(pod).is_some_and(|reference| reference.uid == owner.meta.uid)
}
