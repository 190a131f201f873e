use super::{Workload, revision_data};
use kubeloupe_core::hash::analyse::{AnnotatedDump, explain};
use kubeloupe_core::hash::internal::{
    Certainty, IntegerFormat, PreparedTemplate, controller_revision_name, prepare, revision_hash,
    safe_decode, truncates_replica_set_names,
};
use kubeloupe_core::hash::{HashError, replica_set_name};
use std::rc::Rc;

/// A workload's hash in one Kubernetes version, with the text that is hashed. It is immutable, and compared by address.
#[derive(Debug)]
pub struct HashedTemplate {
    pub workload: Rc<Workload>,
    /// The template in the types of that version.
    pub prepared: PreparedTemplate,
    pub explained: AnnotatedDump,
    pub result: VersionHash,
}

impl PartialEq for HashedTemplate {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl HashedTemplate {
    /// Fails if Kubernetes `1.minor` cannot decode the template.
    pub fn new(workload: &Rc<Workload>, minor: u32, collision_count: Option<i32>) -> Result<Self, HashError> {
        let prepared = prepare(&workload.template, workload.object.form, minor)?;
        let explained = if workload.hashes_revision_data() {
            revision_data::explain(&prepared, &workload.template)
        } else {
            explain(&prepared, &workload.template)?
        };
        Ok(HashedTemplate {
            result: VersionHash::new(workload, &prepared, collision_count),
            workload: workload.clone(),
            prepared,
            explained,
        })
    }
}

/// The hash and the name that Kubernetes `1.minor` computes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VersionHash {
    pub minor: u32,
    /// The encoded hash, as in names.
    pub hash: String,
    /// The value of the `pod-template-hash` label. Up to 1.11, it differs from `hash`.
    pub label: String,
    pub sum: u32,
    /// The name of the ReplicaSet or ControllerRevision, if the workload has one.
    pub name: Option<String>,
    /// Whether the template is hashed as stored, or this version's API defaults were recorded.
    pub is_verified: bool,
    /// Whether the hash depends on the time zone of kube-controller-manager.
    pub depends_on_zone: bool,
    /// Fields that the version does not have.
    pub unknown: Vec<String>,
    /// Fields that the API server drops or rewrites.
    pub gated: Vec<String>,
}

impl VersionHash {
    pub(super) fn of(
        workload: &Workload,
        minor: u32,
        collision_count: Option<i32>,
    ) -> Result<Self, HashError> {
        let prepared = prepare(&workload.template, workload.object.form, minor)?;
        Ok(VersionHash::new(workload, &prepared, collision_count))
    }

    fn new(workload: &Workload, prepared: &PreparedTemplate, collision_count: Option<i32>) -> Self {
        let (object, minor) = (&workload.object, prepared.minor);
        let (hash, label, sum, name);
        if workload.hashes_revision_data() {
            let data = kubeloupe_core::hash::internal::revision_data(prepared, IntegerFormat::Float64);
            // A StatefulSet without a count starts with 0 (HS-22).
            hash = revision_hash(&data, Some(collision_count.unwrap_or(0)));
            sum = safe_decode(&hash).unwrap_or_default();
            name = Some(controller_revision_name(&object.name, &hash));
            label = hash.clone();
        } else {
            let computed = prepared.hash(collision_count);
            (hash, label, sum) = (computed.encoded(), computed.label(minor), computed.sum);
            name = match object.kind.as_str() {
                "Deployment" => Some(replica_set_name(
                    &object.name,
                    &hash,
                    truncates_replica_set_names(minor),
                )),
                "DaemonSet" => Some(format!("{}-{hash}", object.name)),
                _ => None,
            };
        }
        VersionHash {
            minor,
            name: name.filter(|_| !object.name.is_empty()),
            hash,
            label,
            sum,
            is_verified: prepared.certainty() == Certainty::Certain,
            depends_on_zone: prepared.depends_on_time_zone(),
            unknown: prepared.unknown.clone(),
            gated: prepared.gated.clone(),
        }
    }
}
