//! Replays recordings of `ComputeHash`, each for one pod template in one Kubernetes version.

use super::{as_i32, check_eq, minor_of, template_from_json, value_from_json};
use kubeloupe_core::hash::HashError;
use kubeloupe_core::hash::internal::{Form, PreparedTemplate, form_of, prepare};
use serde_json::Value;

/// Compares a template's stored form, the go-spew output that is hashed, and the hashes. Returns the number of
/// comparisons, or the first difference.
pub fn replay_template(recording: &Value) -> Result<usize, String> {
    let minor = minor_of(recording)?;
    let mut comparisons = 0;
    if let Some(raw) = recording.get("rawTemplate") {
        let template = template_from_json(raw).map_err(|error| format!("{error:?}"))?;
        // Decode and default the template, as the API server of this version does.
        let prepared = prepare(&template, Form::Manifest, minor);
        if recording["decodes"] == false {
            return compare_decode_error(prepared, recording);
        }
        let prepared = prepared.map_err(|error| format!("decoding failed: {error:?}"))?;
        let mut unknown_fields = prepared.unknown.clone();
        unknown_fields.sort();
        let mut recorded = strings(&recording["unknownFields"]);
        recorded.sort();
        let relative_to_template =
            |field: &String| field.strip_prefix("spec.template.").unwrap_or(field).to_owned();
        check_eq(
            "unknown fields",
            unknown_fields,
            recorded.iter().map(relative_to_template).collect(),
        )?;
        check_eq(
            "stored template",
            prepared.to_api_value(),
            value_from_json(&recording["storedTemplate"]),
        )?;
        comparisons += 2 + compare_hashes(&prepared, recording)?;
    }
    if recording["environmentDependent"] == true && recording.get("rawTemplate").is_some() {
        // Skip the stored template, whose JSON cannot distinguish a pointer to the zero time from nil (SP-12).
        return Ok(comparisons);
    }
    // The stored template must give the same hashes without being defaulted again.
    let stored =
        template_from_json(&recording["storedTemplate"]).map_err(|error| format!("stored: {error:?}"))?;
    let prepared = prepare(&stored, Form::Stored, minor).map_err(|error| format!("stored: {error:?}"))?;
    comparisons +=
        compare_hashes(&prepared, recording).map_err(|difference| format!("stored: {difference}"))?;
    if recording.get("rawTemplate").is_some() {
        check_eq("form of the stored template", form_of(&stored), Form::Stored)?;
    }
    Ok(comparisons)
}

fn compare_decode_error(
    prepared: Result<PreparedTemplate, HashError>,
    recording: &Value,
) -> Result<usize, String> {
    let field = match prepared {
        Err(
            HashError::WrongType { field, .. }
            | HashError::Number { field, .. }
            | HashError::Quantity { field, .. }
            | HashError::Time { field, .. }
            | HashError::Unsupported(field),
        ) => field,
        other => {
            return Err(format!(
                "recorded error {}, simulated {other:?}",
                recording["decodeError"]
            ));
        }
    };
    let error = recording["decodeError"].as_str().unwrap_or_default();
    // Check that the recorded error names the field, except for errors from types with their own `UnmarshalJSON`, which
    // never name it.
    let last_segment = field.rsplit(['.', '[']).next().unwrap_or_default();
    if error.contains("Go struct field")
        && last_segment.parse::<u32>().is_err()
        && !last_segment.ends_with(']')
        && !error.contains(last_segment)
    {
        return Err(format!("the error {error} does not mention {field}"));
    }
    Ok(1)
}

fn compare_hashes(prepared: &PreparedTemplate, recording: &Value) -> Result<usize, String> {
    let dump = prepared.dump();
    if let Some(recorded) = recording["dump"].as_str()
        && dump != recorded
    {
        let offset = dump
            .bytes()
            .zip(recorded.bytes())
            .take_while(|(simulated, recorded)| simulated == recorded)
            .count();
        let excerpt = |text: &str| {
            let from = text.floor_char_boundary(offset.saturating_sub(60));
            text[from..text.floor_char_boundary(offset + 60)].to_owned()
        };
        return Err(format!(
            "dump from byte {offset}: simulated …{}…, recorded …{}…",
            excerpt(&dump),
            excerpt(recorded)
        ));
    }
    check_eq(
        "bytes of the dump",
        dump.len() as u64,
        recording["dumpLength"].as_u64().unwrap_or(0),
    )?;
    let hashes = recording["hashes"].as_array().ok_or("no hashes")?;
    for row in hashes {
        let hash = prepared.hash(as_i32(&row["collisionCount"]));
        check_eq(
            &format!("hash with count {}", row["collisionCount"]),
            hash.encoded().as_str(),
            row["hash"].as_str().unwrap_or_default(),
        )?;
    }
    Ok(1 + hashes.len())
}

fn strings(list: &Value) -> Vec<String> {
    let strings = list.as_array().into_iter().flatten().filter_map(Value::as_str);
    strings.map(str::to_owned).collect()
}
