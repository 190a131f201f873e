//! Says which workloads lack ready Pods before anything has happened.

use super::census::{self, Members, node_of};
use super::nodes::NodeStates;
use super::{Cause, MAX_PODS};
use crate::catalogue::Lang;
use crate::reference::ObjectRef;
use kubeloupe_core::controllers::is_healthy;
use kubeloupe_core::controllers::kinds::{DAEMON_SET, DEPLOYMENT, STATEFUL_SET};
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_core::sim::World;

/// Finding a cause copies the world.
const MAX_DESCRIBED: usize = 20;

/// One note for each Deployment, StatefulSet and DaemonSet that is incomplete in the first state of a cluster.
pub fn describe_unstarted(world: &World, lang: Lang) -> Vec<String> {
    let (cluster, Some(mut census)) = (world.cluster(), census::take(world, MAX_PODS)) else {
        return Vec::new();
    };
    let kinds = [DEPLOYMENT, STATEFUL_SET, DAEMON_SET]
        .into_iter()
        .filter_map(|kind| cluster.kind_named(kind));
    // An idle workload has a note of its own.
    let workloads = kinds
        .flat_map(|kind| world.api().of_kind(kind))
        .filter(|workload| workload.facts != Facts::None);
    let notes = workloads.filter_map(|workload| {
        let id = [
            cluster.kinds.get(workload.kind).kind,
            workload.meta.namespace,
            workload.meta.name,
        ];
        let members = census
            .remove(&id)
            .unwrap_or_else(|| Members::without_pods(world, id));
        let (ready, wanted) = (
            members.pods.iter().filter(|pod| is_healthy(pod)).count(),
            members.wanted(world, 0),
        );
        (ready < wanted).then_some(())?;
        let cause = match members.pods.iter().find(|pod| !is_healthy(pod)) {
            None => tr!(lang, unstarted_not_created).to_owned(),
            Some(pod)
                if node_of(pod) != Name::EMPTY && world.missing_requirements(&[pod.key()]) == [None] =>
            {
                tr!(lang, unstarted_containers).to_owned()
            }
            Some(pod) => {
                let cause = Cause::of_pending_pod(world, &NodeStates::default(), pod);
                tr!(lang, unstarted_pending, cause = cause.describe(lang))
            }
        };
        let object = ObjectRef::of(cluster, workload).to_string();
        Some(tr!(
            lang,
            unstarted_workload,
            object = object,
            ready = ready,
            wanted = wanted,
            cause = cause
        ))
    });
    notes.take(MAX_DESCRIBED).collect()
}
