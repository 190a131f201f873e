//! Chooses the stages and tests that a command line asks for.

use std::path::PathBuf;

use lexopt::prelude::*;

use crate::{
    TaskResult,
    stage::{Stage, Tier},
    workspace::Workspace,
};

#[derive(PartialEq, Debug, Default)]
pub(crate) struct Selection {
    pub(crate) stages: Vec<Stage>,
    pub(crate) test_files: Vec<PathBuf>,
    /// Parts of the names of tests.
    pub(crate) test_names: Vec<String>,
    pub(crate) keeps_going: bool,
}

impl Selection {
    /// Each argument is `--keep-going`, a stage, a test file or a part of a test's name. A file selects its stage.
    /// Without any stage, the command runs those of its tier, or only those with tests if there are names.
    pub(crate) fn parse(workspace: &Workspace, tier: Tier, args: &[&str]) -> TaskResult<Self> {
        let (mut selection, mut named_stages) = (Self::default(), Vec::new());
        let advise = |error| format!("{error}; the only option is --keep-going");
        let mut parser = lexopt::Parser::from_args(args);
        while let Some(arg) = parser.next().map_err(advise)? {
            let arg = match arg {
                Long("keep-going") => {
                    selection.keeps_going = true;
                    continue;
                }
                Value(value) => value.string().map_err(advise)?,
                _ => return Err(advise(arg.unexpected())),
            };
            if let Some(stage) = Stage::ALL.into_iter().find(|stage| stage.name() == arg) {
                named_stages.push(stage);
            } else if arg.ends_with(".mjs") {
                let file = workspace.path(&arg);
                named_stages.push(stage_of(workspace, &file)?.ok_or_else(|| {
                    format!(
                        "`{arg}` is not a test file of any stage; name a test file by its path from the root of the checkout, such as \
                         tests/e2e/nodes.test.mjs, or use `cargo xtask recipes` for tests/recipes"
                    )
                })?);
                selection.test_files.push(file);
            } else {
                selection.test_names.push(arg);
            }
        }
        let is_selected = |stage: &Stage| {
            if named_stages.is_empty() {
                tier.runs(*stage) && (selection.test_names.is_empty() || stage.has_tests())
            } else {
                named_stages.contains(stage)
            }
        };
        selection.stages = Stage::ALL.into_iter().filter(is_selected).collect();
        if selection.stages.iter().filter(|stage| stage.is_native()).count() > 1 {
            let is_kept = |stage: &Stage| *stage == Stage::Native || !stage.is_native() && is_selected(stage);
            selection.stages = Stage::ALL.into_iter().filter(is_kept).collect();
        }
        Ok(selection)
    }
}

fn stage_of(workspace: &Workspace, file: &PathBuf) -> TaskResult<Option<Stage>> {
    for stage in Stage::ALL {
        if let Some(suite) = stage.suite()
            && suite.files(workspace)?.contains(file)
        {
            return Ok(Some(stage));
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{files, recipes};

    fn parse(tier: Tier, args: &[&str]) -> TaskResult<Selection> {
        Selection::parse(&Workspace::find().unwrap(), tier, args)
    }

    #[test]
    fn test_and_ci_share_no_stage_and_release_runs_all() {
        let [test, ci, release] =
            [Tier::Test, Tier::Ci, Tier::Release].map(|tier| parse(tier, &[]).unwrap().stages);
        assert!(!test.is_empty() && test.iter().all(|stage| !ci.contains(stage)));
        let parts_of_cargo = [Stage::Integration, Stage::Unit];
        assert!(test.contains(&parts_of_cargo[0]) && ci.contains(&parts_of_cargo[1]));
        assert_eq!(
            release,
            Vec::from_iter(
                Stage::ALL
                    .into_iter()
                    .filter(|stage| !parts_of_cargo.contains(stage))
            )
        );
    }

    #[test]
    fn any_command_accepts_any_stage() {
        let selection = parse(Tier::Test, &["trunk", "dist", "no_std", "doc"]).unwrap();
        assert_eq!(
            selection.stages,
            [Stage::Doc, Stage::NoStd, Stage::Dist, Stage::Trunk]
        );
    }

    #[test]
    fn name_alone_selects_the_stages_that_have_tests() {
        let selection = parse(Tier::Test, &["orphan"]).unwrap();
        assert_eq!(selection.test_names, ["orphan"]);
        assert_eq!(selection.stages, [Stage::Mechanisms, Stage::Integration]);
    }

    #[test]
    fn keep_going_is_the_only_option() {
        assert!(parse(Tier::Test, &["doc", "--keep-going"]).unwrap().keeps_going);
        for option in ["--keep", "-k", "--keep-going=no"] {
            let message = parse(Tier::Test, &[option]).unwrap_err();
            assert!(message.ends_with("the only option is --keep-going"), "{message}");
        }
    }

    #[test]
    fn file_selects_its_stage() {
        let selection = parse(Tier::Test, &["tests/e2e/nodes.test.mjs", "zones"]).unwrap();
        assert_eq!(
            (selection.stages, selection.test_files.len()),
            (vec![Stage::Browser], 1)
        );
        let message = parse(Tier::Test, &["nodes.test.mjs"]).unwrap_err();
        assert!(message.contains("by its path"), "{message}");
    }

    #[test]
    fn every_test_file_belongs_to_a_stage() {
        let workspace = Workspace::find().unwrap();
        let run_separately = workspace.path(recipes::SUITE_FOLDER);
        let folders = files::list(&workspace.path("tests")).unwrap();
        for folder in folders
            .iter()
            .filter(|path| path.is_dir() && **path != run_separately)
        {
            let mut paths = files::list(folder).unwrap();
            paths.retain(|path| files::name(path).ends_with(".test.mjs"));
            for path in paths {
                assert!(
                    stage_of(&workspace, &path).unwrap().is_some(),
                    "{}",
                    path.display()
                );
            }
        }
    }
}
