//! Alternative continuations of a run.

use super::{Run, Track};
use crate::recorder::Recorder;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{BranchId, HistoryError, World};

/// A summary of one branch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Branch {
    /// Its id.
    pub id: BranchId,
    /// Its parent, and the number of steps that they share.
    pub parent: Option<(BranchId, usize)>,
    /// The number of steps, including the shared ones.
    pub length: usize,
    /// Whether it was simulated to its end.
    pub complete: bool,
    /// The time after its last step.
    pub end: Time,
}

impl<R: Recorder> Run<R> {
    /// The current branch.
    pub fn branch(&self) -> BranchId {
        self.history.branch()
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> impl Iterator<Item = Branch> {
        self.history
            .branches()
            .zip(&self.tracks)
            .map(|((id, parent), track)| Branch {
                id,
                parent,
                length: track.times.len() - 1,
                complete: track.complete,
                end: track.times[track.times.len() - 1],
            })
    }

    /// Moves to another branch, at the same position or at its end.
    pub fn switch(&mut self, branch: BranchId) -> Result<(), HistoryError> {
        self.history.switch(branch, self.position)?;
        self.ahead = self.length();
        self.seek(self.position)
    }

    /// Removes a branch and its descendants. If the current one is among them, moves to where `branch` started.
    pub fn remove(&mut self, branch: BranchId) -> Result<(), HistoryError> {
        self.history.seek(self.position)?;
        for removed in self.history.remove(branch)?.into_iter().rev() {
            self.remove_track(removed);
        }
        self.ahead = self.length();
        self.seek(self.history.position())
    }

    /// Reads the last known state of a branch, and whether it is the end, without moving the position.
    pub fn at_end_of<T>(
        &mut self,
        branch: BranchId,
        read: impl FnOnce(&World, &R, bool) -> T,
    ) -> Result<T, HistoryError> {
        let current = self.branch();
        self.history.switch(branch, usize::MAX)?;
        let result = read(self.world(), &self.recorder, self.is_complete());
        self.history.switch(current, self.position)?;
        Ok(result)
    }

    /// Makes [`advance`](Run::advance) continue from the position, for example with another schedule.
    ///
    /// Later steps are kept if they belong to the first branch or the user has seen them; the run then branches at the
    /// first step that differs.
    pub fn reschedule(&mut self) -> Result<(), HistoryError> {
        self.ahead = self.position.max(self.requests);
        if self.branch() == BranchId::default() || self.track().visited > self.ahead {
            return Ok(());
        }
        self.truncate()
    }

    /// Discards the steps after the position, except those that lead to another branch.
    pub fn truncate(&mut self) -> Result<(), HistoryError> {
        self.ahead = self.position.max(self.requests);
        self.history.seek(self.ahead)?;
        if let Some(removed) = self.history.forget_ahead() {
            self.remove_track(removed);
        }
        let length = self.length();
        let track = self.track_mut();
        if track.times.len() > length + 1 {
            track.times.truncate(length + 1);
            track.cursors.truncate(length + 1);
            track.complete = false;
            self.recorder.truncate(self.history.branch(), length);
        }
        Ok(())
    }

    pub(super) fn add_track(&mut self, parent: BranchId, length: usize) {
        let from = &self.tracks[parent.0];
        self.tracks.push(Track {
            times: from.times[..=length].to_vec(),
            cursors: from.cursors[..=length].to_vec(),
            extended_at: from.extended_at.filter(|&at| at <= length),
            ..Track::default()
        });
        self.recorder.branched(parent, length);
    }

    fn remove_track(&mut self, branch: BranchId) {
        self.tracks.remove(branch.0);
        self.recorder.removed(branch);
    }
}
