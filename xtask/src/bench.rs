//! Runs the sections of the benchmark; see `docs/performance.md`.

use std::{path::PathBuf, process::Command};

use crate::{Outcome, chromium, dist, modules::Profile, npm, process, workspace::Workspace};

/// Sections in `tests/bench`, which measure the npm package and comparable libraries.
const NODE: [&str; 5] = ["json", "yaml", "cascade", "growth", "largest"];

/// Sections in `tests/src/bin/bench.rs`, which measure the crates natively.
const NATIVE: [&str; 6] = ["collector", "dump", "rewind", "hash", "workloads", "nodes"];

/// Measures how an article's figures, the app's home page and a lesson load over a slow connection. It needs a browser,
/// and runs only when it is named.
const FIGURES: &str = "figures";

/// Measures the largest supported cluster in a browser tab, and runs only when it is named.
const TAB: &str = "tab";

/// Measures the frame rate of the app's animations in a browser, and runs only when it is named.
const MOTION: &str = "motion";

/// Measures how long each built-in puzzle takes to reach a verdict in a browser.
const PUZZLES: &str = "puzzles";

/// Takes `[--dist FOLDER] [SECTION…]`.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> Outcome {
    let (other_build, names) = match options {
        ["--dist", folder, names @ ..] => (Some(PathBuf::from(folder)), names),
        names => (None, names),
    };
    let known = [&NODE[..], &NATIVE, &[FIGURES, MOTION, PUZZLES, TAB]].concat();
    if let Some(unknown) = names.iter().find(|name| !known.contains(name)) {
        return Err(format!(
            "the benchmark has no section {unknown}; choose from {}",
            known.join(", ")
        ));
    }
    let [node, native] = [&NODE[..], &NATIVE].map(|sections| {
        let is_selected = |section: &&str| names.is_empty() || names.contains(section);
        sections.iter().copied().filter(is_selected).collect::<Vec<_>>()
    });
    if !node.is_empty() {
        in_node(workspace, other_build, &node)?;
    }
    if !native.is_empty() {
        let args = ["run", "--quiet", "--release", "--package", "kubeloupe-tests"];
        let mut cargo = process::cargo(workspace, &args);
        process::run(cargo.args(["--bin", "bench", "--"]).args(native))?;
    }
    if names.contains(&FIGURES) {
        dist::app_and_tarball(workspace)?;
        in_browser(workspace, FIGURES)?;
    }
    if names.contains(&MOTION) {
        dist::app_and_tarball(workspace)?;
        in_browser(workspace, MOTION)?;
    }
    // The puzzles run by default, but not with `--dist`, which names a build of the npm package without the app.
    if names.contains(&PUZZLES) || options.is_empty() {
        dist::app_and_tarball(workspace)?;
        in_browser(workspace, PUZZLES)?;
    }
    if names.contains(&TAB) {
        dist::app_and_tarball(workspace)?;
        npm::install(&workspace.browser_tests())?;
        chromium::find_or_install()?;
        in_node(workspace, Some(workspace.npm_package().join("dist")), &[TAB])?;
    }
    Ok(())
}

fn in_node(workspace: &Workspace, other_build: Option<PathBuf>, sections: &[&str]) -> Outcome {
    if other_build.is_none() {
        dist::package(workspace, Profile::Optimised)?;
    }
    let (source, work) = (workspace.path("tests/bench"), workspace.target().join("bench"));
    npm::install(&source)?;
    npm::install(&workspace.npm_package())?;
    process::run(
        Command::new(npm::bin(&workspace.npm_package(), "esbuild"))
            .current_dir(source)
            .args(["main.ts", "programs/*.ts", "--bundle", "--platform=node"])
            .args(["--format=esm", "--out-extension:.js=.mjs", "--log-level=warning"])
            // The CommonJS build of `yaml` cannot be bundled into an ES module.
            .arg("--alias:yaml=./node_modules/yaml/browser/index.js")
            .arg(format!("--outdir={}", work.display())),
    )?;
    process::run(
        Command::new(npm::node()?)
            .arg(work.join("main.mjs"))
            .arg(workspace.root())
            .arg(other_build.unwrap_or_else(|| workspace.npm_package().join("dist")))
            .args(sections),
    )
}

fn in_browser(workspace: &Workspace, section: &str) -> Outcome {
    npm::install(&workspace.browser_tests())?;
    process::run(
        Command::new(npm::node()?)
            .arg(workspace.path(&format!("tests/bench/{section}.mjs")))
            .env("KUBELOUPE_CHROMIUM", chromium::find_or_install()?),
    )
}
