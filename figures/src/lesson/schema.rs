//! Generates the JSON Schema of lesson files.

use super::Text;
use super::assertion::{Assertion, TEXT_FIELDS};
use super::format::{GoalSpec, LessonSpec};
use super::pattern::{EventOrTime, Pattern};
use super::text::MAX_CHARACTERS;
use schemars::generate::SchemaSettings;
use schemars::transform::RecursiveTransform;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Value, json};
use std::borrow::Cow;

/// The alternatives of a `oneOf` schema that requires exactly one of `fields`.
pub(super) fn one_of(fields: &[&str]) -> Value {
    fields
        .iter()
        .map(|field| json!({ "required": [field] }))
        .collect()
}

/// A field with a short and a long form.
pub(super) struct Either<A, B>(A, B);

impl<A: JsonSchema, B: JsonSchema> JsonSchema for Either<A, B> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        format!("{}Or{}", A::schema_name(), B::schema_name()).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        json_schema!({ "anyOf": [generator.subschema_for::<A>(), generator.subschema_for::<B>()] })
    }
}

impl JsonSchema for EventOrTime {
    fn schema_name() -> Cow<'static, str> {
        "EventOrTime".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        json_schema!({ "anyOf": [generator.subschema_for::<Pattern>(), { "type": "string", "pattern": "^[0-9]" }] })
    }
}

impl JsonSchema for Assertion {
    fn schema_name() -> Cow<'static, str> {
        "Assertion".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let mut schema = GoalSpec::json_schema(generator);
        schema.remove("required");
        let properties = schema
            .get_mut("properties")
            .and_then(Value::as_object_mut)
            .unwrap();
        properties.retain(|key, _| !TEXT_FIELDS.contains(&key.as_str()));
        let description = "The variant to check. The default is the step's `in`, or else every variant.";
        properties.insert(
            "in".into(),
            json!({ "description": description, "type": "string" }),
        );
        schema
    }
}

impl JsonSchema for Text {
    fn schema_name() -> Cow<'static, str> {
        "Text".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let text = json!({ "type": "string", "minLength": 1, "maxLength": MAX_CHARACTERS });
        json_schema!({
            "description": "A string, or one for each language tag. It can contain `code`, *emphasis* and **strong**.",
            "anyOf": [text, {
                "type": "object",
                "patternProperties": { "^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8})*$": text },
                "additionalProperties": false,
                "minProperties": 1,
            }],
        })
    }
}

impl JsonSchema for Pattern {
    fn schema_name() -> Cow<'static, str> {
        "Event".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let names = Vec::from_iter(std::collections::BTreeSet::from_iter(
            kubeloupe_engine::lenses::events::names(),
        ));
        json_schema!({
            "description": "An event as `name subject (detail)`. `kubeloupe run --events FILE` lists them.",
            "type": "string",
            "pattern": format!("^({})( |$)", names.join("|")),
        })
    }
}

#[test]
fn the_published_schema_is_current() {
    // Validators do not know the formats of Rust's integers.
    let without_formats = RecursiveTransform(|schema: &mut Schema| drop(schema.remove("format")));
    let mut generator = SchemaSettings::draft07()
        .with_transform(without_formats)
        .into_generator();
    let lesson = generator.subschema_for::<LessonSpec>();
    let steps = generator.subschema_for::<Vec<super::format::StepSpec>>();
    let tree = json!({
        "description": "One `Kind/name` on each line, with any marks. An object belongs to the one below which it is indented.",
        "type": "string",
    });
    let mut schema = json!({
        "$schema": generator.settings().meta_schema,
        "title": "kubeloupe lesson",
        "description": "A scenario with `tree`, `steps` or a `lesson` section. `kubeloupe run` checks its other fields.",
        "type": "object",
        "anyOf": [{ "required": ["lesson"] }, { "required": ["tree"] }, { "required": ["steps"] }],
        "properties": { "kubeloupe": { "const": "v2" }, "lesson": lesson, "tree": tree, "steps": steps },
        "definitions": generator.take_definitions(true),
    });
    schema.sort_all_objects();
    expect_test::expect_file!["../../../web/npm/src/lesson.schema.json"].assert_eq(&format!("{schema:#}\n"));
}
