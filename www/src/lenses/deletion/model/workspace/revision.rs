//! Recomputes outcomes and findings for a run in which the user applied a fix or made a request.

use super::Workspace;
use crate::cluster::Mark;
use crate::cluster::Outcomes;
use crate::lenses::deletion::model::{Frame, IndexedFindings};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::Finding;
use kubeloupe_core::analyse::internal::{ForecastRun, Impact, ObjectOutcome};
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_core::sim::Action;
use kubeloupe_formats::diagnosis::internal::DiagnosisRun;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

/// The state at the end of the run.
#[derive(Debug)]
pub struct RevisedForecast {
    /// The outcome for every object.
    pub outcomes: Rc<Outcomes>,
    /// The findings that remain. `None` until they are needed.
    pub findings: Option<Rc<IndexedFindings>>,
    /// How many of the original findings are gone.
    pub resolved: usize,
    /// Whether the findings omit Pods on Nodes that the user has failed.
    omits_pods: bool,
}

impl RevisedForecast {
    /// The result in one or two sentences.
    pub fn summary(&self, lang: Lang) -> String {
        let findings = self.findings_left(lang);
        match self.data_loss(lang) {
            Some(data_loss) => format!("{findings} {data_loss}"),
            None => findings,
        }
    }

    /// Says what the findings leave out, if anything.
    pub fn omission(&self, lang: Lang) -> Option<&'static str> {
        self.omits_pods.then(|| tr!(lang, findings_omit_failed_nodes))
    }

    /// What the summary adds to the caption of the last frame. It mentions findings only if the changes resolved
    /// any, because that caption already names what is stuck.
    pub fn caption(&self, lang: Lang, frame: &Frame) -> Option<String> {
        match (self.resolved > 0, frame.captions.states_data_loss) {
            (true, true) => Some(self.findings_left(lang)),
            (true, false) => Some(self.summary(lang)),
            (false, true) => None,
            (false, false) => self.data_loss(lang),
        }
    }

    fn findings_left(&self, lang: Lang) -> String {
        tr!(
            lang,
            findings_after_changes,
            resolved = self.resolved,
            count = self.findings.as_ref().map_or(0, |findings| findings.list().len())
        )
    }

    fn data_loss(&self, lang: Lang) -> Option<String> {
        let verdicts = self.outcomes.impact.relevant_verdicts();
        let destroyed = verdicts
            .filter(|verdict| self.outcomes.loses_data(verdict))
            .count();
        (destroyed > 0).then(|| tr!(lang, findings_after_data_loss, count = destroyed))
    }
}

/// Computes a [`RevisedForecast`] in slices: replays the run, then diagnoses its last state if that is asked for.
pub struct RevisionRun {
    replay: ForecastRun,
    actions: std::vec::IntoIter<Action>,
    original: Rc<IndexedFindings>,
    /// See [`IndexedFindings::objects_to_free`].
    to_free: Set<Name>,
    diagnosis: Option<DiagnosisRun>,
    omits_pods: bool,
}

impl Workspace {
    /// Returns `None` if the user has not acted in the run.
    pub fn start_revision(&self) -> Option<RevisionRun> {
        let run = self
            .run()
            .filter(|run| run.has_user_actions() || run.has_user_faults())?;
        let (world, actions) = run.recording()?;
        Some(RevisionRun {
            replay: ForecastRun::from_now(world, self.assumed_owners.clone()),
            actions: actions.into_iter(),
            original: self.findings()?.clone(),
            to_free: self.findings()?.objects_to_free(run).into_iter().collect(),
            diagnosis: None,
            omits_pods: false,
        })
    }
}

impl RevisionRun {
    /// Takes up to `steps` steps, and returns the result when there is one. After a result without findings, it can
    /// continue with `diagnoses`.
    pub fn advance(&mut self, workspace: &Workspace, steps: u32, diagnoses: bool) -> Option<RevisedForecast> {
        for action in self.actions.by_ref().take(steps as usize) {
            self.replay.apply(&action);
        }
        if self.actions.len() > 0 || !self.replay.advance(steps.into()) {
            return None;
        }
        let catalog = &workspace.source().catalog;
        let findings = match diagnoses {
            true => Some(Rc::new(IndexedFindings::new(
                catalog,
                self.diagnosis(workspace).advance(steps.into())?,
            ))),
            false => None,
        };
        let indexed = findings.as_ref().unwrap_or(&self.original);
        // A pending deletion that has started since is still the same finding.
        let remaining: Set<_> = indexed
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
        // In an applied cluster, whatever happens follows from what the user wrote.
        let baseline = workspace
            .baseline
            .as_ref()
            .filter(|_| !self.replay.world().cluster().is_applied());
        let mut impact = Impact::new(self.replay.initial_cluster(), self.replay.finish(baseline));
        self.replay.assess(&mut impact);
        impact
            .cluster
            .discovery_failure
            .clone_from(&self.replay.world().cluster().discovery_failure);
        indexed.mark_progress(catalog, &mut impact);
        // An object that the user tried to free is part of the outcome, even if it is stuck as before.
        for verdict in &mut impact.forecast.verdicts {
            verdict.anyway &=
                !(verdict.fate == ObjectOutcome::Stuck && self.to_free.contains(&verdict.object.meta.uid));
        }
        let mut outcomes = Outcomes::new(catalog, impact);
        let others = outcomes
            .impact
            .relevant_verdicts()
            .filter(|verdict| Mark::of(verdict.fate) != Mark::Created);
        outcomes.also_created_count = others
            .filter(|verdict| {
                let initial = workspace.initial_world().api().get(&verdict.object.key());
                initial.is_none_or(|object| object.meta.uid != verdict.object.meta.uid)
            })
            .count();
        Some(RevisedForecast {
            resolved: self.original.list().iter().filter(is_resolved).count(),
            omits_pods: self.omits_pods,
            outcomes: Rc::new(outcomes),
            findings,
        })
    }

    fn diagnosis(&mut self, workspace: &Workspace) -> &mut DiagnosisRun {
        self.diagnosis.get_or_insert_with(|| {
            let (start, end) = (workspace.initial_world(), self.replay.world());
            // The user knows why the Pods of a Node that they have failed are stuck.
            let is_failed = |node| end.is_kubelet_down(node) && !start.is_kubelet_down(node);
            let pods = end
                .api()
                .objects()
                .filter(|object| matches!(&object.facts, Facts::Pod(pod) if is_failed(pod.node)));
            let mut expected: Set<_> = pods.map(|pod| pod.meta.uid).collect();
            for finding in self.original.list() {
                expected.swap_remove(&finding.object.meta.uid);
            }
            self.omits_pods = !expected.is_empty();
            let run = ForecastRun::from_now(end.clone(), workspace.assumed_owners.clone());
            DiagnosisRun::from_earlier_findings(run, &self.original.findings).without_objects(expected)
        })
    }
}
