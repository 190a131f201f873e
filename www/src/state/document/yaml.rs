//! Writes JSON values as block YAML.

use serde_json::{Value, json};
use std::fmt::Write;

/// Strings are quoted wherever YAML could read them as another type.
pub fn emit(value: &Value, indent: usize, text: &mut String) {
    let pad = " ".repeat(indent);
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            for (key, value) in in_order(fields) {
                let _ = write!(text, "{pad}{}:", scalar(key));
                emit_field_value(value, indent, text);
            }
        }
        Value::Array(elements) if !elements.is_empty() => {
            for element in elements {
                let mut block = String::new();
                emit(element, indent + 2, &mut block);
                let _ = write!(text, "{pad}- {}", block.trim_start());
            }
        }
        Value::String(word) => {
            let _ = writeln!(text, "{pad}{}", scalar(word));
        }
        other => {
            let _ = writeln!(text, "{pad}{other}");
        }
    }
}

/// Writes the value that follows `key:`, either on the same line or as a block below it.
fn emit_field_value(value: &Value, indent: usize, text: &mut String) {
    let is_block = matches!(value, Value::Object(fields) if !fields.is_empty())
        || matches!(value, Value::Array(elements) if !elements.is_empty());
    if is_block {
        text.push('\n');
        let deeper = if value.is_array() { indent } else { indent + 2 };
        emit(value, deeper, text);
    } else {
        text.push(' ');
        emit(value, 0, text);
    }
}

/// The conventional order of a manifest's fields.
fn in_order(fields: &serde_json::Map<String, Value>) -> Vec<(&String, &Value)> {
    const FIRST: [&str; 5] = ["apiVersion", "kind", "metadata", "name", "namespace"];
    let mut ordered: Vec<(&String, &Value)> = fields.iter().collect();
    ordered.sort_by_key(|(key, _)| FIRST.iter().position(|first| first == key).unwrap_or(FIRST.len()));
    ordered
}

fn scalar(word: &str) -> String {
    let character = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'/');
    let plain = word.starts_with(|first: char| first.is_ascii_alphabetic())
        && word.bytes().all(character)
        && !["true", "false", "null", "yes", "no", "on", "off", "y", "n"]
            .contains(&word.to_ascii_lowercase().as_str());
    if plain {
        word.to_owned()
    } else {
        json!(word).to_string()
    }
}
