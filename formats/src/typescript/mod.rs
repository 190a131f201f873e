//! Generates the npm package's report types.
//!
//! ts-rs makes a field optional only if it has both `#[serde(default)]` and `skip_serializing_if`.

mod module;

use crate::forecast::provenance;
use crate::{diagnosis, forecast, result, template};
use kubeloupe_core::controllers::ControllerSet;
use ts_rs::TypeVisitor;

#[test]
fn report_types_are_up_to_date() {
    let mut module = module::Module::default();
    module.visit::<result::ScenarioResult>();
    module.visit::<result::unfinished::UnfinishedWork>();
    module.visit::<forecast::Report>();
    module.visit::<forecast::ForecastReport>();
    module.visit::<forecast::Totals>();
    module.visit::<template::HashReport>();
    module.visit::<diagnosis::FullReport>();
    module.visit::<diagnosis::Report<diagnosis::AdvisedFix>>();
    module.visit::<diagnosis::FixReport>();
    module.visit::<diagnosis::FinalizerReport>();
    module.visit::<provenance::Provenance>();
    let mut text = module.render(&[
        "Actor",
        "Cascade",
        "ConditionStatus",
        "Fate",
        "KubernetesObject",
        "Reason",
        "ZoneState",
    ]);
    // `Provenance::annotate_json` adds its fields to these reports.
    for name in ["ForecastReport", "Diagnosis", "HashReport"] {
        text = text.replace(&format!(" {name} {{"), &format!(" {name} extends Provenance {{"));
    }
    text = text.replace(" ScenarioResult {", " ScenarioResult extends UnfinishedWork {");
    text += &format!(
        "\n/** A controller that can be simulated. */\nexport type Controller = \"{}\";\n",
        ControllerSet::known_names().join("\" | \"")
    );
    expect_test::expect_file!["../../../web/npm/src/report-types.ts"].assert_eq(&text);
}
