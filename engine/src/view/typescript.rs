//! Generates the npm package's view types.

#[path = "../../../formats/src/typescript/module.rs"]
mod module;

use super::*;
use ts_rs::TypeVisitor;

#[test]
fn view_types_are_up_to_date() {
    let mut module = module::Module::default();
    module.visit::<Step>();
    module.visit::<ActionData>();
    module.visit::<EffectData>();
    module.visit::<Rejection>();
    module.visit::<Queue>();
    module.visit::<GraphNode>();
    module.visit::<InformerState>();
    module.visit::<NextDue>();
    module.visit::<ZoneView>();
    module.visit::<NodeView>();
    module.visit::<Eviction>();
    module.visit::<ExpectationsRecord>();
    let text = module.render(&[
        "CallResult",
        "Controller",
        "EventResult",
        "KubernetesObject",
        "OwnerReference",
    ]);
    expect_test::expect_file!["../../../web/npm/src/view-types.ts"].assert_eq(&text);
}

#[test]
fn zone_types_are_up_to_date() {
    let mut module = module::Module::default();
    module.visit::<crate::zone_table::ZoneReport>();
    let text = module
        .render(&[])
        .replace("import type {  } from \"./types.js\";\n", "");
    expect_test::expect_file!["../../../web/npm/src/zone-types.ts"].assert_eq(&text);
}
