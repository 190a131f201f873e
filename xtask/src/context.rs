use std::{cell::RefCell, path::PathBuf};

use crate::{background::BackgroundProcess, modules::Profile, workspace::Workspace};

/// The environment variable that makes a sampled test cover every case.
pub(crate) const EXHAUSTIVE_VARIABLE: &str = "KUBELOUPE_EXHAUSTIVE";

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum NativeTests {
    Integration,
    Unit,
    All,
}

/// The settings and the state that all stages of one command share.
pub(crate) struct Context<'a> {
    pub(crate) workspace: &'a Workspace,
    /// Runs only the tests whose names contain one of these. If empty, runs all tests.
    pub(crate) test_names: Vec<&'a str>,
    /// Runs only these files of Node's test runner. If empty, runs all files.
    pub(crate) test_files: Vec<PathBuf>,
    /// The build that the `types`, `journeys`, `node` and `e2e` stages test.
    pub(crate) profile: Profile,
    /// The native tests that a selected stage runs. The `clippy` stage shares their build.
    pub(crate) native_tests: Option<NativeTests>,
    /// The native tests, while they run beside other stages.
    pub(crate) background_tests: RefCell<Vec<BackgroundProcess>>,
    /// Whether tests and checks cover every case instead of a sample.
    pub(crate) is_exhaustive: bool,
}

impl Context<'_> {
    /// The environment of a test runner.
    pub(crate) fn variables(&self) -> Option<(&'static str, &'static str)> {
        self.is_exhaustive.then_some((EXHAUSTIVE_VARIABLE, "1"))
    }
}
