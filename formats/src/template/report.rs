//! The JSON report of pod template hashes.

use super::collection::Templates;
use super::lineage::owner_groups;
use super::object::TemplateObject;
use super::revisions::{RevisionHistory, revision_histories};
use super::rollouts::{RolloutPreview, preview_rollouts, unmatched_manifests};
use crate::privacy::is_filtered;
use crate::wire::json::to_json;
use kubeloupe_core::hash::analyse::{
    AnnotatedDump, Difference, DumpedTexts, HashSource, Origin, compare, explain, find_hash_sources,
    find_sources_with_label,
};
use kubeloupe_core::hash::internal::{
    Certainty, Form, HASH_LABEL, IntegerFormat, PreparedTemplate, Value, controller_revision_name, prepare,
    revision_data, revision_hash, truncates_replica_set_names, unknown_fields,
};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{HashError, replica_set_name};
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde::Serialize;

/// What a [`HashReport`] computes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HashOptions {
    /// The minor versions, the newest first.
    pub minors: Vec<u32>,
    /// The collisionCount to use. `None` takes it from each object's status.
    pub collision_count: Option<i32>,
    /// Whether to report each field's part of the hashed text, and the differences between templates or versions.
    pub explain: bool,
    /// The largest collisionCount to try when reproducing a ReplicaSet's hash label.
    pub most: i32,
}

/// The hashes of pod templates. Later releases may add keys.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HashReport {
    /// The version of the format.
    pub(super) kubeloupe: &'static str,
    /// For each manifest of a workload that the input also shows running, whether applying it replaces the pods.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) rollouts: Vec<RolloutPreview>,
    /// The manifests that could not be compared with a workload of the dump.
    #[serde(skip)]
    pub(super) unmatched_manifests: Vec<String>,
    /// One entry per object with a pod template.
    pub(super) templates: Vec<TemplateReport>,
    /// With `explain`, the differences between two templates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) comparison: Option<Comparison>,
    /// With `explain`, the changes between the revisions of each controller that has a ReplicaSet or
    /// ControllerRevision in the input.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) histories: Vec<RevisionHistory>,
}

/// The hashes of one object's pod template.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TemplateHashes"))]
pub(super) struct TemplateReport {
    #[serde(rename = "ref")]
    pub(super) reference: String,
    /// The file name.
    pub(super) source: String,
    /// `manifest`, or `stored` if the API server has already applied its defaults.
    pub(super) form: &'static str,
    pub(super) collision_count: Option<i32>,
    /// Why the template cannot be hashed.
    #[serde(skip)]
    pub(super) error: Option<HashError>,
    #[serde(default, skip_serializing_if = "Option::is_none", rename = "error")]
    pub(super) error_text: Option<String>,
    pub(super) hashes: Vec<HashRow>,
    #[serde(skip)]
    pub(super) has_own_hash_label: bool,
    #[serde(skip)]
    pub(super) has_placeholder: bool,
    /// The ReplicaSet in the input that has this Deployment's template.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) current_replica_set: Option<String>,
    /// For a ReplicaSet, the result of reproducing its `pod-template-hash` label.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) label: Option<LabelReport>,
    /// With `explain`, the text that is hashed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) dump: Option<HashInput>,
    /// With `explain`, how the hashed text differs between Kubernetes versions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) versions_differ: Vec<Comparison>,
}

/// The hash of a template in one Kubernetes version.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TemplateHash"))]
pub(super) struct HashRow {
    /// The Kubernetes version, such as `1.37`.
    pub(super) kubernetes: String,
    #[serde(skip)]
    pub(super) minor: u32,
    pub(super) hash: String,
    /// The value of the `pod-template-hash` label. It differs from `hash` only in old versions.
    pub(super) label: String,
    /// The name of the ReplicaSet or ControllerRevision that the controller would create.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) name: Option<String>,
    /// The 32-bit FNV sum, before encoding.
    pub(super) sum: u32,
    /// Whether the hash is verified. False for a manifest if the defaults that this version's API server applies were
    /// not recorded.
    pub(super) certain: bool,
    /// Whether the hash depends on the controller manager's time zone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) depends_on_zone: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) unknown_fields: Vec<String>,
    /// The fields that this version drops because their feature gate is off.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) dropped_fields: Vec<String>,
}

/// The versions and collision counts that reproduce a ReplicaSet's label.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "HashLabel"))]
pub(super) struct LabelReport {
    pub(super) label: String,
    /// The largest collisionCount that was tried.
    pub(super) tried_counts: i32,
    /// The versions and collision counts that reproduce the label.
    pub(super) made_by: Vec<LabelMatch>,
    /// The cluster's version, if the label was not reproduced and the cluster is newer than every supported version.
    /// The label then cannot be checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) newer_cluster: Option<String>,
}

/// A Kubernetes version and a collisionCount that reproduce a ReplicaSet's label.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "HashMaker"))]
pub(super) struct LabelMatch {
    pub(super) kubernetes: String,
    pub(super) collision_count: Option<i32>,
    #[serde(skip)]
    pub(super) minor: u32,
}

/// The text that is hashed, and each field's part of it.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TemplateDump"))]
pub(super) struct HashInput {
    pub(super) kubernetes: String,
    pub(super) text: String,
    pub(super) parts: Vec<PartRow>,
}

/// The range of the hashed text that one field produces.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TemplatePart"))]
pub(super) struct PartRow {
    pub(super) field: String,
    /// The field's path in the Go types.
    pub(super) go: String,
    pub(super) start: usize,
    pub(super) end: usize,
    /// The source of the value: `given` (the input), `rewritten` (the input, normalized), `default` or `zero` (unset).
    pub(super) origin: &'static str,
    #[serde(skip)]
    pub(super) is_leaf: bool,
}

/// The differences between two hashed texts.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TemplateComparison"))]
pub(super) struct Comparison {
    /// The first of the two objects or Kubernetes versions that are compared.
    pub(super) first: String,
    pub(super) second: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) same_hash: Option<bool>,
    /// Whether the Deployment controller's `EqualIgnoreHash` treats the templates as equal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) equal_for_api: Option<bool>,
    pub(super) differences: Vec<DifferenceRow>,
}

/// A field whose hashed text differs.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TemplateDifference"))]
pub(super) struct DifferenceRow {
    pub(super) field: String,
    /// The field's path in the Go types.
    pub(super) go: String,
    /// The field's part of the first hashed text, if that text has the field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) first: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) second: Option<String>,
}

impl HashReport {
    /// Hashes the templates of `objects`. `describe` formats errors for the JSON.
    pub fn new(
        objects: &[TemplateObject],
        options: &HashOptions,
        describe: impl Fn(&HashError) -> String,
    ) -> HashReport {
        let templates: Vec<TemplateReport> = objects
            .iter()
            .map(|object| {
                let mut report = TemplateReport::new(object, options);
                if let Err(error) = report.compute_hashes(object, options) {
                    report.error_text = Some(describe(&error));
                    report.error = Some(error);
                }
                report
            })
            .collect();
        let comparison = match objects {
            [first, second] if options.explain => compare_templates(first, second, options).ok(),
            _ => None,
        };
        HashReport {
            kubeloupe: "v1",
            rollouts: Vec::new(),
            unmatched_manifests: Vec::new(),
            templates,
            comparison,
            histories: Vec::new(),
        }
    }

    /// Like [`Self::new`], and names each Deployment's current ReplicaSet. With `explain`, it also compares revisions.
    pub fn of_templates(
        templates: &Templates,
        options: &HashOptions,
        describe: impl Fn(&HashError) -> String,
    ) -> HashReport {
        let mut report = Self::new(templates.objects(), options, describe);
        report.explain_inherited_labels(templates, options);
        let objects = templates.with_controller_revisions();
        report.rollouts = preview_rollouts(&objects, options.explain);
        report.unmatched_manifests = unmatched_manifests(&objects, &report.rollouts);
        for (template, current_replica_set) in
            report.templates.iter_mut().zip(templates.current_replica_sets())
        {
            template.current_replica_set = current_replica_set.map(str::to_owned);
            if let Some(label) = template.label.as_mut().filter(|label| label.made_by.is_empty()) {
                label.newer_cluster = templates.unsupported_kubelet_minor().map(format_version);
            }
        }
        if options.explain {
            report.histories = revision_histories(&objects);
        }
        report
    }

    /// Tries each unexplained label again with the `pod-template-hash` label of its Deployment's own template.
    fn explain_inherited_labels(&mut self, templates: &Templates, options: &HashOptions) {
        let objects = templates.objects();
        for group in owner_groups(&templates.with_lineages()) {
            let Some(own_label) = group
                .workloads
                .iter()
                .find_map(|&index| objects[index].own_hash_label())
            else {
                continue;
            };
            for index in group.revisions {
                let set_label = |template: &mut Value| {
                    let labels = template.as_map_mut().map_mut("metadata").map_mut("labels");
                    labels.set(HASH_LABEL, Value::text(own_label));
                };
                if let Some(label) = self.templates[index]
                    .label
                    .as_mut()
                    .filter(|label| label.made_by.is_empty())
                    && let Ok(template) = objects[index]
                        .template
                        .clone()
                        .and_then(|template| template.with_change(set_label))
                    && let Ok(sources) =
                        find_sources_with_label(&template, Form::Stored, &label.label, options.most)
                {
                    label.made_by = sources.into_iter().map(label_match).collect();
                }
            }
        }
    }

    /// Whether every template could be hashed, and every ReplicaSet's hash label was reproduced or cannot be checked.
    pub fn is_explained(&self) -> bool {
        self.templates.iter().all(|template| {
            template.error.is_none()
                && template
                    .label
                    .as_ref()
                    .is_none_or(|label| !label.made_by.is_empty() || label.newer_cluster.is_some())
        })
    }

    /// Whether any template could not be hashed.
    pub fn has_errors(&self) -> bool {
        self.templates.iter().any(|template| template.error.is_some())
    }

    /// Serializes the report as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

pub(super) fn format_version(minor: u32) -> String {
    format!("1.{minor}")
}

impl TemplateReport {
    fn new(object: &TemplateObject, options: &HashOptions) -> TemplateReport {
        TemplateReport {
            reference: object.reference(),
            source: object.source.clone(),
            form: match object.form {
                Form::Manifest => "manifest",
                Form::Stored | Form::Decoded => "stored",
            },
            collision_count: options.collision_count.or(object.collision_count),
            error: None,
            error_text: None,
            hashes: Vec::new(),
            has_own_hash_label: object.own_hash_label().is_some(),
            has_placeholder: object.template.as_ref().is_ok_and(is_filtered),
            current_replica_set: None,
            label: None,
            dump: None,
            versions_differ: Vec::new(),
        }
    }

    fn compute_hashes(&mut self, object: &TemplateObject, options: &HashOptions) -> Result<(), HashError> {
        let template = object.hashed_template()?;
        let unknown_paths = unknown_fields(&template)?;
        if !unknown_paths.is_empty() {
            return Err(HashError::UnknownFields(unknown_paths));
        }
        // For each version, the hashed text, annotated with the field that produced each part of it.
        let mut explanations: Vec<(u32, AnnotatedDump)> = Vec::new();
        for &minor in &options.minors {
            let prepared = prepare(&template, object.form, minor)?;
            self.hashes
                .push(hash_row(object, &prepared, self.collision_count));
            if options.explain {
                explanations.push((minor, explain(&prepared, &template)?));
            }
        }
        for pair in explanations.windows(2) {
            let [(newer, second), (older, first)] = pair else {
                continue;
            };
            let differences = compare(first, second);
            if !differences.is_empty() {
                self.versions_differ.push(Comparison {
                    first: format_version(*older),
                    second: format_version(*newer),
                    same_hash: None,
                    equal_for_api: None,
                    differences: differences.into_iter().map(difference_row).collect(),
                });
            }
        }
        if let Some((minor, explanation)) = explanations.into_iter().next() {
            self.dump = Some(hash_input(minor, explanation));
        }
        if let Some(label) = &object.hash_label {
            // Search the versions, and the collision counts up to `options.most`, for those that reproduce the label.
            let sources = find_hash_sources(&template, Form::Stored, label, options.most)?;
            self.label = Some(LabelReport {
                label: label.clone(),
                tried_counts: options.most,
                made_by: sources.into_iter().map(label_match).collect(),
                newer_cluster: None,
            });
        }
        Ok(())
    }
}

fn hash_row(object: &TemplateObject, prepared: &PreparedTemplate, collision_count: Option<i32>) -> HashRow {
    let hash = prepared.hash(collision_count);
    let encoded_hash = hash.encoded();
    let name = match object.kind.as_str() {
        "Deployment" => Some(replica_set_name(
            &object.name,
            &encoded_hash,
            truncates_replica_set_names(prepared.minor),
        )),
        "DaemonSet" => Some(format!("{}-{encoded_hash}", object.name)),
        // A ControllerRevision's name contains the hash of its data. The collisionCount defaults to 0 (HS-17, HS-18, HS-22).
        "StatefulSet" => {
            let data = revision_data(prepared, IntegerFormat::Float64);
            let hash = revision_hash(&data, Some(collision_count.unwrap_or(0)));
            Some(controller_revision_name(&object.name, &hash))
        }
        _ => None,
    };
    HashRow {
        kubernetes: format_version(prepared.minor),
        minor: prepared.minor,
        label: hash.label(prepared.minor),
        hash: encoded_hash,
        name: name.filter(|_| !object.name.is_empty()),
        sum: hash.sum,
        certain: prepared.certainty() == Certainty::Certain,
        depends_on_zone: prepared.depends_on_time_zone(),
        unknown_fields: prepared.unknown.clone(),
        // The fields that a disabled feature gate drops or rewrites.
        dropped_fields: prepared.gated.clone(),
    }
}

fn label_match(source: HashSource) -> LabelMatch {
    LabelMatch {
        kubernetes: format_version(source.minor),
        collision_count: source.collision_count,
        minor: source.minor,
    }
}

fn hash_input(minor: u32, explanation: AnnotatedDump) -> HashInput {
    HashInput {
        kubernetes: format_version(minor),
        parts: explanation
            .parts
            .into_iter()
            .map(|part| PartRow {
                field: part.field,
                go: part.go,
                start: part.start,
                end: part.end,
                origin: match part.origin {
                    Origin::Given => "given",
                    Origin::Rewritten => "rewritten",
                    Origin::Default => "default",
                    Origin::Zero => "zero",
                },
                is_leaf: part.is_leaf,
            })
            .collect(),
        text: explanation.text,
    }
}

fn difference_row(difference: Difference) -> DifferenceRow {
    let (first, second) = match difference.dumped {
        DumpedTexts::First(text) => (Some(text), None),
        DumpedTexts::Second(text) => (None, Some(text)),
        DumpedTexts::Both(first, second) => (Some(first), Some(second)),
    };
    DifferenceRow {
        field: difference.field,
        go: difference.go,
        first,
        second,
    }
}

/// Compares two templates in the newest of the selected versions.
fn compare_templates(
    first: &TemplateObject,
    second: &TemplateObject,
    options: &HashOptions,
) -> Result<Comparison, HashError> {
    let minor = options.minors.first().copied().unwrap_or(DEFAULT_MINOR);
    let prepare_and_explain =
        |object: &TemplateObject| -> Result<(PreparedTemplate, AnnotatedDump), HashError> {
            let template = object.hashed_template()?;
            let prepared = prepare(&template, object.form, minor)?;
            let explanation = explain(&prepared, &template)?;
            Ok((prepared, explanation))
        };
    let (left, right) = (prepare_and_explain(first)?, prepare_and_explain(second)?);
    Ok(Comparison {
        first: first.reference(),
        second: second.reference(),
        same_hash: Some(left.0.hash(None) == right.0.hash(None)),
        equal_for_api: Some(left.0.equals_ignoring_hash(&right.0)),
        differences: compare(&left.1, &right.1)
            .into_iter()
            .map(difference_row)
            .collect(),
    })
}

/// Parses a version option: `all`, or one version such as `1.37`. No value selects [`DEFAULT_MINOR`], and an
/// unsupported value returns `None`.
pub fn parse_minors(text: Option<&str>) -> Option<Vec<u32>> {
    match text {
        None => Some(vec![DEFAULT_MINOR]),
        Some("all") => Some((OLDEST_MINOR..=NEWEST_MINOR).rev().collect()),
        Some(text) => {
            let minor = crate::dump::minor::parse_minor(text)?;
            (OLDEST_MINOR..=NEWEST_MINOR)
                .contains(&minor)
                .then(|| vec![minor])
        }
    }
}
