//! What the modules that redact the values of Secrets share.

use regex_lite::Regex;
use serde_json::Value;

/// It is valid base64, and needs no quotes anywhere.
pub(super) const REDACTED: &str = "redacted";
/// A word of the shell.
const WORD: &str = r#"(?:\$\([^)]*\)|\\.|'[^']*'|"(?:[^"\\]|\\.)*"|[^\s'"\\;|&<>`])+"#;

/// In the pattern, `WORD` stands for a word of the shell.
pub(super) fn regex(pattern: &str) -> Regex {
    Regex::new(&pattern.replace("WORD", WORD)).expect("the pattern is valid")
}

pub(super) fn for_each_text(value: &mut Value, visit: &mut dyn FnMut(&mut String)) {
    match value {
        Value::String(text) => visit(text),
        Value::Array(items) => items.iter_mut().for_each(|item| for_each_text(item, visit)),
        Value::Object(fields) => fields.values_mut().for_each(|field| for_each_text(field, visit)),
        _ => {}
    }
}
