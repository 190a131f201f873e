//! The full impact of a deletion: the forecast, what happens after operators remove their finalizers, and caveats.

use super::caveats::{Caveat, assess};
use super::object_id::ObjectId;
use super::operators::{abandoned, removed_operators};
use super::{Baseline, Fate, Forecast, ForecastRun, Outage, Reason, Verdict};
use crate::Map;
use crate::controllers::kinds::NAMESPACE;
use crate::controllers::operators::is_operator_finalizer;
use crate::job::{Job, Pace, Repeatable, SLICE_STEPS};
use crate::model::{Cluster, Rule};
use crate::object::{Name, ObjectKey};
use alloc::vec::Vec;

/// What a deletion does.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Impact {
    /// Names and kinds, including the names of created objects, and the state of discovery at the end.
    pub cluster: Cluster,
    /// What the built-in controllers do.
    pub forecast: Forecast,
    /// The objects whose fate is different once operators have removed their finalizers.
    pub if_finalized: Vec<Verdict>,
    /// Warnings, and assumptions about what the snapshot does not show.
    pub caveats: Vec<Caveat>,
    /// What stops working.
    #[doc(hidden)]
    pub outages: Vec<Outage>,
    /// The id of each [limit](crate::controllers::LIMITS) that affects the result, with the objects involved.
    #[doc(hidden)]
    pub limits: Vec<(&'static str, Vec<ObjectKey>)>,
}

impl Impact {
    /// Wraps a forecast, leaving the other results empty.
    pub fn new(cluster: Cluster, forecast: Forecast) -> Self {
        Impact {
            cluster,
            forecast,
            if_finalized: Vec::new(),
            caveats: Vec::new(),
            outages: Vec::new(),
            limits: Vec::new(),
        }
    }

    /// Whether the verdict is relevant to the deletion. A verdict is relevant if the deletion causes it, or if its
    /// object is a target of the deletion or is in a target Namespace whose delete request was accepted.
    pub fn is_relevant(&self, verdict: &Verdict) -> bool {
        is_relevant(&self.cluster, &self.forecast, verdict)
    }

    /// Returns the relevant verdicts of `forecast` and `if_finalized`.
    pub fn caused(&self) -> impl Iterator<Item = &Verdict> {
        self.forecast
            .verdicts
            .iter()
            .chain(&self.if_finalized)
            .filter(|verdict| self.is_relevant(verdict))
    }
}

pub(super) fn is_relevant(cluster: &Cluster, forecast: &Forecast, verdict: &Verdict) -> bool {
    if !verdict.anyway {
        return true;
    }
    // A released volume (CTL-14) is relevant if its claim is.
    let release = verdict.why.iter().find(|step| step.rule == Rule("CTL-14"));
    let claim = release.and_then(|step| ObjectId::of_identity(&cluster.kinds, step.refs.first()?));
    let removed = claim.is_some() || matches!(verdict.fate, Fate::Deleted | Fate::Stuck);
    let key = claim.map_or(verdict.object.key(), |claim| claim.key);
    // The deletion of a target was accepted if the target has a verdict.
    let is_accepted = |target: &ObjectKey| {
        forecast
            .verdicts
            .iter()
            .any(|verdict| verdict.object.key() == *target)
    };
    forecast.question.delete.iter().any(|target| {
        [key, verdict.object.key()].contains(target)
            || removed
                && target.name == key.namespace
                && cluster.is_kind(target.kind, NAMESPACE)
                && is_accepted(target)
    })
}

impl Verdict {
    /// Whether this is a PersistentVolume whose storage is deleted or scrubbed.
    pub fn destroys_data(&self) -> bool {
        self.follows(Rule("CTL-15")) || self.follows(Rule("CTL-16"))
    }

    /// Whether this is a PersistentVolume that loses its claim and keeps its data.
    pub fn releases_volume(&self) -> bool {
        self.follows(Rule("CTL-14")) && !self.destroys_data()
    }

    /// Whether the object is [`Fate::Orphaned`], but still has one of its owners.
    #[doc(hidden)]
    pub fn keeps_an_owner(&self) -> bool {
        if self.fate != Fate::Orphaned {
            return false;
        }
        let references = self.object.meta.owner_references.iter();
        let mut owners: Vec<Name> = references.map(|owner| owner.uid).collect();
        for step in self.why.iter().filter(|step| step.of.is_none()) {
            let is_named = |uid: &Name| step.refs.iter().any(|owner| owner.uid == *uid);
            match step.reason {
                Reason::ReferencesStripped => owners.retain(is_named),
                Reason::OrphanedByOwner | Reason::RECONCILED => owners.retain(|uid| !is_named(uid)),
                _ => {}
            }
        }
        !owners.is_empty() && owners.len() < self.object.meta.owner_references.len()
    }

    /// Whether the explanation cites `rule` for the object itself, as opposed to one of its owners.
    pub(super) fn follows(&self, rule: Rule) -> bool {
        self.why.iter().any(|step| step.of.is_none() && step.rule == rule)
    }
}

/// Computes an [`Impact`] in [slices](crate::job). If the forecast leaves objects waiting for operators, the run
/// continues with a second stage, in which simulated operators remove their finalizers. The second stage runs only on a
/// [snapshot](crate::model::Config::is_snapshot).
#[derive(Clone, Debug)]
pub struct ImpactRun {
    run: ForecastRun,
    /// The forecast of the first stage, while the second stage runs.
    first_stage: Option<Forecast>,
    /// The job that derives the forecast once a stage has finished.
    verdicts: Repeatable<Forecast>,
}

impl ImpactRun {
    /// Wraps a run that deletes at least one object.
    pub fn new(run: ForecastRun) -> Self {
        ImpactRun {
            run,
            first_stage: None,
            verdicts: Repeatable::default(),
        }
    }

    /// The number of steps taken.
    pub fn steps(&self) -> u64 {
        self.run.steps()
    }

    /// Takes up to `steps` steps, and returns the result when there is one. Do not call this method again once it has
    /// returned the result.
    pub fn advance(&mut self, steps: u64, baseline: Option<&Baseline>) -> Option<Impact> {
        if self.run.unshare() || !self.run.advance(steps.min(SLICE_STEPS)) {
            return None;
        }
        let mut latest = self.verdicts.advance(|| {
            let (run, baseline) = (self.run.clone(), baseline.cloned());
            Job::new(async move {
                run.finish_in_slices(baseline.as_ref(), &mut Pace::default())
                    .await
            })
        })?;
        super::net_effect::add_claim_users(self.run.resume(), &mut latest.verdicts);
        let (forecast, if_finalized) = match self.first_stage.take() {
            Some(first) => {
                let before: Map<Name, Fate> = first
                    .verdicts
                    .iter()
                    .map(|verdict| (verdict.object.meta.uid, verdict.fate))
                    .collect();
                let differs = |verdict: &Verdict| {
                    !verdict.anyway
                        && verdict.fate != Fate::Kept
                        && before.get(&verdict.object.meta.uid) != Some(&verdict.fate)
                };
                (first, latest.verdicts.into_iter().filter(differs).collect())
            }
            None if self.waits_for_operators(&latest) => {
                let abandoned = abandoned(self.run.view().start, self.run.world(), &latest);
                self.run.resume().start_operators(abandoned);
                self.first_stage = Some(latest);
                return None;
            }
            None => (latest, Vec::new()),
        };
        let mut impact = Impact {
            if_finalized,
            ..Impact::new(self.run.initial_cluster(), forecast)
        };
        if self.run.world().config().is_snapshot() {
            impact.caveats = removed_operators(self.run.view().start, &impact);
            assess(self.run.resume(), &mut impact);
            let exemptions = super::gitops::caveats(self.run.resume(), &impact);
            impact.caveats.extend(exemptions);
            impact.cluster = self.run.initial_cluster();
        }
        impact
            .cluster
            .discovery_failure
            .clone_from(&self.run.world().cluster().discovery_failure);
        Some(impact)
    }

    fn waits_for_operators(&self, forecast: &Forecast) -> bool {
        let world = self.run.world();
        let stuck = forecast
            .verdicts
            .iter()
            .filter(|verdict| verdict.fate == Fate::Stuck && is_relevant(world.cluster(), forecast, verdict));
        let mut finalizers = stuck.flat_map(|verdict| &verdict.object.meta.finalizers);
        world.config().is_snapshot()
            && finalizers.any(|finalizer| is_operator_finalizer(world.cluster().names.text(*finalizer)))
    }
}
