//! Installs the tools that `tests/recipes` needs, and runs it on a build of the current source. That suite tests the
//! documented ways to install the npm package and to embed it with site generators.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult, apt, dist, files, manual, node_tests, npm, process, server::Server, tools,
    workspace::Workspace,
};

pub(crate) const SUITE_FOLDER: &str = "tests/recipes";

/// The title of each test starts with one of these names and a colon.
const CASES: [&str; 10] = [
    "docusaurus",
    "vitepress",
    "starlight",
    "mkdocs",
    "hugo",
    "mdbook",
    "firefox",
    "webkit",
    "tarball",
    "git",
];

/// The cases that `cargo xtask ci` runs. They need none of the suite's npm packages, and no second build.
pub(crate) const CI_CASES: [&str; 3] = ["hugo", "mdbook", "tarball"];

/// Runs the named cases, or all of them.
pub(crate) fn run(workspace: &Workspace, cases: &[&str]) -> TaskResult {
    npm::find_node()?;
    if let Some(unknown) = cases.iter().find(|case| !CASES.contains(case)) {
        return Err(format!(
            "unknown case `{unknown}`; the cases are {}",
            CASES.join(", ")
        ));
    }
    let cases = if cases.is_empty() { &CASES } else { cases };
    let suite = workspace.path(SUITE_FOLDER);
    let pattern = format!("^({}):", cases.join("|"));
    let programs = install_programs(workspace, cases)?;
    let tarball = dist::build_for_tests(workspace)?;
    let url = Server::spawn(&workspace.path(dist::SITE))?;
    let run_in_turn = |files: &[PathBuf]| {
        let mut tests = node_tests::command(&suite, files, &[&pattern], 1)?;
        tests.envs(programs.clone());
        tests.env("KUBELOUPE_TARBALL_PATH", &tarball);
        tests.env("KUBELOUPE_URL", &url);
        process::run(tests.env("CARGO_TARGET_DIR", workspace.target_dir()))
    };
    let has_browser_case = cases.contains(&"firefox") || cases.contains(&"webkit");
    // A site build uses every core, and can make a browser test beside it time out. An installation uses only one.
    let (installations, others): (Vec<_>, Vec<_>) = node_tests::test_files(&suite)?
        .into_iter()
        // This file imports Puppeteer and Selenium, which are not installed for every case.
        .filter(|file| has_browser_case || !file.ends_with("browsers.test.mjs"))
        .partition(|file| file.ends_with("install.test.mjs"));
    process::in_parallel(&[installations, others], |files| run_in_turn(files))
}

/// Installs what `cases` need, and returns the environment variables that name the programs.
fn install_programs(workspace: &Workspace, cases: &[&str]) -> TaskResult<Vec<(String, PathBuf)>> {
    let suite = workspace.path(SUITE_FOLDER);
    if cases.iter().any(|case| !CI_CASES.contains(case)) {
        npm::install(&suite)?;
    }
    let mut variables = Vec::new();
    // WebKitGTK has no headless mode, so it needs an X server.
    let x_server = cases.contains(&"webkit").then_some("xvfb");
    for case in cases.iter().copied().chain(x_server) {
        let variable = format!("KUBELOUPE_{}", case.to_uppercase());
        let program = match case {
            _ if env::var_os(&variable).is_some() => continue,
            "mkdocs" => install_mkdocs(workspace, &suite)?,
            "mdbook" => manual::install_mdbook(workspace)?,
            "hugo" => find_or_install_program(case, "hugo", &variable)?,
            "firefox" => find_or_install_program(case, "firefox-esr", &variable)?,
            "webkit" => find_or_install_program("WebKitWebDriver", "webkit2gtk-driver", &variable)?,
            "xvfb" => find_or_install_program("Xvfb", "xvfb", &variable)?,
            _ => continue,
        };
        variables.push((variable, program));
    }
    Ok(variables)
}

/// Finds a program on the PATH, or installs its Debian package.
fn find_or_install_program(name: &str, package: &str, variable: &str) -> TaskResult<PathBuf> {
    let find = || tools::find_on_path(package).or_else(|| tools::find_on_path(name));
    let missing_message = format!(
        "{name} was not found; install it (Debian: `sudo apt-get install {package}`) or set {variable} to its path"
    );
    if find().is_none() {
        apt::install(&[package], &missing_message)?;
    }
    find().ok_or(missing_message)
}

/// Installs `requirements.txt` into a virtual environment, unless that is up to date.
fn install_mkdocs(workspace: &Workspace, suite: &Path) -> TaskResult<PathBuf> {
    let environment = workspace.tools_dir().join("mkdocs");
    let [requirements, installed_requirements] =
        [suite, &environment].map(|folder| folder.join("requirements.txt"));
    let requirements_text = files::read(&requirements)?;
    if !fs::read(&installed_requirements).is_ok_and(|installed_text| installed_text == requirements_text) {
        process::print_status("Installing", "MkDocs into target/tools");
        process::run(
            Command::new("python3")
                .args(["-m", "venv", "--clear"])
                .arg(&environment),
        )?;
        process::run(
            Command::new(environment.join("bin/pip"))
                .args([
                    "install",
                    "--quiet",
                    "--no-compile",
                    "--disable-pip-version-check",
                    "--requirement",
                ])
                .arg(requirements),
        )?;
        files::write(&installed_requirements, &requirements_text)?;
    }
    Ok(environment.join("bin/mkdocs"))
}
