use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult,
    process::{self, print_status},
    tools,
    workspace::Workspace,
};

/// The major version in the `engines` of the npm package.
const MIN_NODE: u32 = 26;

const NODE_REMEDY: &str = "Install the current LTS release of Node with npm, for example from nodejs.org, and put it first on the PATH";

/// Build steps that are written in TypeScript.
pub(crate) const TOOLS_FOLDER: &str = "web/npm/tools";

/// A copy of the lock file from the last complete installation.
const INSTALLED_LOCK_FILE: &str = "node_modules/.kubeloupe-installed.json";
/// The same for an installation of only the bundler.
const BUNDLER_LOCK_FILE: &str = "node_modules/.kubeloupe-bundler.json";

/// Finds Node and checks its version. npm only warns about `engines`, so a task would otherwise fail after the build.
pub(crate) fn find_node() -> TaskResult<PathBuf> {
    let node =
        tools::find_on_path("node").ok_or_else(|| format!("there is no node on the PATH. {NODE_REMEDY}"))?;
    find_npm()?;
    check_node(process::read_stdout(Command::new(&node).arg("--version"))?.trim())?;
    Ok(node)
}

/// `version` is the output of `node --version`.
fn check_node(version: &str) -> TaskResult {
    let major = version.trim_start_matches('v').split('.').next();
    if major.and_then(|major| major.parse().ok()) >= Some(MIN_NODE) {
        return Ok(());
    }
    Err(format!(
        "node is version {version}, but kubeloupe needs {MIN_NODE} or later. {NODE_REMEDY}"
    ))
}

pub(crate) fn find_npm() -> TaskResult<PathBuf> {
    tools::find_on_path("npm").ok_or_else(|| format!("there is no npm on the PATH. {NODE_REMEDY}"))
}

/// Compiles and runs the program `NAME.ts` in [`TOOLS_FOLDER`], from the root of the checkout.
pub(crate) fn run_tool(workspace: &Workspace, name: &str, args: &[&Path]) -> TaskResult {
    process::run(
        Command::new(find_node()?)
            .arg(bundle_tool(workspace, name)?)
            .args(args)
            .current_dir(workspace.root()),
    )
}

/// Compiles the program `NAME.ts` in [`TOOLS_FOLDER`], and returns the path of the result.
pub(crate) fn bundle_tool(workspace: &Workspace, name: &str) -> TaskResult<PathBuf> {
    let package = workspace.npm_package_dir();
    // Node looks for the program's dependencies above this path.
    let program = package.join(format!("dist/tools/{name}.mjs"));
    process::run(
        Command::new(bin_path(&package, "esbuild"))
            .arg(workspace.path(TOOLS_FOLDER).join(format!("{name}.ts")))
            .args([
                "--bundle",
                "--platform=node",
                "--format=esm",
                "--packages=external",
                "--log-level=warning",
            ])
            .arg(format!("--outfile={}", program.display())),
    )?;
    Ok(program)
}

/// Sets the V8 flags that make WebAssembly start quickly, for a Node process and its children.
pub(crate) fn tune_for_short_runs(workspace: &Workspace, node: &mut Command) {
    let options = env::var("NODE_OPTIONS").unwrap_or_default();
    let preload = workspace.path("tests/e2e/helpers/quick-wasm.cjs");
    node.env(
        "NODE_OPTIONS",
        format!("{options} --require {:?}", preload.to_string_lossy()),
    );
}

/// Installs the dependencies of the npm package and of the browser tests.
pub(crate) fn install_packages(workspace: &Workspace) -> TaskResult {
    find_node()?;
    install(&workspace.npm_package_dir())?;
    install(&workspace.browser_tests_dir())
}

/// Runs `npm ci` in `package`, unless its lock file is unchanged since the last installation.
pub(crate) fn install(package: &Path) -> TaskResult {
    clean_install(package, INSTALLED_LOCK_FILE, &[])
}

/// Installs only the `bundler` workspace of `package`. `npm ci` removes other packages, so a complete installation is
/// updated instead.
pub(crate) fn install_bundler(package: &Path) -> TaskResult {
    if package.join(INSTALLED_LOCK_FILE).exists() {
        return install(package);
    }
    clean_install(package, BUNDLER_LOCK_FILE, &["--workspace=bundler"])
}

fn clean_install(package: &Path, installed_lock_file: &str, options: &[&str]) -> TaskResult {
    let lock = fs::read(package.join("package-lock.json"))
        .map_err(|error| format!("cannot read package-lock.json in {}: {error}", package.display()))?;
    let installed_lock_path = package.join(installed_lock_file);
    if fs::read(&installed_lock_path).is_ok_and(|installed_lock| installed_lock == lock) {
        return Ok(());
    }
    find_node()?;
    let relative_path = package
        .strip_prefix(env::current_dir().unwrap_or_default())
        .unwrap_or(package);
    print_status(
        "Installing",
        &format!("the npm packages of {} (a few seconds)", relative_path.display()),
    );
    process::run(
        Command::new(find_npm()?)
            .args([
                "ci",
                "--include=dev",
                "--no-audit",
                "--no-fund",
                "--loglevel=error",
            ])
            .args(options)
            .current_dir(package),
    )?;
    fs::write(&installed_lock_path, lock)
        .map_err(|error| format!("cannot write {}: {error}", installed_lock_path.display()))
}

/// The path of a binary from one of `package`'s dependencies.
pub(crate) fn bin_path(package: &Path, name: &str) -> PathBuf {
    package.join("node_modules/.bin").join(name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files;

    #[test]
    fn an_old_node_is_refused_with_the_cause_and_the_remedy() {
        assert!(check_node("v26.0.0").is_ok() && check_node("v100.1.0").is_ok());
        assert!(check_node("unknown").is_err());
        let message = check_node("v25.9.0").unwrap_err();
        for part in ["v25.9.0", "26 or later", "Install"] {
            assert!(message.contains(part), "{message}");
        }
    }

    #[test]
    fn the_required_node_is_that_of_the_package() {
        let manifest = files::read_text(&Workspace::find().unwrap().path("web/npm/package.json")).unwrap();
        assert!(manifest.contains(&format!(r#""node": ">={MIN_NODE}""#)));
    }
}
