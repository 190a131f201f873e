//! Runs the module in a browser, and checks that its digests (hashes of the simulation state) equal those of the
//! native build and that its errors are readable.

mod handles;

use kubeloupe_web::{CommandOptions, DumpHandle, Sources};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

const SHOP_DUMP_JSON: &[u8] = include_bytes!("../../tests/dumps/shop-cluster/everything.json");
const SHOP_DUMP_YAML: &[u8] = include_bytes!("../../tests/dumps/shop-cluster/all-cm-secret.yaml");
const EXPECTED_DIGESTS: &str = include_str!("../../tests/digests/expected.txt");

fn sources_with_file(name: &str, bytes: &[u8]) -> Sources {
    kubeloupe_formats::input::use_yaml_parser(kubeloupe_yaml::events);
    let mut sources = Sources::new();
    sources.add(name.to_owned(), bytes.to_vec(), false);
    sources
}

/// Runs a forecast a few steps at a time, and returns its JSON report.
fn run_forecast(sources: Sources, target: &str, cascade: Option<&str>) -> Result<String, JsValue> {
    let mut dump = DumpHandle::new(sources, &CommandOptions::new("en", None, None, None)?)?;
    while !dump.advance(50)? {}
    let mut forecast = dump.forecast(vec![target.to_owned()], None, cascade.map(str::to_owned))?;
    while !forecast.advance(50) {}
    forecast.json()
}

fn assert_native_digests(dump_name: &str, bytes: &[u8], target: &str) {
    for cascade in ["background", "foreground", "orphan", "default"] {
        let row_prefix = format!("snapshot dumps/shop-cluster/{dump_name} {target} {cascade} ");
        let digest = EXPECTED_DIGESTS
            .lines()
            .find_map(|line| line.strip_prefix(&row_prefix))
            .expect("the row is recorded");
        let report = run_forecast(sources_with_file(dump_name, bytes), target, Some(cascade))
            .expect("the forecast succeeds");
        assert!(
            report.contains(digest),
            "{row_prefix}: {digest} is not in the report"
        );
    }
}

#[wasm_bindgen_test]
fn json_gives_the_native_digests() {
    assert_native_digests("everything.json", SHOP_DUMP_JSON, "deploy/shop/web");
    assert_native_digests("everything.json", SHOP_DUMP_JSON, "ns/shop");
}

#[wasm_bindgen_test]
fn yaml_gives_the_native_digests() {
    assert_native_digests("all-cm-secret.yaml", SHOP_DUMP_YAML, "sts/data/pg");
}

fn error_message(error: &JsValue) -> String {
    error
        .dyn_ref::<js_sys::Error>()
        .expect("an Error")
        .message()
        .into()
}

#[wasm_bindgen_test]
fn truncated_dump_error_names_the_file() {
    let broken = sources_with_file("broken.json", &SHOP_DUMP_JSON[..2000]);
    let error = run_forecast(broken, "deploy/web", None).expect_err("the input is invalid");
    assert!(
        error_message(&error).contains("broken.json"),
        "{}",
        error_message(&error)
    );
}

#[wasm_bindgen_test]
fn unknown_target_error_names_the_target() {
    let error = run_forecast(
        sources_with_file("shop.json", SHOP_DUMP_JSON),
        "deploy/shop/wbe",
        None,
    )
    .expect_err("the input is invalid");
    assert!(error_message(&error).contains("wbe"), "{}", error_message(&error));
}
