//! Places the actions of the Deletion lens in today's run.

use crate::lenses::deletion::model::{Workspace, fix_action};
use crate::state::{ClusterDocument, Setup, SharedCluster};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::{Coverage, Fix};
use kubeloupe_core::sim::{HistoryError, Schedule};
use kubeloupe_core::slices::run_to_completion;
use kubeloupe_engine::document::{Document, Editor, Operation, RunMoment};
use serde::Deserialize;
use serde_json::Value;

/// A chosen step that is not possible at its place is moved by at most this many steps.
const MAX_SHIFT: usize = 200;

/// A step of a run, and how it was reached.
#[derive(Clone, Debug, Deserialize)]
pub struct Place {
    schedule: Option<String>,
    /// Whether the run starts with the previewed deletion, which is the default.
    deletes: Option<bool>,
    /// `None` before playback.
    pub step: Option<usize>,
    /// The user's actions, each with the number of its step. An action is an [`Operation`], or an index.
    #[serde(default)]
    pub chosen: Vec<(usize, Value)>,
}

impl Place {
    pub fn is_unplayed(&self) -> bool {
        self.step.is_none() && self.schedule() == Schedule::Fair
    }

    fn schedule(&self) -> Schedule {
        let named = self.schedule.as_deref().and_then(Operation::schedule_named);
        named.unwrap_or(Schedule::Fair)
    }

    /// Returns the document, and the number of chosen steps that are not possible. `workspace` was loaded from `setup`.
    pub fn play(
        &self,
        workspace: &mut Workspace,
        mut setup: Setup,
        shared: &SharedCluster,
    ) -> Result<(Editor<Setup>, usize), HistoryError> {
        if self.schedule() != workspace.schedule() {
            setup.settings.set_first_schedule(self.schedule());
        }
        let mut document = Document::new(setup);
        let Some(last_step) = self.step else {
            return Ok((Editor::new(document), 0));
        };
        workspace.is_migrating = true;
        let has_indexes = self.chosen.iter().any(|(_, action)| action.is_u64());
        let fixes = if has_indexes {
            all_fixes(workspace)
        } else {
            Vec::new()
        };

        // The deletions were the first steps, and an action at one of those replaced it.
        let mut targets = shared.targets(workspace.source());
        let first_step = self.chosen.first().map_or(usize::MAX, |(step, _)| *step);
        let deletes = self.deletes != Some(false);
        let replaced_step = (deletes && first_step < targets.len()).then_some(first_step);
        targets.truncate(if deletes { first_step } else { 0 });
        if !targets.is_empty() {
            let deletion = Operation::Requests(workspace.deletions(&targets, shared.cascade));
            document.act(workspace.moment_for(&deletion), deletion);
        }

        let mut dropped = 0;
        // The actions keep their order, so none moves before this step.
        let mut first_free = 0;
        for &(mut step, ref action) in &self.chosen {
            let mut moment = reach_step(workspace, &document, step)?;
            let operation = match action.as_u64().and_then(|index| usize::try_from(index).ok()) {
                // The pending deletion was then the only choice besides the fixes.
                Some(index) if replaced_step == Some(step) => index
                    .checked_sub(1)
                    .and_then(|index| fix_request(workspace, &fixes, index)),
                Some(index) => {
                    let mut choices = choices(workspace);
                    // The links with indexes are older than the controllers that sync in one step.
                    choices
                        .retain(|choice| !matches!(choice, Operation::Choice(id) if id.starts_with("sync ")));
                    let fix = || fix_request(workspace, &fixes, index - choices.len());
                    choices.get(index).cloned().or_else(fix)
                }
                None => {
                    let operation = Operation::from(action.clone());
                    let first = step.max(first_free);
                    let later = first..=first.saturating_add(MAX_SHIFT);
                    let earlier = step.saturating_sub(MAX_SHIFT).max(first_free)..step;
                    let found = find_step(workspace, &document, later.chain(earlier.rev()), &operation)?;
                    (step, moment) = found.unwrap_or((step, moment));
                    found.map(|_| operation)
                }
            };
            match operation {
                Some(operation) => {
                    document.act(moment, operation);
                    first_free = step.saturating_add(1);
                }
                None => dropped += 1,
            }
        }
        let moment = reach_step(workspace, &document, last_step)?;
        let mut editor = Editor::new(document);
        editor.moment = moment;
        Ok((editor, dropped))
    }
}

pub fn has_choices(editor: &Editor<Setup>) -> bool {
    let mut actions = editor.document().actions.iter();
    actions.any(|action| matches!(action.operation, Operation::Choice(_)))
}

/// Removes the chosen steps that are not possible at their moments, and returns their number too.
pub fn keep_possible_choices(
    workspace: &mut Workspace,
    opened: Editor<Setup>,
) -> Result<(Editor<Setup>, usize), HistoryError> {
    let mut document = Document::new(opened.document().scenario.clone());
    for action in &opened.document().actions {
        if matches!(action.operation, Operation::Choice(_)) {
            follow(workspace, &document)?;
            workspace.reach(action.moment())?;
        }
        if is_possible(workspace, &action.operation) {
            document.actions.push(action.clone());
        }
    }
    let dropped = opened.document().actions.len() - document.actions.len();
    let mut editor = Editor::new(document);
    editor.moment = opened.moment;
    Ok((editor, dropped))
}

fn follow(workspace: &mut Workspace, document: &ClusterDocument) -> Result<(), HistoryError> {
    workspace.follow(document)?;
    workspace.ensure_run(document.scenario.settings.first_schedule());
    Ok(())
}

/// Shows a step of the document's run, or its end if it has fewer.
fn reach_step(
    workspace: &mut Workspace,
    document: &ClusterDocument,
    step: usize,
) -> Result<RunMoment, HistoryError> {
    follow(workspace, document)?;
    let moment = workspace.play(|run| {
        run.reach(|run| (run.length() >= step).then_some(step))?;
        Ok(run.moment())
    });
    moment.ok_or(HistoryError::NoSuchStep)?
}

/// The first of these steps at which an operation is possible, and its moment.
fn find_step(
    workspace: &mut Workspace,
    document: &ClusterDocument,
    steps: impl Iterator<Item = usize>,
    operation: &Operation,
) -> Result<Option<(usize, RunMoment)>, HistoryError> {
    for step in steps {
        let moment = reach_step(workspace, document, step)?;
        if is_possible(workspace, operation) {
            return Ok(Some((step, moment)));
        }
    }
    Ok(None)
}

/// The steps that the user can choose at the shown one.
fn choices(workspace: &Workspace) -> Vec<Operation> {
    let choices = workspace
        .run()
        .into_iter()
        .flat_map(|run| run.identify(run.choices()));
    choices.map(|(id, _)| Operation::Choice(id)).collect()
}

fn is_possible(workspace: &Workspace, operation: &Operation) -> bool {
    !matches!(operation, Operation::Choice(_)) || choices(workspace).contains(operation)
}

/// The fixes of all findings, whose requests followed the choices.
fn all_fixes(workspace: &mut Workspace) -> Vec<Fix> {
    let mut run = workspace.forecast(&[], Cascade::Background);
    while !run.advance(u64::MAX) {}
    run_to_completion(workspace.set_baseline(&run, &mut Default::default()));
    let findings = run.diagnosis(Coverage::Dump).findings;
    findings.into_iter().flat_map(|finding| finding.fixes).collect()
}

fn fix_request(workspace: &Workspace, fixes: &[Fix], index: usize) -> Option<Operation> {
    let world = workspace.world();
    let action = fixes.iter().flat_map(|fix| fix.actions(world)).nth(index)?;
    let request = fix_action(world, workspace.source().epoch, &action)?;
    Some(Operation::Requests(vec![request]))
}
