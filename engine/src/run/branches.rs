//! Alternative continuations of a run.

use super::{BranchData, Run};
use crate::recorder::Recorder;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{BranchId, HistoryError};

/// A summary of one branch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Branch {
    pub id: BranchId,
    /// The parent branch, and the number of steps shared with it.
    pub parent: Option<(BranchId, usize)>,
    /// The number of steps, including the shared ones.
    pub length: usize,
    /// Whether the branch was simulated to its end.
    pub complete: bool,
    /// The virtual time after the last step.
    pub end: Time,
}

#[doc(hidden)]
impl<R: Recorder> Run<R> {
    /// The current branch.
    pub fn branch(&self) -> BranchId {
        self.history.branch()
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> impl Iterator<Item = Branch> {
        self.history
            .branches()
            .zip(&self.branch_data)
            .map(|((id, parent), data)| Branch {
                id,
                parent,
                length: data.times.len() - 1,
                complete: data.complete,
                end: data.times[data.times.len() - 1],
            })
    }

    /// Moves to the same position on another branch, or to that branch's end if it is shorter.
    pub fn switch(&mut self, branch: BranchId) -> Result<(), HistoryError> {
        self.history.switch(branch, self.position)?;
        self.resume_position = self.length();
        self.seek(self.position)
    }

    /// Removes a branch and its descendants. If the current branch is among them, moves to where `branch` started.
    pub fn remove(&mut self, branch: BranchId) -> Result<(), HistoryError> {
        self.history.seek(self.position)?;
        for removed_branch in self.history.remove(branch)?.into_iter().rev() {
            self.remove_branch_data(removed_branch);
        }
        self.resume_position = self.length();
        self.seek(self.history.position())
    }

    /// Discards the steps after the current position, except those that lead to another branch.
    pub fn truncate(&mut self) -> Result<(), HistoryError> {
        self.resume_position = self.position;
        self.history.seek(self.resume_position)?;
        if let Some(removed_branch) = self.history.discard_later_steps() {
            self.remove_branch_data(removed_branch);
        }
        let length = self.length();
        let data = self.current_branch_data_mut();
        if data.times.len() > length + 1 {
            data.times.truncate(length + 1);
            data.progress_at.truncate(length + 1);
            data.titles.truncate(length);
            data.extended_at.take_if(|position| *position > length);
            data.complete = false;
            self.recorder.truncate(self.history.branch(), length);
        }
        Ok(())
    }

    pub(super) fn add_branch_data(&mut self, parent: BranchId, length: usize) {
        let parent_data = &self.branch_data[parent.0];
        let mut titles = parent_data.titles.clone();
        titles.truncate(length);
        self.branch_data.push(BranchData {
            titles,
            times: parent_data.times[..=length].to_vec(),
            progress_at: parent_data.progress_at[..=length].to_vec(),
            extended_at: parent_data.extended_at.filter(|&position| position <= length),
            ..BranchData::default()
        });
        self.recorder.branched(parent, length);
    }

    fn remove_branch_data(&mut self, branch: BranchId) {
        self.branch_data.remove(branch.0);
        self.recorder.removed(branch);
    }
}
