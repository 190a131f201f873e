//! Generates the npm package's types for figures and lessons.

#[path = "../../formats/src/typescript/module.rs"]
mod module;

use ts_rs::TypeVisitor;

#[test]
fn figure_types_are_up_to_date() {
    let mut module = module::Module::default();
    module.visit::<crate::figure::Drawing>();
    module.visit::<crate::picture::Clip>();
    module.visit::<crate::figure::FrameFile>();
    let text = module
        .render(&[])
        .replace("import type {  } from \"./types.js\";\n", "");
    expect_test::expect_file!["../../web/npm/src/figure-types.ts"].assert_eq(&text);
}

#[test]
fn lesson_types_are_up_to_date() {
    let mut module = module::Module::default();
    module.visit::<crate::lesson::LessonFile>();
    module.visit::<crate::lesson::Turn>();
    module.visit::<crate::lesson::DrawnValue>();
    module.visit::<crate::lesson::Layouts>();
    let shared_types = [
        "Anchor",
        "Keyframe",
        "Clip",
        "Dial",
        "Frame",
        "Group",
        "Ink",
        "ScenarioFile",
        "Shape",
        "Stroke",
    ];
    let imports = "{ Clip, Frame, Group, Keyframe, ScenarioFile } from \"./figure-types.js\"";
    let text = module.render(&shared_types).replace(
        &format!("{{ {} }} from \"./types.js\"", shared_types.join(", ")),
        imports,
    );
    expect_test::expect_file!["../../web/npm/src/lesson-types.ts"].assert_eq(&text);
}
