use super::annotations;
use super::new_replica_set::HASH_LABEL;
use super::sync::{DeploymentSync, SyncAction, replica_set_facts};
use crate::controllers::workloads::Stop;
use crate::model::{DeploymentEvent, Verb};
use crate::object::{Object, PodTemplate, ReplicaSetFacts};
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
        let (new_replica_set, old_replica_sets) = self.sync_replica_sets_and_revision(true)?;
        let replica_sets: Vec<Arc<Object>> = old_replica_sets.into_iter().chain(new_replica_set).collect();
        let mut target_revision = self.rollback_revision().unwrap_or(0);
        if target_revision == 0 {
            target_revision = self.last_revision(&replica_sets);
            if target_revision == 0 {
                // `Records` records a Kubernetes Event on the Deployment.
                self.cx.emit(SyncAction::Records(DeploymentEvent::NoLastRevision));
                return self.update_and_clear_rollback();
            }
        }
        let cluster = &*self.cx.cluster;
        let has_target_revision = |replica_set: &&Arc<Object>| {
            let facts = replica_set_facts(replica_set);
            facts.and_then(|facts| annotations::revision(cluster, &facts.annotations))
                == Some(target_revision)
        };
        let Some(facts) = replica_sets
            .iter()
            .find(has_target_revision)
            .and_then(|replica_set| replica_set_facts(replica_set))
            .cloned()
        else {
            self.cx.emit(SyncAction::Records(DeploymentEvent::NoSuchRevision));
            return self.update_and_clear_rollback();
        };
        let hash_label = self.cx.intern(HASH_LABEL);
        if self
            .facts
            .spec
            .template
            .equals_ignoring(&facts.spec.template, hash_label)
        {
            self.cx
                .emit(SyncAction::Records(DeploymentEvent::RollbackUnchanged));
            return self.update_and_clear_rollback();
        }
        self.restore_from(&facts);
        self.update_and_clear_rollback()?;
        self.cx
            .emit(SyncAction::Records(DeploymentEvent::RolledBack(target_revision)));
        Ok(())
    }

    /// Copies the ReplicaSet's template, without its hash label, and its annotations to the Deployment.
    fn restore_from(&mut self, replica_set: &ReplicaSetFacts) {
        let hash_label = self.cx.intern(HASH_LABEL);
        let template = &replica_set.spec.template;
        self.facts.spec.template = Arc::new(PodTemplate {
            labels: template
                .labels
                .iter()
                .filter(|(key, _)| *key != hash_label)
                .copied()
                .collect(),
            ..PodTemplate::clone(template)
        });
        self.facts.annotations =
            annotations::after_rollback(self.cx.cluster, &self.facts.annotations, &replica_set.annotations);
    }

    /// `LastRevision`: the second-highest revision. If two ReplicaSets share the highest revision, returns the highest.
    fn last_revision(&self, replica_sets: &[Arc<Object>]) -> i64 {
        let (mut highest, mut second_highest) = (0, 0);
        for replica_set in replica_sets {
            let facts = replica_set_facts(replica_set);
            let revision = facts.and_then(|facts| annotations::revision(self.cx.cluster, &facts.annotations));
            let Some(revision) = revision else { continue };
            if revision >= highest {
                second_highest = highest;
                highest = revision;
            } else if revision > second_highest {
                second_highest = revision;
            }
        }
        second_highest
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
            .call_for_object(kind, namespace, name, || Verb::update(object))??;
        Ok(())
    }
}
