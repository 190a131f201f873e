//! Lets a new StatefulSet or DaemonSet work with the ControllerRevisions of a snapshot, which lack their `data`.

use super::World;
use super::workloads::workload_informer;
use crate::controllers::kinds::{DAEMON_SET, REVISION};
use crate::controllers::workloads::deployment::pod_template_hash;
use crate::hash::revision_hash;
use crate::informer::Delivery;
use crate::model::{Change, WatchEvent};
use crate::object::{Facts, Name, Object, RevisionFacts};
use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl World {
    /// Starts the selected revision controllers, as if they had been running all along.
    pub(super) fn start_revisions(&mut self) {
        let config = Arc::make_mut(&mut self.config);
        config.has_started_revisions = true;
        self.controllers.workloads.reconfigure(config, &mut self.cluster);
        for id in self.controllers.workloads.watched().map(workload_informer) {
            if self.informers.get(id).is_some() {
                continue;
            }
            let objects = self.api.list(&self.cluster.names, id.kind, Name::EMPTY);
            self.start_informer(id, None);
            self.informers.preload(id, &objects);
            self.controllers
                .workloads
                .replace_cached(id.kind, objects, self.api.last_version());
        }
    }

    /// Gives the template of `set` to each revision of the snapshot that is named after the hash of that template.
    /// The data of any other revision stays unknown, and so equals no template.
    pub(super) fn recognise_revisions(&mut self, set: &Object) {
        let (Facts::RevisedSet(facts), Some(kind)) = (&set.facts, self.cluster.kind_named(REVISION)) else {
            return;
        };
        if !self.config.is_snapshot() {
            return;
        }
        let collision_count = facts.status.collision_count;
        let hash = if self.cluster.is_kind(set.kind, DAEMON_SET) {
            pod_template_hash(facts.spec.hash_state, collision_count)
        } else {
            revision_hash(&facts.spec.data, Some(collision_count.unwrap_or(0)))
        };
        let suffix = format!("-{hash}");
        let names = &self.cluster.names;
        let revisions = self.api.list(names, kind, set.meta.namespace).into_iter();
        let recognised = Vec::from_iter(revisions.filter(|revision| {
            !matches!(revision.facts, Facts::Revision(_)) && names.text(revision.meta.name).ends_with(&suffix)
        }));
        for mut revision in recognised {
            let number = self.fields(&revision)["revision"].as_i64().unwrap_or(0);
            Arc::make_mut(&mut revision).facts = Facts::Revision(Arc::new(RevisionFacts {
                data: facts.spec.data.clone(),
                rebuilt: Some(facts.spec.data.clone()),
                number,
            }));
            self.replace_everywhere(revision);
        }
    }

    /// Replaces a stored object and the controllers' copies of it, without a write that a watch would report.
    fn replace_everywhere(&mut self, object: Arc<Object>) {
        self.api.insert(object.clone());
        let event = WatchEvent {
            change: Change::Modified,
            object,
            at: self.now,
        };
        self.notify_controllers(&event, true);
        self.controllers.workloads.store(&Delivery {
            change: event.change,
            old: None,
            object: event.object,
        });
    }
}
