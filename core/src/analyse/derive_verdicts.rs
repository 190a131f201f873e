//! Derives the verdict for each object from the history and final state of a run.

use super::object_id::{ObjectId, Uids};
use super::ownership::{owner_of, rootless_objects};
use super::run::{RunView, since};
use super::run_log::{ObjectHistory, RunLog};
use super::{Assumption, Baseline, ExplanationStep, Fate, Reason, Verdict, WaitsFor};
use crate::job::Pace;
use crate::model::Identity;
use crate::object::{Facts, KindSource, Name, Object, ObjectKey, OwnerReference, Time};
use crate::sim::{Agent, Rule, World};
use crate::sorted::{SortedSet, sort_by_key};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The maximum number of objects, from the dependent up through its owners, that an explanation covers.
const MAX_EXPLANATION_DEPTH: usize = 12;

/// Returns the verdicts for all initial and created objects, except untouched ones.
/// Times are relative to `time_origin`.
pub(super) async fn verdicts(
    run: &RunView<'_>,
    time_origin: Time,
    baseline: Option<&Baseline>,
    pace: &mut Pace,
) -> Vec<Verdict> {
    let RunView {
        start,
        world,
        log,
        assumed_uids,
        quiescent,
        ..
    } = *run;
    let initial_uids = Uids::of(start);
    pace.spend(start.len()).await;
    let is_initial = |id: &ObjectId| {
        initial_uids.contains(&id.uid) && start.iter().any(|object| ObjectId::of(object) == *id)
    };
    let mut created: Vec<Arc<Object>> = log
        .ids()
        .filter_map(|id| log.get(id)?.created.clone().filter(|_| !is_initial(&id)))
        .collect();
    sort_by_key(&mut created, |object| object.meta.resource_version);
    let final_state = FinalState {
        world,
        log,
        assumed_uids,
        initial_uids,
        rootless_objects: rootless_objects(&world.cluster().kinds, world.api(), pace).await,
        kubelet_deadlines: if quiescent {
            Map::default()
        } else {
            kubelet_deadlines(world)
        },
        quiescent,
    };
    let blocking = blocking_dependents(world);
    let mut verdicts = Vec::new();
    for object in start.iter().chain(&created) {
        pace.spend(2).await;
        let requested = |entry: &ObjectHistory| entry.why.iter().any(|step| step.reason == Reason::Requested);
        if assumed_uids.contains(&object.meta.uid) && !final_state.entry(object).is_some_and(requested) {
            continue;
        }
        let (fate, at) = final_state.fate(object);
        if fate == Fate::Untouched {
            continue;
        }
        pace.spend(16).await;
        let baseline_fate = baseline.and_then(|baseline| baseline.fates.get(&ObjectId::of(object)));
        let mut why = final_state.why(object, time_origin);
        why.shrink_to_fit();
        verdicts.push(Verdict {
            object: object.clone(),
            fate,
            at: at.map(|at| since(time_origin, at)),
            why,
            waits_for: final_state.waits_for(object, fate, &blocking),
            assumes: final_state.assumes(object, fate),
            anyway: baseline_fate.is_some_and(|(baseline_fate, _)| *baseline_fate == fate),
        });
    }
    if world.config().is_snapshot() {
        super::net_effect::reduce(&mut verdicts, world, &final_state.initial_uids, baseline);
    }
    verdicts
}

/// The state at the end of a run.
struct FinalState<'a> {
    world: &'a World,
    log: &'a RunLog,
    assumed_uids: &'a Set<Name>,
    initial_uids: Uids,
    /// The objects that only an ownership cycle keeps alive.
    rootless_objects: Set<ObjectKey>,
    /// The time at which each pod's kubelet would confirm its termination. Empty unless the run stopped early, at its
    /// step limit or time limit.
    kubelet_deadlines: Map<ObjectKey, Time>,
    quiescent: bool,
}

impl FinalState<'_> {
    fn entry(&self, object: &Object) -> Option<&ObjectHistory> {
        self.log.get(ObjectId::of(object))
    }

    /// Returns the currently stored version of the object, or `None` if it was removed or replaced.
    fn stored(&self, object: &Object) -> Option<&Arc<Object>> {
        let stored = self.world.api().get(&object.key())?;
        (stored.meta.uid == object.meta.uid).then_some(stored)
    }

    fn fate(&self, object: &Object) -> (Fate, Option<Time>) {
        let entry = self.entry(object);
        let Some(now) = self.stored(object) else {
            return (Fate::Deleted, entry.and_then(|entry| entry.removed_at));
        };
        if now.meta.is_deleting() {
            return if self.quiescent {
                (Fate::Stuck, None)
            } else {
                (Fate::Deleting, self.kubelet_deadlines.get(&object.key()).copied())
            };
        }
        if let Some(at) = entry.and_then(|entry| entry.reference_removed_at) {
            return (Fate::Orphaned, Some(at));
        }
        let kept = entry.is_some_and(|entry| entry.kept_at.is_some());
        if (!kept && self.collection_obstacle(now).is_some()) || self.rootless_objects.contains(&object.key())
        {
            return (Fate::Uncollectable, None);
        }
        let Some(entry) = entry else {
            return (Fate::Untouched, None);
        };
        if entry.created.is_some() {
            return (Fate::Created, entry.created_at);
        }
        if let Some(at) = entry.kept_at {
            return (Fate::Kept, Some(at));
        }
        match entry.written_at {
            Some(at) => (Fate::Changed, Some(at)),
            None => (Fate::Untouched, None),
        }
    }

    /// Returns why the garbage collector can never process the object, and the reference responsible.
    ///
    /// Uses the result of the collector's last attempt on the object. If no obstacle was recorded, for example because
    /// the collector only looked up the missing owner, inspects the object's owner references.
    fn collection_obstacle(&self, object: &Object) -> Option<(Reason, OwnerReference)> {
        if let Some(blocked) = self.entry(object).and_then(|entry| entry.blocked) {
            return Some(blocked);
        }
        let kinds = &self.world.cluster().kinds;
        let namespace = object.meta.namespace;
        let api = self.world.api();
        let obstacle = object.meta.owner_references.iter().find_map(|reference| {
            let reason = match kinds.served(reference.api_version, reference.kind) {
                None => Reason::UnmappedOwner,
                Some(kind) if kinds.get(kind).is_namespaced() && namespace == Name::EMPTY => {
                    Reason::ScopeMismatch
                }
                Some(_) => return None,
            };
            Some((reason, *reference))
        });
        let owner_exists = |reference: &OwnerReference| owner_of(kinds, api, reference, namespace).is_some();
        obstacle.filter(|_| !object.meta.owner_references.iter().any(owner_exists))
    }

    /// Returns the object's own explanation, followed by that of the first owner that caused its deletion, and so on.
    fn why(&self, object: &Object, time_origin: Time) -> Vec<ExplanationStep> {
        let kinds = &self.world.cluster().kinds;
        let mut chain: Vec<ExplanationStep> = Vec::new();
        let mut seen: Vec<ObjectId> = Vec::with_capacity(MAX_EXPLANATION_DEPTH);
        let mut next: Option<(ObjectId, Option<Identity>)> = Some((ObjectId::of(object), None));
        while let Some((id, of)) = next.take() {
            if seen.len() == MAX_EXPLANATION_DEPTH || seen.contains(&id) {
                break;
            }
            seen.push(id);
            let Some(entry) = self.log.get(id) else {
                break;
            };
            let from = chain.len();
            chain.extend(entry.why.iter().map(|step| ExplanationStep {
                of,
                at: since(time_origin, step.at),
                ..step.clone()
            }));
            if let Some(cause) = self.world.cause_of(id.uid)
                && let Some(first) = chain[from..]
                    .iter_mut()
                    .find(|step| step.rule.is_reconciler_rule())
            {
                first.refs.push(self.identity(cause));
            }
            let is_caused_by_owner =
                |step: &&ExplanationStep| matches!(step.reason, Reason::OwnersAbsent | Reason::OwnerWaits);
            next = chain[from..]
                .iter()
                .find(is_caused_by_owner)
                .and_then(|step| step.refs.first())
                .and_then(|owner| Some((ObjectId::of_identity(kinds, owner)?, Some(*owner))));
        }
        let obstacle = if chain.is_empty() {
            self.collection_obstacle(object)
        } else {
            None
        };
        if let Some((reason, reference)) = obstacle {
            let rule = Rule(if reason == Reason::UnmappedOwner {
                "GC-38"
            } else {
                "GC-39"
            });
            let refs = alloc::vec![Identity::of_reference(&reference, object.meta.namespace)];
            chain.push(ExplanationStep {
                of: None,
                rule,
                reason,
                refs,
                at: Time::START,
            });
        }
        chain
    }

    fn waits_for(
        &self,
        object: &Object,
        fate: Fate,
        blocking: &Map<Name, Vec<Arc<Object>>>,
    ) -> Vec<WaitsFor> {
        let mut waits = Vec::new();
        if fate == Fate::Uncollectable {
            if let Some((Reason::UnmappedOwner, reference)) = self.collection_obstacle(object) {
                let OwnerReference {
                    api_version, kind, ..
                } = reference;
                waits.push(WaitsFor::UnmappedKind { api_version, kind });
            }
            return waits;
        }
        let Some(now) = self.stored(object).filter(|now| now.meta.is_deleting()) else {
            return waits;
        };
        for &finalizer in &now.meta.finalizers {
            match finalizer {
                Name::FOREGROUND_DELETION if blocking.contains_key(&object.meta.uid) => {
                    let dependents = blocking[&object.meta.uid].iter();
                    waits.extend(dependents.map(|dependent| WaitsFor::Dependent(self.identity(dependent))));
                }
                _ => waits.push(WaitsFor::Finalizer(finalizer)),
            }
            // For the CRD cleanup and `orphan` finalizers, also add the objects that prevent the finalizer's removal.
            if finalizer == Name::CUSTOM_RESOURCE_CLEANUP {
                let instances = self.instances(now);
                waits.extend(instances.map(|instance| WaitsFor::Instance(self.identity(instance))));
            } else if finalizer == Name::ORPHAN {
                let refusals = self.entry(object).into_iter().flat_map(|entry| &entry.refusals);
                waits.extend(refusals.map(|refusal| WaitsFor::Refusal(refusal.dependent)));
            }
        }
        if !now.meta.grace_period_is_zero() {
            waits.push(match &now.facts {
                Facts::Pod(pod) if pod.node == Name::EMPTY => WaitsFor::NoNode,
                Facts::Pod(pod) if self.world.is_silent(pod.node) => WaitsFor::SilentNode(pod.node),
                _ => WaitsFor::Kubelet,
            });
        }
        if let Facts::Namespace(facts) = &now.facts
            && !facts.spec_finalizers.is_empty()
        {
            waits.push(WaitsFor::NamespaceContent);
        }
        waits
    }

    /// Returns the remaining custom resources of the kind that `crd` defines.
    fn instances(&self, crd: &Object) -> impl Iterator<Item = &Arc<Object>> {
        let kind = match crd.facts {
            Facts::Crd(facts) => facts.defines,
            _ => None,
        };
        kind.into_iter().flat_map(|kind| self.world.api().of_kind(kind))
    }

    fn identity(&self, object: &Object) -> Identity {
        let kind = self.world.cluster().kinds.get(object.kind);
        Identity::of(object, kind.preferred(), kind.kind)
    }

    fn assumes(&self, object: &Object, fate: Fate) -> Vec<Assumption> {
        let kinds = &self.world.cluster().kinds;
        let mut assumes = SortedSet::new();
        if kinds.get(object.kind).known_from == KindSource::Objects {
            assumes.insert(Assumption::KindFromObjects(object.kind));
        }
        for reference in &object.meta.owner_references {
            let (kind, name, uid) = (reference.kind, reference.name, reference.uid);
            let guessed = &self.world.config().guessed_owners;
            if guessed.contains(&(object.meta.uid, uid)) {
                assumes.insert(Assumption::OwnerGuessed { kind, name, uid });
            }
            let crd_deleted = self.initial_uids.contains(&uid)
                && kinds
                    .known(reference.api_version, kind)
                    .is_some_and(|id| !kinds.get(id).is_served());
            if kinds.served(reference.api_version, kind).is_none() && !crd_deleted {
                assumes.insert(Assumption::KindNotServed {
                    api_version: reference.api_version,
                    kind,
                });
            } else if self.assumed_uids.contains(&uid) {
                assumes.insert(Assumption::OwnerExists { kind, name, uid });
            } else if !self.initial_uids.contains(&uid) && self.initial_uids.contains(&object.meta.uid) {
                assumes.insert(Assumption::OwnerOutside { kind, name, uid });
            }
        }
        let now = self.stored(object);
        if fate == Fate::Stuck {
            for &finalizer in now.into_iter().flat_map(|now| &now.meta.finalizers) {
                let is_built_in = [
                    Name::FOREGROUND_DELETION,
                    Name::ORPHAN,
                    Name::CUSTOM_RESOURCE_CLEANUP,
                ]
                .contains(&finalizer);
                let simulated = crate::controllers::is_removed_by(
                    self.world.config(),
                    self.world.cluster().names.text(finalizer),
                );
                if !is_built_in && !simulated {
                    assumes.insert(Assumption::FinalizerStays(finalizer));
                }
            }
        }
        if let Facts::Pod(facts) = &object.facts {
            let graceful = facts.node != Name::EMPTY && !facts.phase.is_finished();
            let is_deleted = matches!(fate, Fate::Deleted | Fate::Deleting | Fate::Stuck);
            let config = self.world.config();
            let kubelet_responds = config.kubelet && !self.world.is_silent(facts.node);
            if graceful
                && is_deleted
                && kubelet_responds
                && !config.unconfirmed_pods.contains(&object.meta.uid)
            {
                let requested_s = self.entry(object).and_then(|entry| entry.grace_s);
                let grace_s = requested_s.or(object.meta.deletion_grace_period_s);
                assumes.insert(Assumption::PodUsesGrace(
                    grace_s.unwrap_or(facts.termination_grace_period_s),
                ));
            } else if graceful && is_deleted {
                assumes.insert(Assumption::NoKubelet);
            }
        }
        assumes.into_iter().collect()
    }
}

fn kubelet_deadlines(world: &World) -> Map<ObjectKey, Time> {
    let kubelets = world.agents().iter().filter_map(|(due, agent)| match agent {
        Agent::Kubelet(key) => Some((key, due)),
        Agent::Finalizer { .. } | Agent::CrdCleanup(_) | Agent::PodStart(_) => None,
    });
    kubelets.collect()
}

/// For the uid of each object with the foreground finalizer, the objects with a blocking reference to it.
fn blocking_dependents(world: &World) -> Map<Name, Vec<Arc<Object>>> {
    let mut blocking: Map<Name, Vec<Arc<Object>>> = Map::default();
    let waiting = world
        .api()
        .objects()
        .filter(|object| object.meta.has_finalizer(Name::FOREGROUND_DELETION));
    let waiting: Set<Name> = waiting.map(|object| object.meta.uid).collect();
    if waiting.is_empty() {
        return blocking;
    }
    for object in world.api().objects() {
        for reference in object
            .meta
            .owner_references
            .iter()
            .filter(|reference| reference.blocks() && waiting.contains(&reference.uid))
        {
            blocking.entry(reference.uid).or_default().push(object.clone());
        }
    }
    blocking
}
