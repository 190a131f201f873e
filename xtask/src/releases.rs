//! The released commits, and their sources.

use std::{env, fs, path::Path, process::Command};

use crate::{TaskResult, files, process, workspace::Workspace};

/// The commit of each release whose API must still be supported, oldest first.
pub(crate) const COMMITS: [&str; 7] = [
    "0a554b4", "ff55295", "b0935944", "7947a94d", "5a8a844f", "83ed94b2", "712eebc4",
];

/// The folders of the library crates. Each package is named `kubeloupe-FOLDER`.
pub(crate) const LIBRARIES: [&str; 4] = ["core", "yaml", "formats", "engine"];

/// Unpacks a commit into a temporary folder, and passes that folder to `task`.
pub(crate) fn with_sources(
    workspace: &Workspace,
    commit: &str,
    task: impl FnOnce(&Path) -> TaskResult,
) -> TaskResult {
    // The folder is outside the checkout, so that cargo does not treat the sources as part of the workspace.
    let sources = env::temp_dir().join(format!("kubeloupe-{commit}-{}", std::process::id()));
    files::recreate_folder(&sources)?;
    let outcome = unpack(workspace, commit, &sources).and_then(|()| task(&sources));
    fs::remove_dir_all(&sources).map_err(|error| format!("cannot remove {}: {error}", sources.display()))?;
    outcome
}

fn unpack(workspace: &Workspace, commit: &str, folder: &Path) -> TaskResult {
    let archive = folder.join("sources.tar");
    process::run(
        Command::new("git")
            .args(["archive", commit, "--output"])
            .arg(&archive)
            .current_dir(workspace.root()),
    )
    .map_err(|error| format!("{error}; in a shallow clone, run `git fetch --unshallow` first"))?;
    process::run(Command::new("tar").arg("-xf").arg(&archive).current_dir(folder))
}
