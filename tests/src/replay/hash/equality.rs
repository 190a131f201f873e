//! Replays recordings of `EqualIgnoreHash`.

use super::{check_eq, template_from_json};
use crate::replay::hash::RECORDED_MINOR;
use kubeloupe_core::hash::analyse::field_changes;
use kubeloupe_core::hash::internal::{Form, LocalTimeZone, prepare};
use serde_json::Value;

/// Compares the hashes and the equality of two templates: as the API server stores them (`stored`), and as decoded
/// without defaults (`direct`). Returns the number of comparisons.
pub fn replay_equality(recording: &Value) -> Result<usize, String> {
    let read_template =
        |field: &str| template_from_json(&recording[field]).map_err(|error| format!("{error:?}"));
    let (a, b) = (read_template("a")?, read_template("b")?);
    for (field, form) in [("stored", Form::Manifest), ("direct", Form::Decoded)] {
        let prepare =
            |template| prepare(template, form, RECORDED_MINOR).map_err(|error| format!("{error:?}"));
        let (mut a, mut b) = (prepare(&a)?, prepare(&b)?);
        // Unlike the other hash recordings, these were made on a machine with `/etc/localtime` set to UTC (SP-12).
        (a.zone, b.zone) = (LocalTimeZone::LocaltimeUtc, LocalTimeZone::LocaltimeUtc);
        let recorded = &recording[field];
        let string_field = |name: &str| recorded[name].as_str().unwrap_or_default().to_owned();
        let bool_field = |name: &str| recorded[name].as_bool();
        check_eq(
            &format!("{field} a"),
            a.hash(None).encoded(),
            string_field("hashA"),
        )?;
        check_eq(
            &format!("{field} b"),
            b.hash(None).encoded(),
            string_field("hashB"),
        )?;
        check_eq(
            &format!("{field} equal"),
            Some(a.equals_ignoring_hash(&b)),
            bool_field("equal"),
        )?;
        check_eq(
            &format!("{field} equal with swapped arguments"),
            Some(b.equals_ignoring_hash(&a)),
            bool_field("equalSwapped"),
        )?;
        check_eq(
            &format!("{field} has no changed field"),
            Some(field_changes(&a, &b).is_empty()),
            bool_field("equal"),
        )?;
    }
    Ok(8)
}
