//! The file format of the `puzzle` section. The JSON Schema is generated from these types and their comments.

use crate::failure::Failure;
use kubeloupe_figures::lesson::Text;
use serde::Deserialize;

/// A string, or one for each language tag. It can contain `code`, *emphasis* and **strong**.
#[cfg(test)]
#[derive(schemars::JsonSchema)]
#[schemars(untagged, rename = "Text")]
#[expect(dead_code, reason = "only its schema is used")]
enum TextSchema {
    Plain(String),
    Translated(std::collections::BTreeMap<String, String>),
}

/// A reconciler for the scenario's object, and what can happen around it.
#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(
    deny_unknown_fields,
    rename = "Puzzle",
    rename_all = "camelCase",
    expecting = "a mapping"
)]
pub(crate) struct Spec {
    /// The heading.
    #[cfg_attr(test, schemars(with = "TextSchema"))]
    pub title: Text,
    /// The question that the puzzle answers, for lists.
    #[cfg_attr(test, schemars(with = "Option<TextSchema>"))]
    pub question: Option<Text>,
    /// The situation, in a sentence or two.
    #[cfg_attr(test, schemars(with = "Option<TextSchema>"))]
    pub story: Option<Text>,
    /// A hint for the fix.
    #[cfg_attr(test, schemars(with = "Option<TextSchema>"))]
    pub hint: Option<Text>,
    /// The rule to remember, shown once the learner has fixed the reconciler.
    #[cfg_attr(test, schemars(with = "Option<TextSchema>"))]
    pub rule: Option<Text>,
    /// The language tag of plain strings, such as `de`.
    #[serde(default)]
    pub lang: String,
    /// The variable that holds the object. The default is `obj`.
    pub variable: Option<String>,
    /// The operator manages a bucket in the cloud. The value says whether it exists at the start.
    pub bucket: Option<BucketStart>,
    /// The operator manages another object.
    pub child: Option<Child>,
    /// What users and other controllers do, in this order.
    #[serde(default)]
    pub actions: Vec<Action>,
    /// What can go wrong, at most once.
    pub fault: Option<Fault>,
    /// Whether watch events for the object and for the child can overtake each other.
    #[serde(default)]
    pub separate_watches: bool,
    /// What Check tries in addition to the moves that Break it offers.
    #[serde(default)]
    pub check: Vec<Hazard>,
    /// Whether a program that has `UpdateStatus` must get the bucket's ID into the status.
    #[serde(default)]
    pub require_status: bool,
    /// The failure that the learner must cause. Without it, any failure counts.
    pub goal: Option<Failure>,
    /// The reconciler, one statement on each line.
    pub program: String,
    /// The lines that the learner can add. The default is all of them.
    pub palette: Option<Vec<String>>,
    /// Correct programs: no sequence of moves may make them fail.
    #[serde(default)]
    pub fixes: Vec<String>,
    /// Programs that look like fixes, but fail.
    #[serde(default)]
    pub wrong_fixes: Vec<WrongFix>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, expecting = "a mapping with `failure` and `program`")]
pub(crate) struct WrongFix {
    /// A failure that some sequence of moves must cause.
    pub failure: Failure,
    pub program: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum BucketStart {
    Missing,
    Exists,
}

#[derive(Clone, Copy, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, expecting = "a mapping with `kind`")]
pub(crate) struct Child {
    pub kind: ChildKind,
    /// Whether the child exists at the start, with or without an owner reference.
    #[serde(default)]
    pub start: ChildStart,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) enum ChildKind {
    ConfigMap,
    Secret,
    Pod,
    ClusterRole,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum ChildStart {
    #[default]
    Missing,
    Owned,
    Unowned,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Action {
    /// A user deletes the object.
    Delete,
    /// A user deletes the object with `--cascade=foreground`.
    DeleteForeground,
    /// A user changes the object's spec.
    Edit,
    /// Once the object and its child are gone, a user creates an unrelated object with the child's kind and name.
    ReuseName,
    /// A backup controller adds its own finalizer.
    AddFinalizer,
    /// The backup controller removes its finalizer.
    RemoveFinalizer,
    /// A user deletes the child, once it exists.
    DeleteChild,
    /// Once the object is gone, a user creates it again. It has a new UID and no finalizers.
    Recreate,
    /// A user removes the operator's finalizer. Only the hazard `finalizerRemoved` does this.
    #[serde(skip)]
    StripFinalizer,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Fault {
    /// The operator crashes and restarts.
    Crash,
    /// A call to the cloud fails without effect.
    CloudError,
    /// A write takes effect, but the operator gets an error.
    LostResponse,
}

/// Something that can happen in a real cluster, and that a fix must withstand.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Hazard {
    /// Each of the others that applies to the puzzle, except `cloudRefusal` and `finalizerRemoved`.
    All,
    /// The object starts without the operator's finalizer, its bucket and its child.
    EmptyStart,
    /// While the child's name is free, a user creates an unrelated object with that name.
    NameTaken,
    /// The operator crashes and restarts.
    Crash,
    /// A call to the cloud fails without effect.
    CloudError,
    /// A write takes effect, but the operator gets an error.
    LostResponse,
    /// A user deletes the child.
    DeleteChild,
    /// The `delete` action is a foreground deletion.
    DeleteForeground,
    /// A user creates the object again after it is gone.
    Recreate,
    /// Another controller adds its finalizer, and removes it during the deletion.
    SecondFinalizer,
    /// Watch events for the object and for the child overtake each other.
    SeparateWatches,
    /// The cloud refuses to create a bucket, and keeps refusing.
    CloudRefusal,
    /// A user removes the operator's finalizer from an object that is not being deleted.
    FinalizerRemoved,
}

impl Action {
    pub(crate) fn is_deletion(self) -> bool {
        matches!(self, Action::Delete | Action::DeleteForeground)
    }
}

impl ChildKind {
    pub(crate) fn name(self) -> &'static str {
        match self {
            ChildKind::ConfigMap => "ConfigMap",
            ChildKind::Secret => "Secret",
            ChildKind::Pod => "Pod",
            ChildKind::ClusterRole => "ClusterRole",
        }
    }

    pub(crate) fn group(self) -> &'static str {
        match self {
            ChildKind::ClusterRole => "rbac.authorization.k8s.io",
            _ => "",
        }
    }
}
