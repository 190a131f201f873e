//! Former names of items in [`crate::wire`].

use crate::epoch::Epoch;
use crate::wire::{
    HashedTemplate, field_path, is_workload_annotation, kind_declaration, object_json, object_metadata_json,
    resolve_kind, to_hashable_value,
};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::hash;
use kubeloupe_core::object::{Field, Kind, KindId, Name, Names, Object};
use serde_json::Value;
use std::borrow::Cow;

#[doc(hidden)]
#[deprecated(note = "renamed to `HashedTemplate`")]
pub type Hashed = HashedTemplate;

#[doc(hidden)]
#[deprecated(note = "renamed to `is_workload_annotation`")]
pub fn is_read_annotation(key: &str) -> bool {
    is_workload_annotation(key)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `object_json`")]
pub fn written(cluster: &Cluster, epoch: Epoch, silent: &[Name], object: &Object) -> Value {
    object_json(cluster, epoch, silent, object)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `object_metadata_json`")]
pub fn written_metadata(cluster: &Cluster, epoch: Epoch, object: &Object) -> Value {
    object_metadata_json(cluster, epoch, object)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `kind_declaration`")]
pub fn stated_kind(cluster: &Cluster, kind: &Kind) -> Option<Value> {
    kind_declaration(cluster, kind)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `to_hashable_value`")]
pub fn hash_value(value: &Value) -> hash::Value {
    to_hashable_value(value)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `resolve_kind`")]
pub fn resolve(
    cluster: &Cluster,
    api_version: Option<&str>,
    matches: impl Fn(&Names, &kubeloupe_core::object::Kind) -> bool,
) -> Option<(KindId, Name)> {
    resolve_kind(cluster, api_version, matches)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `field_path`")]
pub fn field(field: Field) -> Cow<'static, str> {
    field_path(field)
}
