//! Serializers for fields whose value encodes a second value. They add the decoded value under its own JSON key, such
//! as `controller: "pvc-protection"` beside `finalizer: "controller:pvc-protection"`. `kubeloupe_core` uses such
//! encodings because its released enums cannot gain variants.
//!
//! The serialized enums in `crate::view` are released and their variants cannot gain fields, so the decoded keys exist
//! only in the JSON.

use kubeloupe_core::informer::EventLoss;
use serde::{Serialize, Serializer};

/// Serializes the actor that removes `finalizer` from the object `ref`. If the finalizer encodes the name of a
/// built-in controller, adds that name as `controller`.
pub(crate) fn serialize_finalizer_agent<S: Serializer>(
    r#ref: &str,
    finalizer: &str,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Fields<'a> {
        r#ref: &'a str,
        finalizer: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        controller: Option<&'a str>,
    }
    let controller = finalizer.strip_prefix("controller:");
    Fields {
        r#ref,
        finalizer,
        controller,
    }
    .serialize(serializer)
}

/// Serializes the fault that drops watch events. If `count` encodes the loss of the next add or deletion event, adds
/// that event type as `next`.
pub(crate) fn serialize_lose_events<S: Serializer>(
    kind: &str,
    count: &u32,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Fields<'a> {
        kind: &'a str,
        count: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        next: Option<&'static str>,
    }
    let next = match EventLoss::from_count(*count) {
        Some(EventLoss::Add) => Some("add"),
        Some(EventLoss::Deletion) => Some("deletion"),
        _ => None,
    };
    Fields {
        kind,
        count: *count,
        next,
    }
    .serialize(serializer)
}
