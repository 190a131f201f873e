use crate::object::{
    KindId, List, Name, NamespaceCondition, NamespacePhase, Object, ObjectKey, OwnerReference, PodCondition,
    PodPhase, Taint, Time,
};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

/// A request to the API server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    pub target: Target,
    pub verb: Verb,
}

/// The path of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Target {
    pub kind: KindId,
    /// The apiVersion in the path.
    pub api_version: Name,
    /// The namespace in the path, or empty. If it is set for a cluster-scoped kind, the response is a 404 with no
    /// `reason` (GC-58).
    pub namespace: Name,
    /// The name in the path. Empty for list, create and deletecollection.
    pub name: Name,
}

/// The verb of a request, with its body.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verb {
    /// GET of one object.
    Get,
    /// GET of all objects of the kind in the target's namespace, or in all namespaces if the target has no namespace.
    List,
    /// POST. The `uid`, `resourceVersion` and timestamps in the body are ignored.
    Create(Box<Create>),
    /// PATCH of the object.
    Patch(Box<Patch>),
    /// PUT of an object, ignoring its `status`. If the body has a resourceVersion, it must match the stored one.
    Update(Box<Update>),
    /// PUT of the `status` subresource. Only the status and annotations in the body are used.
    UpdateStatus(Box<Object>),
    /// PUT of a namespace's `status` subresource.
    UpdateNamespaceStatus(Box<NamespaceStatus>),
    /// PUT of a namespace's `finalize` subresource, which sets `spec.finalizers` (NS-11).
    Finalize(Box<Finalize>),
    /// POST to a pod's `eviction` subresource. A drain records it; it cannot be sent as a request of its own.
    Evict,
    /// DELETE.
    Delete(DeleteOptions),
    /// DELETE of a whole collection (API-19).
    DeleteCollection(DeleteOptions),
}

/// The body of a POST.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Create {
    pub object: Object,
    /// The labels of `spec.template`, sorted like `metadata.labels`. A ReplicationController or Job that has no labels
    /// of its own gets these.
    pub template_labels: List<(Name, Name)>,
    /// `metadata.generateName`: the prefix of the generated name, used if the object has no name.
    pub generate_name: Name,
    /// `dryRun=All`.
    pub dry_run: bool,
    /// The interned JSON of the [fields that reconcilers read](crate::controllers).
    pub fields_json: Option<Name>,
    pub json: Option<JsonBody>,
}

/// The body of a PUT.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Update {
    pub object: Object,
    /// See [`Create::fields_json`].
    pub fields_json: Option<Name>,
    pub json: Option<JsonBody>,
}

/// The whole body of a client's POST, PUT or PATCH. Its effect depends on the stored object, so it is read when the
/// request is sent, and only a world that `kubeloupe-formats` has made can read it. It can contain environment values, so
/// it is neither interned nor printed, and the request in an effect does not have it.
#[derive(Clone, PartialEq, Eq)]
pub struct JsonBody {
    pub text: Arc<str>,
    /// The wall-clock time of simulated time 0.
    pub epoch_unix_s: i64,
}

impl fmt::Debug for JsonBody {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("JsonBody").finish_non_exhaustive()
    }
}

/// The body of a PATCH, reduced to the fields that are simulated.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Patch {
    /// The content type.
    pub form: PatchForm,
    /// Whether the patch is for the `status` subresource.
    pub status: bool,
    /// `metadata.name`, or the empty name if the patch sets it to `null`. It must match the name in the request path.
    pub name: Option<Name>,
    /// `metadata.namespace`. It must match the path.
    pub namespace: Option<Name>,
    /// `metadata.uid`. It must match the stored UID (API-18).
    pub uid: Option<Name>,
    /// `metadata.resourceVersion`. A mismatch with the stored version is a conflict (API-18).
    pub resource_version: Option<u64>,
    /// `metadata.finalizers`; empty for both `null` and `[]`.
    pub finalizers: Option<List<Name>>,
    /// `metadata.$deleteFromPrimitiveList/finalizers` of a strategic merge.
    pub removed_finalizers: List<Name>,
    /// `metadata.ownerReferences`.
    pub owner_references: Option<OwnerPatch>,
    /// `metadata.labels` to set, or to remove if the value is `None`.
    pub labels: Vec<(Name, Option<Name>)>,
    /// `metadata.deletionTimestamp`, if the patch sets it directly (API-4).
    pub deletion_timestamp: Option<Time>,
    /// `status.phase` of a pod.
    pub pod_phase: Option<PodPhase>,
    /// The replacement for a node's `spec.taints`.
    pub taints: Option<List<Taint>>,
    /// `spec.unschedulable` of a node.
    pub unschedulable: Option<bool>,
    /// One entry of `status.conditions` of a pod, merged by its type.
    pub pod_condition: Option<PodCondition>,
    /// Whether the patch also changes fields that are not simulated, such as annotations or the spec. It then causes a
    /// write even if no simulated field changes.
    pub touches: bool,
    /// `dryRun=All`.
    pub dry_run: bool,
    pub json: Option<JsonBody>,
}

/// The content type of a patch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PatchForm {
    /// `application/merge-patch+json`: lists are replaced.
    #[default]
    Merge,
    /// `application/strategic-merge-patch+json`: lists are merged by key; rejected (415) for custom resources.
    Strategic,
}

/// What a patch does to the owner references.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OwnerPatch {
    /// Replaces the list.
    Replace(List<OwnerReference>),
    /// Merges entries by UID, as a strategic merge patch does (GC-58, GC-59).
    Merge(Vec<OwnerDirective>),
}

/// One entry of `ownerReferences` in a strategic merge patch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OwnerDirective {
    /// Deletes the entries with this UID (`$patch: delete`).
    Delete(Name),
    /// Sets the fields of the entry with the same UID, or adds the entry.
    Set(OwnerReference),
}

/// The options of a DELETE. The default corresponds to a request without a body.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DeleteOptions {
    /// `gracePeriodSeconds`.
    pub grace_period_s: Option<i64>,
    /// `orphanDependents` (deprecated).
    pub orphan_dependents: Option<bool>,
    /// `propagationPolicy`.
    pub policy: Option<Policy>,
    /// `preconditions.uid`.
    pub uid: Option<Name>,
    /// `preconditions.resourceVersion`.
    pub resource_version: Option<u64>,
    /// `dryRun`. Values other than `All` are rejected.
    pub dry_run: List<Name>,
    /// Whether the body could not be decoded as `DeleteOptions`.
    pub malformed: bool,
}

/// `propagationPolicy`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Policy {
    /// The object is removed after its blocking dependents.
    Foreground,
    /// The object is removed immediately, and its dependents afterwards.
    Background,
    /// The dependents are kept, and their references to the object are removed.
    Orphan,
    /// An invalid value, which the API server rejects (API-5).
    Unknown(Name),
}

/// The body of a PUT on a namespace's status.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NamespaceStatus {
    /// The resourceVersion that the client last read.
    pub resource_version: u64,
    /// `status.phase`.
    pub phase: NamespacePhase,
    /// `status.conditions`.
    pub conditions: List<NamespaceCondition>,
}

/// The body of a PUT on a namespace's `finalize`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finalize {
    /// The resourceVersion that the client last read.
    pub resource_version: u64,
    /// The new value of `spec.finalizers`.
    pub spec_finalizers: List<Name>,
}

impl Verb {
    /// A PUT of this object.
    pub fn update(object: Object) -> Self {
        Verb::Update(Box::new(Update {
            object,
            fields_json: None,
            json: None,
        }))
    }
}

#[doc(hidden)]
impl Verb {
    /// The whole body, if the verb has one.
    pub fn json(&self) -> Option<&JsonBody> {
        match self {
            Verb::Create(create) => create.json.as_ref(),
            Verb::Update(update) => update.json.as_ref(),
            Verb::Patch(patch) => patch.json.as_ref(),
            _ => None,
        }
    }

    /// The place of the whole body, if the verb can have one.
    pub fn json_mut(&mut self) -> Option<&mut Option<JsonBody>> {
        match self {
            Verb::Create(create) => Some(&mut create.json),
            Verb::Update(update) => Some(&mut update.json),
            Verb::Patch(patch) => Some(&mut patch.json),
            _ => None,
        }
    }
}

impl Create {
    /// A POST of this object.
    pub fn new(object: Object) -> Self {
        Create {
            object,
            template_labels: List::EMPTY,
            generate_name: Name::EMPTY,
            dry_run: false,
            fields_json: None,
            json: None,
        }
    }
}

impl Target {
    /// The path of one object.
    pub fn object(key: ObjectKey, api_version: Name) -> Self {
        Target {
            kind: key.kind,
            api_version,
            namespace: key.namespace,
            name: key.name,
        }
    }

    /// The storage key of the object at this path.
    pub fn key(&self) -> ObjectKey {
        ObjectKey {
            kind: self.kind,
            namespace: self.namespace,
            name: self.name,
        }
    }
}
