//! Times the forced detach of zonal volumes, which have no VolumeAttachments.

use super::{Effects, World};
use crate::controllers::reconcile::pods;
use crate::controllers::storage::attachments::{AbandonedDisk, DetachWait, assumed_disks, detach_wait};
use crate::model::{Agent, Change, WatchEvent};
use crate::object::Name;
use alloc::vec::Vec;

impl World {
    /// Records the disks of a pod that is removed while its kubelet cannot unmount them.
    pub(super) fn note_abandoned_disks(&mut self, event: &WatchEvent) {
        let (pod, node) = (&*event.object, pods::node_name(&event.object));
        if event.change != Change::Deleted
            || node == Name::EMPTY
            || pods::phase(pod).is_finished()
            || !self.config.has_zonal_volumes()
        {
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

    /// Call this after an attempt to start a pod. It repeats the attempt when the pod's disk has been detached.
    pub(super) fn retry_after_detach(&mut self, agent: Agent) {
        let Agent::PodStart(key) = agent else { return };
        if self.controllers.reconcilers.abandoned_disks.is_empty() {
            return;
        }
        let found = self.with_reconcile_context(|cx| {
            let pod = cx.get(key)?;
            (!assumed_disks(cx, pod).is_empty()).then(|| (pod.meta.uid, detach_wait(cx, pod)))
        });
        let effects = &mut Effects::off();
        let (controllers, mut cx) = self.controllers_and_context(effects);
        match found {
            Some((uid, Some(DetachWait::Until(time)))) => controllers.agents.set_timer(agent, time, uid),
            // No write tells the kubelet's reconciler that the containers can start.
            Some((_, None)) => controllers.reconcilers.sync_again(key, &mut cx),
            Some((_, Some(DetachWait::InUse))) | None => {}
        }
    }
}
