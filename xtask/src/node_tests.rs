//! Runs the test suites that use Node's test runner.

use std::{
    fs::File,
    path::{Path, PathBuf},
    process::Command,
    thread,
    time::SystemTime,
};

use crate::{
    TaskResult, chromium, conformance,
    context::Context,
    dist::{self, Edition},
    files, limits,
    modules::Profile,
    npm, process, serve,
    server::Server,
    suite,
    test_counts::TestCounts,
    workspace::Workspace,
};

/// The sources of the tested build that `cargo xtask serve` does not use.
const OTHER_SOURCES: [&str; 9] = [
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "docs",
    "web/npm/README.md",
    "web/npm/build.mjs",
    "web/npm/bundler",
    "web/npm/package.json",
    npm::TOOLS_FOLDER,
    "xtask/src",
];

/// The built-in lessons that the journeys use.
const JOURNEY_CONTENT: &str = "home home-example controller";

/// The test files of one stage.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Suite {
    Journeys,
    Package,
    Site,
    Published,
    Challenges,
}

impl Suite {
    pub(crate) fn files(self, workspace: &Workspace) -> TaskResult<Vec<PathBuf>> {
        let (folder, others): (_, &[&str]) = match self {
            Self::Journeys => ("tests/journeys", &[]),
            Self::Package => (
                "web/npm/test",
                &[
                    "tests/compat/documented.test.mjs",
                    "tests/compat/element.test.mjs",
                    "tests/compat/examples.test.mjs",
                    "tests/compat/files.test.mjs",
                ],
            ),
            Self::Site => ("tests/e2e", &["tests/compat/app.test.mjs"]),
            Self::Published => ("tests/site", &[]),
            Self::Challenges => ("tests/challenges", &[]),
        };
        let mut files = test_files(&workspace.path(folder))?;
        files.extend(others.iter().map(|file| workspace.path(file)));
        Ok(files)
    }

    /// Builds what the suite tests, and runs its selected tests.
    pub(crate) fn run(self, context: &Context, counts: &mut TestCounts) -> TaskResult {
        let workspace = context.workspace;
        let profile = match self {
            // A release also checks the build that `cargo xtask serve` uses.
            Self::Journeys if context.is_exhaustive => Profile::Quick,
            Self::Journeys | Self::Package | Self::Site => context.profile,
            Self::Published | Self::Challenges => Profile::Optimised,
        };
        let site = self.build(workspace, profile)?;
        let mut tests = self.files(workspace)?;
        if tests.iter().any(|file| context.test_files.contains(file)) {
            tests.retain(|file| context.test_files.contains(file));
        } else if self == Self::Package {
            tests.push(suite::bundle(workspace, "tests/conformance/test")?);
        }
        let folder = match self {
            Self::Site => workspace.browser_tests_dir(),
            Self::Journeys | Self::Package | Self::Published | Self::Challenges => {
                workspace.npm_package_dir()
            }
        };
        // A test often waits for a frame or for another process, so one file for each core would leave cores idle.
        let concurrency = thread::available_parallelism().map_or(1, usize::from) + 1;
        let mut runner = command(&folder, &tests, &context.test_names, concurrency)?;
        // `cargo xtask release` runs the optimised build with V8's default settings.
        if profile == Profile::Quick || !context.is_exhaustive {
            npm::tune_for_short_runs(workspace, &mut runner);
            runner.env("KUBELOUPE_QUICK_WASM", "1");
        }
        // `cargo xtask release` uses the full browser, which is what readers have.
        if !context.is_exhaustive {
            runner.env(
                "KUBELOUPE_CHROMIUM",
                chromium::find_or_install_fastest(workspace)?,
            );
        }
        runner
            .envs(context.variables())
            // These tests contact only their own servers, and parsing the certificates can triple Node's start-up time.
            .env_remove("NODE_EXTRA_CA_CERTS")
            .env("KUBELOUPE_URL", Server::spawn(&site)?)
            .env("KUBELOUPE_SITE_FOLDER", site);
        process::run_with_line_callback(&mut runner, |line| counts.record_line(line))
    }

    /// Builds the package and a site, unless no source has changed. Returns the site's folder.
    fn build(self, workspace: &Workspace, profile: Profile) -> TaskResult<PathBuf> {
        if profile == Profile::Optimised {
            return dist::build_for_tests(workspace).map(|_| workspace.path(dist::SITE));
        }
        let url = Some(dist::TESTED_SITE_URL);
        let (name, edition) = match self {
            Self::Journeys => ("journeys", Edition::Sample(JOURNEY_CONTENT)),
            Self::Package | Self::Site | Self::Published | Self::Challenges => {
                ("tested", Edition::Complete { url })
            }
        };
        let site = workspace.target_dir().join("site").join(name);
        // Any other build of the package empties this folder.
        let marker = workspace.npm_package_dir().join(format!("dist/{name}.built"));
        let sources = [&serve::CLI_SOURCES[..], &serve::APP_SOURCES, &OTHER_SOURCES].concat();
        if site.is_dir() && files::last_modified(&marker) > serve::last_change(workspace, &sources) {
            return Ok(site);
        }
        let start = SystemTime::now();
        dist::build_site(workspace, Profile::Quick, &site, edition)?;
        File::create(&marker)
            .and_then(|file| file.set_modified(start))
            .map_err(|error| format!("cannot write {}: {error}", marker.display()))?;
        Ok(site)
    }
}

/// Type-checks all TypeScript. The package is checked when it is built, and the other projects import its output.
pub(crate) fn check_types(context: &Context) -> TaskResult {
    let workspace = context.workspace;
    Suite::Journeys.build(workspace, context.profile)?;
    let projects = [
        conformance::SUITE_FOLDER,
        limits::SUITE_FOLDER,
        npm::TOOLS_FOLDER,
        "tests/screenshots",
        "www/site",
    ];
    process::in_parallel(&projects, |project| suite::type_check(workspace, project))
}

pub(crate) fn test_files(folder: &Path) -> TaskResult<Vec<PathBuf>> {
    let mut tests = files::list(folder)?;
    tests.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    if tests.is_empty() {
        return Err(format!("there are no tests in {}", folder.display()));
    }
    Ok(tests)
}

/// `node --test` for the tests whose names match one of `patterns`, or for all tests if there are none.
pub(crate) fn command(
    folder: &Path,
    tests: &[PathBuf],
    patterns: &[&str],
    concurrency: usize,
) -> TaskResult<Command> {
    let mut command = Command::new(npm::find_node()?);
    command
        .args(["--test", "--test-reporter=spec"])
        .arg(format!("--test-concurrency={concurrency}"))
        .args(
            patterns
                .iter()
                .map(|pattern| format!("--test-name-pattern={pattern}")),
        )
        .args(tests)
        .env("KUBELOUPE_CHROMIUM", chromium::find_or_install()?)
        .current_dir(folder);
    Ok(command)
}
