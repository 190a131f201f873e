//! Says which workloads lack ready Pods before anything has happened.

use super::Cause;
use super::census::{self, Members, node_of};
use super::nodes::NodeStates;
use crate::catalogue::Lang;
use crate::wire::reference::ObjectRef;
use kubeloupe_core::controllers::internal::is_healthy;
use kubeloupe_core::controllers::internal::kinds::{DAEMON_SET, DEPLOYMENT, STATEFUL_SET};
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;

/// Finding a cause copies the world.
const MAX_DESCRIBED: usize = 20;

/// A Deployment, StatefulSet or DaemonSet that lacks ready Pods.
#[derive(Clone, Debug)]
pub struct Unstarted {
    pub object: ObjectRef,
    pub ready: usize,
    pub wanted: usize,
    /// [`Cause::NotCreated`], [`Cause::Starting`] for a Pod that has what it needs, or else why a Pod is Pending.
    pub cause: Cause,
}

/// The workloads that are incomplete in this state of a cluster.
pub fn find_unstarted(world: &World) -> impl Iterator<Item = Unstarted> {
    let (cluster, mut census) = (world.cluster(), census::take(world));
    let kinds = [DEPLOYMENT, STATEFUL_SET, DAEMON_SET]
        .into_iter()
        .filter_map(|kind| cluster.kind_named(kind));
    // An idle workload has a note of its own.
    let workloads = kinds
        .flat_map(|kind| world.api().of_kind(kind))
        .filter(|workload| workload.facts != Facts::None || !world.is_whole(workload));
    workloads.filter_map(move |workload| {
        let id = [
            cluster.kinds.get(workload.kind).kind,
            workload.meta.namespace,
            workload.meta.name,
        ];
        let members = census
            .swap_remove(&id)
            .unwrap_or_else(|| Members::without_pods(world, id));
        let (ready, wanted) = (
            members.pods.iter().filter(|pod| is_healthy(pod)).count(),
            members.wanted(world, 0),
        );
        (ready < wanted).then_some(())?;
        let cause = match members.pods.iter().find(|pod| !is_healthy(pod)) {
            None => Cause::of_refusal(world, workload).unwrap_or(Cause::NotCreated),
            Some(pod) => match Cause::of_pending_pod(world, &NodeStates::default(), pod) {
                Cause::Pending("unready", _) if node_of(pod) != Name::EMPTY => Cause::Starting,
                cause => cause,
            },
        };
        Some(Unstarted {
            object: ObjectRef::of(cluster, workload),
            ready,
            wanted,
            cause,
        })
    })
}

/// Why a Pod cannot start. `None` if it only waits for its turn.
pub fn describe_pending_pod(world: &World, pod: &Object, lang: Lang) -> Option<String> {
    let cause = Cause::of_pending_pod(world, &NodeStates::default(), pod);
    (!matches!(cause, Cause::Pending("unready", _))).then(|| cause.describe(lang))
}

/// One note for each workload that is incomplete in the first state of a cluster.
pub fn describe_unstarted(world: &World, lang: Lang) -> Vec<String> {
    let notes = find_unstarted(world).take(MAX_DESCRIBED).map(|workload| {
        let cause = match workload.cause {
            Cause::NotCreated => tr!(lang, unstarted_not_created).to_owned(),
            Cause::Starting => tr!(lang, unstarted_containers).to_owned(),
            cause => tr!(lang, unstarted_pending, cause = cause.describe(lang)),
        };
        tr!(
            lang,
            unstarted_workload,
            object = workload.object.to_string(),
            ready = workload.ready,
            wanted = workload.wanted,
            cause = cause
        )
    });
    notes.collect()
}
