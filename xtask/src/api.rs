//! Checks the public Rust API against each release; see "Rust API" in `tests/compat/README.md`.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult, files, npm,
    process::{self, print_status},
    releases::{self, LIBRARIES},
    suite, tools,
    workspace::Workspace,
};

pub(crate) const SUITE_FOLDER: &str = "tests/api";

const SEMVER_CHECKS: &str = "cargo-semver-checks";
const SEMVER_CHECKS_VERSION: &str = "0.51.0";

/// Compares paths, signatures and auto traits with the latest release. If `is_exhaustive`, it compares them with every
/// release, and also runs cargo-semver-checks, which takes minutes to compile.
pub(crate) fn check(workspace: &Workspace, is_exhaustive: bool) -> TaskResult {
    let first = if is_exhaustive {
        0
    } else {
        releases::COMMITS.len() - 1
    };
    let commits = &releases::COMMITS[first..];
    let current_folder = workspace.target_dir().join("api/current");
    generate_rustdoc_json(workspace, workspace.root(), &current_folder)?;
    let release_folders = commits
        .iter()
        .map(|commit| release_api_folder(workspace, commit))
        .collect::<TaskResult<Vec<_>>>()?;

    let checker = suite::bundle(workspace, SUITE_FOLDER)?;
    process::run(
        Command::new(npm::find_node()?)
            .args(["--test", "--test-reporter=spec"])
            .arg(workspace.path(SUITE_FOLDER).join("main.test.mjs"))
            .env("KUBELOUPE_API_CHECKER", &checker),
    )?;
    process::run(
        Command::new(npm::find_node()?)
            .arg(&checker)
            .arg(&current_folder)
            .args(&release_folders),
    )?;
    if !is_exhaustive {
        return Ok(());
    }

    let semver_checks = tools::install_cargo_tool(workspace, SEMVER_CHECKS, SEMVER_CHECKS_VERSION)?;
    for (commit, release_folder) in commits.iter().zip(&release_folders) {
        for baseline in files::list(release_folder)? {
            let file = baseline.file_name().unwrap_or_default();
            print_status("Comparing", &format!("{} with {commit}", file.display()));
            // The suite in `tests/api` wrote `unhidden`, a copy of the current API without `#[doc(hidden)]`, because
            // cargo-semver-checks skips hidden items.
            process::run(
                Command::new(&semver_checks)
                    .args(["semver-checks", "--release-type", "minor", "--baseline-rustdoc"])
                    .arg(&baseline)
                    .arg("--current-rustdoc")
                    .arg(current_folder.join("unhidden").join(file)),
            )?;
        }
    }
    Ok(())
}

/// The folder with the rustdoc JSON of a release. It is generated once for each compiler version.
fn release_api_folder(workspace: &Workspace, commit: &str) -> TaskResult<PathBuf> {
    let work_folder = workspace.target_dir().join("api");
    let compiler = process::read_stdout(Command::new("rustc").arg("--version"))?;
    let folder = work_folder.join(format!(
        "{commit}-{}",
        compiler.split(' ').nth(1).unwrap_or_default()
    ));
    if folder.is_dir() {
        return Ok(folder);
    }
    print_status("Documenting", &format!("release {commit}"));
    let partial_folder = work_folder.join("partial");
    releases::with_sources(workspace, commit, |sources| {
        generate_rustdoc_json(workspace, sources, &partial_folder)
    })?;
    fs::rename(&partial_folder, &folder)
        .map_err(|error| format!("cannot store the API of {commit}: {error}"))?;
    Ok(folder)
}

/// Writes the rustdoc JSON of each library in the checkout `root` to `out`.
fn generate_rustdoc_json(workspace: &Workspace, root: &Path, out: &Path) -> TaskResult {
    let build_folder = workspace.target_dir().join("api/build");
    let libraries: Vec<&str> = LIBRARIES
        .into_iter()
        .filter(|name| root.join(name).is_dir())
        .collect();
    let cargo = |args: &[&str]| {
        let mut command = process::cargo(workspace, args);
        command
            .args(libraries.iter().map(|name| format!("--package=kubeloupe-{name}")))
            .current_dir(root)
            .env("CARGO_TARGET_DIR", &build_folder)
            .env("CARGO_INCREMENTAL", "0")
            // Enables the unstable JSON output on stable Rust, as cargo-semver-checks does.
            .env("RUSTC_BOOTSTRAP", "1")
            .env(
                "RUSTDOCFLAGS",
                "-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow",
            );
        process::run(&mut command)
    };
    // Clean the libraries, or cargo would reuse those of the previous checkout. Compiled dependencies stay shared.
    cargo(&["clean", "--quiet"])?;
    files::recreate_folder(&build_folder.join("doc"))?;
    cargo(&[
        "doc",
        "--quiet",
        "--locked",
        "--lib",
        "--no-deps",
        "--all-features",
    ])?;
    files::recreate_folder(out)?;
    libraries.iter().try_for_each(|name| {
        let file = format!("kubeloupe_{name}.json");
        files::write(
            &out.join(&file),
            &files::read(&build_folder.join("doc").join(&file))?,
        )
    })
}
