//! The full impact of a deletion: the forecast, what happens after operators remove their finalizers, and caveats.

use super::caveats::{Caveat, assess_impact};
use super::drains::DrainResult;
use super::object_id::ObjectId;
use super::operators::{removed_operator_caveats, unfinalizable_uids};
use super::{Baseline, Forecast, ForecastRun, ObjectOutcome, Outage, Reason, Verdict};
use crate::Map;
use crate::controllers::kinds::NAMESPACE;
use crate::controllers::operators::is_operator_finalizer;
use crate::model::{Cluster, DrainOptions, Rule};
use crate::object::{Name, ObjectKey};
use crate::slices::{Job, RestartableJob, SLICE_STEPS, WorkBudget};
use alloc::vec::Vec;

/// What a deletion does.
#[derive(Clone, Debug)]
pub struct Impact {
    /// Names and kinds, including the names of created objects, and the state of discovery at the end.
    pub cluster: Cluster,
    /// What the built-in controllers do.
    pub forecast: Forecast,
    /// The verdicts of the objects whose outcome is different once operators have removed their finalizers.
    pub if_finalized: Vec<Verdict>,
    /// Warnings, and assumptions about what the snapshot does not show.
    pub caveats: Vec<Caveat>,
    /// What stops working.
    pub outages: Vec<Outage>,
    /// The id of each [limit of the simulation](crate::analyse::limits::LIMITS) that affects the result, with the objects
    /// involved.
    pub simulation_limits: Vec<(&'static str, Vec<ObjectKey>)>,
    /// Whether outages and limits were looked for, which is done only on a snapshot.
    pub is_assessed: bool,
    /// The requests that a webhook or a policy may refuse.
    pub admission_risks: Vec<crate::analyse::limits::AdmissionRisk>,
    /// The claims of the deleted pods' generic ephemeral volumes.
    pub ephemeral_claims: crate::Set<ObjectKey>,
    /// The custom kinds whose deletion the user has declared harmless.
    pub harmless_kinds: Vec<crate::object::KindId>,
    /// The names that the user has declared harmless, but that match no kind.
    pub unknown_harmless_kinds: Vec<alloc::string::String>,
    /// The outcome of each drain, if the forecast is of drains instead of a deletion.
    pub drains: Vec<super::drains::DrainOutcome>,
    /// The new pods that get no node.
    pub unscheduled_pods: Vec<ObjectKey>,
    /// The Services that are down, interrupted or removed.
    pub services: Vec<crate::analyse::limits::ServiceImpact>,
    /// Each deleted Secret that a known operator creates again, with the object that makes it do so.
    pub restored_secrets: Vec<(ObjectKey, ObjectKey)>,
    /// The outages that end once one of `restored_secrets` exists again.
    pub conditional_outages: Vec<Outage>,
    /// The harmless effect of each deleted object of a known add-on.
    pub known_effects: Vec<(&'static str, ObjectKey)>,
    /// The limits that the user has accepted, each as `LIMIT:OBJECT`.
    pub accepted_limits: Vec<alloc::string::String>,
    /// The flags of the drains.
    pub drain_options: DrainOptions,
    /// Their flag `--skip-wait-for-delete-timeout`, or zero.
    pub drain_skip_wait_s: u32,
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
            simulation_limits: Vec::new(),
            is_assessed: false,
            admission_risks: Vec::new(),
            ephemeral_claims: crate::Set::default(),
            harmless_kinds: Vec::new(),
            unknown_harmless_kinds: Vec::new(),
            drains: Vec::new(),
            unscheduled_pods: Vec::new(),
            services: Vec::new(),
            restored_secrets: Vec::new(),
            conditional_outages: Vec::new(),
            known_effects: Vec::new(),
            accepted_limits: Vec::new(),
            drain_options: DrainOptions::default(),
            drain_skip_wait_s: 0,
        }
    }

    /// The objects that are deleted, or the nodes that are drained.
    pub fn targets(&self) -> Vec<ObjectKey> {
        let nodes = self.drains.iter().map(|drain| drain.node);
        self.forecast
            .question
            .delete
            .iter()
            .copied()
            .chain(nodes)
            .collect()
    }

    /// Whether the verdict is relevant to the deletion. It is relevant if the deletion causes the outcome, if the object is
    /// a target of the deletion, or if the object is in a target Namespace whose delete request was accepted.
    pub fn is_relevant(&self, verdict: &Verdict) -> bool {
        is_relevant(&self.cluster, &self.forecast, verdict)
    }

    /// Returns the relevant verdicts of `forecast` and `if_finalized`.
    pub fn relevant_verdicts(&self) -> impl Iterator<Item = &Verdict> {
        self.forecast
            .verdicts
            .iter()
            .chain(&self.if_finalized)
            .filter(|verdict| self.is_relevant(verdict))
    }
}

pub(super) fn is_relevant(cluster: &Cluster, forecast: &Forecast, verdict: &Verdict) -> bool {
    // `anyway` means that the object has the same outcome without the deletion.
    if !verdict.anyway {
        return true;
    }
    // A released volume (CTL-14) is relevant if its claim is.
    let release_step = verdict.why.iter().find(|step| step.rule == Rule("CTL-14"));
    let claim = release_step.and_then(|step| ObjectId::from_identity(&cluster.kinds, step.refs.first()?));
    let is_removed = claim.is_some() || matches!(verdict.fate, ObjectOutcome::Deleted | ObjectOutcome::Stuck);
    let key = claim.map_or(verdict.object.key(), |claim| claim.key);
    // The deletion of a target was accepted if the target has a verdict.
    let is_accepted = |target: &ObjectKey| {
        forecast
            .verdicts
            .iter()
            .any(|verdict| verdict.object.key() == *target)
    };
    // `question` is the deletion that was simulated.
    forecast.question.delete.iter().any(|target| {
        [key, verdict.object.key()].contains(target)
            || is_removed
                && target.name == key.namespace
                && cluster.is_kind(target.kind, NAMESPACE)
                && is_accepted(target)
    })
}

impl Verdict {
    /// Whether this is a PersistentVolume whose storage is deleted or scrubbed.
    pub fn destroys_data(&self) -> bool {
        self.cites_rule(Rule("CTL-15")) || self.cites_rule(Rule("CTL-16"))
    }

    /// Whether this is a PersistentVolume that loses its claim and keeps its data.
    pub fn releases_volume(&self) -> bool {
        self.cites_rule(Rule("CTL-14")) && !self.destroys_data()
    }

    /// Whether the outcome is [`ObjectOutcome::Orphaned`], but the object still has one of its owners.
    pub fn keeps_an_owner(&self) -> bool {
        if self.fate != ObjectOutcome::Orphaned {
            return false;
        }
        let references = self.object.meta.owner_references.iter();
        let mut owners: Vec<Name> = references.map(|owner| owner.uid).collect();
        // `why` is the explanation. A step whose `of` field is unset is about the object itself.
        for step in self.why.iter().filter(|step| step.of.is_none()) {
            let is_cited = |uid: &Name| step.refs.iter().any(|owner| owner.uid == *uid);
            match step.reason {
                Reason::ReferencesStripped => owners.retain(is_cited),
                Reason::OrphanedByOwner | Reason::RECONCILED => owners.retain(|uid| !is_cited(uid)),
                _ => {}
            }
        }
        !owners.is_empty() && owners.len() < self.object.meta.owner_references.len()
    }

    /// Whether the explanation cites `rule` for the object itself, as opposed to one of its owners. A step is about
    /// an owner if its `of` field is set.
    pub(super) fn cites_rule(&self, rule: Rule) -> bool {
        self.why.iter().any(|step| step.of.is_none() && step.rule == rule)
    }
}

/// Computes an [`Impact`] in [slices](crate::slices). If the forecast leaves objects waiting for operators, the run
/// continues with a second stage, in which simulated operators remove their finalizers. The second stage runs only on a
/// [snapshot](crate::model::Config::is_snapshot).
#[derive(Clone, Debug)]
pub struct ImpactRun {
    run: ForecastRun,
    /// The forecast of the first stage, while the second stage runs.
    first_stage: Option<Forecast>,
    /// The job that derives the forecast once a stage has finished.
    forecast_job: RestartableJob<Forecast>,
}

impl ForecastRun {
    /// Adds what stops working in this finished run of a snapshot to its `impact`, with the caveats.
    pub fn assess(&mut self, impact: &mut Impact) {
        if self.world().config().is_snapshot() {
            let timeline = self.readiness_changes().to_vec();
            assess_impact(self.world_mut(), impact, &[], &timeline);
            impact.cluster = self.initial_cluster();
        }
    }
}

impl ImpactRun {
    /// Wraps a run that deletes at least one object.
    pub fn new(run: ForecastRun) -> Self {
        ImpactRun {
            run,
            first_stage: None,
            forecast_job: RestartableJob::default(),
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
        let mut latest_forecast = self.forecast_job.advance(|| {
            let (run, baseline) = (self.run.clone(), baseline.cloned());
            Job::new(async move {
                run.finish_in_slices(baseline.as_ref(), &mut WorkBudget::default())
                    .await
            })
        })?;
        super::net_effect::add_claim_users(self.run.world_mut(), &mut latest_forecast.verdicts);
        let (forecast, if_finalized) = match self.first_stage.take() {
            Some(first_forecast) => {
                let first_outcomes: Map<Name, ObjectOutcome> = first_forecast
                    .verdicts
                    .iter()
                    .map(|verdict| (verdict.object.meta.uid, verdict.fate))
                    .collect();
                let has_new_outcome = |verdict: &Verdict| {
                    !verdict.anyway
                        && verdict.fate != ObjectOutcome::Kept
                        && first_outcomes.get(&verdict.object.meta.uid) != Some(&verdict.fate)
                };
                (
                    first_forecast,
                    latest_forecast
                        .verdicts
                        .into_iter()
                        .filter(has_new_outcome)
                        .collect(),
                )
            }
            None if self.waits_for_operators(&latest_forecast) => {
                let unfinalizable_uids = unfinalizable_uids(
                    self.run.view().initial_objects,
                    self.run.world(),
                    &latest_forecast,
                );
                self.run.world_mut().start_operators(unfinalizable_uids);
                self.first_stage = Some(latest_forecast);
                return None;
            }
            None => (latest_forecast, Vec::new()),
        };
        let mut impact = Impact {
            if_finalized,
            drain_options: self.run.drain_options,
            drain_skip_wait_s: self.run.world().drain_skip_wait(),
            ..Impact::new(self.run.initial_cluster(), forecast)
        };
        let nodes = self.run.drained_nodes.clone();
        if self.run.world().config().is_snapshot() {
            impact.caveats = removed_operator_caveats(self.run.view().initial_objects, &impact);
            let timeline = self.run.readiness_changes().to_vec();
            assess_impact(self.run.world_mut(), &mut impact, &nodes, &timeline);
            let gitops_caveats = super::gitops::caveats(self.run.world_mut(), &impact);
            impact.caveats.extend(gitops_caveats);
            impact.cluster = self.run.initial_cluster();
        }
        impact.simulation_limits.append(&mut self.run.drain_limits);
        super::drains::add_outcomes(self.run.world_mut(), &mut impact, &nodes);
        if let Some(drain) = impact
            .drains
            .iter_mut()
            .find(|drain| drain.result == DrainResult::Refused)
        {
            let mut forced_run = self.run.with_forced_drain(drain.node);
            let world = forced_run.world_mut();
            drain
                .holds
                .append(&mut world.drain_holds(world.drains().len() - 1));
            impact.cluster.names = world.cluster().names.clone();
        }
        impact
            .cluster
            .discovery_failure
            .clone_from(&self.run.world().cluster().discovery_failure);
        Some(impact)
    }

    fn waits_for_operators(&self, forecast: &Forecast) -> bool {
        let world = self.run.world();
        let stuck_verdicts = forecast.verdicts.iter().filter(|verdict| {
            verdict.fate == ObjectOutcome::Stuck && is_relevant(world.cluster(), forecast, verdict)
        });
        let mut finalizers = stuck_verdicts.flat_map(|verdict| &verdict.object.meta.finalizers);
        world.config().is_snapshot()
            && finalizers.any(|finalizer| is_operator_finalizer(world.cluster().names.text(*finalizer)))
    }
}
