//! Runs the `wasm-bindgen-test` tests in Chromium.

use crate::{
    TaskResult, bindgen, chromium, context::Context, modules::Profile, process, test_counts::TestCounts,
};

/// Runs the test targets with these names.
pub(crate) fn run(context: &Context, targets: &[&str], counts: &mut TestCounts) -> TaskResult {
    if context.test_names.is_empty() {
        return run_filtered(context, targets, None, counts);
    }
    // Run once per name, because wasm-bindgen-test-runner accepts only one filter.
    context
        .test_names
        .iter()
        .try_for_each(|name| run_filtered(context, targets, Some(name), counts))
}

fn run_filtered(
    context: &Context,
    targets: &[&str],
    filter: Option<&str>,
    counts: &mut TestCounts,
) -> TaskResult {
    let workspace = context.workspace;
    let mut tests = Profile::Quick.cargo(workspace, "test");
    tests
        .arg("--package=kubeloupe-wasm-tests")
        .args(targets.iter().map(|name| format!("--test={name}")))
        // Optimising the core takes a minute, and saves these tests a few seconds.
        .arg("--config=profile.test.package.kubeloupe-core.opt-level=0")
        .args(["--no-fail-fast", "--"])
        .args(filter)
        .env(
            "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER",
            bindgen::install_cli(workspace)?,
        )
        .env("CHROMEDRIVER", chromium::find_or_install_driver()?)
        .env(
            "WASM_BINDGEN_TEST_WEBDRIVER_JSON",
            chromium::webdriver_config(workspace)?,
        )
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        // The default of 20 seconds leaves little margin for unoptimised code on a busy machine.
        .env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    process::run_with_line_callback(&mut tests, |line| counts.record_line(line))
}
