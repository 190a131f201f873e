//! Formats the errors that prevent a template from being hashed.

use super::report::format_version;
use super::report_text::truncate_value;
use crate::text::Lang;
use kubeloupe_core::hash::HashError;
use kubeloupe_core::hash::internal::{
    ExpectedType, MAX_DEPTH, MAX_QUANTITY_BYTES, MAX_QUANTITY_EXPONENT, MAX_TEXT_BYTES, MAX_VALUES,
    QuantityError, Shape, TemplateLimit,
};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};

/// Explains why a template cannot be hashed.
pub fn describe_hash_error(error: &HashError, lang: Lang) -> String {
    let (oldest, newest) = (format_version(OLDEST_MINOR), format_version(NEWEST_MINOR));
    let field_error = |field: &str, cause: String, expected, found| {
        let error = tr!(lang, common_labelled, label = field, text = cause);
        match remedy(expected, found, lang) {
            Some(remedy) => tr!(lang, common_sentences, first = error, second = remedy),
            None => error,
        }
    };
    let wrong_type = |field, expected, found| {
        let cause = tr!(
            lang,
            error_wrong_type,
            expected = type_name(expected, lang),
            found = shape_name(found, lang)
        );
        field_error(field, cause, expected, found)
    };
    let wrong_value = |field, expected, found, text| {
        let cause = tr!(
            lang,
            error_invalid_value,
            expected = type_name(expected, lang),
            text = truncate_value(text)
        );
        field_error(field, cause, expected, found)
    };
    match error {
        HashError::Version(minor) => tr!(
            lang,
            hash_unsupported_version,
            minor = minor.to_string(),
            oldest = oldest,
            newest = newest
        ),
        HashError::NotATemplate(found) => wrong_type("template", ExpectedType::Map, *found),
        HashError::Limit(TemplateLimit::Values) => tr!(lang, hash_too_many_values, max = MAX_VALUES),
        HashError::Limit(TemplateLimit::TextBytes) => tr!(lang, hash_too_many_bytes, max = MAX_TEXT_BYTES),
        HashError::Limit(TemplateLimit::Depth) => tr!(lang, hash_too_deep, max = MAX_DEPTH),
        HashError::WrongType {
            field,
            expected,
            found,
        } => wrong_type(field, *expected, *found),
        HashError::Number {
            field,
            expected,
            text,
        } => wrong_value(field, *expected, Shape::Number, text),
        HashError::Time { field, text } => wrong_value(field, ExpectedType::Time, Shape::Text, text),
        HashError::Quantity { field, text, error } => {
            let text = truncate_value(text);
            let cause = match error {
                // The exponent exceeds the limit.
                QuantityError::Absurd => tr!(
                    lang,
                    hash_quantity_too_large,
                    text = text,
                    max = MAX_QUANTITY_EXPONENT
                ),
                QuantityError::TooLong => tr!(
                    lang,
                    hash_quantity_too_long,
                    text = text,
                    max = MAX_QUANTITY_BYTES
                ),
                QuantityError::Suffix => tr!(lang, hash_quantity_invalid_suffix, text = text),
                QuantityError::Format | QuantityError::Numeric => {
                    tr!(lang, hash_quantity_invalid, text = text)
                }
            };
            field_error(field, cause, ExpectedType::Quantity, Shape::Text)
        }
        HashError::Unsupported(field) => tr!(lang, hash_managed_fields_unsupported, field = field),
        HashError::UnknownFields(fields) => tr!(
            lang,
            hash_unknown_fields,
            oldest = oldest,
            newest = newest,
            fields = fields.join(lang.comma())
        ),
    }
}

/// How to correct a value, if the expected and actual types suggest a fix.
fn remedy(expected: ExpectedType, found: Shape, lang: Lang) -> Option<String> {
    let range = |min: i64, max: i64| tr!(lang, hash_use_range, min = min.to_string(), max = max.to_string());
    Some(match (expected, found) {
        (ExpectedType::Int32 | ExpectedType::Int64, Shape::Text) => tr!(lang, hash_use_number).to_owned(),
        (ExpectedType::Int32, Shape::Number) => range(i32::MIN.into(), i32::MAX.into()),
        (ExpectedType::Int64, Shape::Number) => range(i64::MIN, i64::MAX),
        (ExpectedType::Bool, Shape::Text) => tr!(lang, hash_use_boolean).to_owned(),
        (ExpectedType::Text, Shape::Bool | Shape::Number) => tr!(lang, hash_use_quotes).to_owned(),
        (ExpectedType::Quantity, _) => tr!(lang, hash_use_quantity).to_owned(),
        (ExpectedType::List, Shape::Map | Shape::Text | Shape::Number | Shape::Bool) => {
            tr!(lang, hash_use_list).to_owned()
        }
        _ => return None,
    })
}

fn type_name(expected: ExpectedType, lang: Lang) -> &'static str {
    match expected {
        ExpectedType::Bool => tr!(lang, error_type_boolean),
        ExpectedType::Int32 => tr!(lang, hash_type_int32),
        ExpectedType::Int64 => tr!(lang, hash_type_int64),
        ExpectedType::Text => tr!(lang, error_type_string),
        ExpectedType::List => tr!(lang, error_type_list),
        ExpectedType::Map => tr!(lang, error_type_mapping),
        ExpectedType::Quantity => tr!(lang, hash_type_quantity),
        ExpectedType::IntOrText => tr!(lang, hash_type_int_or_string),
        ExpectedType::Time => tr!(lang, error_expected_timestamp),
    }
}

fn shape_name(shape: Shape, lang: Lang) -> &'static str {
    match shape {
        Shape::Null => tr!(lang, error_type_null),
        Shape::Bool => tr!(lang, error_type_boolean),
        Shape::Number => tr!(lang, error_type_number),
        Shape::Text => tr!(lang, error_type_string),
        Shape::List => tr!(lang, error_type_list),
        Shape::Map => tr!(lang, error_type_mapping),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::hash::internal::{Form, prepare};

    #[test]
    fn errors_name_the_field_and_a_remedy() {
        for (container, english, chinese) in [
            (
                r#""ports":[{"containerPort":"80"}]"#,
                "spec.containers[0].ports[0].containerPort: expected a 32-bit integer, found a string. Use a number without quotes, such as 8080.",
                "spec.containers[0].ports[0].containerPort：应为整数（32 位），实际为字符串。请使用不带引号的数字，例如 8080。",
            ),
            (
                r#""resources":{"limits":{"cpu":"1e2147483648"}}"#,
                "Use a value such as 500m, 2 or 1Gi",
                "请使用 500m、2 或 1Gi 这样",
            ),
            (
                r#""env":[{"name":"A","value":1}]"#,
                "Put the value in quotes",
                "请为该值加上引号",
            ),
            (
                r#""tty":"yes""#,
                "Use true or false without quotes",
                "请使用不带引号的 true 或 false",
            ),
            (
                r#""ports":80"#,
                "Start each list item with a dash",
                "请在每个列表项前加上短横线",
            ),
        ] {
            let text = format!(r#"{{"spec":{{"containers":[{{"name":"c",{container}}}]}}}}"#);
            let source = crate::Source {
                name: "t",
                bytes: text.as_bytes(),
            };
            let objects = super::super::read_templates(&[source], crate::limits::Limits::default());
            let template = objects.expect("the source is valid")[0]
                .template
                .clone()
                .expect("the template is well-formed");
            let error = prepare(&template, Form::Manifest, NEWEST_MINOR).expect_err(english);
            for (lang, expected) in [(Lang::En, english), (Lang::Zh, chinese)] {
                let message = describe_hash_error(&error, lang);
                assert!(message.contains(expected), "{message}");
                assert!(message.contains("spec.containers[0]."), "{message}");
            }
        }
    }
}
