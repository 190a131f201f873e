//! The text of forecasts.

use super::*;
use expect_test::expect_file;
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
