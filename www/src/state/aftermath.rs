//! Recomputes outcomes and findings for a branch in which the user applied a fix or made a request.

use super::IndexedFindings;
use super::share::to_scenario_action;
use super::workspace::Workspace;
use crate::cluster::Outcomes;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::Finding;
use kubeloupe_core::analyse::{ForecastRun, Impact};
use kubeloupe_core::sim::Action;
use kubeloupe_formats::diagnosis::DiagnosisRun;
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::rc::Rc;

/// The state at the end of the shown branch.
#[derive(Debug)]
pub struct RevisedForecast {
    /// The outcome for every object.
    pub outcomes: Rc<Outcomes>,
    /// The findings that remain.
    pub diagnosed: Rc<IndexedFindings>,
    /// How many of the original findings are gone.
    pub resolved: usize,
}

impl RevisedForecast {
    /// The result in one or two sentences.
    pub fn summary(&self, lang: Lang) -> String {
        let destroyed = self
            .outcomes
            .impact
            .caused()
            .filter(|verdict| verdict.destroys_data())
            .count();
        let findings = tr!(
            lang,
            findings_after_changes,
            resolved = self.resolved,
            count = self.diagnosed.list().len()
        );
        if destroyed == 0 {
            findings
        } else {
            format!(
                "{findings} {}",
                tr!(lang, findings_after_data_loss, count = destroyed)
            )
        }
    }
}

/// Computes an [`Aftermath`] in slices: replays the branch, then diagnoses its last state.
pub struct AftermathRun {
    replay: ForecastRun,
    actions: std::vec::IntoIter<Action>,
    original: Rc<IndexedFindings>,
    diagnosis: Option<DiagnosisRun>,
}

impl Workspace {
    /// Starts the computation; `None` if the user has changed nothing in the shown branch.
    pub fn aftermath(&self) -> Option<AftermathRun> {
        let player = self
            .player()
            .filter(|player| player.interventions(false).next().is_some())?;
        let (world, actions) = player.recording()?;
        Some(AftermathRun {
            replay: ForecastRun::from_now(world, self.outside.clone()),
            actions: actions.into_iter(),
            original: self.diagnosed()?.clone(),
            diagnosis: None,
        })
    }

    /// The requests of the shown branch as scenario actions; none if the user has changed nothing in it.
    pub fn applied(&self) -> Vec<Value> {
        let Some(player) = self
            .player()
            .filter(|player| player.interventions(false).next().is_some())
        else {
            return Vec::new();
        };
        let actions = player.interventions(true).filter_map(|(at, action)| {
            let mut action = to_scenario_action(player.world(), self.source().epoch, action)?;
            action["at"] = player.since_start(at).to_string().into();
            Some(action)
        });
        actions.collect()
    }
}

impl AftermathRun {
    /// Takes up to `steps` steps, and returns the result when there is one.
    pub fn advance(&mut self, session: &Workspace, steps: u32) -> Option<RevisedForecast> {
        for action in self.actions.by_ref().take(steps as usize) {
            self.replay.apply(&action);
        }
        if self.actions.len() > 0 || !self.replay.advance(steps.into()) {
            return None;
        }
        let diagnosis = self.diagnosis.get_or_insert_with(|| {
            let end = ForecastRun::from_now(self.replay.world().clone(), session.outside.clone());
            DiagnosisRun::after(end, &self.original.findings)
        });
        let catalog = &session.source().catalog;
        let diagnosed = IndexedFindings::new(catalog, diagnosis.advance(steps.into())?);
        // A pending deletion that has started since is still the same finding.
        let remaining: Set<_> = diagnosed
            .list()
            .iter()
            .map(|one| {
                (
                    one.object.meta.uid,
                    (!one.object.meta.is_deleting()).then_some(&one.problem),
                )
            })
            .collect();
        let is_resolved = |one: &&Finding| {
            [None, Some(&one.problem)]
                .iter()
                .all(|problem| !remaining.contains(&(one.object.meta.uid, *problem)))
        };
        let mut impact = Impact::new(
            self.replay.initial_cluster(),
            self.replay.finish(session.baseline.as_ref()),
        );
        diagnosed.mark_progress(catalog, &mut impact);
        Some(RevisedForecast {
            resolved: self.original.list().iter().filter(is_resolved).count(),
            outcomes: Rc::new(Outcomes::new(catalog, impact)),
            diagnosed: Rc::new(diagnosed),
        })
    }
}
