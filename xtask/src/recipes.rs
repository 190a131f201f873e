//! Installs the tools that `tests/recipes` needs, and runs it on a build of the current source. That suite tests the
//! documented ways to install the npm package and to embed it with site generators.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    Outcome, apt, dist, files, node_tests, npm, process, server::Server, tools, workspace::Workspace,
};

/// The title of each test starts with one of these names and a colon.
const CASES: [&str; 9] = [
    "docusaurus",
    "vitepress",
    "starlight",
    "mkdocs",
    "hugo",
    "mdbook",
    "firefox",
    "tarball",
    "git",
];

const MDBOOK: &str = "0.5.2";

/// Runs the named cases, or all of them.
pub(crate) fn run(workspace: &Workspace, cases: &[&str]) -> Outcome {
    if let Some(unknown) = cases.iter().find(|case| !CASES.contains(case)) {
        return Err(format!(
            "unknown case `{unknown}`; the cases are {}",
            CASES.join(", ")
        ));
    }
    let cases = if cases.is_empty() { &CASES } else { cases };
    let suite = workspace.path("tests/recipes");
    // Run one test file at a time, because a site build that runs alongside a browser test can make that test time out.
    let pattern = format!("^({}):", cases.join("|"));
    let mut tests = node_tests::command(&suite, &node_tests::test_files(&suite)?, &[&pattern], 1)?;
    npm::install(&suite)?;
    for &case in cases {
        let variable = format!("KUBELOUPE_{}", case.to_uppercase());
        let program = match case {
            _ if env::var_os(&variable).is_some() => continue,
            "mkdocs" => mkdocs(workspace, &suite)?,
            "mdbook" => tools::conda_or_cargo(workspace, case, MDBOOK)?,
            "hugo" => system_program(case, "hugo", &variable)?,
            "firefox" => system_program(case, "firefox-esr", &variable)?,
            _ => continue,
        };
        tests.env(variable, program);
    }
    tests.env("KUBELOUPE_TARBALL_PATH", dist::app_and_tarball(workspace)?);
    tests.env("KUBELOUPE_URL", Server::spawn(&workspace.path("dist/app"))?);
    process::run(tests.env("CARGO_TARGET_DIR", workspace.target()))
}

/// Finds a program on the PATH, or installs its Debian package.
fn system_program(name: &str, package: &str, variable: &str) -> Outcome<PathBuf> {
    let find = || tools::on_path(package).or_else(|| tools::on_path(name));
    let missing = format!(
        "{name} was not found; install it (Debian: `sudo apt-get install {package}`) or set {variable} to its path"
    );
    if find().is_none() {
        apt::install(&[package], &missing)?;
    }
    find().ok_or(missing)
}

/// Installs `requirements.txt` into a virtual environment, unless that is up to date.
fn mkdocs(workspace: &Workspace, suite: &Path) -> Outcome<PathBuf> {
    let environment = workspace.tools().join("mkdocs");
    let [requirements, installed] = [suite, &environment].map(|folder| folder.join("requirements.txt"));
    let required = files::read(&requirements)?;
    if !fs::read(&installed).is_ok_and(|installed| installed == required) {
        process::status("Installing", "MkDocs into target/tools");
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
        files::write(&installed, &required)?;
    }
    Ok(environment.join("bin/mkdocs"))
}
