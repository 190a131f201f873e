//! The stages of `cargo xtask test`, `cargo xtask ci` and `cargo xtask release`; see `docs/testing.md`.

use std::process::Command;

use crate::{
    TaskResult, chromium,
    context::{Context, NativeTests},
    dependencies, dist, fuzz,
    modules::Profile,
    native,
    node_tests::{self, Suite},
    npm,
    process::{self, cargo},
    recipes,
    test_counts::TestCounts,
    tools::{self, NO_STD_TARGET, WASM_TARGET},
    trunk, wasm_tests,
    workspace::Workspace,
};

/// A command that runs stages.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Tier {
    Test,
    Ci,
    Release,
}

impl Tier {
    /// Whether the command runs `stage` by default. `.ci/run` calls both `test` and `ci`, so they share no stage.
    pub(crate) fn runs(self, stage: Stage) -> bool {
        self == Self::Release || self == stage.tier()
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Stage {
    Format,
    Biome,
    Compile,
    Lint,
    Mechanisms,
    Wasm,
    Integration,
    Unit,
    /// Both `Integration` and `Unit`.
    Native,
    Doc,
    NoStd,
    Fuzz,
    Licences,
    Dist,
    Types,
    Journeys,
    Node,
    Browser,
    Published,
    Recipes,
    Challenges,
    Trunk,
}

impl Stage {
    /// All stages, in the order in which they run. The native tests run beside the stages that precede theirs.
    /// The journeys come late, because their quick build replaces the optimised one in `web/npm/dist`.
    pub(crate) const ALL: [Self; 22] = [
        Self::Format,
        Self::Biome,
        Self::Compile,
        Self::Lint,
        Self::Mechanisms,
        Self::Wasm,
        Self::Integration,
        Self::Doc,
        Self::NoStd,
        Self::Fuzz,
        Self::Licences,
        Self::Dist,
        Self::Unit,
        Self::Native,
        Self::Types,
        Self::Node,
        Self::Browser,
        Self::Published,
        Self::Recipes,
        Self::Challenges,
        Self::Journeys,
        Self::Trunk,
    ];

    /// The first tier that runs the stage by default. `.ci/run` also names a few stages of `Release`.
    pub(crate) fn tier(self) -> Tier {
        match self {
            Self::Format | Self::Compile | Self::Mechanisms | Self::Integration => Tier::Test,
            Self::Biome
            | Self::Lint
            | Self::Wasm
            | Self::Dist
            | Self::Unit
            | Self::Types
            | Self::Journeys
            | Self::Node
            | Self::Browser
            | Self::Published
            | Self::Recipes => Tier::Ci,
            Self::Native
            | Self::Doc
            | Self::NoStd
            | Self::Fuzz
            | Self::Licences
            | Self::Challenges
            | Self::Trunk => Tier::Release,
        }
    }

    /// The name that selects the stage on the command line, and its description.
    pub(crate) fn name_and_title(self) -> (&'static str, &'static str) {
        match self {
            Self::Format => ("fmt", "Rust formatting"),
            Self::Biome => ("biome", "TypeScript and JavaScript lints and formatting"),
            Self::Lint => ("clippy", "Rust lints"),
            Self::Compile => ("compile", "the build of the native integration suites"),
            Self::Integration => ("integration", "the native integration suites"),
            Self::Unit => ("unit", "unit tests, doc tests and the checks of the whole course"),
            Self::Native => ("cargo", "all native Rust tests"),
            Self::Mechanisms => ("mechanisms", "the simulation in Chromium"),
            Self::Wasm => ("wasm", "the bindings in Chromium"),
            Self::Types => ("types", "TypeScript's types"),
            Self::Journeys => ("journeys", "journeys through the app, the element and the CLI"),
            Self::Doc => ("doc", "API documentation"),
            Self::NoStd => ("no_std", "the core without a standard library"),
            Self::Fuzz => ("fuzz", "lints of the fuzz targets"),
            Self::Licences => ("licences", "the licences of the dependencies"),
            Self::Dist => ("dist", "the optimised build and its size"),
            Self::Node => ("node", "the npm package in Node and Chromium"),
            Self::Browser => ("e2e", "the site in Node and Chromium"),
            Self::Published => ("published", "the manual and the other files in dist"),
            Self::Recipes => ("recipes", "site generators and installation"),
            Self::Challenges => ("challenges", "the search for wins in every challenge"),
            Self::Trunk => ("trunk", "the app built with Trunk"),
        }
    }

    pub(crate) fn name(self) -> &'static str {
        self.name_and_title().0
    }

    /// The test files that the stage passes to Node's test runner.
    pub(crate) fn suite(self) -> Option<Suite> {
        match self {
            Self::Journeys => Some(Suite::Journeys),
            Self::Node => Some(Suite::Package),
            Self::Browser => Some(Suite::Site),
            Self::Published => Some(Suite::Published),
            Self::Challenges => Some(Suite::Challenges),
            _ => None,
        }
    }

    /// Whether a part of a test's name can select some of the stage's tests.
    pub(crate) fn has_tests(self) -> bool {
        self.is_native() || matches!(self, Self::Mechanisms | Self::Wasm) || self.suite().is_some()
    }

    pub(crate) fn native_tests(self) -> Option<NativeTests> {
        match self {
            Self::Integration => Some(NativeTests::Integration),
            Self::Unit => Some(NativeTests::Unit),
            Self::Native => Some(NativeTests::All),
            _ => None,
        }
    }

    pub(crate) fn is_native(self) -> bool {
        self.native_tests().is_some()
    }

    /// Finds or installs the tools that the stage shares with other stages.
    pub(crate) fn install_tools(self, workspace: &Workspace) -> TaskResult {
        match self {
            Self::Format
            | Self::Compile
            | Self::Lint
            | Self::Integration
            | Self::Unit
            | Self::Native
            | Self::Doc
            | Self::Licences
            | Self::Fuzz => Ok(()),
            Self::Biome => npm::install(&workspace.lint_package_dir()),
            Self::NoStd => tools::install_rust_targets(&[NO_STD_TARGET]),
            Self::Types | Self::Dist | Self::Trunk => {
                tools::install_rust_targets(&[WASM_TARGET])?;
                npm::install_packages(workspace)
            }
            Self::Mechanisms | Self::Wasm => {
                tools::install_rust_targets(&[WASM_TARGET])?;
                chromium::find_or_install()?;
                chromium::find_or_install_driver().map(drop)
            }
            Self::Journeys
            | Self::Node
            | Self::Browser
            | Self::Published
            | Self::Recipes
            | Self::Challenges => {
                npm::find_node()?;
                tools::install_rust_targets(&[WASM_TARGET])?;
                npm::install_packages(workspace)?;
                chromium::find_or_install_fastest(workspace).map(drop)
            }
        }
    }

    pub(crate) fn run(self, context: &Context, counts: &mut TestCounts) -> TaskResult {
        let workspace = context.workspace;
        match self {
            Self::Format => process::run(&mut cargo(workspace, &["fmt", "--all", "--check"])),
            Self::Biome => process::run(
                Command::new(npm::bin_path(&workspace.lint_package_dir(), "biome"))
                    .args(["ci", "--error-on-warnings"])
                    .current_dir(workspace.root()),
            ),
            Self::Lint => native::lint(context),
            Self::Compile => native::compile_integration_suites(workspace),
            Self::Integration => native::test(context, NativeTests::Integration, counts),
            Self::Unit => native::test(context, NativeTests::Unit, counts),
            Self::Native => native::test(context, NativeTests::All, counts),
            Self::Mechanisms => wasm_tests::run(context, &["mechanisms"], counts),
            // Cargo builds the whole app for the tests of its components.
            Self::Wasm if context.profile == Profile::Quick || context.is_exhaustive => {
                wasm_tests::run(context, &["browser", "ui"], counts)
            }
            Self::Wasm => wasm_tests::run(context, &["browser"], counts),
            Self::Types => node_tests::check_types(context),
            Self::Journeys => Suite::Journeys.run(context, counts),
            Self::Doc => process::run(
                cargo(
                    workspace,
                    &[
                        "doc",
                        "--workspace",
                        "--lib",
                        "--no-deps",
                        "--document-private-items",
                    ],
                )
                .env("RUSTDOCFLAGS", "-D warnings"),
            ),
            Self::NoStd => process::run(&mut cargo(
                workspace,
                &["check", "--package", "kubeloupe-core", "--target", NO_STD_TARGET],
            )),
            Self::Fuzz => fuzz::lint(workspace),
            Self::Licences => dependencies::check_licences(workspace),
            Self::Dist => dist::check(workspace),
            Self::Node => Suite::Package.run(context, counts),
            Self::Browser => Suite::Site.run(context, counts),
            Self::Published => Suite::Published.run(context, counts),
            Self::Recipes if context.is_exhaustive => recipes::run(workspace, &[]),
            Self::Recipes => recipes::run(workspace, &recipes::CI_CASES),
            Self::Challenges => Suite::Challenges.run(context, counts),
            Self::Trunk => native::lint_bindgen(workspace).and_then(|()| trunk::check(workspace)),
        }
    }
}
