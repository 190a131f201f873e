//! The `has` check of a goal, which counts the objects that are in a given state.

use super::LessonError;
use super::error::{check_length, invalid_value_error};
use super::format::ObjectCheckSpec;
use super::goal::{parse_count_range, read_count_range};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl;
use kubeloupe_engine::kubectl::Context;
use kubeloupe_engine::lenses::events::{matches_wildcard, subject_of};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::ops::RangeInclusive;

const MAX_CHECKS: usize = 12;

#[derive(Clone)]
pub(super) struct ObjectCheck {
    /// `Kind namespace/name`, with `*` as a wildcard.
    pub subject_pattern: String,
    required_fields: Option<Value>,
    excluded_fields: Option<Value>,
    is_cached: Option<bool>,
    allowed_counts: RangeInclusive<usize>,
}

impl ObjectCheck {
    pub(super) fn read_list(field: &str, specs: &[ObjectCheckSpec]) -> Result<Vec<Self>, LessonError> {
        check_length(field, specs.len(), 1..=MAX_CHECKS)?;
        let checks = specs.iter().enumerate().map(|(index, spec)| {
            let (path, pattern) = (|key| format!("{field}[{index}].{key}"), &spec.subject_pattern);
            if !pattern.contains(' ') {
                return Err(invalid_value_error(
                    path("ref"),
                    pattern,
                    "Pod shop/*, Node node-1",
                ));
            } else if spec.is_cached.is_some() && !pattern.starts_with("Pod ") {
                return Err(invalid_value_error(path("ref"), pattern, "Pod shop/*"));
            }
            Ok(ObjectCheck {
                subject_pattern: pattern.clone(),
                required_fields: spec.required_fields.clone().map(Value::Object),
                excluded_fields: spec.excluded_fields.clone().map(Value::Object),
                is_cached: spec.is_cached,
                allowed_counts: read_count_range(path("count"), spec.allowed_counts.as_ref())?,
            })
        });
        checks.collect()
    }

    pub(super) fn holds(&self, world: &World, epoch: Epoch) -> bool {
        self.allowed_counts.contains(&self.count(world, epoch))
    }

    pub(super) fn count(&self, world: &World, epoch: Epoch) -> usize {
        let objects = world.api().objects();
        objects
            .filter(|object| self.matches(world, epoch, object))
            .count()
    }

    fn matches(&self, world: &World, epoch: Epoch, object: &Object) -> bool {
        let (cluster, has_wildcard) = (world.cluster(), self.subject_pattern.ends_with('*'));
        if has_wildcard && cluster.is_implied(object) && !self.subject_pattern.starts_with("Node ")
            || self.subject_pattern.starts_with('*') && cluster.is_bookkeeping(object)
            || !matches_wildcard(&self.subject_pattern, &subject_of(cluster, object))
            || self
                .is_cached
                .is_some_and(|expected| expected != is_cached(world, object))
        {
            return false;
        } else if self.required_fields.is_none() && self.excluded_fields.is_none() {
            return true;
        }
        let manifest = manifest(world, epoch, object);
        let has = |fields: &Value| contains(&manifest, fields);
        self.required_fields.as_ref().is_none_or(has) && !self.excluded_fields.as_ref().is_some_and(has)
    }
}

/// Whether the workload controllers' cache has the stored version of a Pod.
pub(super) fn is_cached(world: &World, pod: &Object) -> bool {
    let cached = world
        .workloads()
        .cache()
        .pods
        .get(pod.meta.namespace, pod.meta.name);
    cached.is_some_and(|cached| cached.meta.resource_version == pod.meta.resource_version)
}

/// The object as the reader sees it at the prompt.
fn manifest(world: &World, epoch: Epoch, object: &Object) -> Value {
    let (names, kind) = (&world.cluster().names, world.cluster().kinds.get(object.kind));
    let context = Context {
        world,
        epoch,
        namespace: Some(names.text(object.meta.namespace))
            .filter(|namespace| !namespace.is_empty())
            .unwrap_or("default"),
        lang: Lang::En,
    };
    let (kind, name) = (names.text(kind.kind).to_lowercase(), names.text(object.meta.name));
    serde_json::from_str(&kubectl::run(context, &format!("get {kind} {name} -o json")).output)
        .unwrap_or_default()
}

/// Whether `value` has the fields and list items of `part`. `null` and `[]` match only what is absent or empty.
fn contains(value: &Value, part: &Value) -> bool {
    let items = value.as_array().map_or(&[][..], Vec::as_slice);
    match part {
        Value::Object(fields) => fields.iter().all(|(key, field)| contains(&value[key], field)),
        Value::Array(parts) if parts.is_empty() => items.is_empty(),
        Value::Array(parts) => parts
            .iter()
            .all(|part| items.iter().any(|item| contains(item, part))),
        Value::String(pattern) if pattern.contains('*') => {
            value.as_str().is_some_and(|text| matches_wildcard(pattern, text))
        }
        Value::String(range) if range.starts_with(['<', '>']) && value.is_u64() => {
            let number = value.as_u64().and_then(|number| usize::try_from(number).ok());
            parse_count_range(range).is_some_and(|range| range.contains(&number.unwrap_or(usize::MAX)))
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value == part,
    }
}
