//! Answers whether applying a manifest with `kubectl apply` replaces or scales the pods of a running workload.

use super::TemplateObject;
use super::apply::apply;
use super::lineage::{Lineage, owner_groups};
use super::revisions::{RevisionComparison, TemplateChange, TemplateRevision, same_template};
use crate::text::Lang;
use serde::Serialize;

/// What applying a manifest does, compared with the running template.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct RolloutPreview {
    #[serde(rename = "ref")]
    reference: String,
    /// `replaced`, `unchanged`, `deferred` if the workload is paused, has the strategy `OnDelete` or has no replicas,
    /// `refused` if the manifest changes the selector, or `unknown` if the answer depends on the stored workload and
    /// the input has only its revisions.
    pods: &'static str,
    /// The change of `spec.replicas`, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    replicas: Option<ReplicaChange>,
    /// The earlier revision that has the manifest's template.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    returns_to: Option<TemplateRevision>,
    /// With `explain`, the changes from the running template.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) changes: Vec<TemplateChange>,
    /// The workload as the dump names it, which can add a namespace to `reference`.
    #[serde(skip)]
    running_reference: String,
    /// The changed fields or, if there are none, those that only the running template has.
    #[serde(skip)]
    fields: Vec<String>,
    #[serde(skip)]
    has_no_replicas: bool,
    /// The lowest ordinal of a StatefulSet's pods that are replaced.
    #[serde(skip)]
    partition: u64,
    #[serde(skip)]
    pub(super) is_explained: bool,
    /// The manifest's index in the input.
    #[serde(skip)]
    pub(super) index: usize,
}

/// The number of replicas before and after a manifest is applied.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ReplicaChange {
    from: u32,
    to: u32,
}

/// The API server's default is 1. A DaemonSet has no such field, so its count never changes.
fn replica_count(spec: &serde_json::Value) -> u32 {
    spec["replicas"]
        .as_u64()
        .and_then(|count| count.try_into().ok())
        .unwrap_or(1)
}

/// The running template is that of the first stored copy of a workload, or else that of its newest revision.
pub(super) fn preview_rollouts(
    objects: &[(&TemplateObject, &Lineage)],
    explain: bool,
) -> Vec<RolloutPreview> {
    let (groups, mut previews) = (owner_groups(objects), Vec::new());
    let mut stored = kubeloupe_core::Map::default();
    for (index, (object, lineage)) in objects.iter().enumerate() {
        if lineage.owner.is_some() && !object.is_revision() && !object.uid.is_empty() {
            stored.entry(object.reference()).or_insert(index);
        }
    }
    for (index, &(manifest, lineage)) in objects.iter().enumerate() {
        // A rendered chart has no namespaces.
        let mut namesakes = stored.values().copied().filter(|&other| {
            let other = objects[other].0;
            manifest.namespace.is_empty() && (&other.kind, &other.name) == (&manifest.kind, &manifest.name)
        });
        let only_namesake = || namesakes.next().filter(|_| namesakes.next().is_none());
        let stored_index = stored.get(&manifest.reference()).copied().or_else(only_namesake);
        if lineage.owner.is_none() || manifest.is_revision() || stored_index == Some(index) {
            continue;
        }
        let group = groups.iter().find(|group| group.workloads.contains(&index));
        let revisions = group.map_or(&[][..], |group| &group.revisions);
        let Some(running) = stored_index.or(revisions.first().copied()) else {
            continue;
        };
        let (Some(differences), Some(applied)) = (
            RevisionComparison::new(objects[running], objects[index]).changes,
            apply(objects[running], objects[index]),
        ) else {
            continue;
        };
        let (old_spec, spec, changes) = (&objects[running].1.spec, &applied.spec, applied.changes);
        let earlier = revisions
            .iter()
            .find(|&&other| !changes.is_empty() && same_template(objects[other].0, &applied.object));
        let old_labels = &old_spec["selector"]["matchLabels"];
        let is_refused = !old_labels.is_null() && *old_labels != spec["selector"]["matchLabels"];
        let (from, to) = (replica_count(old_spec), replica_count(spec));
        let strategy = &spec["updateStrategy"];
        let named_changes = if changes.is_empty() {
            &differences
        } else {
            &changes
        };
        previews.push(RolloutPreview {
            reference: manifest.reference(),
            running_reference: objects[stored_index.unwrap_or(index)].0.reference(),
            pods: match changes.is_empty() {
                _ if is_refused => "refused",
                // Only the stored workload records which fields were applied, and so which ones kubectl removes.
                true if stored_index.is_none() && !differences.is_empty() => "unknown",
                true => "unchanged",
                false if to == 0 || spec["paused"] == true || strategy["type"] == "OnDelete" => "deferred",
                false => "replaced",
            },
            replicas: (stored_index.is_some() && !is_refused && from != to)
                .then_some(ReplicaChange { from, to }),
            returns_to: earlier
                .filter(|_| !is_refused)
                .map(|&other| RevisionComparison::new(objects[other], objects[index]).from),
            fields: named_changes.iter().map(TemplateChange::title).collect(),
            has_no_replicas: to == 0,
            partition: strategy["rollingUpdate"]["partition"].as_u64().unwrap_or(0),
            is_explained: explain,
            changes: if explain { changes } else { Vec::new() },
            index,
        });
    }
    previews
}

/// The manifests without a preview, if the input also has stored workloads with which they could have been compared.
pub(super) fn unmatched_manifests(
    objects: &[(&TemplateObject, &Lineage)],
    previews: &[RolloutPreview],
) -> Vec<String> {
    let workloads = || {
        let all = objects.iter().enumerate();
        all.filter(|(_, (object, lineage))| lineage.owner.is_some() && !object.is_revision())
    };
    if workloads().all(|(_, (object, _))| object.uid.is_empty()) {
        return Vec::new();
    }
    let previewed = kubeloupe_core::Set::from_iter(previews.iter().map(|preview| preview.index));
    let manifests =
        workloads().filter(|(index, (object, _))| object.uid.is_empty() && !previewed.contains(index));
    manifests.map(|(_, (object, _))| object.reference()).collect()
}

impl RolloutPreview {
    /// The answer. It contains no template values.
    pub(super) fn sentence(&self, lang: Lang) -> String {
        let (object, fields) = (&self.running_reference, self.fields.join(lang.comma()));
        let pods = match self.pods {
            "deferred" if self.has_no_replicas => "no-replicas",
            "replaced" if self.partition > 0 => "partitioned",
            pods => pods,
        };
        let mut sentences = Vec::from_iter(self.replicas.map(|ReplicaChange { from, to }| {
            let (count, before, after) = (from.abs_diff(to) as usize, from.to_string(), to.to_string());
            if to < from {
                tr!(
                    lang,
                    revision_preview_scales_down,
                    object = object,
                    from = before,
                    to = after,
                    count = count
                )
            } else {
                tr!(
                    lang,
                    revision_preview_scales_up,
                    object = object,
                    from = before,
                    to = after,
                    count = count
                )
            }
        }));
        sentences.push(if pods == "unchanged" && self.replicas.is_some() {
            tr!(lang, revision_preview_same_template).to_owned()
        } else {
            tr!(
                lang,
                revision_preview,
                pods = pods,
                object = object,
                fields = fields,
                partition = self.partition.to_string()
            )
        });
        if pods == "unchanged" && !fields.is_empty() {
            sentences.push(tr!(lang, revision_preview_keeps, fields = fields));
        }
        if let Some(revision) = &self.returns_to {
            sentences.push(tr!(
                lang,
                revision_preview_returns,
                revision = revision.title(lang)
            ));
        }
        sentences.join(if lang == Lang::En { " " } else { "" })
    }
}
