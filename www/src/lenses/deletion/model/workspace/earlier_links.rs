//! Opens the links and drawings of earlier releases, which place the user's actions by the numbers of their steps.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::scenario_action::fix_action;
use crate::lenses::deletion::model::session::RunStart;
use crate::state::{Setup, SharedPosition};
use kubeloupe_core::sim::HistoryError;
use kubeloupe_engine::document::{Document, Editor, Operation, RunMoment};

impl Workspace {
    /// Plays such a link, and returns its document. `targets` are those of its planned deletion.
    pub fn replay(
        &mut self,
        mut setup: Setup,
        targets: &[ObjectId],
        saved: &SharedPosition,
    ) -> Result<Editor<Setup>, HistoryError> {
        if saved.schedule != self.schedule() {
            setup.settings.set_first_schedule(saved.schedule);
        }
        let mut editor = Editor::new(Document::new(setup));
        let Some(step) = saved.step else { return Ok(editor) };
        // A `#v1/` link does not say that it starts with a fix, but it then has no targets.
        let saved = &SharedPosition {
            deletes: saved.deletes && !targets.is_empty(),
            ..saved.clone()
        };
        // The deletions were the first steps, and an action at one of those replaced it.
        let first_step = saved
            .chosen
            .first()
            .and_then(|action| action.step)
            .unwrap_or(usize::MAX);
        let mut replaces_deletion = saved.deletes && first_step < targets.len();
        let targets = &targets[..targets.len().min(first_step)];
        if saved.deletes && !targets.is_empty() {
            let deletion = Operation::Requests(self.deletions(targets, saved.cascade));
            editor.act_at(self.moment_for(&deletion), deletion);
        }
        for action in &saved.chosen {
            let moment = self.reach_step(&editor, action.step.unwrap_or(0), saved)?;
            editor.act_at(
                moment,
                self.current_form(&action.operation, std::mem::take(&mut replaces_deletion))
                    .ok_or(HistoryError::NoSuchStep)?,
            );
        }
        let moment = self.reach_step(&editor, step, saved)?;
        let mut editor = Editor::new(editor.document().clone());
        editor.moment = moment;
        Ok(editor)
    }

    fn reach_step(
        &mut self,
        editor: &Editor<Setup>,
        step: usize,
        saved: &SharedPosition,
    ) -> Result<RunMoment, HistoryError> {
        self.follow(editor.document())?;
        if self.run.is_none() {
            let start = if saved.deletes {
                RunStart::ReplacedDeletion
            } else {
                RunStart::Rest
            };
            self.start_run(start, saved.schedule);
        }
        let run = self.run.as_mut().ok_or(HistoryError::NoSuchStep)?;
        run.reach(|run| (run.length() >= step).then_some(step))?;
        Ok(run.moment())
    }

    /// In `#v1/` links, the user's choices include the requests of fixes. A pending deletion was the only other choice.
    fn current_form(&self, operation: &Operation, replaces_deletion: bool) -> Option<Operation> {
        let run = self.run.as_ref()?;
        let (world, mut candidates) = (run.world(), run.choices());
        let choice_count = candidates.len();
        candidates.extend(self.v1_fixes.iter().flat_map(|fix| fix.actions(world)));
        let mut candidates = run.identify(candidates).enumerate();
        let (index, (id, action)) = match operation {
            Operation::Choice(wanted) => candidates.find(|(_, (id, _))| id == wanted)?,
            &Operation::Candidate(index) if replaces_deletion => {
                candidates.nth(choice_count + index.checked_sub(1)?)?
            }
            &Operation::Candidate(index) => candidates.nth(index)?,
            Operation::Requests(_) | Operation::Schedule(_) => return Some(operation.clone()),
            Operation::Cancel(_) | Operation::Skip(_) | Operation::Wait => return None,
        };
        Some(match index < choice_count {
            true => Operation::Choice(id),
            false => Operation::Requests(vec![fix_action(world, self.source.epoch, &action)?]),
        })
    }
}
