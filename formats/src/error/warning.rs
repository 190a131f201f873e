//! Warnings about input that was read.

use super::Place;
use super::message::with_place;
use crate::catalogue::Lang;

/// Something that is wrong with the input, which was read despite it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Warning {
    pub place: Place,
    pub kind: WarningKind,
}

/// The cause of a [`Warning`]. An `object` is named by its kind and name.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum WarningKind {
    /// A dump repeats this key.
    DuplicateKey(String),
    /// This error message appears among the objects.
    RequestFailed(String),
    /// Pages of a list are missing. Holds the number of missing objects, if that is known.
    PagesMissing(Option<u64>),
    /// A YAML list in a file that a scenario lists lacks the `kind` that kubectl prints last.
    ListMayBeTruncated,
    /// A tar archive has no end marker.
    ArchiveEndMissing,
    /// The output of `kubectl cluster-info dump` ends in the middle of a container's log.
    LogsEndMissing,
    /// A scenario without a version line is read as `v1`, in which only some controllers run.
    ImpliedControllers,
    /// Watch events were replayed.
    WatchEvents,
    /// The API server would refuse an object.
    ObjectRefused { object: String, cause: String },
    /// The API server would refuse fields of an object that is simulated anyway.
    InvalidFields { object: String, cause: String },
    /// Fields of an object are not simulated.
    UncoveredFields { object: String, fields: String },
    /// A workload has an API version that Kubernetes 1.16 removed.
    RemovedApiVersion { object: String, version: String },
    /// The controller of a workload does not run.
    UnselectedController { object: String, controller: String },
    /// This drawn Deployment is idle, because it owns Pods directly.
    IdleDeploymentWithPods(String),
    /// This drawn Deployment is idle, because several of its ReplicaSets have Pods.
    IdleSeveralReplicaSets(String),
    /// This drawn StatefulSet is idle, because its Pods lack its name or consecutive ordinals.
    IdlePodNames(String),
    /// This drawn DaemonSet is idle, because its Pods are not on different Nodes.
    IdleDaemonSet(String),
    /// This drawn workload is idle, because one of its Pods has other labels.
    IdlePodLabels(String),
    /// The Pod that an earlier release gave `name` cannot be determined, so the one at `reference` is taken.
    ApproximatedName { name: String, reference: String },
}

impl Warning {
    pub(crate) fn describe(&self, lang: Lang) -> String {
        with_place(self.kind.describe(lang), "", &self.place, lang)
    }
}

impl From<WarningKind> for Warning {
    fn from(kind: WarningKind) -> Self {
        let place = Place::default();
        Warning { place, kind }
    }
}

impl WarningKind {
    /// The object that the controllers ignore, wholly or in part, if the warning is about one.
    pub(crate) fn idle_object(&self) -> Option<&str> {
        match self {
            Self::ObjectRefused { object, .. }
            | Self::InvalidFields { object, .. }
            | Self::UncoveredFields { object, .. }
            | Self::UnselectedController { object, .. }
            | Self::RemovedApiVersion { object, .. }
            | Self::IdleDeploymentWithPods(object)
            | Self::IdleSeveralReplicaSets(object)
            | Self::IdlePodNames(object)
            | Self::IdleDaemonSet(object)
            | Self::IdlePodLabels(object) => Some(object),
            _ => None,
        }
    }

    /// Whether objects may be missing.
    pub(crate) fn is_missing_input(&self) -> bool {
        matches!(
            self,
            Self::RequestFailed(_)
                | Self::PagesMissing(_)
                | Self::ListMayBeTruncated
                | Self::ArchiveEndMissing
                | Self::LogsEndMissing
        )
    }

    pub(crate) fn describe(&self, lang: Lang) -> String {
        match self {
            Self::DuplicateKey(key) => tr!(lang, note_duplicate_key, key = key),
            Self::RequestFailed(message) => tr!(lang, note_request_failed, message = message),
            Self::PagesMissing(None) => tr!(lang, note_pages_missing).to_owned(),
            Self::PagesMissing(Some(count)) => tr!(lang, note_objects_missing, count = count),
            Self::ListMayBeTruncated => tr!(lang, error_list_truncated).to_owned(),
            Self::ArchiveEndMissing => tr!(lang, note_archive_end_missing).to_owned(),
            Self::LogsEndMissing => tr!(lang, note_logs_end_missing).to_owned(),
            Self::ImpliedControllers => tr!(lang, note_implied_controllers).to_owned(),
            Self::WatchEvents => tr!(lang, note_watch_events).to_owned(),
            Self::ObjectRefused { object, cause } => {
                tr!(lang, note_object_refused, object = object, cause = cause)
            }
            Self::InvalidFields { object, cause } => {
                tr!(lang, note_invalid_fields, object = object, cause = cause)
            }
            Self::UncoveredFields { object, fields } => {
                tr!(lang, note_uncovered_fields, object = object, fields = fields)
            }
            Self::RemovedApiVersion { object, version } => {
                tr!(lang, note_removed_api_version, object = object, version = version)
            }
            Self::UnselectedController { object, controller } => tr!(
                lang,
                note_unselected_controller,
                object = object,
                controller = controller
            ),
            Self::ApproximatedName { name, reference } => {
                tr!(lang, note_approximated_name, name = name, reference = reference)
            }
            Self::IdleDeploymentWithPods(object) => {
                tr!(lang, note_idle_deployment_with_pods, object = object)
            }
            Self::IdleSeveralReplicaSets(object) => {
                tr!(lang, note_idle_several_replica_sets, object = object)
            }
            Self::IdlePodNames(object) => tr!(lang, note_idle_pod_names, object = object),
            Self::IdleDaemonSet(object) => tr!(lang, note_idle_daemon_set, object = object),
            Self::IdlePodLabels(object) => tr!(lang, note_idle_pod_labels, object = object),
        }
    }
}
