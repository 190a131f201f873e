use super::json_field::JsonField;
use super::metadata::{read_interned_strings, read_labels, read_metadata};
use super::{WireError, WireProblem};
use kubeloupe_core::apiserver::Create;
use kubeloupe_core::object::{Facts, KindId, Names, NamespaceFacts, Object, PodFacts, PodPhase};
use serde_json::Value;
use std::sync::Arc;

/// The default of `terminationGracePeriodSeconds`.
const DEFAULT_GRACE_S: i64 = 30;

/// Reads the body of a POST. `kind_name` is the name of `kind`, such as `Pod`.
pub(crate) fn read_create(
    names: &mut Names,
    kind: KindId,
    kind_name: &str,
    body: &Value,
) -> Result<Create, WireError> {
    let body = JsonField::new(body, "body");
    if !body.value.is_object() {
        return Err(body.error(WireProblem::Expected("an object")));
    }
    let meta = read_metadata(names, &body.get("metadata"))?;
    let spec = body.get("spec");
    let facts = match kind_name {
        "Pod" => Facts::Pod(PodFacts {
            node: spec.get("nodeName").interned_text(names)?,
            phase: PodPhase::Pending,
            termination_grace_period_s: spec
                .get("terminationGracePeriodSeconds")
                .integer()?
                .unwrap_or(DEFAULT_GRACE_S),
            detail: None,
        }),
        "Namespace" => Facts::Namespace(Arc::new(NamespaceFacts {
            spec_finalizers: read_interned_strings(names, &spec.get("finalizers"))?,
            ..NamespaceFacts::default()
        })),
        _ => Facts::None,
    };
    let template_labels = spec.get("template").get("metadata").get("labels");
    Ok(Create {
        fields_json: None,
        json: None,
        object: Object { kind, meta, facts },
        template_labels: read_labels(names, &template_labels)?,
        generate_name: body.get("metadata").get("generateName").interned_text(names)?,
        dry_run: false,
    })
}

/// Reads a pod's `status.phase`.
pub(super) fn read_phase(phase: &JsonField<'_>) -> Result<Option<PodPhase>, WireError> {
    Ok(match phase.text()? {
        None => None,
        Some("Pending") => Some(PodPhase::Pending),
        Some("Running") => Some(PodPhase::Running),
        Some("Succeeded") => Some(PodPhase::Succeeded),
        Some("Failed") => Some(PodPhase::Failed),
        Some("Unknown") => Some(PodPhase::Unknown),
        Some(_) => return Err(phase.error(WireProblem::UnknownWord)),
    })
}
