use crate::{modules::Profile, workspace::Workspace};

/// What the stages of one run share.
pub(crate) struct Context<'a> {
    pub(crate) workspace: &'a Workspace,
    /// Runs only the tests whose names contain one of these. If empty, runs all tests.
    pub(crate) test_names: Vec<&'a str>,
    /// The build that `node` and `e2e` test.
    pub(crate) profile: Profile,
    /// Whether the `cargo` stage is selected, so that its build can also be the lint run.
    pub(crate) runs_native_tests: bool,
}
