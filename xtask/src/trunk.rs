//! Installs Trunk, and checks the page that it builds.

use std::{fs, path::PathBuf, process::Command};

use crate::{Outcome, bindgen, process, tools, workspace::Workspace};

const VERSION: &str = "0.21.14";

pub(crate) fn find_or_install(workspace: &Workspace) -> Outcome<PathBuf> {
    tools::conda_or_cargo(workspace, "trunk", VERSION)
}

pub(crate) fn check(workspace: &Workspace) -> Outcome {
    let path = tools::path_with(&[
        workspace.tools().join("bin"),
        workspace.npm_package().join("node_modules/.bin"),
    ])?;
    let trunk = find_or_install(workspace)?;
    // Trunk looks for wasm-bindgen on the PATH.
    bindgen::install_cli(workspace)?;
    let mut build = Command::new(trunk);
    build
        .args(["build", "--offline", "--color", "never", "--cargo-profile", "dev"])
        // Nothing runs this build, so it need not be optimised.
        .env("CARGO_PROFILE_DEV_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .current_dir(workspace.root());
    build
        .env("PATH", path)
        .env("CARGO_TARGET_DIR", workspace.target())
        .env_remove("NO_COLOR");
    process::run(&mut build)?;
    let page = fs::read_to_string(workspace.path("dist/trunk/index.html"))
        .map_err(|error| format!("trunk wrote no page: {error}"))?;
    for needed in ["boot.js", "main.css", "icon.svg"] {
        if !page.contains(needed) {
            return Err(format!("the page that trunk wrote does not name {needed}"));
        }
    }
    if page.contains("<script type=\"module\">") || page.contains("<script>") {
        return Err("trunk wrote an inline script, which the page's policy refuses".to_owned());
    }
    for needed in [
        "kubeloupe-www.js",
        "kubeloupe-www_bg.wasm",
        "kubeloupe-yaml.js",
        "kubeloupe-yaml_bg.wasm",
    ] {
        if !workspace.path("dist/trunk").join(needed).is_file() {
            return Err(format!("trunk wrote no {needed}, which www/boot.js imports"));
        }
    }
    Ok(())
}
