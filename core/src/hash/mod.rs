//! The hashes of pod templates and revisions, as each Kubernetes version computes them (rules HS, SP, QT and DF).
//!
//! `ComputeHash` hashes the *dump* of a template: the text that go-spew prints for the Go struct. The hash therefore
//! depends on the struct layout in the controller manager's version ([`schema`]), on the defaults that the API server
//! applied, and on the internal state of quantities. Hashing has three stages:
//!
//! 1. [`Template`] holds the JSON value.
//! 2. [`prepare()`] decodes it into the types of one version. For a manifest, it also applies defaults and drops
//!    feature-gated fields.
//! 3. [`PreparedTemplate::hash`] streams the dump into the hash. [`PreparedTemplate::dump`] returns the dump as a
//!    string.
//!
//! A controller needs only [`pod_template_hash()`] and [`replica_set_name`].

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
pub mod schema;
mod template;
mod value;

pub use collision::{
    DaemonSetCollision, DeploymentCollision, ExistingReplicaSet, StatefulSetCollision, daemon_set_collision,
    deployment_collision, stateful_set_collision,
};
pub use encode::{IntegerFormat, go_json};
pub use error::{ExpectedType, HashError, TemplateLimit};
pub use fnv32::{Fnv1, Fnv1a};
#[doc(hidden)]
pub use image::default_pull_policy;
pub use leaf::LocalTimeZone;
pub use names::{controller_revision_name, pod_generate_name, replica_set_name, truncates_replica_set_names};
pub use pod_template_hash::{HASH_LABEL, PodTemplateHash, pod_template_hash, with_collision_count};
pub use prepare::{Certainty, Form, PreparedTemplate, form_of, prepare, unknown_fields};
pub use quantity::{Format, MAX_QUANTITY_BYTES, MAX_QUANTITY_EXPONENT, Quantity, QuantityError};
pub use revision::{
    CONTROLLER_REVISION_HASH_LABEL, REVISION_HASH_LABEL, hash_labels_differ, revision_data, revision_hash,
};
pub use safe_encode::{safe_decode, safe_encode};
pub use template::{MAX_DEPTH, MAX_TEXT_BYTES, MAX_VALUES, Template};
pub use value::{Shape, Value, ValueMap};
