use crate::model::Cluster;
use crate::object::{Duration, Name, Names, Taint, Toleration, TolerationOperator};
use crate::versions::Switch;
use alloc::string::ToString;

const NANOS_PER_SECOND: i64 = 1_000_000_000;

/// Returns how long a pod with these tolerations may stay on a node with these taints.
///
/// The result is `None` if a taint is not tolerated (TE-4.1), and negative if there is no limit (TE-5). Pass the result
/// of [`names_if_comparison_operators_enabled`] as `names`.
pub fn tolerated_for(
    tolerations: &[Toleration],
    taints: &[Taint],
    names: Option<&Names>,
) -> Option<Duration> {
    let mut toleration_seconds = alloc::vec::Vec::with_capacity(taints.len());
    for taint in taints {
        // The first matching toleration counts, even if a later one lasts longer.
        toleration_seconds.push(
            tolerations
                .iter()
                .find(|toleration| tolerates(toleration, taint, names))?
                .seconds,
        );
    }
    Some(min_toleration_time(&toleration_seconds))
}

/// Returns the string table that the `Lt` and `Gt` operators need to parse their values. Returns `None` if the
/// TaintTolerationComparisonOperators gate is off, in which case those operators never match (TE-10).
pub fn names_if_comparison_operators_enabled(cluster: &Cluster) -> Option<&Names> {
    cluster
        .has(Switch::TolerationComparisonOperators)
        .then_some(&cluster.names)
}

/// Whether the toleration tolerates the taint (TE-10). Pass the result of [`names_if_comparison_operators_enabled`] as
/// `names`.
pub fn tolerates(toleration: &Toleration, taint: &Taint, names: Option<&Names>) -> bool {
    let is_empty_or_equal = |pattern: Name, value: Name| pattern == Name::EMPTY || pattern == value;
    is_empty_or_equal(toleration.effect, taint.effect)
        && is_empty_or_equal(toleration.key, taint.key)
        && match toleration.operator {
            TolerationOperator::Equal => toleration.value == taint.value,
            TolerationOperator::Exists => true,
            TolerationOperator::Other => false,
            TolerationOperator::Lt => is_less(names, taint.value, toleration.value),
            TolerationOperator::Gt => is_less(names, toleration.value, taint.value),
        }
}

/// Whether both values are integers and `left` is the smaller. Always `false` if `names` is `None`.
fn is_less(names: Option<&Names>, left: Name, right: Name) -> bool {
    let parse_number = |names: &Names, name: Name| {
        let text = names.text(name);
        // Only canonical integers are valid: no plus sign and no leading zeros.
        text.parse::<i64>()
            .ok()
            .filter(|number| number.to_string() == text)
    };
    names.is_some_and(|names| {
        let (left, right) = (parse_number(names, left), parse_number(names, right));
        left.is_some() && right.is_some() && left < right
    })
}

/// The shortest of the `tolerationSeconds` values, or a negative duration if there is no limit (TE-5).
///
/// The conversion to nanoseconds wraps around as it does upstream, so a very large value can give a negative or
/// short duration.
pub fn min_toleration_time(seconds: &[Option<i64>]) -> Duration {
    if seconds.is_empty() {
        return Duration::ZERO;
    }
    let limits = || seconds.iter().copied().flatten();
    if limits().any(|seconds| seconds <= 0) {
        return Duration::ZERO;
    }
    match limits().min() {
        None | Some(i64::MAX) => Duration(-1),
        Some(seconds) => Duration(seconds.wrapping_mul(NANOS_PER_SECOND)),
    }
}
