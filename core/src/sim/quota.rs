//! Limits the number of pods by ResourceQuota objects (upstream: `CheckRequest` in the ResourceQuota admission plugin).

use super::{Effects, World};
use crate::controllers::reconcile::pods;
use crate::controllers::workloads::controller_of;
use crate::hash::Quantity;
use crate::model::{Change, Request, Response, Verb, WatchEvent};
use crate::object::{Name, Object, ObjectKey, Reason};
use alloc::format;
use serde_json::Value;

pub(super) const QUOTA: (&str, &str) = ("", "ResourceQuota");

#[doc(hidden)]
impl World {
    /// How much of a quota's resource is in use in a namespace. `None` unless the resource counts pods.
    pub fn quota_usage(&self, namespace: Name, resource: &str) -> Option<usize> {
        let all = self.api.of_kind(self.cluster.kind_named(("", "Pod"))?);
        let own = all.filter(|pod| pod.meta.namespace == namespace);
        match resource {
            "pods" => Some(own.filter(|pod| !pods::phase(pod).is_finished()).count()),
            "count/pods" => Some(own.count()),
            _ => None,
        }
    }

    /// The response to a request for a pod that a quota has no room for.
    pub(super) fn quota_rejection(&mut self, request: &Request) -> Option<Response> {
        let (Verb::Create(create), true) = (
            &request.verb,
            self.cluster.kinds.get(request.target.kind).graceful,
        ) else {
            return None;
        };
        let (namespace, names) = (request.target.namespace, &self.cluster.names);
        let quotas = self.api.of_kind(self.cluster.kind_named(QUOTA)?);
        let message = quotas.filter(|quota| quota.meta.namespace == namespace).find_map(|quota| {
            let hard = self.enforced_limits(quota)?;
            hard.as_object()?.iter().find_map(|(resource, limit)| {
                let limit = limit.as_i64().or_else(|| Some(Quantity::parse(limit.as_str()?).ok()?.value()))?;
                let used = self.quota_usage(namespace, resource).filter(|used| *used as i64 >= limit)?;
                let [prefix, pod, quota] = [create.generate_name, create.object.meta.name, quota.meta.name].map(|name| names.text(name));
                Some(format!(
                    "pods \"{prefix}{pod}\" is forbidden: exceeded quota: {quota}, requested: {resource}=1, \
                     used: {resource}={used}, limited: {resource}={limit}"
                ))
            })
        })?;
        if let Some(owner) = controller_of(&create.object)
            && let Some(kind) = self
                .cluster
                .kinds
                .find_by_api_version(owner.api_version, owner.kind)
        {
            let key = ObjectKey {
                kind,
                namespace,
                name: owner.name,
            };
            self.controllers.reconcilers.rejected_workloads.insert(key);
        }
        Some(self.refusal(Reason::Forbidden, &message))
    }

    /// The `hard` limits of a quota, unless it has scopes.
    pub fn enforced_limits(&self, quota: &Object) -> Option<Value> {
        let json = match !self.is_whole(quota) {
            true => self.fields(quota),
            false => {
                serde_json::from_str(&self.manifest(quota).filter(|manifest| manifest.is_whole)?.json).ok()?
            }
        };
        let spec = &json["spec"];
        // A dump keeps only the presence of scopes.
        let has_scopes = !spec["scopes"][0].is_null() || !self.is_whole(quota) && !spec["scopes"].is_null();
        (!has_scopes && spec["scopeSelector"].is_null())
            .then(|| spec.get("hard").unwrap_or(&json["status"]["hard"]).clone())
    }

    /// Lets the workloads whose pods were refused try again, if the event can make room for them.
    pub(super) fn retry_waiting_pods(&mut self, event: &WatchEvent) {
        if self.controllers.reconcilers.rejected_workloads.is_empty() {
            return;
        }
        let has_ended = event.change == Change::Deleted || pods::phase(&event.object).is_finished();
        if has_ended || self.cluster.is_kind(event.object.kind, QUOTA) {
            let effects = &mut Effects::off();
            let (controllers, mut cx) = self.controllers_and_context(effects);
            controllers.reconcilers.requeue_rejected_workloads(&mut cx);
        }
    }
}
