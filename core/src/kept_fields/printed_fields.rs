//! The fields from which `kubectl get pods` derives READY, STATUS and RESTARTS (upstream: `printPod`). Pods with equal
//! fields share one copy, so container names and start times are left out.

use crate::controllers::reconcile::kinds::{GroupKind, POD};

/// The paths of the fields, by kind. See [`fields_read`](super::fields_read) for the syntax.
pub(super) const READS: &[(GroupKind, &[&str])] = &[(
    POD,
    &[
        "spec.containers.name!",
        "spec.initContainers.name",
        "spec.initContainers.restartPolicy",
        "status.reason",
        "status.containerStatuses.ready",
        "status.containerStatuses.restartCount",
        "status.containerStatuses.state.waiting.reason",
        "status.containerStatuses.state.terminated.reason",
        "status.containerStatuses.state.terminated.exitCode",
        "status.containerStatuses.state.terminated.signal",
        "status.containerStatuses.lastState.terminated.finishedAt",
        "status.initContainerStatuses.name",
        "status.initContainerStatuses.started",
        "status.initContainerStatuses.ready",
        "status.initContainerStatuses.restartCount",
        "status.initContainerStatuses.state.waiting.reason",
        "status.initContainerStatuses.state.terminated.reason",
        "status.initContainerStatuses.state.terminated.exitCode",
        "status.initContainerStatuses.state.terminated.signal",
        "status.initContainerStatuses.lastState.terminated.finishedAt",
    ],
)];
