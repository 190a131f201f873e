//! Reads a scenario or a lesson (a tutorial of the web app), and runs its first steps.
#![no_main]

use kubeloupe_figures::figure::{Width};
use kubeloupe_figures::lesson::{Lesson, inline_files, is_lesson};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};
use kubeloupe_formats::scenario::internal::{ScenarioRun, read_tree};
use kubeloupe_formats::text::Lang;
use kubeloupe_fuzz::{check_error, seeds, small_limits, source};

libfuzzer_sys::fuzz_target!(init: seeds::write(scenarios), |bytes: &[u8]| {
    let inlined = inline_files(source(bytes), &mut |_| Ok(b"{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}".into()));
    let inlined = inlined.ok().flatten();
    let bytes = inlined.as_ref().map_or(bytes, String::as_bytes);
    let scenario = match read_scenario(source(bytes), &mut |name| Err(name.to_owned()), small_limits()) {
        Ok(scenario) => scenario,
        Err(error) => return check_error(&error),
    };
    let mut run = ScenarioRun::new(&scenario, RunOptions { trace: true, ..RunOptions::default() });
    let has_ended = run.advance(300);
    serde_json::to_string(&run.finish()).unwrap();
    // Reading a lesson plays it to the end, which takes too long for a large one.
    if has_ended && is_lesson(source(bytes)) {
        match Lesson::read(source(bytes)) {
            Ok(lesson) => drop(lesson.variants[0].story.draw(bytes.len() % 8, Width::Wide, Lang::En)),
            Err(error) => assert!(!error.describe(Lang::En).is_empty()),
        }
    }
});

/// Each scenario and lesson file twice: unchanged, and converted to JSON, which is faster to parse.
fn scenarios() -> Vec<Vec<u8>> {
    let folders = [
        "tests/cases",
        "tests/compat/v0.1.0/scenarios",
        "engine/samples",
        "content/lessons",
        "content/gallery",
        "engine/tests/operator_figures",
    ];
    let figure = |block: &str| serde_json::json!({ "tree": "Deployment/web replicas=1", "steps": [{ "kubectl": block }] });
    let mut found = Vec::from(seeds::SHELL_BLOCKS.map(|block| figure(block).to_string().into_bytes()));
    for file in folders.into_iter().flat_map(seeds::files) {
        if let Ok(tree) = read_tree(source(&file), Limits::default())
            && ["kubeloupe", "tree"].iter().any(|key| tree.get(key).is_some())
        {
            found.extend([tree.to_string().into_bytes(), file]);
        }
    }
    found
}
