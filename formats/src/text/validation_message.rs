//! Reproduces the API server's messages for invalid names and labels.

use kubeloupe_core::apiserver::internal::NameForm;

pub(super) const DNS_LABEL_PATTERN: &str = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
const NAME_PART_PATTERN: &str = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";

/// The message for an overlong value. `unit` is `characters` for names and `bytes` for labels,
/// although the API server counts bytes in both cases.
pub(super) fn too_long_error(max: usize, unit: &str) -> String {
    format!("must be no more than {max} {unit}")
}

/// Formats a syntax rule with examples and its regular expression (upstream: `RegexError`).
pub(super) fn regex_error(rule: &str, examples: &[&str], expression: &str) -> String {
    let examples: Vec<String> = examples.iter().map(|example| format!("'{example}', ")).collect();
    format!(
        "{rule} (e.g. {}regex used for validation is '{expression}')",
        examples.join(" or ")
    )
}

pub(super) fn subdomain_error() -> String {
    regex_error(
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start \
         and end with an alphanumeric character",
        &["example.com"],
        &format!("{DNS_LABEL_PATTERN}(\\.{DNS_LABEL_PATTERN})*"),
    )
}

/// Why a name is not an RFC 1123 label.
pub(crate) fn label_error(name: &str) -> String {
    if NameForm::Subdomain.has_valid_syntax(name) {
        return "must not contain dots".to_owned();
    }
    regex_error(
        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and \
         end with an alphanumeric character",
        &["my-name", "123-abc"],
        DNS_LABEL_PATTERN,
    )
}

/// All errors in a label key, in the order in which the API server checks for them.
pub fn label_key_errors(key: &str) -> Vec<String> {
    let syntax_error = regex_error(
        "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
        &["MyName", "my.name", "123-abc"],
        NAME_PART_PATTERN,
    );
    let mut errors = Vec::new();
    let name = match key.split_once('/') {
        None => key,
        Some((_, rest)) if rest.contains('/') => {
            return vec![format!(
                "a valid label key {syntax_error} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"
            )];
        }
        Some((prefix, name)) => {
            if prefix.is_empty() {
                errors.push("prefix part must be non-empty".to_owned());
            } else {
                if prefix.len() > 253 {
                    errors.push(format!("prefix part {}", too_long_error(253, "bytes")));
                }
                if !NameForm::Subdomain.has_valid_syntax(prefix) {
                    errors.push(format!("prefix part {}", subdomain_error()));
                }
            }
            name
        }
    };
    if name.is_empty() {
        errors.push("name part must be non-empty".to_owned());
    } else if name.len() > 63 {
        errors.push(format!("name part {}", too_long_error(63, "bytes")));
    }
    if !is_name_part(name) {
        errors.push(format!("name part {syntax_error}"));
    }
    errors
}

/// All errors in a label value.
pub fn label_value_errors(value: &str) -> Vec<String> {
    let mut errors = Vec::new();
    if value.len() > 63 {
        errors.push(too_long_error(63, "bytes"));
    }
    if !value.is_empty() && !is_name_part(value) {
        errors.push(regex_error(
            "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start \
             and end with an alphanumeric character",
            &["MyValue", "my_value", "12345"],
            &format!("({NAME_PART_PATTERN})?"),
        ));
    }
    errors
}

fn is_name_part(text: &str) -> bool {
    let is_valid_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
    let is_valid_end = |c: Option<char>| c.is_some_and(|c| c.is_ascii_alphanumeric());
    is_valid_end(text.chars().next())
        && is_valid_end(text.chars().next_back())
        && text.chars().all(is_valid_char)
}
