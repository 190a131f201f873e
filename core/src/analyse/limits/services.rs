//! Follows each Service's ready endpoints through a run, with the hosts that are routed to it.

use super::{Changes, endpoints};
use crate::controllers::reconcile::{ReconcileContext, json_array, kinds::*, placement, pods};
use crate::controllers::services::routes;
use crate::object::{Duration, Name, Object, ObjectKey, Time};
use crate::{Map, Set};
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A pod becomes an endpoint of the Services that select it, or stops being one.
#[derive(Clone, Debug)]
pub(crate) struct ReadinessChange {
    pub(crate) at: Time,
    pub(crate) pod: Arc<Object>,
    pub(crate) is_ready: bool,
}

/// What happens to a Service that has a ready pod at the start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ServiceState {
    /// It remains without a ready pod.
    Down,
    /// Like `Down`, but something that is not simulated may replace its pods.
    PossiblyDown,
    /// It has no ready pod for this long in total, and then recovers.
    Interrupted(Duration),
    /// It is deleted, although it still has a ready pod.
    Deleted,
    RemovedWithPods,
    /// It keeps its pods, but the routes to it are deleted.
    Unrouted,
}

#[derive(Clone, Debug)]
pub struct ServiceImpact {
    pub service: ObjectKey,
    pub state: ServiceState,
    /// The remaining routes that send requests to the Service, or receive them through its load balancer. For
    /// [`ServiceState::Unrouted`], the deleted routes.
    pub routes: Vec<ObjectKey>,
    /// The hosts of `routes`, and of the routes that are removed with the Service.
    pub hosts: Vec<String>,
}

/// The Services that a run affects, and the Services and routes that only may stop working. `cx` has the final state.
pub(crate) fn follow_services(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
) -> (Vec<ServiceImpact>, Vec<ObjectKey>) {
    let mut timelines = Map::<Name, Vec<&ReadinessChange>>::default();
    let mut deleted = Set::default();
    for object in &changes.deleted {
        if pods::is_healthy(object) || cx.is_kind(object.kind, SERVICE) {
            timelines.entry(object.meta.namespace).or_default();
        }
        deleted.insert(object.meta.uid);
    }
    for change in changes.timeline {
        if let Some(timeline) = timelines.get_mut(&change.pod.meta.namespace) {
            timeline.push(change);
        }
    }
    let (mut all_routes, aliases) = (Vec::new(), endpoints::aliases(cx));
    for kind in routes::ROUTE_KINDS {
        for route in cx.list_including_deleted(kind, None) {
            let mut backends = routes::backends(cx, route);
            let aliased = aliases.iter().filter(|(alias, _)| backends.contains(alias));
            backends.append(&mut aliased.map(|(_, target)| *target).collect());
            all_routes.push((route, backends));
        }
    }
    let (mut impacts, mut doubts) = (Vec::new(), Vec::new());
    for (&namespace, timeline) in &timelines {
        for service in cx.list_including_deleted(SERVICE, Some(namespace)) {
            let Some(mut state) = state_of(cx, service, timeline, &deleted) else {
                doubts.extend(loses_unselected_pods(cx, service, &deleted).then(|| service.key()));
                continue;
            };
            if state == ServiceState::Down && may_have_other_pods(cx, changes, service) {
                state = ServiceState::PossiblyDown;
                doubts.push(service.key());
            }
            let mut impact = ServiceImpact::new(service.key(), state);
            let (addresses, is_shared) = entry_addresses(cx, service);
            for (route, backends) in &all_routes {
                let has_address = !addresses.is_empty()
                    && routes::addresses(cx, route)
                        .iter()
                        .any(|own| addresses.contains(own));
                let is_affected = backends.contains(&service.key()) || has_address && !is_shared;
                let may_fail = has_address && !is_affected && !matches!(state, ServiceState::Interrupted(_));
                doubts.extend(cx.get_active(route.key()).filter(|_| may_fail).map(Object::key));
                if is_affected && cx.get_active(route.key()).is_some() {
                    impact.add_route(cx, route);
                } else if is_affected && state == ServiceState::RemovedWithPods {
                    impact.add_hosts(cx, route);
                }
            }
            // The clients of a Service that has been renamed may have moved. The limit `traffic` covers that.
            if state != ServiceState::Deleted || !impact.routes.is_empty() || !has_successor(cx, service) {
                impacts.push(impact);
            }
        }
    }
    for (route, backends) in &all_routes {
        if deleted.contains(&route.meta.uid) {
            for &service in &Set::from_iter(backends.iter().copied()) {
                if is_unrouted(cx, route, service, &all_routes) {
                    let mut impact = ServiceImpact::new(service, ServiceState::Unrouted);
                    impact.add_route(cx, route);
                    impacts.push(impact);
                }
            }
        }
    }
    (impacts, doubts)
}

/// Whether a remaining Service has the same selector.
fn has_successor(cx: &mut ReconcileContext<'_>, service: &Object) -> bool {
    let fields = cx.fields(service);
    cx.list(SERVICE, Some(service.meta.namespace)).any(|other| {
        !other.meta.is_deleting() && cx.fields(other)["spec"]["selector"] == fields["spec"]["selector"]
    })
}

/// Whether a Service without a selector loses every ready pod of its EndpointSlices. What maintains them is unknown.
fn loses_unselected_pods(cx: &mut ReconcileContext<'_>, service: &Object, deleted: &Set<Name>) -> bool {
    if !cx.fields(service)["spec"]["selector"].is_null() || cx.get_active(service.key()).is_none() {
        return false;
    }
    let listed = endpoints::listed_pods(cx, service);
    // A pod that has been replaced under the same name is not the listed one.
    let is_lost = |key: &ObjectKey| {
        cx.last_known(*key)
            .is_some_and(|pod| deleted.contains(&pod.meta.uid) || !cx.is_from_snapshot(pod))
    };
    !listed.is_empty() && listed.iter().all(is_lost)
}

/// Whether a Service that has no ready pod in the simulation may have one in the cluster.
fn may_have_other_pods(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, service: &Object) -> bool {
    let listed = endpoints::listed_pods(cx, service);
    listed.iter().any(|pod| cx.last_known(*pod).is_none())
        || endpoints::selects_by_run_time_label(cx, changes, service)
}

/// The addresses at which the Service may receive an Ingress's requests, and whether another Service may receive them
/// instead. Services that share an address differ in their ports, and an Ingress uses 80 and 443.
fn entry_addresses(cx: &mut ReconcileContext<'_>, service: &Object) -> (Vec<String>, bool) {
    let addresses = routes::addresses(cx, service);
    let may_serve_http = |cx: &mut ReconcileContext<'_>, service: &Object| {
        let fields = cx.fields(service);
        let ports = json_array(&fields["spec"]["ports"]);
        ports.is_empty() || ports.iter().any(|port| port["port"] == 80 || port["port"] == 443)
    };
    let mut others = Vec::new();
    if !addresses.is_empty() {
        others.extend(cx.list_including_deleted(SERVICE, None).filter(|other| {
            other.key() != service.key()
                && routes::addresses(cx, other)
                    .iter()
                    .any(|own| addresses.contains(own))
        }));
    }
    if !others.is_empty() && !may_serve_http(cx, service) {
        return (Vec::new(), false);
    }
    let is_shared = others.into_iter().any(|other| may_serve_http(cx, other));
    (addresses, is_shared)
}

impl ServiceImpact {
    fn new(service: ObjectKey, state: ServiceState) -> Self {
        ServiceImpact {
            service,
            state,
            routes: Vec::new(),
            hosts: Vec::new(),
        }
    }

    fn add_route(&mut self, cx: &mut ReconcileContext<'_>, route: &Object) {
        self.routes.push(route.key());
        self.add_hosts(cx, route);
    }

    fn add_hosts(&mut self, cx: &mut ReconcileContext<'_>, route: &Object) {
        for host in routes::hosts(cx, route, self.service) {
            if !self.hosts.contains(&host) {
                self.hosts.push(host);
            }
        }
    }
}

/// The number of ready pods of a Service at the end. `None` if it has no selector.
pub(super) fn ready_pod_count(cx: &mut ReconcileContext<'_>, service: &Object) -> Option<usize> {
    let selector = placement::spec_selector(cx, service)?;
    let pods = cx.list(POD, Some(service.meta.namespace));
    Some(
        pods.filter(|pod| pods::is_healthy(pod) && selector.matches(&pod.meta.labels))
            .filter(|pod| endpoints::has_target_port(cx, service, pod))
            .count(),
    )
}

fn state_of(
    cx: &mut ReconcileContext<'_>,
    service: &Object,
    timeline: &[&ReadinessChange],
    deleted: &Set<Name>,
) -> Option<ServiceState> {
    let selector = placement::spec_selector(cx, service)?;
    let own_changes = Vec::from_iter(timeline.iter().filter(|change| {
        selector.matches(&change.pod.meta.labels) && endpoints::has_target_port(cx, service, &change.pod)
    }));
    let is_deleted = deleted.contains(&service.meta.uid);
    // The Service is unaffected if its pods would also go without the deletion.
    let loses_pod = own_changes
        .iter()
        .any(|change| deleted.contains(&change.pod.meta.uid));
    if !is_deleted && (!loses_pod || cx.get_active(service.key()).is_none()) {
        return None;
    }
    let final_count = ready_pod_count(cx, service)?;
    // Go back from the end, where the count is known.
    let (mut count, mut gap, mut recovered_at) = (final_count, Duration::ZERO, None);
    for change in own_changes.iter().rev() {
        if change.is_ready {
            count = count.saturating_sub(1);
            recovered_at = Some(change.at);
        } else {
            if let (0, Some(end)) = (count, recovered_at) {
                gap = Duration(gap.0 + (end - change.at).0);
            }
            count += 1;
        }
    }
    match (is_deleted, final_count) {
        _ if count == 0 => None,
        (true, 0) => Some(ServiceState::RemovedWithPods),
        (true, _) => Some(ServiceState::Deleted),
        (false, 0) => Some(ServiceState::Down),
        (false, _) => (gap > Duration::ZERO).then_some(ServiceState::Interrupted(gap)),
    }
}

/// Whether a deleted route led to a Service that still works, and no remaining route has its hosts.
fn is_unrouted(
    cx: &mut ReconcileContext<'_>,
    route: &Object,
    service: ObjectKey,
    all_routes: &[(&Object, Vec<ObjectKey>)],
) -> bool {
    let hosts = routes::hosts(cx, route, service);
    let count = cx
        .get_active(service)
        .and_then(|service| ready_pod_count(cx, service));
    count > Some(0)
        && !all_routes.iter().any(|(other, backends)| {
            (backends.contains(&service) || !hosts.is_empty()) && cx.get_active(other.key()).is_some() && {
                let other_hosts = routes::hosts(cx, other, service);
                hosts.iter().all(|host| other_hosts.contains(host))
            }
        })
}
