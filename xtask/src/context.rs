use crate::{modules::Profile, workspace::Workspace};

/// The settings that all stages of `cargo xtask test` or `cargo xtask release` share.
pub(crate) struct Context<'a> {
    pub(crate) workspace: &'a Workspace,
    /// Runs only the tests whose names contain one of these. If empty, runs all tests.
    pub(crate) test_names: Vec<&'a str>,
    /// The build profile that the `node` and `e2e` stages test.
    pub(crate) profile: Profile,
    /// Whether the `cargo` stage is selected, in which case the `clippy` stage shares its build.
    pub(crate) runs_native_tests: bool,
}
