//! The data and the hashes of ControllerRevisions (HS-13, HS-17 … HS-21).

use super::encode::{IntegerFormat, go_json};
use super::fnv32::Fnv1;
use super::prepare::PreparedTemplate;
use super::{Value, safe_encode};
use alloc::string::{String, ToString};
use alloc::vec;

/// The label that holds the hash of a StatefulSet's revision.
pub const REVISION_HASH_LABEL: &str = "controller.kubernetes.io/hash";
/// The label on pods and on DaemonSet revisions. Its value is the revision's name for a StatefulSet, and the revision's
/// hash for a DaemonSet.
pub const CONTROLLER_REVISION_HASH_LABEL: &str = "controller-revision-hash";

/// Returns the exact bytes of a revision's `data`: a patch that replaces the template (HS-19).
pub fn revision_data(template: &PreparedTemplate, integer_format: IntegerFormat) -> String {
    let mut encoded = template.to_api_value();
    encoded.as_map_mut().set("$patch", Value::text("replace"));
    let spec = Value::from(vec![("template".into(), encoded)]);
    go_json(&Value::from(vec![("spec".into(), spec)]), integer_format)
}

/// Computes FNV-1 over the data and the decimal digits of `collision_count`, if that is set (upstream:
/// `HashControllerRevision`). The StatefulSet controller always passes a count, starting at 0 (HS-17).
pub fn revision_hash(data: &str, collision_count: Option<i32>) -> String {
    let mut state = Fnv1::default();
    state.write(data.as_bytes());
    if let Some(collision_count) = collision_count {
        state.write(collision_count.to_string().as_bytes());
    }
    safe_encode(&state.0.to_string())
}

/// Whether two hash labels both parse as `i32` and differ. Some versions treat such revisions as unequal even if their
/// data is the same (HS-23, [`crate::versions::Switch::RevisionEqualityIgnoresLabels`]).
pub(crate) fn hash_labels_differ(left: &str, right: &str) -> bool {
    let parse_label = |label: &str| label.parse::<i32>().ok();
    match (parse_label(left), parse_label(right)) {
        (Some(left), Some(right)) => left != right,
        _ => false,
    }
}
