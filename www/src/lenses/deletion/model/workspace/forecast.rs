//! Warms up a workspace, and starts its forecasts and its diagnosis.

use super::Workspace;
use crate::cluster::{ObjectId, Outcomes};
use crate::lenses::deletion::model::{IndexedFindings, MenuAction};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::Coverage;
use kubeloupe_core::analyse::internal::{ForecastLimits, ForecastQuery, ForecastRun, ImpactRun};
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::World;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::diagnosis::internal::{DiagnosisOptions, DiagnosisRun};
use std::rc::Rc;

impl Workspace {
    /// Loads the objects, fills the controllers' caches and lets them settle, for up to `steps` steps. Returns whether
    /// that is done.
    pub fn warm_up(&mut self, steps: u32) -> bool {
        if let Some(mut world) = self.loading.take() {
            if !self.unloaded.is_empty() {
                let left = self.unloaded.len().saturating_sub(steps as usize);
                let batch = self.unloaded.split_off(left).into_iter().rev();
                if left == 0 {
                    world.load(batch);
                } else {
                    batch.for_each(|object| world.preload(object));
                }
                self.loading = Some(world);
                return false;
            }
            for _ in 0..steps {
                let next = world.next_startup_action();
                if next.is_none_or(|action| world.apply_silently(&action).is_err()) {
                    self.scenario_world = self.previewed.as_ref().map(|_| world.clone());
                    self.start = without_deletion(world, self.assumed_owners.clone());
                    return false;
                }
                self.startup_steps += 1;
            }
            self.loading = Some(world);
            return false;
        }
        for _ in 0..steps {
            if self.start.world().is_settled() {
                return true;
            }
            self.start.advance(1);
        }
        false
    }

    /// Starts a forecast. Without targets, it is the run for the baseline.
    pub fn forecast(&self, targets: &[ObjectId], cascade: Cascade) -> ForecastRun {
        self.start.with_query(self.question(targets, cascade))
    }

    /// A forecast that deletes nothing, from the shown step or the initial state, and the question that deletes `target`.
    pub fn preview_start(
        &mut self,
        target: ObjectId,
        from_position: bool,
    ) -> Option<(ForecastRun, ForecastQuery)> {
        MenuAction::key(&self.source, target).ok()?;
        self.return_to_position();
        let start = if from_position {
            without_deletion(self.world().clone(), self.assumed_owners.clone())
        } else {
            self.start.clone()
        };
        Some((start, self.question(&[target], Cascade::Background)))
    }

    /// Advances a forecast by up to `steps` steps, and returns its outcomes once it has ended.
    pub fn advance(&self, run: &mut ImpactRun, steps: u64) -> Option<Outcomes> {
        let mut impact = run.advance(steps, self.baseline.as_ref())?;
        // Playback interns names of its own, which can collide with those of the forecast.
        let opened = self.original_source.as_ref().unwrap_or(&self.source);
        if let Some(indexed) = &self.findings {
            indexed.mark_progress(&opened.catalog, &mut impact);
        }
        Some(Outcomes::new(&opened.catalog, impact))
    }

    /// Stores what happens without a deletion. Findings and fixes use the names of that run, so every later run starts
    /// with them.
    pub async fn set_baseline(&mut self, run: &ForecastRun, work_budget: &mut WorkBudget) {
        self.baseline = Some(run.baseline_in_slices(work_budget).await);
        let found = run.initial_cluster();
        if found.names.len() > self.start.world().cluster().names.len() {
            self.start = self.start.clone().with_names(found.names.clone());
        }
        Rc::make_mut(&mut self.source).catalog.extend_names(&found);
        if let Some(world) = &mut self.scenario_world {
            world.cluster_mut().names = found.names;
        }
    }

    /// Starts the diagnosis of the finished baseline run.
    pub fn diagnose(&self, run: ForecastRun) -> DiagnosisRun {
        let coverage = if self.listed.is_empty() {
            Coverage::Dump
        } else {
            Coverage::Cluster
        };
        DiagnosisRun::new(run, DiagnosisOptions::new(coverage, Some(self.source.epoch)))
    }

    /// Stores the result of [`Workspace::diagnose`].
    pub fn set_findings(&mut self, findings: Findings) {
        self.findings = Some(Rc::new(IndexedFindings::new(&self.source.catalog, findings)));
    }

    pub fn findings(&self) -> Option<&Rc<IndexedFindings>> {
        self.findings.as_ref()
    }

    pub(super) fn question(&self, targets: &[ObjectId], cascade: Cascade) -> ForecastQuery {
        let catalog = &self.source.catalog;
        let keys = targets
            .iter()
            .filter_map(|&id| catalog.get(id).object.as_ref().map(|object| object.key()));
        ForecastQuery {
            delete: keys.collect(),
            cascade,
        }
    }
}

pub(super) fn without_deletion(world: World, assumed_owners: Set<Name>) -> ForecastRun {
    let question = ForecastQuery {
        delete: Vec::new(),
        cascade: Cascade::ApiDefault,
    };
    ForecastRun::from_world(world, question, assumed_owners, ForecastLimits::default())
}
