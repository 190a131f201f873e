//! Generates the JSON Schema of puzzle files and the player's TypeScript types.

#[path = "../../../formats/src/typescript/module.rs"]
mod module;

use crate::format::Spec;
use crate::search::Verdict;
use crate::view::{Introduction, Turn};
use expect_test::expect_file;
use schemars::generate::SchemaSettings;
use serde_json::json;
use ts_rs::TypeVisitor;

#[test]
fn the_published_schema_is_current() {
    let mut generator = SchemaSettings::draft07().into_generator();
    let puzzle = generator.subschema_for::<Spec>();
    let mut schema = json!({
        "$schema": generator.settings().meta_schema,
        "title": "kubeloupe puzzle",
        "description": "A scenario with a `puzzle` section. `kubeloupe run` checks its objects and programs.",
        "type": "object",
        "required": ["kinds", "objects", "puzzle"],
        "properties": {
            "kubeloupe": { "const": "v2" },
            "kubernetes": true,
            "kinds": { "type": "array" },
            "objects": { "type": "array", "minItems": 1, "maxItems": 1 },
            "puzzle": puzzle,
        },
        "additionalProperties": false,
        "definitions": generator.take_definitions(true),
    });
    schema.sort_all_objects();
    expect_file!["../../../web/npm/src/puzzle.schema.json"].assert_eq(&format!("{schema:#}\n"));
}

#[test]
fn typescript_types_are_current() {
    let mut module = module::Module::default();
    module.visit::<Introduction>();
    module.visit::<Turn>();
    module.visit::<Verdict>();
    let imports = "{ Clip } from \"./figure-types.js\";\nimport type { RichText } from \"./lesson-types.js\"";
    let text = module.render(&[]).replace("{  } from \"./types.js\"", imports);
    expect_file!["../../../web/npm/src/puzzle-types.ts"].assert_eq(&text);
}
