//! Compiles the WebAssembly modules and generates their JavaScript bindings.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult,
    bindgen::Bindgen,
    files, fingerprint, npm,
    process::{self, print_status},
    tools::{self, WASM_TARGET},
    workspace::Workspace,
};

/// The web app's module. `boot.js` imports it by this name.
pub(crate) const APP_MODULE: &str = "kubeloupe-www";
/// The YAML parser's module, which `boot.js` imports too.
pub(crate) const YAML_MODULE: &str = "kubeloupe-yaml";
/// The npm package's module, without a UI.
pub(crate) const ENGINE_MODULE: &str = "kubeloupe_web";

/// Older versions of wasm-opt reject the compiler's output.
const WASM_OPT_VERSION: &str = "132";

/// Inlining functions that have one caller makes a module 2% smaller, but 8% larger after compression, so it is off.
/// The first kilobyte of memory is the far end of the stack, so `--low-memory-unused` can fold additions into the
/// offsets of loads and stores.
const WASM_OPT_FLAGS: [&str; 4] = [
    "-Os",
    "--low-memory-unused",
    "--one-caller-inline-max-function-size",
    "0",
];

/// LLVM also inlines every function that has one caller. The first flag excludes those with a large stack frame. The
/// second limits the size of the functions that `#[inline]` copies into their callers, which is generous even at "s".
const OPTIMISED_RUSTFLAGS: [&str; 2] = [
    "-Cllvm-args=-inline-max-stacksize=32",
    "-Cllvm-args=-inlinehint-threshold=100",
];

/// The WebAssembly features that the compiler uses.
const WASM_FEATURES: [&str; 8] = [
    "--enable-bulk-memory",
    "--enable-bulk-memory-opt",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
    "--enable-simd",
];

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Profile {
    /// Compiles quickly. `cargo xtask serve` uses this build, and so does a stage that is named after `cargo xtask test`.
    Quick,
    /// Like `Quick`, with incremental compilation for repeated builds.
    Watch,
    /// The build that is shipped.
    Optimised,
}

impl Profile {
    fn cargo_profile_name(self) -> &'static str {
        match self {
            Self::Quick | Self::Watch => "test",
            Self::Optimised => "wasm",
        }
    }

    /// A cargo command for WebAssembly. It always selects the same packages, because the selection decides the features
    /// of dependencies, and a change of features would recompile them.
    pub(crate) fn cargo(self, workspace: &Workspace, subcommand: &str) -> Command {
        let mut command = process::cargo(
            workspace,
            &[
                subcommand,
                "--target",
                WASM_TARGET,
                "--profile",
                self.cargo_profile_name(),
            ],
        );
        if self == Self::Quick {
            command.arg(process::NO_INCREMENTAL_FLAG);
        }
        let rustflags = match self {
            Self::Quick | Self::Watch => quick_rustflags(),
            Self::Optimised => OPTIMISED_RUSTFLAGS.to_vec(),
        };
        command.args([
            "--config",
            &format!("target.{WASM_TARGET}.rustflags={rustflags:?}"),
        ]);
        for package in ["kubeloupe-www", "kubeloupe-web", "kubeloupe-web-yaml"] {
            command.args(["--package", package]);
        }
        command
    }

    fn compiled_module(self, workspace: &Workspace, name: &str) -> PathBuf {
        let folder = match self {
            Self::Quick | Self::Watch => "debug",
            Self::Optimised => "wasm",
        };
        workspace
            .target_dir()
            .join(WASM_TARGET)
            .join(folder)
            .join(format!("{name}.wasm"))
    }

    fn bindings_folder(self, workspace: &Workspace) -> PathBuf {
        workspace.target_dir().join(match self {
            Self::Quick | Self::Watch => "site/serve",
            Self::Optimised => "site/wasm",
        })
    }
}

/// The compiler flags of the quick build. They are not set in a separate cargo profile, because that would recompile
/// all macros and build scripts.
fn quick_rustflags() -> Vec<&'static str> {
    let mut flags = vec!["-Cdebug-assertions=off", "-Coverflow-checks=off"];
    // Function names are 40% of the module. wasm-bindgen needs the list of features, which stripping would remove too.
    if env::var_os("KUBELOUPE_WASM_NAMES").is_none() {
        flags.extend(["-Cstrip=symbols", "-Clink-arg=--keep-section=target_features"]);
    }
    flags
}

/// The compiled modules of one build.
pub(crate) struct Bindings {
    /// Has `NAME.js`, `NAME.d.ts` and `NAME_bg.wasm` for each module.
    pub(crate) folder: PathBuf,
    profile: Profile,
    /// If set, the build compiles only the built-in lessons and figures with these names, which spaces separate.
    pub(crate) sample: Option<&'static str>,
}

impl Bindings {
    /// A Node command for a program that runs these modules.
    pub(crate) fn node(&self, workspace: &Workspace) -> TaskResult<Command> {
        let mut node = Command::new(npm::find_node()?);
        node.env("KUBELOUPE_SAMPLE", self.sample.unwrap_or_default());
        if self.profile != Profile::Optimised {
            npm::tune_for_short_runs(workspace, &mut node);
        }
        Ok(node)
    }
}

pub(crate) fn build_all(workspace: &Workspace, profile: Profile) -> TaskResult<Bindings> {
    build(workspace, profile, &[APP_MODULE, YAML_MODULE, ENGINE_MODULE])
}

/// Builds the modules that the web app loads. The optimised profile always builds all modules.
pub(crate) fn build_app(workspace: &Workspace, profile: Profile) -> TaskResult<Bindings> {
    build(workspace, profile, &[APP_MODULE, YAML_MODULE])
}

fn build(workspace: &Workspace, profile: Profile, names: &[&str]) -> TaskResult<Bindings> {
    let folder = match profile {
        Profile::Quick | Profile::Watch => compile(workspace, profile, names),
        Profile::Optimised => build_optimised(workspace),
    }?;
    Ok(Bindings {
        folder,
        profile,
        sample: None,
    })
}

fn compile(workspace: &Workspace, profile: Profile, names: &[&str]) -> TaskResult<PathBuf> {
    tools::install_rust_targets(&[WASM_TARGET])?;
    let mut build = profile.cargo(workspace, "build");
    build.arg("--bins");
    if names.contains(&ENGINE_MODULE) {
        build.arg("--lib");
    }
    if profile != Profile::Optimised {
        // These packages have no examples. The flag makes cargo resolve features as it does for `cargo test`, so that
        // the tests in WebAssembly reuse its dependencies.
        build.arg("--examples");
    }
    process::run(&mut build)?;
    let bindgen = Bindgen::find_or_build(workspace)?;
    let folder = profile.bindings_folder(workspace);
    let order_tool = (profile == Profile::Optimised)
        .then(|| npm::bundle_tool(workspace, "order-functions"))
        .transpose()?;
    let finish = |name: &str| {
        let (module, output) = (
            profile.compiled_module(workspace, name),
            folder.join(format!("{name}_bg.wasm")),
        );
        if files::is_newer(&output, &module) {
            return Ok(());
        }
        // All custom elements on a page share the app's module, so it must be able to restart after a panic.
        bindgen.generate(&module, &folder, name, name == APP_MODULE)?;
        order_tool
            .iter()
            .try_for_each(|tool| optimise(workspace, tool, &output))
    };
    // Each of these programs uses one core.
    process::in_parallel(names, |name| finish(name))?;
    Ok(folder)
}

/// Builds and optimises all modules. This takes minutes, so the result is reused while the sources have the same
/// fingerprint.
fn build_optimised(workspace: &Workspace) -> TaskResult<PathBuf> {
    let folder = Profile::Optimised.bindings_folder(workspace);
    let fingerprint_path = folder.join("fingerprint");
    let source_fingerprint = fingerprint::compute(workspace)?;
    if fs::read_to_string(&fingerprint_path)
        .is_ok_and(|stored_fingerprint| stored_fingerprint == source_fingerprint)
    {
        print_status(
            "Fresh",
            &format!("WebAssembly modules of sources {source_fingerprint}"),
        );
        return Ok(folder);
    }
    print_status(
        "Building",
        &format!("WebAssembly modules of sources {source_fingerprint}"),
    );
    // Remove the old fingerprint file first, so that an interrupted build is not reused.
    files::recreate_folder(&folder)?;
    compile(
        workspace,
        Profile::Optimised,
        &[APP_MODULE, YAML_MODULE, ENGINE_MODULE],
    )?;
    // Record the fingerprint only if no source changed during the build. An edit may or may not be in the modules.
    if fingerprint::compute(workspace)? == source_fingerprint {
        files::write(&fingerprint_path, source_fingerprint.as_bytes())?;
    }
    Ok(folder)
}

/// Runs wasm-opt on `module` and reorders its functions, in place.
fn optimise(workspace: &Workspace, order_tool: &Path, module: &Path) -> TaskResult {
    let program = tools::find(workspace, "wasm-opt", WASM_OPT_VERSION)
        .unwrap_or_else(|| npm::bin_path(&workspace.npm_package_dir(), "wasm-opt"));
    print_status(
        "Optimising",
        &module.file_name().unwrap_or_default().to_string_lossy(),
    );
    let output = module.with_extension("optimised");
    process::run(
        Command::new(program)
            .args(WASM_OPT_FLAGS)
            .args(WASM_FEATURES)
            .arg(module)
            .arg("-o")
            .arg(&output),
    )?;
    fs::rename(&output, module).map_err(|error| format!("cannot replace {}: {error}", module.display()))?;
    process::run(Command::new(npm::find_node()?).arg(order_tool).arg(module))
}
