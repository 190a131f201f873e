//! Runs the `wasm-bindgen-test` tests in Chromium.

use crate::{Outcome, bindgen, chromium, context::Context, modules::Profile, process, tally::Tally};

pub(crate) fn run(context: &Context, tally: &mut Tally) -> Outcome {
    if context.test_names.is_empty() {
        return run_filtered(context, None, tally);
    }
    // Run once per name, because wasm-bindgen-test-runner accepts only one filter.
    context
        .test_names
        .iter()
        .try_for_each(|name| run_filtered(context, Some(name), tally))
}

fn run_filtered(context: &Context, filter: Option<&str>, tally: &mut Tally) -> Outcome {
    let workspace = context.workspace;
    let mut tests = Profile::Quick.cargo(workspace, "test");
    tests
        .args(["--test", "*", "--no-fail-fast", "--"])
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
    process::run_observed(&mut tests, |line| tally.observe(line))
}
