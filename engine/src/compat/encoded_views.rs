//! Adds a plain JSON key beside a value that encodes something else, such as `controller: "pvc-protection"` beside
//! `finalizer: "controller:pvc-protection"`. The core uses such encodings because its released enums cannot gain
//! variants.
//!
//! The serialized enums in `crate::view` are released and their variants cannot gain fields, so the decoded keys exist
//! only in the JSON.

use kubeloupe_core::informer::EventLoss;
use serde::{Serialize, Serializer};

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
