//! The stages of `cargo xtask test` and `cargo xtask release`; see `docs/testing.md`.

use std::process::Command;

use crate::{
    TaskResult, api, chromium,
    context::Context,
    dependencies, dist, fuzz, native, node_tests, npm,
    process::{self, cargo},
    recipes,
    test_counts::TestCounts,
    tools::{self, NO_STD_TARGET, WASM_TARGET},
    trunk, wasm_tests,
    workspace::Workspace,
};

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Stage {
    Format,
    Biome,
    Lint,
    Native,
    Doc,
    NoStd,
    Api,
    Licences,
    Fuzz,
    Dist,
    Wasm,
    Trunk,
    Node,
    Browser,
    Smoke,
    Recipes,
}

impl Stage {
    /// All stages, in the order in which they run.
    pub(crate) const ALL: [Self; 16] = [
        Self::Format,
        Self::Biome,
        Self::Lint,
        Self::Native,
        Self::Doc,
        Self::NoStd,
        Self::Api,
        Self::Licences,
        Self::Fuzz,
        Self::Dist,
        Self::Wasm,
        Self::Trunk,
        Self::Node,
        Self::Browser,
        Self::Smoke,
        Self::Recipes,
    ];

    pub(crate) const TEST: [Self; 7] = [
        Self::Format,
        Self::Biome,
        Self::Lint,
        Self::Native,
        Self::Wasm,
        Self::Node,
        Self::Browser,
    ];

    pub(crate) const RELEASE: [Self; 9] = [
        Self::Doc,
        Self::NoStd,
        Self::Api,
        Self::Licences,
        Self::Fuzz,
        Self::Dist,
        Self::Trunk,
        Self::Smoke,
        Self::Recipes,
    ];

    /// The name that selects the stage on the command line.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Format => "fmt",
            Self::Biome => "biome",
            Self::Lint => "clippy",
            Self::Native => "cargo",
            Self::Doc => "doc",
            Self::NoStd => "no_std",
            Self::Api => "api",
            Self::Licences => "licences",
            Self::Fuzz => "fuzz",
            Self::Dist => "dist",
            Self::Wasm => "wasm",
            Self::Trunk => "trunk",
            Self::Node => "node",
            Self::Browser => "e2e",
            Self::Smoke => "smoke",
            Self::Recipes => "recipes",
        }
    }

    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Format => "Rust formatting",
            Self::Biome => "TypeScript and JavaScript lints and formatting",
            Self::Lint => "Rust lints",
            Self::Native => "native Rust tests",
            Self::Doc => "API documentation",
            Self::NoStd => "the core without a standard library",
            Self::Api => "the Rust API against earlier releases",
            Self::Licences => "the licences of the dependencies",
            Self::Fuzz => "compiling the fuzz targets",
            Self::Dist => "the optimised build and its size",
            Self::Wasm => "Rust tests in Chromium",
            Self::Trunk => "the app built with Trunk",
            Self::Node => "the npm package in Node and Chromium",
            Self::Browser => "the app in Chromium",
            Self::Smoke => "the optimised package and app",
            Self::Recipes => "site generators, Firefox and installation",
        }
    }

    /// Whether the stage runs individually named tests.
    pub(crate) fn has_tests(self) -> bool {
        matches!(
            self,
            Self::Native | Self::Wasm | Self::Node | Self::Browser | Self::Smoke
        )
    }

    /// Whether the stage uses Node's test runner.
    pub(crate) fn runs_node_tests(self) -> bool {
        matches!(self, Self::Node | Self::Browser | Self::Smoke | Self::Recipes)
    }

    /// Finds or installs the tools that the stage shares with other stages.
    pub(crate) fn install_tools(self, workspace: &Workspace) -> TaskResult {
        match self {
            Self::Format | Self::Lint | Self::Doc | Self::Native | Self::Licences | Self::Fuzz => Ok(()),
            Self::Biome => npm::install(&workspace.lint_package_dir()),
            Self::NoStd => tools::install_rust_targets(&[NO_STD_TARGET]),
            Self::Api => npm::install_packages(workspace),
            Self::Dist | Self::Trunk => {
                tools::install_rust_targets(&[WASM_TARGET])?;
                npm::install_packages(workspace)
            }
            Self::Wasm => {
                tools::install_rust_targets(&[WASM_TARGET])?;
                chromium::find_or_install()?;
                chromium::find_or_install_driver().map(drop)
            }
            Self::Node | Self::Browser | Self::Smoke | Self::Recipes => {
                tools::install_rust_targets(&[WASM_TARGET])?;
                npm::install_packages(workspace)?;
                chromium::find_or_install().map(drop)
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
            Self::Native => native::test(context, counts),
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
            Self::Api => api::check(workspace),
            Self::Licences => dependencies::check_licences(workspace),
            Self::Fuzz => fuzz::lint(workspace),
            Self::Dist => dist::check(workspace),
            Self::Wasm => wasm_tests::run(context, counts),
            Self::Trunk => native::lint_bindgen(workspace).and_then(|()| trunk::check(workspace)),
            Self::Node => node_tests::test_package(context, counts),
            Self::Browser => node_tests::test_app(context, counts),
            Self::Smoke => node_tests::test_smoke(context, counts),
            Self::Recipes => recipes::run(workspace, &[]),
        }
    }
}
