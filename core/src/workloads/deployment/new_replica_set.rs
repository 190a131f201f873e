//! Finds, updates or creates the new ReplicaSet: the one that has the Deployment's current template.

use super::budget::new_replicas;
use super::names::{pod_template_hash, replica_set_name};
use super::sync::{DeploymentSync, SyncAction, is_controlled_by, replica_set_facts, total_size};
use super::{annotations, conditions};
use crate::model::{Create, DeploymentEvent, Verb};
use crate::object::{
    ConditionStatus, Facts, LabelSelector, List, Message, Name, Names, Object, ObjectMeta, PodTemplate,
    Reason, ReplicaSetFacts, ReplicaSetSpec, ReplicaSetStatus, SyncError,
};
use crate::sorted::sort_by;
use crate::workloads::{Stop, controller_reference};
use alloc::boxed::Box;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;

pub(super) use crate::hash::HASH_LABEL;

/// The new ReplicaSet, and the old ones, oldest first.
pub(super) type NewAndOldSets = (Option<Arc<Object>>, Vec<Arc<Object>>);

impl DeploymentSync<'_, '_> {
    /// `getAllReplicaSetsAndSyncRevision` (DP-3). A missing new ReplicaSet is created only if `create` is true.
    pub(super) fn sync_replica_sets_and_revision(&mut self, create: bool) -> Result<NewAndOldSets, Stop> {
        let new = self.find_new_replica_set();
        let is_old = |set: &&Arc<Object>| new.as_ref().is_none_or(|new| new.meta.uid != set.meta.uid);
        let old: Vec<Arc<Object>> = self.sets.iter().filter(is_old).cloned().collect();
        let next_revision = 1 + self.highest_revision(&old);
        let new = match new {
            Some(new) => Some(self.update_new_replica_set(&new, next_revision)?),
            None if create => Some(self.create_new_replica_set(&old, next_revision)?),
            None => None,
        };
        Ok((new, old))
    }

    /// `FindNewReplicaSet` (HS-5): the oldest ReplicaSet with the Deployment's template.
    fn find_new_replica_set(&mut self) -> Option<Arc<Object>> {
        let label = self.cx.intern(HASH_LABEL);
        let template = &self.facts.spec.template;
        let has_template = |set: &&Arc<Object>| {
            replica_set_facts(set).is_some_and(|facts| facts.spec.template.equals_ignoring(template, label))
        };
        self.sets.iter().find(has_template).cloned()
    }

    fn highest_revision(&self, sets: &[Arc<Object>]) -> i64 {
        let cluster = &*self.cx.cluster;
        let revision =
            |set: &Arc<Object>| annotations::revision(cluster, &replica_set_facts(set)?.annotations);
        sets.iter().filter_map(revision).fold(0, i64::max)
    }

    /// Handles a new ReplicaSet that already exists. Updates its annotations and `minReadySeconds` if they are out of
    /// date. If they are up to date, updates the Deployment's revision and `Progressing` condition.
    fn update_new_replica_set(&mut self, new: &Arc<Object>, next_revision: i64) -> Result<Arc<Object>, Stop> {
        let Some(current) = replica_set_facts(new) else {
            return Ok(new.clone());
        };
        let mut facts = current.clone();
        let changed = annotations::update_for_new_replica_set(
            self.cx.cluster,
            &self.facts.annotations,
            &mut facts.annotations,
            next_revision,
            None,
        );
        if changed || facts.spec.min_ready_seconds != self.spec().min_ready_seconds {
            facts.spec.min_ready_seconds = self.spec().min_ready_seconds;
            return self.update_replica_set(new, facts);
        }
        let revision = annotations::get(self.cx.cluster, &facts.annotations, annotations::REVISION);
        let revision = revision.unwrap_or_default().to_string();
        let mut needs_write = self.set_revision(&revision);
        let kind = self.cx.intern("Progressing");
        if self.progress_deadline().is_some()
            && conditions::get(&self.facts.status.conditions, kind).is_none()
        {
            self.set_progressing_condition(
                "FoundNewReplicaSet",
                ConditionStatus::True,
                Message::Found(new.meta.name),
            );
            needs_write = true;
        }
        if needs_write {
            self.update_status()?;
        }
        // Annotations that were copied without triggering a write exist only in this local copy.
        Ok(Arc::new(with_facts(new, facts)))
    }

    /// Updates a ReplicaSet and returns the stored object.
    pub(super) fn update_replica_set(
        &mut self,
        set: &Object,
        facts: ReplicaSetFacts,
    ) -> Result<Arc<Object>, Stop> {
        let object = with_facts(set, facts);
        let (kind, namespace, name) = (set.kind, set.meta.namespace, set.meta.name);
        Ok(self
            .cx
            .call_for_object(kind, namespace, name, || Verb::Update(Box::new(object)))??)
    }

    /// Creates the new ReplicaSet (HS-7 to HS-10).
    fn create_new_replica_set(
        &mut self,
        old: &[Arc<Object>],
        next_revision: i64,
    ) -> Result<Arc<Object>, Stop> {
        let new_set = self.build_new_replica_set(old, next_revision)?;
        let (name, replicas) = (new_set.meta.name, super::sync::size(&new_set));
        self.cx.emit(SyncAction::Names {
            name,
            collision_count: self.facts.status.collision_count,
        });
        let (kind, namespace) = (new_set.kind, new_set.meta.namespace);
        let result = self.cx.call_for_object(kind, namespace, name, || {
            Verb::Create(Box::new(Create::new(new_set)))
        })?;
        let mut was_created = true;
        let set = match result {
            Ok(created) => created,
            Err(error) if error.is(Reason::AlreadyExists) => {
                was_created = false;
                match self.reusable_replica_set(name)? {
                    Some(existing) => existing,
                    None => return Err(self.handle_collision(name, error.into())),
                }
            }
            Err(error) if error.is_namespace_terminating() => return Err(error.into()),
            Err(error) => return Err(self.report_creation_failure(name, error.into())),
        };
        if was_created && replicas > 0 {
            self.cx.emit(SyncAction::Records(DeploymentEvent::Scaled {
                set: name,
                from: 0,
                to: replicas,
            }));
        }
        let mut needs_write = self.set_revision(&next_revision.to_string());
        if was_created && self.progress_deadline().is_some() {
            self.set_progressing_condition(
                "NewReplicaSetCreated",
                ConditionStatus::True,
                Message::Created(name),
            );
            needs_write = true;
        }
        if needs_write {
            self.update_status()?;
        }
        Ok(set)
    }

    fn build_new_replica_set(&mut self, old: &[Arc<Object>], next_revision: i64) -> Result<Object, Stop> {
        let hash = pod_template_hash(self.spec().template.hash_state, self.facts.status.collision_count);
        let deployment_name = self.cx.cluster.names.text(self.object.meta.name);
        let name = replica_set_name(deployment_name, &hash, self.config.cut_names);
        let (name, hash, label) = (
            self.cx.intern(&name),
            self.cx.intern(&hash),
            self.cx.intern(HASH_LABEL),
        );
        let spec = self.spec();
        let names = &self.cx.cluster.names;
        let template = PodTemplate {
            labels: with_label(names, &spec.template.labels, label, hash),
            ..PodTemplate::clone(&spec.template)
        };
        let selector = LabelSelector {
            labels: with_label(names, &spec.selector.labels, label, hash),
            expressions: spec.selector.expressions.clone(),
        };
        let replicas = new_replicas(names, spec, 0, total_size(old))?;
        let (desired, max_replicas) = (spec.replicas, spec.replicas.wrapping_add(self.budget().surge));
        let labels = template.labels.clone();
        let min_ready_seconds = spec.min_ready_seconds;
        let mut replica_set_annotations = List::EMPTY;
        annotations::update_for_new_replica_set(
            self.cx.cluster,
            &self.facts.annotations,
            &mut replica_set_annotations,
            next_revision,
            Some((desired, max_replicas)),
        );
        Ok(Object {
            kind: self.config.replica_sets,
            meta: ObjectMeta {
                name,
                namespace: self.object.meta.namespace,
                labels,
                owner_references: List::from(alloc::vec![controller_reference(
                    self.cx.cluster,
                    &self.object
                )]),
                ..ObjectMeta::default()
            },
            facts: Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
                spec: ReplicaSetSpec {
                    replicas,
                    min_ready_seconds,
                    selector: Some(Arc::new(selector)),
                    template: Arc::new(template),
                },
                status: ReplicaSetStatus::default(),
                annotations: replica_set_annotations,
            })),
        })
    }

    /// Returns the cached ReplicaSet with this name if this Deployment controls it and the templates match (HS-9).
    fn reusable_replica_set(&mut self, name: Name) -> Result<Option<Arc<Object>>, Stop> {
        let label = self.cx.intern(HASH_LABEL);
        let Some(existing) = self.input.namesake.as_ref().filter(|set| set.meta.name == name) else {
            return Err(SyncError::NotCached {
                kind: self.config.replica_sets,
                name,
            }
            .into());
        };
        let template = &self.facts.spec.template;
        let has_template = replica_set_facts(existing)
            .is_some_and(|facts| facts.spec.template.equals_ignoring(template, label));
        let is_reusable = is_controlled_by(existing, self.object.meta.uid) && has_template;
        Ok(is_reusable.then(|| existing.clone()))
    }

    /// Increments `collisionCount` (HS-9). If the status update fails, the increment is lost. The sync fails with
    /// `error` in either case.
    fn handle_collision(&mut self, name: Name, error: SyncError) -> Stop {
        let count = self.facts.status.collision_count.unwrap_or(0).wrapping_add(1);
        self.facts.status.collision_count = Some(count);
        self.cx.emit(SyncAction::Collides {
            name,
            collision_count: count,
        });
        match self.update_status() {
            Err(Stop::Pending) => Stop::Pending,
            Ok(()) | Err(Stop::Failed(_)) => error.into(),
        }
    }

    /// Reports a failed creation as a condition and an Event (HS-10).
    fn report_creation_failure(&mut self, name: Name, error: SyncError) -> Stop {
        let shared_error = Arc::new(error.clone());
        if self.progress_deadline().is_some() {
            let message = Message::FailedToCreate(name, shared_error.clone());
            self.set_progressing_condition("ReplicaSetCreateError", ConditionStatus::False, message);
            if self.update_status() == Err(Stop::Pending) {
                return Stop::Pending;
            }
        }
        self.cx.emit(SyncAction::Records(DeploymentEvent::CreateFailed(
            name,
            shared_error,
        )));
        error.into()
    }

    /// Sets the revision annotation on the working copy of the Deployment, and returns whether it changed.
    fn set_revision(&mut self, revision: &str) -> bool {
        let current = annotations::get(self.cx.cluster, &self.facts.annotations, annotations::REVISION);
        if current.unwrap_or_default() == revision {
            return false;
        }
        annotations::set(
            self.cx.cluster,
            &mut self.facts.annotations,
            annotations::REVISION,
            revision,
        )
    }

    pub(super) fn set_progressing_condition(
        &mut self,
        reason: &str,
        status: ConditionStatus,
        message: Message,
    ) {
        let (kind, reason, now) = (
            self.cx.intern("Progressing"),
            self.cx.intern(reason),
            self.cx.now(),
        );
        conditions::set(
            &mut self.facts.status.conditions,
            conditions::new(kind, status, reason, message, now),
        );
    }
}

fn with_facts(set: &Object, facts: ReplicaSetFacts) -> Object {
    Object {
        facts: Facts::ReplicaSet(Arc::new(facts)),
        ..set.clone()
    }
}

fn with_label(names: &Names, labels: &List<(Name, Name)>, label: Name, value: Name) -> List<(Name, Name)> {
    let mut list: Vec<(Name, Name)> = labels.iter().filter(|(key, _)| *key != label).copied().collect();
    list.push((label, value));
    sort_by(&mut list, |left, right| names.compare(left.0, right.0));
    list.into()
}
