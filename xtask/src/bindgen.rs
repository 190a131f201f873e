//! Builds wasm-bindgen, and generates JavaScript bindings with it.

use std::{
    env::consts::EXE_SUFFIX,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult,
    process::{self, print_status},
    tools,
    workspace::Workspace,
};

const CLI: &str = "wasm-bindgen";
const TEST_RUNNER: &str = "wasm-bindgen-test-runner";

pub(crate) enum Bindgen {
    /// The wasm-bindgen CLI, at the version in `Cargo.lock`.
    Installed(PathBuf),
    /// This package's `bindgen` binary, which wraps the library.
    Built(PathBuf),
}

impl Bindgen {
    /// Uses the wasm-bindgen CLI if it is installed. Otherwise builds this package's `bindgen` binary, which compiles in
    /// half the time.
    pub(crate) fn find_or_build(workspace: &Workspace) -> TaskResult<Self> {
        let version = workspace.locked_version("wasm-bindgen")?;
        if let Some(path) = tools::find(workspace, CLI, &version) {
            return Ok(Self::Installed(path));
        }
        let program = built_binary_path(workspace, "bindgen");
        if !program.is_file() {
            print_status("Compiling", "wasm-bindgen (about half a minute, once)");
        }
        build(workspace, "bindgen", &["bindgen"])?;
        Ok(Self::Built(program))
    }

    /// Writes `NAME.js`, `NAME_bg.wasm` and `NAME.d.ts` to `folder`. A `restartable` module can be reinitialised after
    /// a panic, without reloading the page.
    pub(crate) fn generate(&self, module: &Path, folder: &Path, name: &str, restartable: bool) -> TaskResult {
        let mut command = match self {
            Self::Installed(path) => {
                let mut command = Command::new(path);
                command
                    .args(["--target", "web", "--omit-default-module-path"])
                    .arg(module);
                if restartable {
                    command.arg("--experimental-reset-state-function");
                }
                command.arg("--out-dir").arg(folder).args(["--out-name", name]);
                command
            }
            Self::Built(path) => {
                let mut command = Command::new(path);
                command.arg(module).arg(folder).arg(name);
                if restartable {
                    command.arg("restartable");
                }
                command
            }
        };
        process::run(&mut command)
    }
}

/// Finds or installs the CLI's programs at the version in `Cargo.lock`, and returns wasm-bindgen-test-runner.
pub(crate) fn install_cli(workspace: &Workspace) -> TaskResult<PathBuf> {
    let version = workspace.locked_version("wasm-bindgen")?;
    let find = || tools::find(workspace, CLI, &version).and(tools::find(workspace, TEST_RUNNER, &version));
    if let Some(runner) = find() {
        return Ok(runner);
    }
    print_status("Compiling", "the wasm-bindgen CLI (about a minute, once)");
    // The binaries are built under other names and then copied. A binary named `wasm-bindgen` would be a crate
    // `wasm_bindgen` with this package's version, which rustc rejects.
    let programs = [("bindgen-cli", CLI), ("bindgen-test-runner", TEST_RUNNER)];
    build(workspace, "bindgen-cli", &programs.map(|(binary, _)| binary))?;
    let folder = workspace.tools_dir().join("bin");
    for (binary, name) in programs {
        let installed = folder.join(format!("{name}{EXE_SUFFIX}"));
        fs::create_dir_all(&folder)
            .and_then(|()| fs::copy(built_binary_path(workspace, binary), &installed))
            .map_err(|error| format!("cannot write {}: {error}", installed.display()))?;
    }
    find().ok_or_else(|| format!("{CLI} {version} is installed, but does not start"))
}

/// Builds binaries of this package that need `feature`.
fn build(workspace: &Workspace, feature: &str, binaries: &[&str]) -> TaskResult {
    let mut build = process::cargo(workspace, &["build", "--quiet", "--profile", "test"]);
    // Selecting the web app's package compiles no extra code. It enables the same features of shared dependencies as
    // other builds do, so cargo reuses those dependencies.
    build.args(["--package", "xtask", "--package", "kubeloupe-www"]);
    build.arg(format!("--features=xtask/{feature}"));
    process::run_quietly(build.args(binaries.iter().map(|binary| format!("--bin={binary}"))))
}

fn built_binary_path(workspace: &Workspace, binary: &str) -> PathBuf {
    workspace.target_dir().join(format!("debug/{binary}{EXE_SUFFIX}"))
}
