//! Test suites that are TypeScript programs. Each is a folder with a `main.ts`.

use std::{path::PathBuf, process::Command};

use crate::{TaskResult, npm, process, workspace::Workspace};

/// Compiles a suite to one file that Node can run.
pub(crate) fn bundle(workspace: &Workspace, suite: &str) -> TaskResult<PathBuf> {
    let name = suite.trim_start_matches("tests/");
    let bundle = workspace.target_dir().join(name).join("suite.cjs");
    process::run(
        Command::new(npm::bin_path(&workspace.npm_package_dir(), "esbuild"))
            .arg(workspace.path(suite).join("main.ts"))
            .args([
                "--bundle",
                "--platform=node",
                "--external:playwright-core",
                "--log-level=warning",
            ])
            .arg(format!("--outfile={}", bundle.display())),
    )?;
    Ok(bundle)
}

/// Type-checks a suite, without running it.
pub(crate) fn type_check(workspace: &Workspace, suite: &str) -> TaskResult {
    let tsc = npm::bin_path(&workspace.npm_package_dir(), "tsc");
    process::run(Command::new(tsc).arg("--project").arg(workspace.path(suite)))
}
