//! The text of forecasts.

use super::*;
use expect_test::expect_file;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_formats::forecast::Selection;
use kubeloupe_formats::text::Lang;

#[test]
fn forecast_text_matches_expected_file() {
    let (full, background) = (edited_full_cluster(|_| true), &[Cascade::Background]);
    let provider = analyse_deletion(
        &case("72-forecast-stops-at-a-working-finalizer"),
        "provider/provider-queue",
        background,
    );
    let pages = [
        analyse_deletion(&full, "sts/db/redis", &Cascade::ALL).table(Lang::En),
        analyse_deletion(&full, "node/worker-2", background).table(Lang::En),
        analyse_deletion(&full, "pvc/store/uploads", background).table(Lang::En),
        analyse_deletion(
            &case("77-namespace-holds-its-own-api-server"),
            "ns/certs",
            background,
        )
        .table(Lang::En),
        provider.table(Lang::En),
        provider.markdown(Lang::Zh),
    ];
    expect_file!["report.txt"].assert_eq(&pages.join("\n========\n"));
}

#[test]
fn a_replacement_that_cannot_start_is_a_warning() {
    let forecast = forecast(
        &edited_full_cluster(|_| true),
        "pvc/uploads pod/files-79c54cf85c-hfx7g",
    );
    assert_mentions(&forecast["warnings"], "stays Pending");
}

#[test]
fn a_warning_that_holds_for_one_policy_names_that_policy() {
    let dump = case("103-warning-of-another-policy");
    let (targets, mut selection) = (["all,pvc".to_owned()], Selection::default());
    (selection.targets, selection.selector) = (&targets, Some("app.kubernetes.io/instance=ci"));
    let keys = selection.resolve(&dump).expect("objects match");
    let references: Vec<String> = keys.iter().map(|key| target_of_key(&dump, key)).collect();
    let text = analyse_deletion(&dump, &references.join(" "), &Cascade::ALL).table(Lang::En);
    assert!(
        text.contains("With --cascade=orphan: PersistentVolumeClaim build/cache-store stays terminating"),
        "{text}"
    );
}

fn target_of_key(dump: &Forecaster, key: &ObjectKey) -> String {
    let cluster = dump.cluster();
    let parts = [cluster.kinds.get(key.kind).kind, key.namespace, key.name];
    parts.map(|name| cluster.names.text(name)).join("/")
}

#[test]
fn a_refused_deletion_reports_zero_deleted_objects() {
    let dump = case("107-refused-deletion-counts-other-objects");
    let text = analyse_deletion(&dump, "ns/default", &[Cascade::Background]).table(Lang::En);
    assert!(
        text.contains("Objects deleted: 0") && text.contains("diagnose"),
        "{text}"
    );
}
