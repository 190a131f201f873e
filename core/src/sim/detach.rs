//! Times the forced detach of the disks that have no VolumeAttachments.

use super::World;
use crate::controllers::reconcile::pods;
use crate::controllers::storage::attachments::{AbandonedDisk, assumed_disks};
use crate::model::{Change, WatchEvent};
use crate::object::Name;
use alloc::vec::Vec;

impl World {
    /// Records the disks of a pod that is removed while its kubelet cannot unmount them.
    pub(super) fn note_abandoned_disks(&mut self, event: &WatchEvent) {
        let (pod, node) = (&*event.object, pods::node_name(&event.object));
        if event.change != Change::Deleted || node == Name::EMPTY || pods::phase(pod).is_finished() {
            return;
        }
        let (is_down, since) = (self.is_kubelet_down(node), self.now);
        let claims = self.with_reconcile_context(|cx| match is_down || pods::node_of(cx, pod).is_none() {
            true => Vec::from_iter(assumed_disks(cx, pod).iter().map(|claim| claim.meta.uid)),
            false => Vec::new(),
        });
        let disks = &mut self.controllers.reconcilers.abandoned_disks;
        disks.extend(
            claims
                .into_iter()
                .map(|claim| (claim, AbandonedDisk { node, since })),
        );
    }
}
