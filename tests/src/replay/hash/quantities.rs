//! Replays recordings of `resource.Quantity`.

use super::check_eq;
use kubeloupe_core::hash::internal::Quantity;
use serde_json::Value;

/// Compares a quantity's internal state after parsing, storing and rounding, and its string and numeric values. Returns
/// the number of comparisons.
pub fn replay_quantity(recording: &Value) -> Result<usize, String> {
    let json_text = recording["json"].as_str().ok_or("no token")?;
    // Upstream's `UnmarshalJSON` strips the quotes without unescaping the content.
    let text = match json_text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'))
    {
        Some(unquoted) => unquoted,
        None => json_text,
    };
    let parsed = if json_text == "null" {
        Ok(Quantity::default())
    } else {
        Quantity::parse(text.trim())
    };
    let quantity = match (parsed, recording["ok"].as_bool()) {
        (Ok(quantity), Some(true)) => quantity,
        (Err(_), Some(false)) => return Ok(1),
        (simulated, _) => {
            return Err(format!(
                "simulated {simulated:?}, recorded {}",
                recording["error"]
            ));
        }
    };
    check_eq(
        "parsed",
        dump_state(&quantity).as_str(),
        string_field(recording, "parsed"),
    )?;
    check_eq(
        "canonical",
        quantity.canonical().as_str(),
        string_field(recording, "canonical"),
    )?;
    let mut stringified = quantity.clone();
    stringified.cache_string();
    let stringified_state = recording["afterString"]
        .as_str()
        .unwrap_or(string_field(recording, "parsed"));
    check_eq(
        "after String()",
        dump_state(&stringified).as_str(),
        stringified_state,
    )?;
    let stored = reparse(&quantity.canonical())?;
    check_eq(
        "stored",
        dump_state(&stored).as_str(),
        string_field(recording, "stored"),
    )?;
    // `restored` is the canonical form of the stored quantity. Without it, the form is the same as before storing.
    let stored_canonical = recording["restored"]
        .as_str()
        .unwrap_or(string_field(recording, "canonical"));
    check_eq("restored", stored.canonical().as_str(), stored_canonical)?;
    check_eq(
        "value",
        quantity.value().to_string().as_str(),
        string_field(recording, "value"),
    )?;
    check_eq(
        "value in thousandths",
        quantity.milli_value().to_string().as_str(),
        string_field(recording, "milliValue"),
    )?;
    check_eq(
        "sign",
        i64::from(quantity.sign()),
        recording["sign"].as_i64().unwrap_or(9),
    )?;

    // `list` describes the quantity in a `ResourceList`, where defaulting rounds it up to thousandths.
    let list = &recording["list"];
    let mut rounded = quantity;
    let is_exact = rounded.round_up_to_milli();
    check_eq(
        "rounded",
        dump_state(&rounded).as_str(),
        string_field(list, "rounded"),
    )?;
    check_eq("exact", Some(is_exact), list["exact"].as_bool())?;
    check_eq(
        "canonical in a list",
        rounded.canonical().as_str(),
        string_field(list, "canonical"),
    )?;
    let stored = reparse(&rounded.canonical())?;
    check_eq(
        "stored in a list",
        dump_state(&stored).as_str(),
        string_field(list, "stored"),
    )?;
    Ok(12)
}

fn reparse(text: &str) -> Result<Quantity, String> {
    Quantity::parse(text).map_err(|error| format!("{text} cannot be parsed again: {error:?}"))
}

fn dump_state(quantity: &Quantity) -> String {
    let mut text = String::new();
    quantity.dump(&mut |piece| text.push_str(piece));
    text
}

fn string_field<'v>(recording: &'v Value, field: &str) -> &'v str {
    recording[field].as_str().unwrap_or_default()
}
