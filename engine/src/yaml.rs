//! Serializes a value as YAML that parses back to the same value.

use kubeloupe_core::hash::{IntegerFormat, Value, go_json};

/// Formats a non-empty mapping in block style, and any other value as JSON.
pub fn document(value: &Value) -> String {
    let mut output = String::new();
    match value {
        Value::Map(fields) if !fields.is_empty() => write_fields(value, 0, &mut output),
        _ => output.push_str(&go_json(value, IntegerFormat::Exact)),
    }
    output
}

fn write_fields(value: &Value, indent: usize, output: &mut String) {
    for (index, (name, value)) in value.entries().iter().enumerate() {
        if index > 0 {
            write_indent(indent, output);
        }
        output.push_str(&format_string(name));
        output.push(':');
        write_field_value(value, indent, output);
    }
}

/// Writes the value of a field, after its colon.
fn write_field_value(value: &Value, indent: usize, output: &mut String) {
    match value {
        Value::Map(fields) if !fields.is_empty() => {
            output.push('\n');
            write_indent(indent + 2, output);
            write_fields(value, indent + 2, output);
        }
        Value::List(elements) if !elements.is_empty() => {
            output.push('\n');
            for element in elements {
                write_indent(indent, output);
                output.push('-');
                match element {
                    Value::Map(fields) if !fields.is_empty() => {
                        output.push(' ');
                        write_fields(element, indent + 2, output);
                    }
                    // Write any other element as JSON, which is valid YAML. That includes a nested list, which does not
                    // occur in pod templates.
                    other => {
                        output.push(' ');
                        output.push_str(&format_inline(other));
                        output.push('\n');
                    }
                }
            }
        }
        other => {
            output.push(' ');
            output.push_str(&format_inline(other));
            output.push('\n');
        }
    }
}

fn format_inline(value: &Value) -> String {
    match value {
        Value::Text(text) => format_string(text),
        other => go_json(other, IntegerFormat::Exact),
    }
}

/// Formats a string. It is quoted if it could be mistaken for another type or for YAML syntax.
fn format_string(text: &str) -> String {
    let has_plain_start = text.starts_with(|first: char| first.is_ascii_alphabetic() || first == '/');
    let has_plain_characters = text
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'-' | b'/' | b':' | b'@'))
        && !text.ends_with(':');
    let is_keyword = [
        "true", "false", "null", "yes", "no", "on", "off", "y", "n", "inf", "nan",
    ]
    .iter()
    .any(|word| text.eq_ignore_ascii_case(word));
    let is_uuid = text.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && !text.contains([':', '@']);
    if (has_plain_start || is_uuid) && has_plain_characters && !is_keyword {
        text.to_owned()
    } else {
        go_json(&Value::text(text), IntegerFormat::Exact)
    }
}

fn write_indent(count: usize, output: &mut String) {
    output.extend(std::iter::repeat_n(' ', count));
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_formats::Source;
    use kubeloupe_formats::limits::Limits;
    use kubeloupe_formats::template::read_templates;

    fn read(text: &str) -> Value {
        let source = Source {
            name: "t",
            bytes: text.as_bytes(),
        };
        let templates = read_templates(&[source], Limits::default()).expect(text);
        templates[0].template.as_ref().unwrap().value().clone()
    }

    #[test]
    fn output_parses_back_to_the_same_value() {
        let json = r#"{"metadata":{"annotations":{"a: b":"yes","c":"1e9","d":"","e":"two\nlines","f":"ends:","g":"<&>","h":"007"},
            "labels":{}},"spec":{"containers":[{"name":"c","args":["-v","a b","true"],"command":[],
            "ports":[{"containerPort":80}],"resources":{"limits":{"cpu":0.5,"memory":"1Gi"}},
            "livenessProbe":{"httpGet":{"port":"http"}}},{"name":"d"}],"tolerations":[{"key":null}]}}"#;
        let value = read(json);
        let yaml = document(&value);
        assert_eq!(read(&yaml), value, "{yaml}");
    }
}
