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
        if let Some(path) = tools::find(workspace, "wasm-bindgen", &version) {
            return Ok(Self::Installed(path));
        }
        let program = workspace
            .target()
            .join(format!("tool/bindgen{}", std::env::consts::EXE_SUFFIX));
        if !program.is_file() {
            status(
                "Compiling",
                &format!("wasm-bindgen {version} (about half a minute, once)"),
            );
        }
        let args = [
            "build",
            "--quiet",
            "--package",
            "xtask",
            "--bin",
            "bindgen",
            "--features",
            "bindgen",
            "--profile",
            "tool",
        ];
        process::run_quietly(&mut process::cargo(workspace, &args))?;
        Ok(Self::Built(program))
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
