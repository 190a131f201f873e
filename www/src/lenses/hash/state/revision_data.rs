use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::analyse::{AnnotatedDump, Origin, Part};
use kubeloupe_core::hash::internal::{IntegerFormat, PreparedTemplate, Value, go_json};

/// The JSON data of a StatefulSet's ControllerRevision, annotated with the field of each byte range (HS-19). JSON omits
/// unset fields, so no part has [`Origin::Zero`].
pub(super) fn explain(prepared: &PreparedTemplate, given: &Template) -> AnnotatedDump {
    let mut encoded = prepared.to_api_value();
    encoded.as_map_mut().set("$patch", Value::text("replace"));
    let mut writer = Writer {
        text: String::from("{\"spec\":{\"template\":"),
        parts: Vec::new(),
        path: String::new(),
        depth: 0,
    };
    writer.value(&encoded, Some(given.value()));
    writer.text.push_str("}}");
    AnnotatedDump {
        text: writer.text,
        parts: writer.parts,
    }
}

struct Writer {
    text: String,
    parts: Vec<Part>,
    /// The JSON path of the current value.
    path: String,
    depth: usize,
}

impl Writer {
    fn value(&mut self, value: &Value, given: Option<&Value>) {
        match value {
            Value::Map(fields) => {
                self.text.push('{');
                for (index, (name, value)) in fields.iter().enumerate() {
                    if index > 0 {
                        self.text.push(',');
                    }
                    let segment = if self.path.is_empty() {
                        name.to_string()
                    } else {
                        format!(".{name}")
                    };
                    let key = go_json(&Value::text(name), IntegerFormat::Float64);
                    self.part(
                        &segment,
                        &format!("{key}:"),
                        value,
                        given.and_then(|given| given.get(name)),
                    );
                }
                self.text.push('}');
            }
            Value::List(elements) => {
                self.text.push('[');
                for (index, value) in elements.iter().enumerate() {
                    if index > 0 {
                        self.text.push(',');
                    }
                    let given = given.and_then(|given| given.elements().get(index));
                    self.part(&format!("[{index}]"), "", value, given);
                }
                self.text.push(']');
            }
            other => self.text.push_str(&go_json(other, IntegerFormat::Float64)),
        }
    }

    fn part(&mut self, segment: &str, key: &str, value: &Value, given: Option<&Value>) {
        let (length, start, part_index) = (self.path.len(), self.text.len(), self.parts.len());
        self.path.push_str(segment);
        self.parts.push(Part {
            start,
            end: start,
            depth: self.depth,
            field: self.path.clone(),
            go: self.path.clone(),
            origin: match given {
                None => Origin::Default,
                Some(given) if is_scalar(value) && given != value => Origin::Rewritten,
                Some(_) => Origin::Given,
            },
            is_leaf: is_scalar(value) || is_empty(value),
        });
        self.text.push_str(key);
        self.depth += 1;
        self.value(value, given);
        self.depth -= 1;
        self.parts[part_index].end = self.text.len();
        self.path.truncate(length);
    }
}

fn is_scalar(value: &Value) -> bool {
    !matches!(value, Value::Map(_) | Value::List(_))
}

fn is_empty(value: &Value) -> bool {
    value.entries().is_empty() && value.elements().is_empty()
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;
    use kubeloupe_core::hash::internal::{Form, prepare, revision_data};

    #[test]
    fn explained_text_equals_the_hashed_data() {
        for workload in sample_workloads() {
            for minor in [29, 33, 34, 37] {
                let prepared = prepare(&workload.template, Form::Manifest, minor).unwrap();
                let explained = explain(&prepared, &workload.template);
                assert_eq!(explained.text, revision_data(&prepared, IntegerFormat::Float64));
                for part in &explained.parts {
                    assert!(part.start < part.end);
                }
            }
        }
    }
}
