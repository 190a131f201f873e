//! Follows the templates and ReplicaSets of a scenario's first Deployment.

use super::HashPipeline;
use super::steps::Progress;
use crate::events::{KeyEvent, subject_of};
use crate::recorder::RecordedStep;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::hash::{
    Fnv1a, HASH_LABEL, Prepared, Template, replica_set_name, truncates_replica_set_names,
    with_collision_count,
};
use kubeloupe_core::object::{DeploymentFacts, Facts, Name, Object, ObjectKey, PodTemplate, ReplicaSetFacts};
use kubeloupe_core::sim::{Effect, World};
use kubeloupe_core::workloads::controller_of;
use kubeloupe_formats::text::Lang;
use std::sync::Arc;

/// The state that is drawn for one event.
#[derive(Clone, Default)]
pub(super) struct Frame {
    pub(super) deployment: String,
    pub(super) pipeline: HashPipeline,
    pub(super) progress: Progress,
    pub(super) sets: Vec<ReplicaSet>,
}

#[derive(Clone)]
pub(super) struct ReplicaSet {
    pub(super) subject: String,
    pub(super) name: String,
    pub(super) image: String,
    pub(super) replicas: i32,
    /// Whether the ReplicaSet's template equals the Deployment's.
    pub(super) is_current: bool,
}

/// A template from the scenario's files. The simulated cluster stores only its digest.
pub(super) struct KnownTemplate {
    pub(super) digest: u128,
    pub(super) template: Template,
    pub(super) prepared: Prepared,
}

#[derive(Default)]
pub(super) struct HashEvents {
    pub(super) templates: Vec<KnownTemplate>,
    pub(super) events: Vec<(KeyEvent, Frame)>,
    pub(super) frame: Frame,
    deployment: Option<ObjectKey>,
    previous: Option<Arc<DeploymentFacts>>,
    /// Whether a `rolledOut` event is still to come.
    is_rolling: bool,
}

/// A number of steps, and the world after them.
type WorldAt<'w> = (usize, &'w World);

impl HashEvents {
    pub(super) fn record(&mut self, step: &RecordedStep<'_>) {
        let at = (step.position, step.world);
        if step
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::Written { .. }))
        {
            self.observe(at);
        }
        for effect in step.effects {
            if let Effect::Written {
                change: Change::Added,
                after,
                ..
            } = effect
                && let subject = subject_of(step.world.cluster(), after)
                && let Some(set) = self.frame.sets.iter().find(|set| set.subject == subject).cloned()
            {
                self.frame.progress = Progress::Created;
                self.add(at, "created", "", |lang| {
                    tr!(lang, hash_event_created, name = set.name)
                })
                .subject = subject;
            }
        }
    }

    /// Adds events for the changes to the Deployment since the previous call.
    pub(super) fn observe(&mut self, at @ (_, world): WorldAt<'_>) -> Option<()> {
        let first = || {
            world
                .api()
                .objects()
                .find(|object| matches!(object.facts, Facts::Deployment(_)))
        };
        self.deployment = self.deployment.or_else(|| Some(first()?.key()));
        self.frame.sets.clear();
        let object = world.api().get(&self.deployment?)?;
        let Facts::Deployment(new) = &object.facts else {
            return None;
        };
        self.frame.deployment = subject_of(world.cluster(), object);
        self.frame.sets = self.replica_sets(world, object, new);
        let old = self.previous.replace(new.clone());
        let current = self.frame.sets.iter().find(|set| set.is_current).cloned();
        let (count, replicas) = (new.status.collision_count, new.spec.replicas);
        match old {
            Some(old) if old.spec.template == new.spec.template => {
                if let Some(count) = count.filter(|_| count != old.status.collision_count) {
                    let name = self.frame.pipeline.name.clone();
                    self.frame.progress = Progress::Collided;
                    self.frame.pipeline.collision_count = Some(count);
                    self.add(at, "collision", count, |lang| {
                        tr!(lang, hash_event_collision, name = name, count = count)
                    });
                    self.add_hash_events(at, object, new);
                } else if replicas != old.spec.replicas {
                    self.is_rolling = true;
                    self.add(at, "scaled", replicas, |lang| {
                        tr!(lang, hash_event_scaled, count = replicas)
                    });
                }
            }
            old => {
                let previous = old.as_ref().and_then(|old| self.find(&old.spec.template));
                let previous = previous.map(|known| &known.template);
                let pipeline = self
                    .find(&new.spec.template)
                    .map(|known| HashPipeline::new(&known.template, previous, &known.prepared.dump()));
                self.frame.progress = Progress::Template;
                self.frame.pipeline = HashPipeline {
                    collision_count: count,
                    kind: Some("ReplicaSet"),
                    minor: Some(world.config().minor),
                    ..pipeline.unwrap_or_default()
                };
                let changed = old.is_some();
                self.is_rolling = changed;
                self.add(at, "template", "", |lang| {
                    tr!(lang, hash_event_template, changed = changed)
                })
                .important = at.0 > 0;
                if let Some(set) = current.clone().filter(|_| changed) {
                    self.add(at, "reused", "", |lang| {
                        tr!(lang, hash_event_reused, name = set.name)
                    })
                    .subject = set.subject;
                } else {
                    self.frame.progress = Progress::Serialized;
                    self.add(at, "serialized", "", |lang| {
                        tr!(lang, hash_event_serialized).into()
                    })
                    .important = !changed;
                    self.add_hash_events(at, object, new);
                }
            }
        }
        let (set, total) = (
            current?,
            self.frame
                .sets
                .iter()
                .map(|set| i64::from(set.replicas))
                .sum::<i64>(),
        );
        if set.replicas == replicas && total == i64::from(replicas) && std::mem::take(&mut self.is_rolling) {
            self.add(at, "rolledOut", "", |lang| {
                tr!(lang, hash_event_rolled_out, name = set.name)
            })
            .subject = set.subject;
        }
        Some(())
    }

    /// Adds the events that compute the sum and the name.
    fn add_hash_events(&mut self, at @ (_, world): WorldAt<'_>, object: &Object, facts: &DeploymentFacts) {
        let count = facts.status.collision_count;
        let hash = with_collision_count(Fnv1a(facts.spec.template.hash_state), count);
        let deployment = world.cluster().names.text(object.meta.name);
        let name = replica_set_name(
            deployment,
            &hash.encoded(),
            truncates_replica_set_names(world.config().minor),
        );
        (self.frame.progress, self.frame.pipeline.sum) = (Progress::Hashed, hash.sum);
        let sum = hash.sum.to_string();
        self.add(at, "hashed", &sum, |lang| {
            tr!(lang, hash_event_hashed, counted = count.is_some(), sum = sum)
        });
        (self.frame.progress, self.frame.pipeline.name) = (Progress::Named, name.clone());
        self.frame.pipeline.note = format!("{HASH_LABEL}: {}", hash.label(world.config().minor));
        self.add(at, "named", &name, |lang| {
            tr!(lang, hash_event_named, name = name)
        });
    }

    fn add(
        &mut self,
        (position, world): WorldAt<'_>,
        name: &'static str,
        detail: impl ToString,
        caption: impl Fn(Lang) -> String,
    ) -> &mut KeyEvent {
        let (subject, index) = (self.frame.deployment.clone(), self.events.len());
        let event = KeyEvent::new(position, world.now(), name, subject, detail.to_string(), caption);
        self.events.push((event, self.frame.clone()));
        &mut self.events[index].0
    }

    fn find(&self, stored: &PodTemplate) -> Option<&KnownTemplate> {
        let mut equal = self
            .templates
            .iter()
            .filter(|known| known.digest == stored.content);
        equal.find(|known| known.prepared.dump_state().0 == stored.hash_state)
    }

    /// The Deployment's ReplicaSets, oldest first.
    fn replica_sets(&self, world: &World, owner: &Object, facts: &DeploymentFacts) -> Vec<ReplicaSet> {
        let names = &world.cluster().names;
        let label = names.find(HASH_LABEL).unwrap_or(Name::EMPTY);
        let owned = world
            .api()
            .objects()
            .filter(|set| controller_of(set).is_some_and(|reference| reference.uid == owner.meta.uid));
        let mut owned: Vec<_> = owned.collect();
        owned.sort_by_key(|set| set.meta.creation_timestamp);
        let image = |set: &ReplicaSetFacts| {
            let containers = self
                .find(&set.spec.template)?
                .template
                .value()
                .at(&["spec", "containers"])?;
            Some(containers.elements().first()?.get("image")?.as_text()?.to_owned())
        };
        let sets = owned.into_iter().filter_map(|object| {
            let Facts::ReplicaSet(set) = &object.facts else {
                return None;
            };
            Some(ReplicaSet {
                subject: subject_of(world.cluster(), object),
                name: names.text(object.meta.name).to_owned(),
                image: image(set).unwrap_or_default(),
                replicas: set.spec.replicas,
                is_current: set.spec.template.equals_ignoring(&facts.spec.template, label),
            })
        });
        sets.collect()
    }
}
