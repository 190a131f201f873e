//! Selectors, and the scheduling constraints that decide whether a pod can run on a node.

use super::pods;
use crate::controllers::node_lifecycle::{names_if_comparison_operators_enabled, tolerates};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str};
use crate::object::{
    ConditionStatus, Expression, Facts, LabelSelector, List, Name, Object, Operator, Taint, Toleration,
    TolerationOperator,
};
use serde_json::Value;

/// `spec.selector` of a workload or Service, unless it is empty or invalid.
pub(crate) fn spec_selector(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<LabelSelector> {
    let fields = cx.fields(object);
    let selector_json = &fields["spec"]["selector"];
    // Kinds of the core group have a plain map of labels.
    let labels = if cx.cluster.kinds.get(object.kind).group == Name::EMPTY {
        // That of a ReplicationController defaults to the labels of its template.
        Some(selector_json)
            .filter(|selector| selector.as_object().is_some_and(|labels| !labels.is_empty()))
            .unwrap_or(&fields["spec"]["template"]["metadata"]["labels"])
    } else {
        &selector_json["matchLabels"]
    };
    label_selector(cx, selector_json, labels)
}

/// The selector with the `matchExpressions` of `selector_json` and these `labels`, unless it is empty or invalid.
pub(crate) fn label_selector(
    cx: &mut ReconcileContext<'_>,
    selector_json: &Value,
    labels: &Value,
) -> Option<LabelSelector> {
    let labels = labels.as_object().into_iter().flatten();
    let labels = labels
        .map(|(key, value)| (cx.intern(key), cx.intern(json_str(value))))
        .collect();
    let expressions = json_array(&selector_json["matchExpressions"])
        .iter()
        .map(|expression| Expression {
            key: cx.intern(json_str(&expression["key"])),
            operator: Operator::parse(
                alloc::sync::Arc::make_mut(&mut cx.cluster.names),
                json_str(&expression["operator"]),
            ),
            values: json_array(&expression["values"])
                .iter()
                .map(|value| cx.intern(json_str(value)))
                .collect(),
        });
    Some(LabelSelector {
        labels,
        expressions: expressions.collect(),
    })
    .filter(|selector| !selector.is_empty() && selector.invalid_expression().is_none())
}

/// Whether the JSON of a label selector matches the object. An empty selector matches all objects, and `null` none.
pub(crate) fn selects(cx: &ReconcileContext<'_>, selector: &Value, object: &Object) -> bool {
    let mut labels = selector["matchLabels"].as_object().into_iter().flatten();
    selector.is_object()
        && labels.all(|(key, value)| cx.label(object, key) == value.as_str())
        && json_array(&selector["matchExpressions"])
            .iter()
            .all(|requirement| {
                matches_requirement(cx.label(object, json_str(&requirement["key"])), requirement)
            })
}

pub(crate) fn tolerations(cx: &mut ReconcileContext<'_>, spec: &Value) -> List<Toleration> {
    let parse_toleration = |entry: &Value| Toleration {
        key: cx.intern(json_str(&entry["key"])),
        operator: TolerationOperator::parse(json_str(&entry["operator"])),
        value: cx.intern(json_str(&entry["value"])),
        effect: cx.intern(json_str(&entry["effect"])),
        seconds: entry["tolerationSeconds"].as_i64(),
    };
    json_array(&spec["tolerations"])
        .iter()
        .map(parse_toleration)
        .collect()
}

pub(crate) fn taints(node: &Object) -> &[Taint] {
    match &node.facts {
        Facts::Node(facts) => &facts.taints,
        _ => &[],
    }
}

pub(crate) fn is_cordoned(node: &Object) -> bool {
    matches!(&node.facts, Facts::Node(facts) if facts.unschedulable)
}

/// The first of the node's taints with one of `effects` that a pod with this spec does not tolerate.
pub(crate) fn untolerated_taint(
    cx: &mut ReconcileContext<'_>,
    spec: &Value,
    node: &Object,
    effects: &[Name],
) -> Option<Taint> {
    // The scheduler treats a cordoned node as tainted, even before the taint is added.
    let cordon = is_cordoned(node).then_some(CORDON);
    let taints = cordon.into_iter().chain(taints(node).iter().copied());
    let mut taints = taints.filter(|taint| effects.contains(&taint.effect)).peekable();
    taints.peek()?;
    let tolerations = tolerations(cx, spec);
    // The `Lt` and `Gt` operators need the string table to parse their values. Without it, they never match.
    let names = names_if_comparison_operators_enabled(cx.cluster);
    taints.find(|taint| {
        !tolerations
            .iter()
            .any(|toleration| tolerates(toleration, taint, names))
    })
}

/// Whether a pod with this spec matches the node and tolerates the node's taints that have one of `effects`.
pub(crate) fn pod_fits_node(
    cx: &mut ReconcileContext<'_>,
    spec: &Value,
    node: &Object,
    effects: &[Name],
) -> bool {
    if untolerated_taint(cx, spec, node, effects).is_some() {
        return false;
    }
    let name = cx.text(node.meta.name);
    let node_affinity = &spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
    ["", name].contains(&json_str(&spec["nodeName"]))
        && spec["nodeSelector"]
            .as_object()
            .into_iter()
            .flatten()
            .all(|(key, value)| cx.label(node, key) == value.as_str())
        && matches_node_selector(cx, node_affinity, node)
}

/// The status of the node's Ready condition: the simulated one, or else that in the input.
pub(crate) fn ready_status(cx: &mut ReconcileContext<'_>, node: &Object) -> Option<ConditionStatus> {
    if let Facts::Node(facts) = &node.facts
        && let Some(ready) = facts.condition(Name::READY)
    {
        return Some(ready.status);
    }
    let fields = cx.fields(node);
    let mut conditions = json_array(&fields["status"]["conditions"]).iter();
    let ready = conditions.find(|condition| condition["type"] == "Ready")?;
    Some(match json_str(&ready["status"]) {
        "True" => ConditionStatus::True,
        "Unknown" => ConditionStatus::Unknown,
        _ => ConditionStatus::False,
    })
}

pub(crate) const CORDON: Taint = Taint {
    key: Name::TAINT_UNSCHEDULABLE,
    value: Name::EMPTY,
    effect: Name::NO_SCHEDULE,
    time_added: None,
};

pub(crate) fn tolerates_cordon(cx: &mut ReconcileContext<'_>, spec: &Value) -> bool {
    tolerations(cx, spec)
        .iter()
        .any(|toleration| tolerates(toleration, &CORDON, None))
}

/// Whether the node matches a `NodeSelector`. An absent selector matches every node.
pub(crate) fn matches_node_selector(cx: &ReconcileContext<'_>, selector: &Value, node: &Object) -> bool {
    let terms = json_array(&selector["nodeSelectorTerms"]);
    terms.is_empty() || terms.iter().any(|term| matches_term(cx, term, node))
}

/// Whether the node matches a `NodeSelectorTerm`.
pub(crate) fn matches_term(cx: &ReconcileContext<'_>, term: &Value, node: &Object) -> bool {
    json_array(&term["matchExpressions"])
        .iter()
        .all(|requirement| matches_requirement(cx.label(node, json_str(&requirement["key"])), requirement))
        && json_array(&term["matchFields"])
            .iter()
            .all(|requirement| matches_requirement(Some(cx.text(node.meta.name)), requirement))
}

/// The pod's node, or else the only one that its node affinity names (upstream: `GetTargetNodeName`). It can be empty.
pub(crate) fn target_node(cx: &mut ReconcileContext<'_>, pod: &Object) -> Name {
    if pods::node_name(pod) != Name::EMPTY {
        return pods::node_name(pod);
    }
    let fields = cx.fields(pod);
    let selector =
        &fields["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
    if let [term] = json_array(&selector["nodeSelectorTerms"])
        && term["matchFields"][0]["operator"] == "In"
        && let [name] = json_array(&term["matchFields"][0]["values"])
    {
        return cx.intern(json_str(name));
    }
    Name::EMPTY
}

/// Whether the pod is on the node, or could be. For a new pod that has no node yet, every node that fits counts.
pub(crate) fn may_run_on(cx: &mut ReconcileContext<'_>, pod: &Object, node: &Object) -> bool {
    if pods::node_name(pod) != Name::EMPTY || cx.is_from_snapshot(pod) {
        return pods::node_name(pod) == node.meta.name;
    }
    let fields = cx.fields(pod);
    pod_fits_node(cx, &fields["spec"], node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])
}

/// Whether a label or field with this value matches a `NodeSelectorRequirement`.
pub fn matches_requirement(value: Option<&str>, requirement: &Value) -> bool {
    let is_listed = value.is_some_and(|value| {
        json_array(&requirement["values"])
            .iter()
            .any(|candidate| candidate == value)
    });
    let parse_number = |text: &str| text.parse::<i64>().ok();
    let numbers = value
        .and_then(parse_number)
        .zip(parse_number(json_str(&requirement["values"][0])));
    match json_str(&requirement["operator"]) {
        "In" => is_listed,
        "NotIn" => !is_listed,
        "Exists" => value.is_some(),
        "DoesNotExist" => value.is_none(),
        "Gt" => numbers.is_some_and(|(value, bound)| value > bound),
        "Lt" => numbers.is_some_and(|(value, bound)| value < bound),
        _ => false,
    }
}
