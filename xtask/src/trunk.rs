//! Installs Trunk, and checks the page that it builds.

use std::{env, fs, path::PathBuf, process::Command};

use crate::{TaskResult, bindgen, files, process, site, texts, tools, workspace::Workspace};

const VERSION: &str = "0.21.14";

pub(crate) fn find_or_install(workspace: &Workspace) -> TaskResult<PathBuf> {
    tools::install_with_conda_or_cargo(workspace, "trunk", VERSION)
}

/// Adds the app's scripts and texts to the site that Trunk is building.
pub(crate) fn add_files(workspace: &Workspace) -> TaskResult {
    let folder = PathBuf::from(env::var_os("TRUNK_STAGING_DIR").ok_or("only Trunk runs this command")?);
    for (name, code) in site::bundle_scripts(workspace)? {
        files::write(&folder.join(name), code.as_bytes())?;
    }
    texts::write(workspace, &folder)
}

pub(crate) fn check(workspace: &Workspace) -> TaskResult {
    let path = tools::prepend_to_path(&[
        workspace.tools_dir().join("bin"),
        workspace.npm_package_dir().join("node_modules/.bin"),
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
        .env("CARGO_TARGET_DIR", workspace.target_dir())
        .env_remove("NO_COLOR");
    process::run(&mut build)?;
    let page = fs::read_to_string(workspace.path("dist/trunk/index.html"))
        .map_err(|error| format!("trunk wrote no page: {error}"))?;
    for file in ["boot.js", "main.css", "icon.svg"] {
        if !page.contains(file) {
            return Err(format!("the page that trunk wrote does not name {file}"));
        }
    }
    if page.contains("<script type=\"module\">") || page.contains("<script>") {
        return Err("trunk wrote an inline script, which the page's policy refuses".to_owned());
    }
    for file in [
        site::SCRIPT,
        "kubeloupe-www.js",
        "kubeloupe-www_bg.wasm",
        "kubeloupe-yaml.js",
        "kubeloupe-yaml_bg.wasm",
    ] {
        if !workspace.path("dist/trunk").join(file).is_file() {
            return Err(format!("trunk wrote no {file}, which the page loads"));
        }
    }
    Ok(())
}
