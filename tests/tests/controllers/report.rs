//! The text of forecasts.

use super::*;
use expect_test::expect_file;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_formats::forecast::internal::Selection;
use kubeloupe_formats::text::Lang;

#[test]
fn forecast_text_matches_expected_file() {
    let (full_dump, background) = (full_cluster(), &[Cascade::Background]);
    let provider_analysis = analyse_deletion(
        &load_case("72-forecast-stops-at-a-working-finalizer"),
        "provider/provider-queue",
        background,
    );
    let reports = [
        analyse_deletion(&full_dump, "sts/db/redis", &Cascade::ALL).text(Lang::En),
        analyse_deletion(&full_dump, "node/worker-2", background).text(Lang::En),
        analyse_deletion(&full_dump, "pvc/store/uploads", background).text(Lang::En),
        analyse_deletion(
            &load_case("77-namespace-holds-its-own-api-server"),
            "ns/certs",
            background,
        )
        .text(Lang::En),
        provider_analysis.text(Lang::En),
        provider_analysis.markdown(Lang::Zh),
    ];
    expect_file!["report.txt"].assert_eq(&reports.join("\n========\n"));
}

#[test]
fn a_replacement_that_cannot_start_is_a_warning() {
    let forecast = forecast(&full_cluster(), "pvc/uploads pod/files-79c54cf85c-hfx7g");
    assert_mentions(&forecast["warnings"], "stays Pending");
}

#[test]
fn a_report_has_no_warning_of_another_policy() {
    let dump = load_case("103-warning-of-another-policy");
    let (targets, mut selection) = (["all,pvc".to_owned()], Selection::default());
    (selection.targets, selection.selector) = (&targets, Some("app.kubernetes.io/instance=ci"));
    let keys = selection.resolve(&dump).expect("objects match");
    let references: Vec<String> = keys.iter().map(|key| target_of_key(&dump, key)).collect();
    let has_warning = |policies: &[Cascade]| {
        let text = analyse_deletion(&dump, &references.join(" "), policies).text(Lang::En);
        text.contains("PersistentVolumeClaim build/cache-store stays terminating")
    };
    assert!(has_warning(&[Cascade::Orphan]) && !has_warning(&Cascade::ALL));
}

/// Formats `key` as a deletion target, `KIND/NAMESPACE/NAME`.
fn target_of_key(dump: &Forecaster, key: &ObjectKey) -> String {
    let cluster = dump.cluster();
    let parts = [cluster.kinds.get(key.kind).kind, key.namespace, key.name];
    parts.map(|name| cluster.names.text(name)).join("/")
}

#[test]
fn a_rejected_deletion_reports_zero_deleted_objects() {
    let dump = load_case("107-refused-deletion-counts-other-objects");
    let text = analyse_deletion(&dump, "ns/default", &[Cascade::Background]).text(Lang::En);
    assert!(
        text.contains("Objects deleted: 0") && text.contains("diagnose"),
        "{text}"
    );
}
