use super::action::describe_action;
use super::call::actor_id;
use crate::text::{Lang, node_effect_id, sentence, workload_key};
use crate::wire::reference::{ObjectRef, identity_display_name};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Effect, Item};
use serde::Serialize;

/// One step of a trace.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TraceStep"))]
pub struct StepResult {
    /// The step number, from 0.
    pub step: u64,
    /// The virtual time after the step.
    pub at: String,
    /// A description of the action.
    pub action: String,
    /// The effects of the action.
    pub effects: Vec<EffectResult>,
}

/// One effect of a step in a trace.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TraceEffect"))]
pub struct EffectResult {
    /// The type of effect.
    #[serde(rename = "type")]
    pub effect_type: &'static str,
    /// The rule id, if a rule applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rule: Option<&'static str>,
    /// The affected object.
    #[serde(rename = "ref", default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The component that caused the effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(type = "Actor"))]
    pub by: Option<&'static str>,
    /// A description for users.
    pub text: String,
}

impl StepResult {
    /// Describes a step that ended at `at`.
    pub fn of(cluster: &Cluster, step: u64, at: Time, action: &Action, effects: &[Effect]) -> Self {
        StepResult {
            step,
            at: at.to_string(),
            action: describe_action(cluster, action),
            effects: effects
                .iter()
                .map(|effect| EffectResult::of(cluster, effect))
                .collect(),
        }
    }
}

impl EffectResult {
    pub fn of(cluster: &Cluster, effect: &Effect) -> Self {
        let identity_text = |identity| Some(identity_display_name(cluster, identity));
        let item_text = |item: &Item| match item {
            Item::Node { identity, .. } | Item::GraphChange { identity, .. } => {
                identity_display_name(cluster, identity)
            }
            Item::Namespace { name } => format!("Namespace {}", cluster.names.text(*name)),
            Item::Key { queue, key } => workload_key(&cluster.names, *queue, *key),
        };
        let (effect_type, rule, reference, actor) = match effect {
            Effect::Written { after, by, rule, .. } => (
                "written",
                Some(*rule),
                Some(ObjectRef::of(cluster, after).to_string()),
                Some(*by),
            ),
            Effect::Call(call) => ("call", None, None, Some(call.by)),
            Effect::Delivered { object, .. } => (
                "delivered",
                None,
                Some(ObjectRef::of(cluster, object).to_string()),
                None,
            ),
            // An informer cached a batch of events before it called its handlers.
            Effect::TakenIn { .. } => ("takenIn", None, None, None),
            Effect::Dropped { object, .. } => (
                "dropped",
                None,
                Some(ObjectRef::of(cluster, object).to_string()),
                None,
            ),
            Effect::Enqueued {
                item: queue_item,
                rule,
                ..
            } => ("enqueued", Some(*rule), Some(item_text(queue_item)), None),
            Effect::Due { item: queue_item, .. } => ("due", None, Some(item_text(queue_item)), None),
            Effect::Dequeued { item: queue_item, .. } => {
                ("dequeued", None, Some(item_text(queue_item)), None)
            }
            Effect::Forgotten {
                item: queue_item,
                rule,
                ..
            } => ("forgotten", Some(*rule), Some(item_text(queue_item)), None),
            Effect::NodeAdded { node, rule } => ("nodeAdded", Some(*rule), identity_text(node), None),
            Effect::VirtualAdded { node, rule, .. } => {
                ("virtualAdded", Some(*rule), identity_text(node), None)
            }
            Effect::NodeObserved { node, rule, .. } => {
                ("nodeObserved", Some(*rule), identity_text(node), None)
            }
            Effect::NodeReidentified { node, rule, .. } => {
                ("nodeReidentified", Some(*rule), identity_text(node), None)
            }
            Effect::NodeUpdated { node, rule, .. } => ("nodeUpdated", Some(*rule), identity_text(node), None),
            Effect::NodeRemoved { node, rule } => ("nodeRemoved", Some(*rule), identity_text(node), None),
            Effect::CacheAdded { owner, rule } => ("cacheAdded", Some(*rule), identity_text(owner), None),
            Effect::CacheHit { owner, rule } => ("cacheHit", Some(*rule), identity_text(owner), None),
            Effect::CacheEvicted { owner } => ("cacheEvicted", None, identity_text(owner), None),
            Effect::Classified { item, rule, .. } => ("classified", Some(*rule), identity_text(item), None),
            Effect::Decided { item, rule, .. } => ("decided", Some(*rule), identity_text(item), None),
            Effect::EventRecorded(record) => ("eventRecorded", None, identity_text(&record.regarding), None),
            Effect::Workload(effect) => (
                "workload",
                Some(effect.rule),
                Some(workload_key(&cluster.names, effect.queue, effect.key)),
                Some(effect.by),
            ),
            Effect::Waits { by, rule, .. } => ("waits", Some(*rule), None, Some(*by)),
            Effect::Nodes { effect, rule } => (node_effect_id(effect), Some(*rule), None, None),
            Effect::DiscoveryRound { rule, .. } => ("discoveryRound", Some(*rule), None, None),
            Effect::MapperReset { rule } => ("mapperReset", Some(*rule), None, None),
            Effect::MonitorsStarted { rule, .. } => ("monitorsStarted", Some(*rule), None, None),
            Effect::MonitorStarted { rule, .. } => ("monitorStarted", Some(*rule), None, None),
            Effect::MonitorStopped { rule, .. } => ("monitorStopped", Some(*rule), None, None),
            Effect::MonitorBroke { .. } => ("monitorBroke", None, None, None),
            Effect::WorkersStarted { rule, .. } => ("workersStarted", Some(*rule), None, None),
            Effect::Throttled { by, rule, .. } => ("throttled", Some(*rule), None, Some(*by)),
            Effect::ClockMoved { .. } => ("clockMoved", None, None, None),
        };
        EffectResult {
            effect_type,
            rule: rule.map(|rule| rule.0),
            reference,
            by: actor.map(actor_id),
            text: sentence(effect, &cluster.names, &cluster.kinds, Lang::En),
        }
    }
}
