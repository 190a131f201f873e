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

/// The oldest supported major version of Node. Older ones lack test runner and WebAssembly features that the tests use.
const MIN_NODE_MAJOR: u32 = 20;

/// Build steps that are written in TypeScript.
pub(crate) const TOOLS_FOLDER: &str = "web/npm/tools";

/// A copy of the lock file from the last complete installation.
const INSTALLED_LOCK_FILE: &str = "node_modules/.kubeloupe-installed.json";
/// The same for an installation of only the bundler.
const BUNDLER_LOCK_FILE: &str = "node_modules/.kubeloupe-bundler.json";

/// Finds Node and checks its version.
pub(crate) fn find_node() -> TaskResult<PathBuf> {
    let remedy = format!(
        "Node {MIN_NODE_MAJOR} or newer with npm is needed; install it from nodejs.org or the system's packages (Debian: `apt-get install nodejs npm`)"
    );
    let node =
        tools::find_on_path("node").ok_or_else(|| format!("there is no node on the PATH. {remedy}"))?;
    tools::find_on_path("npm").ok_or_else(|| format!("there is no npm on the PATH. {remedy}"))?;
    let version = process::read_stdout(Command::new(&node).arg("--version"))?;
    if parse_major_version(&version).is_none_or(|major| major < MIN_NODE_MAJOR) {
        return Err(format!("node is version {}. {remedy}", version.trim()));
    }
    Ok(node)
}

pub(crate) fn find_npm() -> TaskResult<PathBuf> {
    tools::find_on_path("npm").ok_or_else(|| "there is no npm on the PATH".to_owned())
}

/// Compiles and runs the program `NAME.ts` in [`TOOLS_FOLDER`], from the root of the checkout.
pub(crate) fn run_tool(workspace: &Workspace, name: &str, args: &[&Path]) -> TaskResult {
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
    process::run(
        Command::new(find_node()?)
            .arg(program)
            .args(args)
            .current_dir(workspace.root()),
    )
}

/// Sets the V8 flags that suit the unoptimised WebAssembly build, for a Node process and its children.
pub(crate) fn tune_for_quick_build(workspace: &Workspace, node: &mut Command) {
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

fn parse_major_version(version: &str) -> Option<u32> {
    version.trim().strip_prefix('v')?.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::parse_major_version;

    #[test]
    fn major_version_is_parsed_from_node_output() {
        assert_eq!(parse_major_version("v20.20.2\n"), Some(20));
        assert_eq!(parse_major_version("20.20.2"), None);
    }
}
