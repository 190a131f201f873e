use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::internal::{HASH_LABEL, Value};
use kubeloupe_core::hash::internal::{IntegerFormat, go_json};
use kubeloupe_formats::template::TemplateObject;

/// The smallest manifest that has this object's identity and this template.
pub(super) fn manifest(object: &TemplateObject, template: &Template) -> serde_json::Value {
    let text = go_json(&wrapped_template(object, template), IntegerFormat::Exact);
    serde_json::from_str(&text).unwrap_or_default()
}

fn wrapped_template(object: &TemplateObject, template: &Template) -> Value {
    let template = template.value().clone();
    if object.kind.is_empty() {
        return template;
    }
    let field = |name: &str, value: Value| (Box::from(name), value);
    let nested = |name: &str, value| Value::from(vec![field(name, value)]);
    let mut metadata = vec![field("name", Value::text(&object.name))];
    if !object.namespace.is_empty() {
        metadata.push(field("namespace", Value::text(&object.namespace)));
    }
    if let Some(label) = &object.hash_label {
        metadata.push(field("labels", nested(HASH_LABEL, Value::text(label))));
    }
    let api_version = match object.kind.as_str() {
        "CronJob" | "Job" => "batch/v1",
        "PodTemplate" | "ReplicationController" => "v1",
        _ => "apps/v1",
    };
    let body = match object.kind.as_str() {
        "PodTemplate" => field("template", template),
        "CronJob" => field(
            "spec",
            nested("jobTemplate", nested("spec", nested("template", template))),
        ),
        _ => field("spec", nested("template", template)),
    };
    let mut fields = vec![
        field("apiVersion", Value::text(api_version)),
        field("kind", Value::text(&object.kind)),
        field("metadata", metadata.into()),
        body,
    ];
    if let Some(count) = object.collision_count {
        fields.push(field(
            "status",
            nested("collisionCount", Value::Int(count.into())),
        ));
    }
    fields.into()
}
