use super::annotations;
use super::new_replica_set::HASH_LABEL;
use super::sync::{DeploymentSync, SyncAction, replica_set_facts};
use crate::model::{DeploymentEvent, Verb};
use crate::object::{Object, PodTemplate, ReplicaSetFacts};
use crate::workloads::Stop;
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl DeploymentSync<'_, '_> {
    /// The revision requested by the `deprecated.deployment.rollback.to` annotation.
    pub(super) fn rollback_revision(&self) -> Option<i64> {
        let text = annotations::get(self.cx.cluster, &self.facts.annotations, annotations::ROLLBACK_TO);
        text.and_then(|text| text.parse().ok())
    }

    /// Rolls back to the requested revision, or to the previous revision if revision 0 is requested (DP-17).
    pub(super) fn rollback(&mut self) -> Result<(), Stop> {
        let (new, old) = self.sync_replica_sets_and_revision(true)?;
        let sets: Vec<Arc<Object>> = old.into_iter().chain(new).collect();
        let mut target = self.rollback_revision().unwrap_or(0);
        if target == 0 {
            target = self.last_revision(&sets);
            if target == 0 {
                self.cx.emit(SyncAction::Records(DeploymentEvent::NoLastRevision));
                return self.update_and_clear_rollback();
            }
        }
        let cluster = &*self.cx.cluster;
        let has_target_revision = |set: &&Arc<Object>| {
            let facts = replica_set_facts(set);
            facts.and_then(|facts| annotations::revision(cluster, &facts.annotations)) == Some(target)
        };
        let Some(facts) = sets
            .iter()
            .find(has_target_revision)
            .and_then(|set| replica_set_facts(set))
            .cloned()
        else {
            self.cx.emit(SyncAction::Records(DeploymentEvent::NoSuchRevision));
            return self.update_and_clear_rollback();
        };
        let label = self.cx.intern(HASH_LABEL);
        if self
            .facts
            .spec
            .template
            .equals_ignoring(&facts.spec.template, label)
        {
            self.cx
                .emit(SyncAction::Records(DeploymentEvent::RollbackUnchanged));
            return self.update_and_clear_rollback();
        }
        self.restore_from(&facts);
        self.update_and_clear_rollback()?;
        self.cx
            .emit(SyncAction::Records(DeploymentEvent::RolledBack(target)));
        Ok(())
    }

    fn restore_from(&mut self, set: &ReplicaSetFacts) {
        let label = self.cx.intern(HASH_LABEL);
        let template = &set.spec.template;
        self.facts.spec.template = Arc::new(PodTemplate {
            labels: template
                .labels
                .iter()
                .filter(|(key, _)| *key != label)
                .copied()
                .collect(),
            ..PodTemplate::clone(template)
        });
        self.facts.annotations =
            annotations::after_rollback(self.cx.cluster, &self.facts.annotations, &set.annotations);
    }

    /// `LastRevision`: the second-highest revision. If two ReplicaSets share the highest revision, returns the highest.
    fn last_revision(&self, sets: &[Arc<Object>]) -> i64 {
        let (mut highest, mut second) = (0, 0);
        for set in sets {
            let facts = replica_set_facts(set);
            let revision = facts.and_then(|facts| annotations::revision(self.cx.cluster, &facts.annotations));
            let Some(revision) = revision else { continue };
            if revision >= highest {
                second = highest;
                highest = revision;
            } else if revision > second {
                second = revision;
            }
        }
        second
    }

    fn update_and_clear_rollback(&mut self) -> Result<(), Stop> {
        annotations::remove(
            self.cx.cluster,
            &mut self.facts.annotations,
            annotations::ROLLBACK_TO,
        );
        let object = self.as_object();
        let (kind, namespace, name) = (object.kind, object.meta.namespace, object.meta.name);
        self.cx
            .call_for_object(kind, namespace, name, || Verb::Update(Box::new(object)))??;
        Ok(())
    }
}
