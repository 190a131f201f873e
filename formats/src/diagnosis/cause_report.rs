//! Root causes and their steps, as sentences and commands.

use super::cause::{Remedy, RootCause};
use super::command::edit_command;
use super::ids::outcome_id;
use super::{Findings, known_finalizer};
use crate::text::Lang;
use crate::wire::reference::object_display_name;
use kubeloupe_core::analyse::diagnosis::{Edit, Outcome, Problem, TrialResult};
use kubeloupe_core::object::Object;
use kubeloupe_core::{Map, Set};
use serde::Serialize;
use std::sync::Arc;

/// The maximum number of objects that a sentence names. For any further objects, it gives only a count.
const MAX_LISTED_OBJECTS: usize = 12;

/// The root cause of one or more findings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "RootCause"))]
pub struct CauseReport {
    /// The kind of cause, such as `finalizer`, `node-down` or `claim-in-use`.
    pub id: &'static str,
    /// The outcome for the objects that it affects.
    pub outcome: &'static str,
    /// The cause in one sentence.
    pub what: String,
    /// What the input shows.
    pub evidence: Vec<String>,
    /// Indexes into `findings`, those nearest to the cause first.
    pub findings: Vec<usize>,
    /// What to do, in order. Stop after the first step that solves the problem.
    pub steps: Vec<StepReport>,
    /// The id of the built-in lesson that explains the cause, if there is one.
    pub lesson: Option<&'static str>,
}

/// The built-in lesson that explains a kind of cause.
fn lesson_for(cause_id: &str) -> Option<&'static str> {
    Some(match cause_id {
        "finalizer" | "finalizing" | "webhook" | "admission-policy" => "finalizers",
        "dependents-recreated" => "cascade",
        "namespace-finalizer" | "namespace-content" | "namespace-error" | "claim-in-use" | "volume-bound" => {
            "namespaces"
        }
        "api-unavailable" => "discovery",
        "disruption-budget" => "drain",
        "eviction-overdue" => "heartbeats",
        "job-retry" => "jobs",
        "rollout-stalled" => "rollout",
        "node-down" | "kubelet" => "dead-node",
        "cycle" | "ownership-cycle" => "cycles",
        "invalid-dependent" | "invalid-reference" => "invalid-references",
        "owner-absent" | "shared-uid" => "owners",
        _ => return None,
    })
}

/// One step towards removing a cause.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AdviceStep"))]
pub struct StepReport {
    /// `confirm` only reads, `fix` removes the cause, and `force` bypasses it.
    #[cfg_attr(test, ts(type = "'confirm' | 'fix' | 'force'"))]
    pub step: &'static str,
    /// The instruction.
    pub what: String,
    /// Commands for a POSIX shell; none for a manual repair.
    pub commands: Vec<String>,
    /// What can go wrong.
    pub risk: Option<String>,
    /// The simulated result; `null` if the step changes no object of the input.
    pub effects: Option<EffectsReport>,
    /// Warnings about data loss from this step or, for `confirm`, from deletions that have no `fix` or `force` step.
    pub warnings: Vec<String>,
    /// The other effects, as sentences.
    pub notes: Vec<String>,
}

/// What a step does in the simulation, beyond what happens without it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AdviceEffects"))]
pub struct EffectsReport {
    /// The stuck objects that this step alone removes.
    pub frees: Vec<String>,
    /// The other objects that this step deletes.
    pub deletes: Vec<String>,
    /// The objects that are deleted once the related causes are fixed too and operators have finished.
    pub deletes_later: Vec<String>,
    /// The volumes whose data is destroyed, whether by this step alone or later, the deleted claims whose volumes
    /// are not in the input, and the objects whose operators destroy data.
    pub data_loss: Vec<String>,
}

impl StepReport {
    /// The heading of the step.
    pub fn label(&self, lang: Lang) -> &'static str {
        match self.step {
            "confirm" => tr!(lang, diagnosis_step_confirm),
            "fix" => tr!(lang, diagnosis_step_fix),
            _ => tr!(lang, diagnosis_step_force),
        }
    }

    /// The risk with its label, followed by the warnings.
    pub fn cautions(&self, lang: Lang) -> impl Iterator<Item = String> {
        let risk = self
            .risk
            .iter()
            .map(move |risk| tr!(lang, diagnosis_step_risk, risk = risk));
        risk.chain(self.warnings.iter().cloned())
    }
}

#[doc(hidden)]
impl Findings {
    /// The root causes: first those that block deletions, ordered by the number of findings.
    pub fn causes(&self, lang: Lang) -> impl ExactSizeIterator<Item = CauseReport> {
        self.grouping
            .causes
            .iter()
            .map(move |cause| self.cause_report(cause, lang))
    }

    fn cause_report(&self, cause: &RootCause, lang: Lang) -> CauseReport {
        let finalizers: Set<&str> = cause
            .finalizers
            .iter()
            .map(|finalizer| self.cluster.names.text(*finalizer))
            .collect();
        let finalizer_descriptions = finalizers.into_iter().filter_map(|name| {
            let entry = known_finalizer(name)?;
            let sentences = [
                entry.removed_by(lang),
                entry.removal_condition(lang),
                entry.obstacle(lang),
            ]
            .join(" ");
            Some(tr!(
                lang,
                advice_evidence_known_finalizer,
                finalizer = name,
                owner = entry.owner,
                description = sentences.trim_end(),
                source = entry.source
            ))
        });
        let mut confirm_step = StepReport {
            step: "confirm",
            what: cause.confirm_instruction.text(lang),
            commands: cause.confirm_commands.clone(),
            risk: None,
            effects: None,
            warnings: Vec::new(),
            notes: Vec::new(),
        };
        // Warn in the `confirm` step about the data lost by deletions that need no remedy or have none, because no
        // later step warns about that data.
        let findings = cause
            .finding_indexes
            .iter()
            .map(|index| &self.diagnosis.findings[*index]);
        let findings_with_pending_deletion = findings.filter(|finding| {
            matches!(finding.outcome, Outcome::WillBeDeleted | Outcome::Slow)
                || finding.outcome == Outcome::Stuck && cause.remedies.is_empty()
        });
        let pending_deletions: Vec<_> = findings_with_pending_deletion
            .map(|finding| &finding.object)
            .collect();
        self.add_data_loss_warnings(&mut confirm_step, &pending_deletions, &[], lang);
        self.add_cleanup_warnings(&mut confirm_step, &pending_deletions, &[], lang);
        CauseReport {
            id: cause.id,
            lesson: lesson_for(cause.id),
            outcome: outcome_id(cause.outcome),
            what: cause.title.text(lang),
            evidence: cause
                .evidence
                .iter()
                .map(|message| message.text(lang))
                .chain(finalizer_descriptions)
                .collect(),
            findings: cause.finding_indexes.clone(),
            steps: [confirm_step]
                .into_iter()
                .chain(cause.remedies.iter().map(|remedy| self.step_report(remedy, lang)))
                .collect(),
        }
    }

    fn step_report(&self, remedy: &Remedy, lang: Lang) -> StepReport {
        let mut step = StepReport {
            step: if remedy.is_forced { "force" } else { "fix" },
            what: remedy.instruction.text(lang),
            commands: remedy
                .edits
                .iter()
                .filter_map(|edit| edit_command(&self.cluster, edit))
                .collect(),
            risk: remedy.risk.as_ref().map(|risk| risk.text(lang)),
            effects: None,
            warnings: Vec::new(),
            notes: Vec::new(),
        };
        if let Some(trial) = &remedy.trial_result {
            self.add_effects(&mut step, remedy, trial, lang);
        }
        if remedy
            .edits
            .iter()
            .any(|edit| matches!(edit, Edit::Delete { .. } | Edit::RepairDiscovery(_)))
        {
            step.notes
                .push(tr!(lang, diagnosis_effect_no_uid_check).to_owned());
        }
        step
    }

    /// Adds data loss warnings for `deleted_objects` and `destroyed_volumes` to `step`. Returns the volumes and claims
    /// that the warnings name.
    fn add_data_loss_warnings(
        &self,
        step: &mut StepReport,
        deleted_objects: &[&Arc<Object>],
        destroyed_volumes: &[Arc<Object>],
        lang: Lang,
    ) -> Vec<String> {
        let into_vec = |names: Set<String>| Vec::from_iter(names);
        let volumes = deleted_objects
            .iter()
            .filter_map(|object| self.data_at_risk.volumes.get(&object.key()))
            .cloned();
        let volumes = into_vec(
            volumes
                .chain(
                    destroyed_volumes
                        .iter()
                        .map(|volume| object_display_name(&self.cluster, volume)),
                )
                .collect(),
        );
        let claims = into_vec(
            deleted_objects
                .iter()
                .filter_map(|object| self.data_at_risk.claims.get(&object.key()))
                .flatten()
                .cloned()
                .collect(),
        );
        step.warnings.extend(
            format_object_list(&volumes, lang)
                .map(|list| tr!(lang, diagnosis_effect_data_loss, objects = list)),
        );
        step.warnings.extend(
            format_object_list(&claims, lang)
                .map(|list| tr!(lang, diagnosis_effect_possible_data_loss, objects = list)),
        );
        [volumes, claims].concat()
    }

    /// Warns about the data that operators destroy when they finalize `deleted_objects`, except where `edits` remove the
    /// finalizer by hand. Returns the objects that the warnings name.
    fn add_cleanup_warnings(
        &self,
        step: &mut StepReport,
        deleted_objects: &[&Arc<Object>],
        edits: &[Edit],
        lang: Lang,
    ) -> Vec<String> {
        let mut removed_finalizers = Set::default();
        for edit in edits {
            if let Edit::RemoveFinalizers { object, finalizers } = edit {
                removed_finalizers.extend(finalizers.iter().map(|finalizer| (object.key(), *finalizer)));
            }
        }
        let (mut lost, mut kept): (Map<_, Set<String>>, Set<String>) = Default::default();
        for key in deleted_objects.iter().map(|object| object.key()) {
            for cleanup in self.data_at_risk.cleanups.get(&key).into_iter().flatten() {
                let holders = if removed_finalizers.contains(&(key, cleanup.finalizer)) {
                    &mut kept
                } else {
                    let advice = cleanup.entry.how_to_keep_data(lang);
                    lost.entry((cleanup.is_certain, &cleanup.entry.owner, advice))
                        .or_default()
                };
                holders.insert(cleanup.holder.clone());
            }
        }
        let mut all_lost = Vec::new();
        for ((is_certain, owner, advice), holders) in lost {
            let holders = Vec::from_iter(holders);
            let list = format_object_list(&holders, lang).unwrap_or_default();
            step.warnings.push(if is_certain {
                tr!(
                    lang,
                    diagnosis_effect_cleanup_data_loss,
                    owner = owner,
                    objects = list,
                    advice = advice
                )
            } else {
                tr!(
                    lang,
                    diagnosis_effect_possible_cleanup_data_loss,
                    owner = owner,
                    objects = list,
                    advice = advice
                )
            });
            all_lost.extend(holders);
        }
        let kept: Vec<String> = kept
            .into_iter()
            .filter(|holder| !all_lost.contains(holder))
            .collect();
        step.notes.extend(
            format_object_list(&kept, lang)
                .map(|list| tr!(lang, diagnosis_effect_skips_cleanup, objects = list)),
        );
        all_lost
    }

    fn add_effects(&self, step: &mut StepReport, remedy: &Remedy, trial: &TrialResult, lang: Lang) {
        let display_names = |objects: &mut dyn Iterator<Item = &Arc<Object>>| -> Vec<String> {
            objects
                .filter(|object| !remedy.simulated_only_deletions.contains(&object.key()))
                .map(|object| object_display_name(&self.cluster, object))
                .collect()
        };
        let stuck_findings =
            self.diagnosis.findings.iter().filter(|finding| {
                finding.outcome == Outcome::Stuck || finding.problem == Problem::Terminating
            });
        let stuck_keys: Set<_> = stuck_findings.map(|finding| finding.object.key()).collect();
        let immediate_deletions = || trial.removed.values().chain(trial.terminating.values());
        // `later` has the objects that are deleted only once the related causes are fixed too.
        let later_deletions = || remedy.side_effects.later.iter();
        let deleted_objects: Vec<_> = immediate_deletions().chain(later_deletions()).collect();
        let mut data_loss =
            self.add_data_loss_warnings(step, &deleted_objects, &remedy.side_effects.destroyed, lang);
        data_loss.extend(self.add_cleanup_warnings(step, &deleted_objects, &remedy.edits, lang));
        let effects = EffectsReport {
            frees: display_names(
                &mut immediate_deletions().filter(|object| stuck_keys.contains(&object.key())),
            ),
            deletes: display_names(
                &mut immediate_deletions().filter(|object| !stuck_keys.contains(&object.key())),
            ),
            deletes_later: display_names(&mut later_deletions()),
            data_loss,
        };

        step.notes
            .extend(format_object_list(&effects.frees, lang).map(|list| {
                if remedy.needs_unverified_webhook {
                    tr!(lang, diagnosis_effect_completes_if_admitted, objects = list)
                } else {
                    tr!(lang, diagnosis_effect_completes_deletion, objects = list)
                }
            }));
        // The commands already name the objects that they delete directly.
        let targets: Set<_> = remedy
            .edits
            .iter()
            .filter(|edit| matches!(edit, Edit::Delete { .. }))
            .filter_map(Edit::object)
            .map(|object| object.key())
            .collect();
        if immediate_deletions()
            .any(|object| !stuck_keys.contains(&object.key()) && !targets.contains(&object.key()))
        {
            step.notes.extend(
                format_object_list(&effects.deletes, lang)
                    .map(|list| tr!(lang, diagnosis_effect_deletes, objects = list)),
            );
        }
        if effects.frees.is_empty() && effects.deletes.is_empty() {
            step.notes
                .push(tr!(lang, diagnosis_effect_deletes_nothing).to_owned());
        }
        step.notes.extend(
            format_object_list(
                &display_names(&mut later_deletions().filter(|object| !stuck_keys.contains(&object.key()))),
                lang,
            )
            .map(|list| tr!(lang, diagnosis_effect_deletes_later, objects = list)),
        );
        let orphan_deletions = remedy.side_effects.orphan_deletions.iter();
        let commands: Vec<String> = orphan_deletions
            .filter_map(|edit| edit_command(&self.cluster, edit))
            .collect();
        step.notes.extend(
            format_object_list(
                &display_names(&mut remedy.side_effects.savable_workloads.iter()),
                lang,
            )
            .map(|list| {
                tr!(
                    lang,
                    diagnosis_effect_keep_workloads,
                    objects = list,
                    commands = commands.join("; ")
                )
            }),
        );
        step.effects = Some(effects);
    }
}

/// Formats a list of objects. Returns `None` if it is empty.
fn format_object_list(objects: &[String], lang: Lang) -> Option<String> {
    let mut list = objects[..objects.len().min(MAX_LISTED_OBJECTS)].join(lang.comma());
    if objects.len() > MAX_LISTED_OBJECTS {
        list = tr!(
            lang,
            common_and_more,
            names = list,
            count = (objects.len() - MAX_LISTED_OBJECTS).to_string()
        );
    }
    (!objects.is_empty()).then_some(list)
}
