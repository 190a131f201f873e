//! Runs admission control for every new object, and retries the pods that it has refused.

use super::{Effects, World};
use crate::controllers::admission::pod_security::{self, compliance};
use crate::controllers::admission::refusal::{self, Admitted, Origin, Refused};
use crate::controllers::admission::{LIMIT_RANGE, QUOTA, quota};
use crate::controllers::kinds::POD;
use crate::controllers::reconcile::pods;
use crate::model::{Agent, Change, Create, Request, Response, Verb, WatchEvent};
use crate::object::{Facts, Name, Object, ObjectKey, Reason};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::{Map, Value};

pub use crate::controllers::admission::limit_ranger::{LIMIT_RANGER_ANNOTATION, complete_limit};
pub use crate::controllers::admission::pod_security::{Compliance, Violations};
pub use crate::controllers::admission::quota::is_counted;
pub use crate::controllers::admission::refusal::Refusal;

#[doc(hidden)]
impl World {
    /// Why admission control would refuse the next pod of a workload. Takes no step.
    pub fn refusal_of(&self, workload: &Object) -> Option<(Refusal, String)> {
        self.clone().with_reconcile_context(|cx| {
            let pod = refusal::next_pod(cx, workload)?;
            let (cause, _) = refusal::admit_pod(cx, &pod, Origin::Workload(workload)).err()?;
            let subject = match cause {
                Refusal::MissingObject(key)
                | Refusal::MissingParameter(key)
                | Refusal::MissingResources(key)
                | Refusal::QuotaUsedUp(key) => format!(
                    "{} {}",
                    cx.text(cx.cluster.kinds.get(key.kind).kind),
                    cx.text(key.name)
                ),
                Refusal::PodSecurity => pod_security::level(cx, &pod, "enforce")?.into(),
                Refusal::LimitRange | Refusal::DefaultBelowRequest => String::new(),
            };
            Some((cause, subject))
        })
    }

    /// The workloads that wait because their last pod was refused, each with the API server's words. Takes no step.
    pub fn refused_workloads(&self) -> Vec<(&Object, String)> {
        let waiting = self.controllers.reconcilers.rejected_workloads.iter();
        let causes = waiting.filter_map(|key| {
            let workload = &**self.api.get(key)?;
            self.clone().with_reconcile_context(|cx| {
                let pod = refusal::next_pod(cx, workload)?;
                Some((
                    workload,
                    refusal::admit_pod(cx, &pod, Origin::Workload(workload)).err()?.1,
                ))
            })
        });
        causes.collect()
    }

    /// Whether admission control has ever refused the pod of a controller.
    pub fn has_refused_pods(&self) -> bool {
        self.has_refused_pods
    }

    /// Checks pod specs against the level that the object's namespace sets for a mode of Pod Security. Takes no step.
    pub fn pod_security(&self, object: &Object, mode: &str, specs: &[&Value]) -> Vec<Compliance> {
        self.clone().with_reconcile_context(|cx| {
            specs
                .iter()
                .map(|spec| compliance(cx, object, mode, spec))
                .collect()
        })
    }

    /// The `hard` limits of a quota, each with its usage in thousandths if that is simulated. `None` if the quota has
    /// scopes. Takes no step.
    pub fn quota_status(&self, object: &Object) -> Option<Vec<(String, Value, Option<i64>)>> {
        self.clone().with_reconcile_context(|cx| {
            let hard: Map<String, Value> = quota::enforced_limits(cx, object)?;
            let entries = hard.into_iter().map(|(key, limit)| {
                let used = quota::usage(cx, object.meta.namespace, &key);
                (key, limit, used)
            });
            Some(entries.collect())
        })
    }

    /// Runs the admission plugins for a request that creates an object. `body` is the manifest that a client has sent.
    pub(super) fn admit(&mut self, request: &Request, body: Option<&str>) -> Result<Admitted, Response> {
        let namespace = request.target.namespace;
        let Verb::Create(create) = &request.verb else {
            return Ok(Admitted::default());
        };
        let is_pod = self.cluster.kinds.get(request.target.kind).graceful;
        let mut owner = None;
        let result = self.with_reconcile_context(|cx| {
            // The plugin NamespaceLifecycle comes first (NS-4).
            if namespace == Name::EMPTY
                || cx.is_terminating(namespace)
                || !is_pod
                    && [QUOTA, LIMIT_RANGE]
                        .iter()
                        .all(|&kind| cx.list(kind, Some(namespace)).next().is_none())
            {
                return Ok(Admitted::default());
            }
            let mut object = create.object.clone();
            (object.kind, object.meta.namespace) = (request.target.kind, namespace);
            let text = body.or(create.fields_json.map(|json| cx.text(json)));
            let json: Option<Value> = text.map(|text| serde_json::from_str(text).unwrap_or_default());
            let controller = cx.controller(&object);
            owner = controller.map(Object::key);
            match (json, controller) {
                (json, _) if !is_pod => refusal::admit_other(cx, &object, &json.unwrap_or_default()["spec"])
                    .map(|()| Admitted::default()),
                (None, Some(workload)) => refusal::admit_pod(cx, &object, Origin::Workload(workload)),
                (json, _) => refusal::admit_pod(cx, &object, Origin::Manifest(&json.unwrap_or_default())),
            }
        });
        result.map_err(|refused| {
            self.has_refused_pods |= owner.is_some();
            self.controllers.reconcilers.rejected_workloads.extend(owner);
            self.refuse(request, create, refused)
        })
    }

    /// Stores what admission control has made of the pod in this response.
    pub(super) fn store_admitted(&mut self, response: &Response, admitted: Admitted) {
        let Some(pod) = response.as_object() else { return };
        if let Some(check) = admitted.unsimulated {
            self.note_reached(pod.key(), check);
        }
        if let Some(json) = admitted.with_defaults
            && let Some(manifest) = Arc::make_mut(&mut self.manifests).get_mut(&pod.meta.uid)
        {
            manifest.json = json.to_string().into();
        }
    }

    fn refuse(&mut self, request: &Request, create: &Create, (refusal, cause): Refused) -> Response {
        if let Refusal::QuotaUsedUp(quota) = refusal {
            self.await_quota_resync(quota);
        }
        let names = &self.cluster.names;
        let kind = self.cluster.kinds.get(request.target.kind);
        let name = names.text(if create.object.meta.name == Name::EMPTY {
            create.generate_name
        } else {
            create.object.meta.name
        });
        if refusal == Refusal::DefaultBelowRequest {
            let message = format!("Pod \"{name}\" is invalid: {cause}");
            return self.refusal(Reason::Invalid, &message);
        }
        let resource = [names.text(kind.resource), names.text(kind.group)].join(".");
        let message = format!(
            "{} \"{name}\" is forbidden: {cause}",
            resource.trim_end_matches('.')
        );
        self.refusal(Reason::Forbidden, &message)
    }

    /// Sets a timer for when the quota stops charging a deleted pod that no kubelet will remove.
    fn await_quota_resync(&mut self, quota: ObjectKey) {
        let all = self
            .cluster
            .kind_named(POD)
            .into_iter()
            .flat_map(|kind| self.api.of_kind(kind));
        let stuck = all.filter(|pod| {
            pod.meta.namespace == quota.namespace
                && pod.meta.is_deleting()
                && !pods::phase(pod).is_finished()
                && (self.is_kubelet_down(pods::node_name(pod)) || pod.meta.grace_period_is_zero())
        });
        let times = stuck.filter_map(|pod| quota::release_time(pod));
        if let Some(time) = times.filter(|&time| time > self.now).min() {
            self.controllers
                .agents
                .set_timer(Agent::QuotaResync(quota), time, Name::EMPTY);
        }
    }

    /// Lets the workloads whose pods were refused try again, if the event can make room for them.
    pub(super) fn retry_waiting_pods(&mut self, event: &WatchEvent) {
        let has_ended = event.change == Change::Deleted
            || matches!(&event.object.facts, Facts::Pod(pod) if pod.phase.is_finished());
        if has_ended && !self.controllers.reconcilers.rejected_workloads.is_empty() {
            self.retry_refused_pods();
        }
    }

    pub(super) fn retry_refused_pods(&mut self) {
        self.record_change();
        let effects = &mut Effects::off();
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers.reconcilers.requeue_rejected_workloads(&mut cx);
    }
}
