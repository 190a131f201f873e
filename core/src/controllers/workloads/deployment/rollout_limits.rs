use crate::object::{DeploymentSpec, IntOrPercent, Name, Names, StrategyKind, SyncError};

/// `maxSurge` and `maxUnavailable`, resolved to pod counts (DP-7).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct RolloutLimits {
    pub(super) max_surge: i32,
    pub(super) max_unavailable: i32,
}

/// Resolves `maxSurge` and `maxUnavailable` (upstream: `ResolveFenceposts`). If either value is invalid, both are 0.
pub(super) fn resolve_rollout_limits(names: &Names, spec: &DeploymentSpec) -> RolloutLimits {
    let zero = RolloutLimits {
        max_surge: 0,
        max_unavailable: 0,
    };
    if spec.strategy.kind != StrategyKind::RollingUpdate {
        return zero;
    }
    let or_zero = |value: Option<IntOrPercent>| value.unwrap_or(IntOrPercent::Int(0));
    let surge = resolve_int_or_percent(names, or_zero(spec.strategy.max_surge), spec.replicas, true);
    let unavailable = resolve_int_or_percent(
        names,
        or_zero(spec.strategy.max_unavailable),
        spec.replicas,
        false,
    );
    let (Some(surge), Some(unavailable)) = (surge, unavailable) else {
        return zero;
    };
    let unavailable = if surge == 0 && unavailable == 0 {
        1
    } else {
        unavailable
    };
    RolloutLimits {
        max_surge: surge,
        max_unavailable: if spec.replicas == 0 {
            0
        } else {
            unavailable.min(spec.replicas)
        },
    }
}

/// The fewest Pods that a rolling update keeps available, and the most that it runs. `None` for another strategy.
pub fn rolling_update_bounds(names: &Names, spec: &DeploymentSpec) -> Option<(i32, i32)> {
    let limits = resolve_rollout_limits(names, spec);
    (spec.strategy.kind == StrategyKind::RollingUpdate).then_some((
        spec.replicas.saturating_sub(limits.max_unavailable),
        spec.replicas.saturating_add(limits.max_surge),
    ))
}

/// `NewRSNewReplicas` (DP-7): the next size of the new ReplicaSet. `current` is its size, and `total` is the sum over
/// all ReplicaSets.
pub(super) fn new_replica_set_size(
    names: &Names,
    spec: &DeploymentSpec,
    current: i32,
    total: i32,
) -> Result<i32, SyncError> {
    match spec.strategy.kind {
        StrategyKind::Recreate => Ok(spec.replicas),
        StrategyKind::Other(name) => Err(SyncError::UnsupportedStrategy(name)),
        StrategyKind::RollingUpdate => {
            let surge = spec.strategy.max_surge;
            let Some(max_surge_pods) =
                surge.and_then(|surge| resolve_int_or_percent(names, surge, spec.replicas, true))
            else {
                // `maxSurge` is missing or invalid.
                return Err(SyncError::Surge(surge));
            };
            let max_total = spec.replicas.wrapping_add(max_surge_pods);
            if total >= max_total {
                return Ok(current);
            }
            Ok(current.wrapping_add(
                max_total
                    .wrapping_sub(total)
                    .min(spec.replicas.wrapping_sub(current)),
            ))
        }
    }
}

/// Resolves an integer, or a percentage of `total`. Returns `None` if the string is not a valid percentage.
fn resolve_int_or_percent(names: &Names, value: IntOrPercent, total: i32, round_up: bool) -> Option<i32> {
    match value {
        IntOrPercent::Int(number) => Some(number),
        IntOrPercent::Text(text) => {
            let percent: i64 = parse_percentage(names, text)?;
            let product = i128::from(percent) * i128::from(total);
            let rounded = if round_up {
                -(-product).div_euclid(100)
            } else {
                product.div_euclid(100)
            };
            Some(i32::try_from(rounded).unwrap_or(if rounded < 0 { i32::MIN } else { i32::MAX }))
        }
    }
}

fn parse_percentage(names: &Names, text: Name) -> Option<i64> {
    names.text(text).strip_suffix('%')?.parse().ok()
}
