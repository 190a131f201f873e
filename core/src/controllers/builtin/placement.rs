//! Selectors, and the scheduling constraints that decide whether a pod can run on a node.

use super::{pods, volume_matching, volumes};
use crate::controllers::reconcile::{ReconcileContext, items, kinds::*, text};
use crate::nodes::{names_if_comparison_operators_enabled, tolerates};
use crate::object::{
    Expression, Facts, LabelSelector, List, Name, Object, Operator, Taint, Toleration, TolerationOperator,
};
use alloc::vec::Vec;
use serde_json::Value;

/// `spec.selector` of a workload or Service, unless it is empty or invalid.
pub(crate) fn selector(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<LabelSelector> {
    let fields = cx.fields(object);
    let value = &fields["spec"]["selector"];
    // Kinds of the core group have a plain map of labels.
    let labels = if cx.cluster.kinds.get(object.kind).group == Name::EMPTY {
        value
    } else {
        &value["matchLabels"]
    };
    label_selector(cx, value, labels)
}

/// The selector with the `matchExpressions` of `value` and these `labels`, unless it is empty or invalid.
pub(crate) fn label_selector(
    cx: &mut ReconcileContext<'_>,
    value: &Value,
    labels: &Value,
) -> Option<LabelSelector> {
    let labels = labels.as_object().into_iter().flatten();
    let labels = labels
        .map(|(key, value)| (cx.intern(key), cx.intern(text(value))))
        .collect();
    let expressions = items(&value["matchExpressions"])
        .iter()
        .map(|expression| Expression {
            key: cx.intern(text(&expression["key"])),
            operator: Operator::parse(
                alloc::sync::Arc::make_mut(&mut cx.cluster.names),
                text(&expression["operator"]),
            ),
            values: items(&expression["values"])
                .iter()
                .map(|value| cx.intern(text(value)))
                .collect(),
        });
    Some(LabelSelector {
        labels,
        expressions: expressions.collect(),
    })
    .filter(|selector| !selector.is_empty() && selector.invalid_expression().is_none())
}

pub(super) fn tolerations(cx: &mut ReconcileContext<'_>, spec: &Value) -> List<Toleration> {
    let parse_toleration = |entry: &Value| Toleration {
        key: cx.intern(text(&entry["key"])),
        operator: TolerationOperator::parse(text(&entry["operator"])),
        value: cx.intern(text(&entry["value"])),
        effect: cx.intern(text(&entry["effect"])),
        seconds: entry["tolerationSeconds"].as_i64(),
    };
    items(&spec["tolerations"]).iter().map(parse_toleration).collect()
}

pub(super) fn taints(node: &Object) -> &[Taint] {
    match &node.facts {
        Facts::Node(facts) => &facts.taints,
        _ => &[],
    }
}

/// Whether a pod with this spec matches the node and tolerates the node's taints that have one of `effects`.
pub(super) fn pod_fits_node(
    cx: &mut ReconcileContext<'_>,
    spec: &Value,
    node: &Object,
    effects: &[Name],
) -> bool {
    let taints: Vec<Taint> = taints(node)
        .iter()
        .copied()
        .filter(|taint| effects.contains(&taint.effect))
        .collect();
    let tolerations = if taints.is_empty() {
        List::EMPTY
    } else {
        tolerations(cx, spec)
    };
    let name = cx.text(node.meta.name);
    let node_affinity = &spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
    ["", name].contains(&text(&spec["nodeName"]))
        && spec["nodeSelector"]
            .as_object()
            .into_iter()
            .flatten()
            .all(|(key, value)| cx.label(node, key) == value.as_str())
        && matches_node_selector(cx, node_affinity, node)
        && taints.iter().all(|taint| {
            tolerations.iter().any(|toleration| {
                tolerates(
                    toleration,
                    taint,
                    names_if_comparison_operators_enabled(cx.cluster),
                )
            })
        })
}

/// Whether the node matches a `NodeSelector`. An absent selector matches every node.
pub(crate) fn matches_node_selector(cx: &ReconcileContext<'_>, selector: &Value, node: &Object) -> bool {
    let terms = items(&selector["nodeSelectorTerms"]);
    let term_matches = |term: &Value| {
        items(&term["matchExpressions"])
            .iter()
            .all(|requirement| satisfies(cx.label(node, text(&requirement["key"])), requirement))
            && items(&term["matchFields"])
                .iter()
                .all(|requirement| satisfies(Some(cx.text(node.meta.name)), requirement))
    };
    terms.is_empty() || terms.iter().any(term_matches)
}

/// Whether the pod is on the node, or could be. A forecast cannot tell which node the scheduler chooses for a new pod.
pub(super) fn may_run_on(cx: &mut ReconcileContext<'_>, pod: &Object, node: &Object) -> bool {
    if cx.snapshot_gaps.is_none() || cx.is_from_snapshot(pod) {
        return pods::node_name(pod) == node.meta.name;
    }
    let fields = cx.fields(pod);
    pod_fits_node(cx, &fields["spec"], node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])
}

/// Evaluates a `NodeSelectorRequirement`.
fn satisfies(value: Option<&str>, requirement: &Value) -> bool {
    let is_listed = value.is_some_and(|value| {
        items(&requirement["values"])
            .iter()
            .any(|candidate| candidate == value)
    });
    let parse_number = |text: &str| text.parse::<i64>().ok();
    let numbers = value
        .and_then(parse_number)
        .zip(parse_number(text(&requirement["values"][0])));
    match text(&requirement["operator"]) {
        "In" => is_listed,
        "NotIn" => !is_listed,
        "Exists" => value.is_some(),
        "DoesNotExist" => value.is_none(),
        "Gt" => numbers.is_some_and(|(value, bound)| value > bound),
        "Lt" => numbers.is_some_and(|(value, bound)| value < bound),
        _ => false,
    }
}

/// Whether the scheduler can bind the pod: none of its claims is gone or terminating, and some node fits.
pub(in crate::controllers) fn is_schedulable(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    // A pod that is already pending in the snapshot stays pending, because whatever blocks it in the real cluster is
    // not simulated.
    if cx.is_from_snapshot(pod) {
        return false;
    }
    if pods::node_name(pod) != Name::EMPTY {
        return true;
    }
    if volume_matching::lacks_volume(cx, pod) {
        return false;
    }
    let fields = cx.fields(pod);
    let mounts = volumes::mounts(cx, pod);
    mounts
        .iter()
        .all(|mount| cx.last_known(mount.claim).is_none() || cx.get_active(mount.claim).is_some())
        && (cx.list_including_deleted(NODE, None).next().is_none()
            || cx
                .list(NODE, None)
                .any(|node| pod_fits_node(cx, &fields["spec"], node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])))
}
