use super::WireError;
use super::json_field::JsonField;
use kubeloupe_core::object::{List, Names, Toleration, TolerationOperator};

/// Reads `spec.tolerations` of a pod or a template, and keeps their order (TE-4, TE-10).
pub(super) fn read_tolerations(
    names: &mut Names,
    tolerations: &JsonField<'_>,
) -> Result<List<Toleration>, WireError> {
    let mut parsed_tolerations = Vec::new();
    for toleration in tolerations.elements()? {
        parsed_tolerations.push(Toleration {
            key: toleration.get("key").interned_text(names)?,
            operator: TolerationOperator::parse(toleration.get("operator").text()?.unwrap_or_default()),
            value: toleration.get("value").interned_text(names)?,
            effect: toleration.get("effect").interned_text(names)?,
            seconds: toleration.get("tolerationSeconds").integer()?,
        });
    }
    Ok(parsed_tolerations.into())
}
