use super::controller::{NamespaceContext, Settings};
use super::resources::{Resource, discover_resources};
use crate::model::{Body, Cluster, DeleteOptions, Digester, Policy, Request, Response, Verb};
use crate::object::{
    ContentFailure, ContentFault, DiscoveryFailure, Duration, Facts, Name, Object, Reason, ResourceCount,
    Time,
};
use alloc::collections::{BTreeMap, VecDeque};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The assumed time for finalizers to finish, in seconds (upstream: `finalizerEstimateSeconds`; C-12).
const FINALIZER_ESTIMATE_S: i64 = 15;

/// Deletes a namespace's content one resource at a time (upstream: `deleteAllContent`; NS-12).
#[derive(Clone, Debug)]
pub(super) struct ContentDeletion {
    namespace: Name,
    deleted_at: Time,
    /// See [`Settings::pods_first`].
    pods_first: bool,
    /// See [`Settings::omit_totals`].
    omit_totals: bool,
    /// The current resource, followed by those not yet processed.
    resources: VecDeque<Resource>,
    next_call: Call,
    /// The estimated seconds until the current resource's objects are gone, based on their grace periods.
    grace_period_s: i64,
    summary: DeletionSummary,
}

/// The results of deleting a namespace's content during one sync.
#[derive(Clone, Debug, Default)]
pub(super) struct DeletionSummary {
    pub(super) discovery_failure: Option<DiscoveryFailure>,
    pub(super) failures: Vec<ContentFailure>,
    pub(super) remaining: Vec<ResourceCount>,
    /// The number of remaining objects with each finalizer.
    pub(super) finalizers: BTreeMap<Name, u32>,
    /// The estimated seconds until all remaining content is gone.
    pub(super) estimate_s: i64,
    /// Whether pods remain that are still within their grace period.
    pub(super) has_pods_in_grace_period: bool,
    /// The number of remaining pods, if the sync skipped all other resources because pods must be deleted first.
    pub(super) blocking_pod_count: Option<u32>,
    /// Whether the conditions omit the counts of remaining objects and finalizers (NS-15).
    pub(super) omit_totals: bool,
}

/// The pending request for the current resource (NS-13).
#[derive(Clone, PartialEq, Eq, Debug)]
enum Call {
    /// Lists pods to read their grace periods.
    ListPods,
    DeleteCollection,
    /// Lists the objects, because the resource does not support `deletecollection`.
    ListToDelete,
    /// Deletes these objects individually, starting with the last.
    Delete(Vec<Name>),
    /// Lists the objects that remain.
    ListRemaining,
}

impl ContentDeletion {
    pub(super) fn new(
        namespace: Name,
        deleted_at: Time,
        cx: &NamespaceContext<'_>,
        settings: &Settings,
    ) -> Self {
        let resources = discover_resources(cx, settings);
        ContentDeletion {
            namespace,
            deleted_at,
            pods_first: settings.pods_first,
            omit_totals: settings.omit_totals,
            next_call: resources.front().map_or(Call::ListRemaining, first_call),
            resources,
            grace_period_s: 0,
            summary: DeletionSummary {
                discovery_failure: cx.cluster.discovery_failure.clone(),
                ..DeletionSummary::default()
            },
        }
    }

    /// The next request, or `None` once all resources are processed.
    pub(super) fn request(&self) -> Option<Request> {
        let resource = self.resources.front()?;
        let (name, verb) = match &self.next_call {
            Call::ListPods | Call::ListToDelete | Call::ListRemaining => (Name::EMPTY, Verb::List),
            Call::DeleteCollection => (Name::EMPTY, Verb::DeleteCollection(background_options())),
            Call::Delete(names) => (*names.last()?, Verb::Delete(background_options())),
        };
        Some(resource.request(self.namespace, name, verb))
    }

    /// Handles the response to [`ContentDeletion::request`].
    pub(super) fn handle_response(&mut self, response: &Response, cx: &NamespaceContext<'_>) {
        let Some(&resource) = self.resources.front() else {
            return;
        };
        match core::mem::replace(&mut self.next_call, Call::ListRemaining) {
            Call::ListPods => match &response.body {
                Body::List(pods) => {
                    self.grace_period_s = longest_grace_period_s(pods, self.deleted_at, cx.now);
                    self.next_call = Call::DeleteCollection;
                }
                body => self.record_failure(resource, body, cx),
            },
            Call::DeleteCollection if response.is_success() => {}
            Call::DeleteCollection if is_ignored_error(response) => self.next_call = Call::ListToDelete,
            Call::DeleteCollection => self.record_failure(resource, &response.body, cx),
            Call::ListToDelete => match &response.body {
                Body::List(objects) => {
                    self.delete_each(objects.iter().rev().map(|object| object.meta.name).collect())
                }
                _ if is_ignored_error(response) => {}
                body => self.record_failure(resource, body, cx),
            },
            Call::Delete(mut names) => {
                if response.is_success() || is_ignored_error(response) {
                    names.pop();
                    self.delete_each(names);
                } else {
                    self.record_failure(resource, &response.body, cx);
                }
            }
            Call::ListRemaining => match &response.body {
                Body::List(objects) => self.record_remaining(resource, objects, cx),
                _ if is_ignored_error(response) => self.advance_to_next_resource(self.grace_period_s),
                body => self.record_failure(resource, body, cx),
            },
        }
    }

    fn delete_each(&mut self, names: Vec<Name>) {
        if !names.is_empty() {
            self.next_call = Call::Delete(names);
        }
    }

    /// Records the objects that remain after deleting a resource, and estimates how long they will take (NS-13).
    fn record_remaining(&mut self, resource: Resource, objects: &[Arc<Object>], cx: &NamespaceContext<'_>) {
        if objects.is_empty() {
            return self.advance_to_next_resource(0);
        }
        let kind = cx.cluster.kinds.get(resource.kind);
        let count = u32::try_from(objects.len()).unwrap_or(u32::MAX);
        self.summary.remaining.push(ResourceCount {
            group: kind.group,
            resource: kind.resource,
            count,
        });
        let mut has_finalizers = false;
        for &finalizer in objects.iter().flat_map(|object| &object.meta.finalizers) {
            has_finalizers = true;
            let count = self.summary.finalizers.entry(finalizer).or_default();
            *count = count.saturating_add(1);
        }
        let mut estimate_s = self.grace_period_s;
        self.summary.has_pods_in_grace_period |= estimate_s > 0;
        if estimate_s == 0 && has_finalizers {
            estimate_s = FINALIZER_ESTIMATE_S;
        } else if estimate_s == 0 {
            self.summary.failures.push(ContentFailure {
                group_version: resource.api_version,
                resource: kind.resource,
                fault: ContentFault::ItemsRemain,
            });
        }
        self.advance_to_next_resource(estimate_s);
        if resource.is_pods && self.pods_first {
            self.resources.clear();
            self.summary.blocking_pod_count = Some(count);
            self.summary.omit_totals = self.omit_totals;
        }
    }

    /// Records a failure for the current resource and continues with the next.
    fn record_failure(&mut self, resource: Resource, body: &Body, cx: &NamespaceContext<'_>) {
        let reason = match body {
            Body::Status(status) => status.reason,
            Body::Object(_) | Body::List(_) => None,
        };
        self.summary.failures.push(ContentFailure {
            group_version: resource.api_version,
            resource: cx.cluster.kinds.get(resource.kind).resource,
            fault: ContentFault::Refused(reason.unwrap_or(Reason::NotFound)),
        });
        self.advance_to_next_resource(self.grace_period_s);
    }

    /// Continues with the next resource. `estimate_s` is the time until the objects of the current one are gone.
    fn advance_to_next_resource(&mut self, estimate_s: i64) {
        self.summary.estimate_s = self.summary.estimate_s.max(estimate_s);
        self.grace_period_s = 0;
        self.resources.pop_front();
        self.next_call = self.resources.front().map_or(Call::ListRemaining, first_call);
    }

    pub(super) fn into_summary(self) -> DeletionSummary {
        self.summary
    }

    pub(super) fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        digester.number(self.resources.len() as u64);
        if let Some(resource) = self.resources.front() {
            digester.kind(cluster, resource.kind);
        }
        digester.signed(self.grace_period_s);
        match &self.next_call {
            Call::ListPods => digester.number(0),
            Call::DeleteCollection => digester.number(1),
            Call::ListToDelete => digester.number(2),
            Call::Delete(names) => {
                digester.number(3);
                for &name in names {
                    digester.name(&cluster.names, name);
                }
            }
            Call::ListRemaining => digester.number(4),
        }
        self.summary.digest(cluster, digester);
    }
}

impl DeletionSummary {
    /// The total number of remaining objects.
    pub(super) fn remaining_count(&self) -> u32 {
        self.remaining
            .iter()
            .fold(0, |sum, resource| sum.saturating_add(resource.count))
    }

    pub(super) fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        digester.number(u64::from(self.discovery_failure.is_some()));
        digester.number(self.failures.len() as u64);
        digester.signed(self.estimate_s);
        for count in &self.remaining {
            digester.name(&cluster.names, count.group);
            digester.name(&cluster.names, count.resource);
            digester.number(u64::from(count.count));
        }
        // A sum is independent of the map's order, which depends on when each finalizer name was interned.
        let entry_hash = |(&finalizer, &count): (&Name, &u32)| {
            cluster.names.hash_of(finalizer).wrapping_mul(u64::from(count))
        };
        digester.number(self.finalizers.iter().map(entry_hash).fold(0, u64::wrapping_add));
    }
}

fn first_call(resource: &Resource) -> Call {
    if resource.is_pods {
        Call::ListPods
    } else {
        Call::DeleteCollection
    }
}

/// Content is always deleted in the background, regardless of the namespace's own propagation policy (NS-14).
fn background_options() -> DeleteOptions {
    DeleteOptions {
        policy: Some(Policy::Background),
        ..DeleteOptions::default()
    }
}

/// Returns whether the API server lacks the object, resource or verb. The controller ignores these errors.
fn is_ignored_error(response: &Response) -> bool {
    let ignored_reasons = [None, Some(Reason::NotFound), Some(Reason::MethodNotAllowed)];
    !response.is_success() && ignored_reasons.contains(&response.reason())
}

/// The longest grace period of any unfinished pod, or 0 if that much time has passed since `deleted_at`.
fn longest_grace_period_s(pods: &[Arc<Object>], deleted_at: Time, now: Time) -> i64 {
    let grace_period_s = |pod: &Arc<Object>| match &pod.facts {
        Facts::Pod(facts) if !facts.phase.is_finished() => facts.termination_grace_period_s,
        _ => 0,
    };
    let longest_s = pods.iter().map(grace_period_s).max().unwrap_or(0).max(0);
    if now >= deleted_at + Duration::from_secs(longest_s) {
        0
    } else {
        longest_s
    }
}
