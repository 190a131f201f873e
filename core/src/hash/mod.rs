//! The hashes of pod templates and revisions, as each Kubernetes version computes them (rules HS, SP, QT and DF).
//!
//! `ComputeHash` hashes the *dump* of a template: the text that go-spew prints for the Go struct. The hash therefore
//! depends on the struct layout in the controller manager's version (`schema`), on the defaults that the API server
//! applied, and on the internal state of quantities. Hashing has three stages:
//!
//! 1. [`Template`] holds the JSON value.
//! 2. `prepare()` decodes it into the types of one version. For a manifest, it also applies defaults and drops
//!    feature-gated fields.
//! 3. `PreparedTemplate::hash` streams the dump into the hash. `PreparedTemplate::dump` returns the dump as a
//!    string.
//!
//! A controller needs only [`pod_template_hash()`] and [`replica_set_name`].

#[doc(hidden)]
pub mod analyse;
mod collision;
mod decode;
mod defaults;
mod dump;
mod encode;
mod equal;
mod error;
mod field_path;
mod fnv32;
mod gates;
mod image;
mod leaf;
mod names;
mod normalise;
mod pod_template_hash;
mod prepare;
mod quantity;
mod revision;
mod safe_encode;
#[doc(hidden)]
pub mod schema;
mod template;
mod value;

pub use error::HashError;
pub use names::replica_set_name;
pub use pod_template_hash::{PodTemplateHash, pod_template_hash};
pub(crate) use revision::hash_labels_differ;
pub use template::Template;
pub(crate) use value::ValueMap;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::collision::{
        DaemonSetCollision, DeploymentCollision, ExistingReplicaSet, StatefulSetCollision,
        daemon_set_collision, deployment_collision, stateful_set_collision,
    };
    pub use super::encode::{IntegerFormat, go_json};
    pub use super::error::{ExpectedType, TemplateLimit};
    pub use super::fnv32::Fnv1a;
    pub use super::image::default_pull_policy;
    pub use super::leaf::LocalTimeZone;
    pub use super::names::{controller_revision_name, pod_generate_name, truncates_replica_set_names};
    pub use super::pod_template_hash::{HASH_LABEL, with_collision_count};
    pub use super::prepare::{Certainty, Form, PreparedTemplate, form_of, prepare, unknown_fields};
    pub use super::quantity::{Format, MAX_QUANTITY_BYTES, MAX_QUANTITY_EXPONENT, Quantity, QuantityError};
    pub use super::revision::{
        CONTROLLER_REVISION_HASH_LABEL, REVISION_HASH_LABEL, revision_data, revision_hash,
    };
    pub use super::safe_encode::{safe_decode, safe_encode};
    pub use super::template::{MAX_DEPTH, MAX_TEXT_BYTES, MAX_VALUES};
    pub use super::value::{Shape, Value};
}
