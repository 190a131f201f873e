//! Reproduces the messages of the Events that controllers record.

use crate::wire::epoch::Epoch;
use crate::wire::workload_message::{MessageContext, sync_error_message};
use kubeloupe_core::controllers::workloads::WorkloadEvent;
use kubeloupe_core::controllers::workloads::deployment::DeploymentEvent;
use kubeloupe_core::controllers::workloads::replica_set::PodEvent;
use kubeloupe_core::object::{Name, Names};
use kubeloupe_core::sim::{EventReason, EventRecord};

/// The message of an Event, exactly as its controller writes it.
pub(crate) fn event_message(names: &Names, record: &EventRecord) -> String {
    match record.reason {
        EventReason::OwnerRefInvalidNamespace { owner } => {
            let text = |name: Name| names.text(name);
            format!(
                "ownerRef [{}/{}, namespace: {}, name: {}, uid: {}] does not exist in namespace \"{}\"",
                text(owner.api_version),
                text(owner.kind),
                text(owner.namespace),
                text(owner.name),
                text(owner.uid),
                text(record.regarding.namespace),
            )
        }
        EventReason::RegisteredNode => {
            let node = names.text(record.regarding.name);
            format!("Node {node} event: Registered Node {node} in Controller")
        }
        EventReason::RemovingNode => {
            let node = names.text(record.regarding.name);
            format!("Node {node} event: Removing Node {node} from Controller")
        }
        EventReason::NodeNotReady => {
            format!(
                "Node {} status is now: NodeNotReady",
                names.text(record.regarding.name)
            )
        }
        EventReason::Scheduled { node } => {
            let [namespace, name, node] =
                [record.regarding.namespace, record.regarding.name, node].map(|name| names.text(name));
            format!("Successfully assigned {namespace}/{name} to {node}")
        }
        EventReason::SuccessfulCreate { name } | EventReason::SuccessfulDelete { name } => {
            let (name, owner) = (names.text(name), names.text(record.regarding.name));
            let (verb, past) = match record.reason {
                EventReason::SuccessfulCreate { .. } => ("create", "Created"),
                _ => ("delete", "Deleted"),
            };
            match names.text(record.regarding.kind) {
                "StatefulSet" => format!("{verb} Pod {name} in StatefulSet {owner} successful"),
                "CronJob" => format!("{past} job {name}"),
                _ => format!("{past} pod: {name}"),
            }
        }
        EventReason::PodNodeNotReady => "Node is not ready".to_owned(),
        EventReason::MarkingForDeletion => format!("Marking for deletion {}", pod_description(names, record)),
        EventReason::CancellingDeletion => {
            format!("Cancelling deletion of {}", pod_description(names, record))
        }
    }
}

fn pod_description(names: &Names, record: &EventRecord) -> String {
    let pod = record.regarding;
    format!("Pod {}/{}", names.text(pod.namespace), names.text(pod.name))
}

/// The type, reason and message of an Event about the object called `name`, exactly as the controller writes them.
pub(crate) fn workload_event(
    context: MessageContext<'_>,
    name: &str,
    event: &WorkloadEvent,
) -> (&'static str, &'static str, String) {
    let name_text = |name: Name| context.names.text(name);
    let error_text = |error| sync_error_message(context, Epoch::DEFAULT, error);
    match event {
        WorkloadEvent::Pod(PodEvent::Created(pod)) => (
            "Normal",
            "SuccessfulCreate",
            format!("Created pod: {}", name_text(*pod)),
        ),
        WorkloadEvent::Pod(PodEvent::Deleted(pod)) => (
            "Normal",
            "SuccessfulDelete",
            format!("Deleted pod: {}", name_text(*pod)),
        ),
        WorkloadEvent::Pod(PodEvent::CreateFailed(error)) => (
            "Warning",
            "FailedCreate",
            format!("Error creating: {}", error_text(error)),
        ),
        WorkloadEvent::Pod(PodEvent::DeleteFailed(error)) => (
            "Warning",
            "FailedDelete",
            format!("Error deleting: {}", error_text(error)),
        ),
        WorkloadEvent::Deployment(event) => match event {
            DeploymentEvent::Scaled { set, from, to } => (
                "Normal",
                "ScalingReplicaSet",
                format!(
                    "Scaled {} replica set {} from {from} to {to}",
                    if from < to { "up" } else { "down" },
                    name_text(*set)
                ),
            ),
            DeploymentEvent::CreateFailed(replica_set, error) => (
                "Warning",
                "ReplicaSetCreateError",
                format!(
                    "Failed to create new replica set {:?}: {}",
                    name_text(*replica_set),
                    error_text(error)
                ),
            ),
            DeploymentEvent::SelectingAll => (
                "Warning",
                "SelectingAll",
                "This deployment is selecting all pods. A non-empty selector is required.".to_owned(),
            ),
            DeploymentEvent::RolledBack(revision) => (
                "Normal",
                "DeploymentRollback",
                format!("Rolled back deployment {name:?} to revision {revision}"),
            ),
            DeploymentEvent::RollbackUnchanged => (
                "Warning",
                "DeploymentRollbackTemplateUnchanged",
                format!("The rollback revision contains the same template as current deployment {name:?}"),
            ),
            DeploymentEvent::NoLastRevision => (
                "Warning",
                "DeploymentRollbackRevisionNotFound",
                "Unable to find last revision.".to_owned(),
            ),
            DeploymentEvent::NoSuchRevision => (
                "Warning",
                "DeploymentRollbackRevisionNotFound",
                "Unable to find the revision to rollback to.".to_owned(),
            ),
        },
    }
}
