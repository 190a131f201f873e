//! Finds the objects that tie a pod to others.

use super::World;
use crate::controllers::admission::{QUOTA, WEBHOOK_KINDS, any_rule_matches, selectors_match};
use crate::controllers::eviction::budget::budgets_of;
use crate::controllers::kinds::{NODE, SERVICE};
use crate::controllers::reconcile::{json_array, placement, resources};
use crate::object::{Object, ObjectKey};
use crate::scheduler::peers;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// What selects a pod, and what its replacement depends on.
#[derive(Clone, Debug, Default)]
pub struct Ties {
    pub services: Vec<ObjectKey>,
    pub budgets: Vec<ObjectKey>,
    /// The configuration and the Service of each webhook that must answer before such a pod can be created.
    pub webhooks: Vec<(ObjectKey, ObjectKey)>,
    /// The other pods of the question that its rules about placement select, or that use one of its host ports.
    pub peers: Vec<ObjectKey>,
    /// Whether its namespace has a ResourceQuota.
    pub has_quota: bool,
}

#[doc(hidden)]
impl World {
    /// The ties of each of these pods. Takes no step.
    pub fn ties(&self, pods: &[&Object]) -> Vec<Ties> {
        self.clone().with_reconcile_context(|cx| {
            let (mut services, mut webhooks) = (Vec::new(), Vec::new());
            for service in cx.list(SERVICE, None) {
                services
                    .extend(placement::spec_selector(cx, service).map(|selector| (service.key(), selector)));
            }
            for &kind in WEBHOOK_KINDS {
                for configuration in cx.list(kind, None) {
                    for webhook in json_array(&cx.fields(configuration)["webhooks"]) {
                        let key = cx.referenced_key(SERVICE, &webhook["clientConfig"]["service"]);
                        if let Some(service) = key.and_then(|key| cx.get(key))
                            && webhook["failurePolicy"] != "Ignore"
                        {
                            webhooks.push(((configuration.key(), service.key()), webhook.clone()));
                        }
                    }
                }
            }
            let mut all = Vec::new();
            for (pod, peers) in pods.iter().zip(peers(cx, pods)) {
                let mut ties = Ties {
                    peers,
                    has_quota: cx.list(QUOTA, Some(pod.meta.namespace)).next().is_some(),
                    ..Ties::default()
                };
                ties.budgets
                    .extend(budgets_of(cx, pod).into_iter().map(Object::key));
                for (key, selector) in &services {
                    if key.namespace == pod.meta.namespace && selector.matches(&pod.meta.labels) {
                        ties.services.push(*key);
                    }
                }
                for (keys, webhook) in &webhooks {
                    if any_rule_matches(cx, &webhook["rules"], "CREATE", pod)
                        && selectors_match(cx, webhook, pod)
                    {
                        ties.webhooks.push(*keys);
                    }
                }
                all.push(ties);
            }
            all
        })
    }

    /// For each node on which the pods that `counts` selects have requests, the amounts that are left. Takes no step.
    pub fn room_beside(&self, counts: &dyn Fn(&Object) -> bool) -> Vec<(ObjectKey, Value)> {
        self.clone().with_reconcile_context(|cx| {
            let mut nodes = Vec::new();
            for node in cx.list(NODE, None) {
                let (all, mut left) = (resources::allocatable(cx, node).unwrap_or_default(), Value::Null);
                for (resource, amount) in resources::free(cx, node, counts).unwrap_or_default().0 {
                    if amount < all.get(resource) && all.get(resource) < i64::MAX {
                        let name = cx.text(resource);
                        left[name] = json!(resources::format_amount(name, amount.max(0)));
                    }
                }
                nodes.extend(left.is_object().then(|| (node.key(), left)));
            }
            nodes
        })
    }
}
