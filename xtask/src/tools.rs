use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult,
    process::{self, print_status},
    workspace::Workspace,
};

/// The compilation target for browsers and Node.
pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// A target that has no standard library.
pub(crate) const NO_STD_TARGET: &str = "x86_64-unknown-none";

pub(crate) fn find_on_path(name: &str) -> Option<PathBuf> {
    let paths = env::var_os("PATH")?;
    env::split_paths(&paths)
        .map(|folder| folder.join(format!("{name}{}", env::consts::EXE_SUFFIX)))
        .find(|path| path.is_file())
}

/// The PATH with `folders` prepended.
pub(crate) fn prepend_to_path(folders: &[PathBuf]) -> TaskResult<std::ffi::OsString> {
    let rest = env::var_os("PATH").unwrap_or_default();
    env::join_paths(folders.iter().cloned().chain(env::split_paths(&rest)))
        .map_err(|error| format!("cannot extend PATH: {error}"))
}

/// The tool of this version from `target/tools`, or else from the PATH.
pub(crate) fn find(workspace: &Workspace, name: &str, version: &str) -> Option<PathBuf> {
    let local = workspace
        .tools_dir()
        .join("bin")
        .join(format!("{name}{}", env::consts::EXE_SUFFIX));
    [Some(local), find_on_path(name)]
        .into_iter()
        .flatten()
        .find(|path| path.is_file() && has_version(path, version))
}

/// Finds or installs a Rust program. Compiling takes minutes, so conda-forge's build is used if micromamba is present.
pub(crate) fn install_with_conda_or_cargo(
    workspace: &Workspace,
    name: &str,
    version: &str,
) -> TaskResult<PathBuf> {
    let environment = workspace.tools_dir().join(format!("{name}-{version}"));
    let find_installed = || {
        let conda_program = Some(environment.join("bin").join(name)).filter(|path| path.is_file());
        conda_program.or_else(|| find(workspace, name, version))
    };
    if find_installed().is_none()
        && let Some(micromamba) = find_on_path("micromamba")
    {
        print_status(
            "Installing",
            &format!("{name} {version} from conda-forge into target/tools"),
        );
        let mut create = Command::new(micromamba);
        create.args([
            "create",
            "--yes",
            "--quiet",
            "--override-channels",
            "--channel",
            "conda-forge",
            "--prefix",
        ]);
        if let Err(error) = process::run(create.arg(&environment).arg(format!("{name}={version}"))) {
            print_status("Warning", &error);
        }
    }
    find_installed().map_or_else(|| install_cargo_tool(workspace, name, version), Ok)
}

/// Finds or installs a Rust program that has the name of its crate.
pub(crate) fn install_cargo_tool(workspace: &Workspace, name: &str, version: &str) -> TaskResult<PathBuf> {
    if find(workspace, name, version).is_none() {
        install(workspace, name, version)?;
    }
    find(workspace, name, version).ok_or_else(|| format!("{name} {version} is installed, but does not start"))
}

/// Installs the missing `targets` with rustup.
pub(crate) fn install_rust_targets(targets: &[&str]) -> TaskResult {
    let sysroot = process::read_stdout(Command::new("rustc").args(["--print", "sysroot"]))?;
    let rustlib = Path::new(sysroot.trim()).join("lib/rustlib");
    let missing: Vec<&str> = targets
        .iter()
        .copied()
        .filter(|target| !rustlib.join(target).join("lib").is_dir())
        .collect();
    if missing.is_empty() {
        return Ok(());
    }
    if find_on_path("rustup").is_none() {
        return Err(format!(
            "the Rust targets {} are missing; install rustup, or your system's packages for these targets",
            missing.join(", ")
        ));
    }
    print_status(
        "Installing",
        &format!("Rust targets {} (about 10 s)", missing.join(", ")),
    );
    process::run(Command::new("rustup").args(["target", "add"]).args(&missing))
}

/// Installs a crate's binaries into `target/tools`, with `cargo binstall` if it is present and otherwise from source.
fn install(workspace: &Workspace, package: &str, version: &str) -> TaskResult {
    let tools = workspace.tools_dir();
    if find_on_path("cargo-binstall").is_some() {
        print_status(
            "Installing",
            &format!("{package} {version} into target/tools (prebuilt)"),
        );
        let mut binstall = process::cargo(workspace, &["binstall", "--no-confirm", "--force", "--root"]);
        binstall.arg(&tools).arg(format!("{package}@{version}"));
        if process::run(&mut binstall).is_ok() {
            return Ok(());
        }
        print_status(
            "Warning",
            "cargo binstall has failed, so the source is compiled instead",
        );
    }
    print_status(
        "Installing",
        &format!("{package} {version} into target/tools (compiles for a few minutes)"),
    );
    let scratch = workspace.target_dir().join(format!("tools-build-{package}"));
    let mut install = process::cargo(
        workspace,
        &["install", package, "--version", version, "--force", "--root"],
    );
    install.arg(&tools).arg("--target-dir").arg(&scratch);
    // Use the crate's lock file, because newer versions of dependencies can conflict, as Trunk's do.
    install.arg("--locked");
    // A tool that runs for seconds is not worth minutes of optimisation.
    install.env("CARGO_PROFILE_RELEASE_LTO", "off");
    install.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
    install.env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256");
    process::run(&mut install)?;
    // The build directory has hundreds of megabytes and is never reused.
    fs::remove_dir_all(&scratch).map_err(|error| format!("cannot remove {}: {error}", scratch.display()))
}

fn has_version(program: &Path, version: &str) -> bool {
    let output = process::read_stdout(Command::new(program).arg("--version")).unwrap_or_default();
    output
        .split_whitespace()
        .any(|word| word.trim_start_matches('v') == version)
}
