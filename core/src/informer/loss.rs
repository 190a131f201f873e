//! Drops watch events by type.

use crate::model::{Change, Digester, EventLoss, WatchEvent};
use crate::object::{Name, Names};
use alloc::vec::Vec;

/// Decides which events one informer loses.
#[derive(Clone, Debug, Default)]
pub(super) struct LossFilter {
    /// The injected losses that have not matched an event yet.
    pub(super) pending_losses: Vec<EventLoss>,
    /// UIDs of terminating objects whose remaining events are dropped.
    dropped_uids: Vec<Name>,
}

impl LossFilter {
    pub(super) fn is_empty(&self) -> bool {
        self.pending_losses.is_empty() && self.dropped_uids.is_empty()
    }

    /// Returns whether to drop the event. A matching loss is consumed.
    pub(super) fn consume(&mut self, event: &WatchEvent) -> bool {
        let meta = &event.object.meta;
        let loss = match event.change {
            Change::Added => EventLoss::Add,
            Change::Modified if !meta.is_deleting() => return false,
            Change::Modified | Change::Deleted => EventLoss::Deletion,
        };
        if let Some(index) = self.dropped_uids.iter().position(|uid| *uid == meta.uid) {
            self.dropped_uids.remove(index);
        } else if let Some(index) = self
            .pending_losses
            .iter()
            .position(|pending_loss| *pending_loss == loss)
        {
            self.pending_losses.remove(index);
        } else {
            return false;
        }
        if event.change == Change::Modified {
            self.dropped_uids.push(meta.uid);
        }
        true
    }

    pub(super) fn digest(&self, names: &Names, digester: &mut Digester) {
        for loss in &self.pending_losses {
            digester.number(*loss as u64);
        }
        for uid in &self.dropped_uids {
            digester.number(names.hash_of(*uid));
        }
    }
}
