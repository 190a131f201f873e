//! The text of forecasts.

use super::*;
use expect_test::expect_file;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_formats::forecast::Selection;
use kubeloupe_formats::text::Lang;

#[test]
fn forecast_text_matches_expected_file() {
    let (full, background) = (edited(|_| true), &[Cascade::Background]);
    let provider = answer(
        &case("72-forecast-stops-at-a-working-finalizer"),
        "provider/provider-queue",
        background,
    );
    let pages = [
        answer(&full, "sts/db/redis", &Cascade::ALL).table(Lang::En),
        answer(&full, "node/worker-2", background).table(Lang::En),
        answer(&full, "pvc/store/uploads", background).table(Lang::En),
        answer(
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
    let forecast = forecast(&edited(|_| true), "pvc/uploads pod/files-79c54cf85c-hfx7g");
    assert_mentions(&forecast["warnings"], "stays Pending");
}

#[test]
fn a_warning_of_one_policy_names_it() {
    let dump = case("103-warning-of-another-policy");
    let (targets, mut selection) = (["all,pvc".to_owned()], Selection::default());
    (selection.targets, selection.selector) = (&targets, Some("app.kubernetes.io/instance=ci"));
    let keys = selection.resolve(&dump).expect("objects match");
    let references: Vec<String> = keys.iter().map(|key| key_target(&dump, key)).collect();
    let text = answer(&dump, &references.join(" "), &Cascade::ALL).table(Lang::En);
    assert!(
        text.contains("With --cascade=orphan: PersistentVolumeClaim build/cache-store stays terminating"),
        "{text}"
    );
}

fn key_target(dump: &Forecaster, key: &ObjectKey) -> String {
    let cluster = dump.cluster();
    let parts = [cluster.kinds.get(key.kind).kind, key.namespace, key.name];
    parts.map(|name| cluster.names.text(name)).join("/")
}

#[test]
fn a_refused_deletion_counts_no_other_objects() {
    let dump = case("107-refused-deletion-counts-other-objects");
    let text = answer(&dump, "ns/default", &[Cascade::Background]).table(Lang::En);
    assert!(
        text.contains("Objects deleted: 0") && text.contains("diagnose"),
        "{text}"
    );
}
