//! Generates JavaScript bindings with wasm-bindgen.

use std::{
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    Outcome,
    process::{self, status},
    tools,
    workspace::Workspace,
};

pub(crate) enum Bindgen {
    /// The wasm-bindgen CLI, at the version in `Cargo.lock`.
    Installed(PathBuf),
    /// This package's `bindgen` binary, which wraps the library.
    Built(PathBuf),
}

impl Bindgen {
    /// Uses the wasm-bindgen CLI if it is installed. Otherwise builds this package's `bindgen` binary, which compiles
    /// several times faster than the CLI.
    pub(crate) fn find_or_build(workspace: &Workspace) -> Outcome<Self> {
        let version = workspace.locked_version("wasm-bindgen")?;
        match tools::find(workspace, "wasm-bindgen", &version) {
            Some(path) => Ok(Self::Installed(path)),
            None => build(workspace).map(Self::Built),
        }
    }

    /// Writes `NAME.js`, `NAME_bg.wasm` and `NAME.d.ts` to `folder`. A `restartable` module can be reinitialised after
    /// a panic, without reloading the page.
    pub(crate) fn generate(&self, module: &Path, folder: &Path, name: &str, restartable: bool) -> Outcome {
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

/// Builds this package's `bindgen` binary, and returns its path.
fn build(workspace: &Workspace) -> Outcome<PathBuf> {
    let program = workspace
        .target()
        .join(format!("debug/bindgen{}", std::env::consts::EXE_SUFFIX));
    if !program.is_file() {
        status("Compiling", "wasm-bindgen (about half a minute, once)");
    }
    let mut build = process::cargo(workspace, &["build", "--quiet", "--profile", "test"]);
    // Selecting the app builds nothing more. It enables the app's features of common dependencies, so they are reused.
    build.args(["--package", "xtask", "--package", "kubeloupe-www"]);
    process::run_quietly(build.args(["--bin", "bindgen", "--features", "xtask/bindgen"]))?;
    Ok(program)
}
