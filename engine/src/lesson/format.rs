//! The `lesson` section as it is written. The JSON Schema is generated from these types and their comments.

use super::pattern::Pattern;
use super::{LessonError, Text};
use crate::Lens;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::fmt;
use std::num::NonZeroUsize;

/// Top-level scenario fields that override those of the file.
pub(super) type Overrides = Map<String, Value>;

/// Captions, predictions and a challenge for this scenario.
#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename = "Lesson", expecting = "a mapping")]
pub(super) struct LessonSpec {
    /// The heading.
    pub(super) title: Text,
    /// The question that the lesson answers.
    pub(super) question: Text,
    /// The view that draws the scenario. The default is `deletion`.
    #[serde(default, deserialize_with = "View::deserialize")]
    #[cfg_attr(test, schemars(with = "View"))]
    pub(super) view: Lens,
    /// Whether to draw the garbage collector's queues and absent-owner cache.
    #[serde(default)]
    pub(super) queues: bool,
    /// Up to three runs to show side by side.
    #[serde(default)]
    pub(super) variants: Vec<VariantSpec>,
    /// Captions and predictions, in the order of their events.
    pub(super) steps: Vec<StepSpec>,
    /// A final exercise that the simulator judges.
    pub(super) challenge: Option<ChallengeSpec>,
}

/// The fields that determine the events, so that an unfinished lesson can list them.
#[derive(Deserialize)]
#[serde(expecting = "a mapping")]
pub(super) struct Outline {
    #[serde(default, with = "View")]
    pub(super) view: Lens,
    #[serde(default)]
    pub(super) variants: Vec<VariantSpec>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(remote = "Lens", rename_all = "lowercase")]
enum View {
    Deletion,
    Nodes,
    Expectations,
    Hash,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename = "Variant", expecting = "a mapping with `name`")]
pub(super) struct VariantSpec {
    /// The name that steps or solutions refer to.
    pub(super) name: String,
    /// What the reader sees. The default is the name.
    pub(super) label: Option<Text>,
    /// Scenario fields to override, such as `actions`, `flags` or `switches`.
    #[serde(default)]
    pub(super) set: Overrides,
}

/// A caption (`say`) or a prediction (`ask`).
#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(extend("oneOf" = schema::one_of(&["say", "ask"]))))]
#[cfg_attr(test, schemars(extend("dependencies" = {"ask": {
    "required": ["why"], "oneOf": schema::one_of(&["all", "next", "time", "count", "detail"])
}})))]
#[serde(
    deny_unknown_fields,
    rename = "Step",
    expecting = "a mapping with `say` or `ask`"
)]
pub(super) struct StepSpec {
    /// Moves the picture to the next matching event.
    pub(super) at: Option<Pattern>,
    /// Moves to the nth next match of `at` instead.
    pub(super) nth: Option<NonZeroUsize>,
    /// The name of the variant that this step is about.
    #[serde(rename = "in")]
    pub(super) variant: Option<String>,
    /// A caption.
    pub(super) say: Option<Text>,
    /// A question about later events.
    pub(super) ask: Option<Text>,
    /// The reader selects the subjects of all later matches.
    pub(super) all: Option<Pattern>,
    /// The reader selects the subject of the next match.
    pub(super) next: Option<Pattern>,
    /// The reader estimates the time of the next match, measured from the start.
    pub(super) time: Option<Pattern>,
    /// The reader predicts the number of later matches.
    pub(super) count: Option<Pattern>,
    /// The reader predicts the detail of the next match.
    pub(super) detail: Option<Pattern>,
    /// Limits the prediction to the events before this one.
    pub(super) before: Option<Pattern>,
    /// The possible answers. For `all` and `next`, the default is the subjects in the picture.
    pub(super) choices: Option<Vec<Scalar>>,
    /// The explanation that follows the answer.
    pub(super) why: Option<Text>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(
    deny_unknown_fields,
    rename = "Challenge",
    rename_all = "camelCase",
    expecting = "a mapping"
)]
pub(super) struct ChallengeSpec {
    /// What the reader has to do.
    pub(super) task: Text,
    /// Scenario fields to override. The file's `actions` and `expect` are not inherited.
    #[serde(default)]
    pub(super) set: Overrides,
    /// Runs all commands at this time, such as `1s`, instead of after the scenario's actions.
    pub(super) commands_at: Option<String>,
    /// The conditions that a solution must meet.
    pub(super) goals: Vec<GoalSpec>,
    /// Settings that the reader chooses instead of typing kubectl commands.
    #[serde(default)]
    pub(super) settings: Vec<SettingSpec>,
    /// Shown on request.
    pub(super) hint: Text,
    /// Shown when the challenge is solved.
    pub(super) why: Option<Text>,
    /// Solutions that must meet every goal. Each is a list of commands or option names.
    pub(super) right: Vec<Vec<String>>,
    /// Solutions that must miss a goal.
    #[serde(default)]
    pub(super) wrong: Vec<Vec<String>>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(extend("oneOf" = schema::one_of(&["expect", "keeps", "happens", "never"]))))]
#[serde(deny_unknown_fields, rename = "Goal", expecting = "a mapping with `say`")]
pub(super) struct GoalSpec {
    /// The goal as the reader sees it.
    pub(super) say: Text,
    /// Entries as in the scenario's `expect.objects`.
    pub(super) expect: Option<Vec<Map<String, Value>>>,
    /// Objects, as `Kind namespace/name`, that must not be deleted or replaced.
    pub(super) keeps: Option<Vec<String>>,
    /// An event that must happen.
    pub(super) happens: Option<Pattern>,
    /// An event that must not happen.
    pub(super) never: Option<Pattern>,
    /// How often it must happen: `3`, `"<= 3"` or `">= 3"`. The default is at least once.
    pub(super) times: Option<Scalar>,
    /// Counts only events at these times, such as `"< 2m"`.
    pub(super) at: Option<String>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(
    deny_unknown_fields,
    rename = "Setting",
    expecting = "a mapping with `label` and `options`"
)]
pub(super) struct SettingSpec {
    /// What the setting controls.
    pub(super) label: Text,
    /// The first option is the default. An option's `actions` are added to those of the challenge.
    pub(super) options: Vec<VariantSpec>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(untagged, expecting = "expected a string or a whole number")]
pub(super) enum Scalar {
    Number(u32),
    Text(String),
}

impl fmt::Display for Scalar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Scalar::Number(number) => number.fmt(f),
            Scalar::Text(text) => text.fmt(f),
        }
    }
}

pub(super) fn parse<T: DeserializeOwned>(section: &Value) -> Result<T, LessonError> {
    serde_path_to_error::deserialize(section).map_err(|error| {
        let field = format!("lesson.{}", error.path());
        let detail = error
            .inner()
            .to_string()
            .replace("a borrowed string", "a string")
            .replace("a sequence", "a list");
        LessonError::new(field.trim_end_matches('.'), |lang| {
            if detail.contains("expected a string") {
                tr!(lang, lesson_unquoted, detail = &detail)
            } else {
                tr!(lang, lesson_invalid_field, detail = &detail)
            }
        })
    })
}

#[cfg(test)]
mod schema {
    use super::*;
    use crate::lesson::text::MAX_CHARACTERS;
    use schemars::generate::SchemaSettings;
    use schemars::transform::RecursiveTransform;
    use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
    use serde_json::json;
    use std::borrow::Cow;

    pub(super) fn one_of(fields: &[&str]) -> Value {
        fields
            .iter()
            .map(|field| json!({ "required": [field] }))
            .collect()
    }

    impl JsonSchema for Text {
        fn schema_name() -> Cow<'static, str> {
            "Text".into()
        }

        fn json_schema(_: &mut SchemaGenerator) -> Schema {
            let text = json!({ "type": "string", "minLength": 1, "maxLength": MAX_CHARACTERS });
            json_schema!({
                "description": "A string, or one for each language. It can contain `code`, *emphasis* and **strong**.",
                "anyOf": [text, {
                    "type": "object",
                    "properties": { "en": text, "zh": text },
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
            let names = Vec::from_iter(std::collections::BTreeSet::from_iter(crate::events::names()));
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
        let mut schema = json!({
            "$schema": generator.settings().meta_schema,
            "title": "kubeloupe lesson",
            "description": "A scenario with a `lesson` section. `kubeloupe run` checks the scenario's other fields.",
            "type": "object",
            "required": ["kubeloupe", "lesson"],
            "properties": { "kubeloupe": { "const": "v1" }, "files": false, "lesson": lesson },
            "definitions": generator.take_definitions(true),
        });
        schema.sort_all_objects();
        expect_test::expect_file!["../../../web/npm/src/lesson.schema.json"]
            .assert_eq(&format!("{schema:#}\n"));
    }
}
