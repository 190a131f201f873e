use super::server::{ApiResult, Context};
use super::{ApiServer, labels, namespace, references, tolerations, validation};
use crate::model::{Create, Response, Rule, Target};
use crate::object::{
    Cause, CauseReason, DeploymentStatus, Facts, Field, Kind, List, Name, Names, NamespacePhase, Object,
    ObjectMeta, PodFacts, PodPhase, Reason, ReplicaSetStatus, RevisionOwnerStatus,
};
use crate::versions::Switch;
use alloc::sync::Arc;

impl ApiServer {
    /// Handles a POST.
    pub(super) fn create(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        create: &Create,
    ) -> ApiResult<Response> {
        self.create_object(cx, target, create, false)
    }

    /// Handles a PUT of a missing object whose kind allows create-on-update (API-18).
    pub(super) fn create_by_put(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        body: &Object,
    ) -> ApiResult<Response> {
        let mut object = body.clone();
        object.meta.name = target.name;
        let keep_timestamps = !cx.cluster.has(Switch::ApiCreateByPutClearsSystemFields);
        self.create_object(cx, target, &Create::new(object), keep_timestamps)
    }

    /// With `keep_timestamps`, the body's creation timestamp, deletion timestamp and grace period are preserved.
    fn create_object(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        create: &Create,
        keep_timestamps: bool,
    ) -> ApiResult<Response> {
        self.check_crd_not_terminating(target.kind)?;
        let mut object = create.object.clone();
        // The namespace in the request body must match the one in the URL, and is dropped if the URL has none
        // (upstream: `rest.EnsureObjectNamespaceMatchesRequestNamespace`).
        let body_namespace = object.meta.namespace;
        if body_namespace != Name::EMPTY
            && target.namespace != Name::EMPTY
            && body_namespace != target.namespace
        {
            return Err(Response::failure(Reason::BadRequest));
        }
        object.kind = target.kind;
        object.meta.namespace = target.namespace;
        self.check_namespace_for_create(cx, target.namespace)?;
        let uid = self.next_uid(Arc::make_mut(&mut cx.cluster.names));
        let chosen_name = (object.meta.name == Name::EMPTY && create.generate_name != Name::EMPTY)
            .then(|| self.generate_name(cx.cluster, &mut object, create.generate_name));
        prepare_for_create(cx, &mut object, uid, &create.template_labels);
        // Run the DefaultTolerationSeconds admission plugin, if it is enabled.
        if self.tolerations_defaulted {
            tolerations::add_default_tolerations(&mut object.facts);
        }
        if keep_timestamps {
            let body_meta = &create.object.meta;
            object.meta.creation_timestamp = body_meta.creation_timestamp.or(object.meta.creation_timestamp);
            object.meta.deletion_timestamp = body_meta.deletion_timestamp;
            object.meta.deletion_grace_period_s = body_meta.deletion_grace_period_s;
        }
        let causes = validation::validate_create(cx.cluster, &object);
        if !causes.is_empty() {
            return Err(Response::failure_with_causes(Reason::Invalid, causes));
        }
        if self.get(&object.key()).is_some() {
            // If the existing object is terminating, only the error message differs (API-20).
            return Err(Response::failure(Reason::AlreadyExists));
        }
        self.check_quota(cx, &object)?;
        if create.dry_run {
            return Ok(Response::object(201, Arc::new(object)));
        }
        let created_object = self.write(cx, object, Rule("API-15"));
        if let Some(chosen_name) = chosen_name {
            self.record_name(cx.cluster, &created_object, chosen_name);
        }
        self.after_creation(cx, &created_object);
        Ok(Response::object(201, created_object))
    }

    /// Rejects creation in a terminating or missing namespace (NS-4).
    fn check_namespace_for_create(&self, cx: &Context<'_>, namespace: Name) -> ApiResult<()> {
        if namespace == Name::EMPTY {
            return Ok(());
        }
        match self.namespace(cx.cluster, namespace) {
            None if self.namespaces_assumed => Ok(()),
            None => Err(Response::failure(Reason::NotFound)),
            Some(namespace_object) => match &namespace_object.facts {
                Facts::Namespace(facts) if facts.phase == NamespacePhase::Terminating => {
                    let cause = Cause {
                        reason: CauseReason::NamespaceTerminating,
                        field: Field::Namespace,
                    };
                    Err(Response::failure_with_causes(Reason::Forbidden, [cause].into()))
                }
                _ => Ok(()),
            },
        }
    }
}

/// Sets the system-managed fields, overriding what the client sent (upstream: `rest.BeforeCreate`).
fn prepare_for_create(
    cx: &mut Context<'_>,
    object: &mut Object,
    uid: Name,
    template_labels: &List<(Name, Name)>,
) {
    let cluster = &mut *cx.cluster;
    let kind = cluster.kinds.get(object.kind);
    let meta = &mut object.meta;
    meta.uid = uid;
    meta.resource_version = 0;
    // Only the Pod kind is `graceful`, that is, deleted with a grace period.
    let tracks_generation = kind.has_generation && (!kind.graceful || cluster.has(Switch::ApiPodGeneration));
    meta.generation = i64::from(tracks_generation);
    meta.creation_timestamp = Some(cx.now.truncate_to_seconds());
    meta.deletion_timestamp = None;
    meta.deletion_grace_period_s = None;
    meta.owner_references = references::deduplicated(cluster, &meta.owner_references);
    if meta.labels.is_empty() && inherits_template_labels(&cluster.names, kind) {
        meta.labels = template_labels.clone();
        if cluster.names.text(kind.kind) == "Job" {
            let job_labels = JOB_LABELS.map(|(key, value)| (super::intern(cluster, key), Some(value(meta))));
            meta.labels = labels::with_changes(&cluster.names, &meta.labels, job_labels);
        }
    }
    clear_status(&mut object.facts);
    let kind = cluster.kinds.get(object.kind);
    if kind.graceful {
        let body_facts = match core::mem::take(&mut object.facts) {
            Facts::Pod(facts) => facts,
            _ => PodFacts {
                node: Name::EMPTY,
                phase: PodPhase::Pending,
                termination_grace_period_s: 30,
                detail: None,
            },
        };
        object.facts = Facts::Pod(PodFacts {
            phase: PodPhase::Pending,
            ..body_facts
        });
    } else if namespace::is_namespace(cluster, object.kind) {
        namespace::prepare_for_create(cluster, object);
    }
}

/// Discards the status that the client sent with a new workload.
fn clear_status(facts: &mut Facts) {
    match facts {
        Facts::ReplicaSet(facts) => Arc::make_mut(facts).status = ReplicaSetStatus::default(),
        Facts::Deployment(facts) => Arc::make_mut(facts).status = DeploymentStatus::default(),
        // A StatefulSet or DaemonSet.
        Facts::RevisedSet(facts) => Arc::make_mut(facts).status = RevisionOwnerStatus::default(),
        _ => {}
    }
}

/// A label key, and a function that reads the label's value from the metadata.
type MetadataLabel = (&'static str, fn(&ObjectMeta) -> Name);

/// The labels that a Job gets in addition to those inherited from its template.
const JOB_LABELS: [MetadataLabel; 4] = [
    ("batch.kubernetes.io/controller-uid", |meta| meta.uid),
    ("batch.kubernetes.io/job-name", |meta| meta.name),
    ("controller-uid", |meta| meta.uid),
    ("job-name", |meta| meta.name),
];

fn inherits_template_labels(names: &Names, kind: &Kind) -> bool {
    matches!(
        (names.text(kind.group), names.text(kind.kind)),
        ("", "ReplicationController") | ("batch", "Job")
    )
}
