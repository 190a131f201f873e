//! Precomputes the animated diagram on the home page and the built-in interactive lessons, so that the web app can
//! play them without WebAssembly.

use std::{
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult, files, npm,
    process::{self, print_status},
    site, texts,
    workspace::Workspace,
};

/// Returns the folder with the precomputed files. If `count` is set, only the first `count` lessons are precomputed,
/// and the app computes the others at run time.
pub(crate) fn precompute(
    workspace: &Workspace,
    bindings: &Path,
    count: Option<usize>,
) -> TaskResult<PathBuf> {
    print_status("Precomputing", "lessons");
    let (script, folder) = (bindings.join("precompute.mjs"), bindings.join("lessons"));
    files::recreate_folder(&folder)?;
    // Node would otherwise read the bindings as CommonJS, if the target folder is outside the repository.
    files::write(&bindings.join("package.json"), br#"{ "type": "module" }"#)?;
    texts::write(workspace, bindings)?;
    let sources = site::bundle_script(workspace, site::LESSON_SOURCES)?;
    files::write(
        &bindings.join(format!("{}.js", site::LESSON_SOURCES)),
        sources.as_bytes(),
    )?;
    process::run(
        Command::new(npm::bin_path(&workspace.npm_package_dir(), "esbuild"))
            .arg(workspace.path("www/site/precompute.ts"))
            .env("NODE_PATH", workspace.npm_package_dir().join("node_modules"))
            .args([
                "--bundle",
                "--platform=node",
                "--format=esm",
                "--log-level=warning",
            ])
            .arg(format!("--outfile={}", script.display())),
    )?;
    process::run(
        Command::new(npm::find_node()?)
            .args([&script, bindings, &folder])
            .args(count.map(|count| count.to_string())),
    )?;
    Ok(folder)
}
