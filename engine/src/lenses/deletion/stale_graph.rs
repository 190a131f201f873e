//! Compares the garbage collector's graph with the API server. The graph lags until it has processed every watch event.

use super::event::{Event, EventKind};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Name, Object, ObjectKey, OwnerReference};
use kubeloupe_core::sim::World;

/// An owner is checked again whenever it loses a dependent, so comparing all of them would take quadratic time.
const MAX_COMPARED_DEPENDENTS: usize = 64;

/// The event for an owner that has `count` blocking dependents in the graph. If one of them no longer blocks it in the
/// API server, the event names that dependent.
pub(super) fn blocked_event(world: &World, owner: Identity, count: u32) -> Event {
    let (event, graph) = (Event::new(EventKind::Blocked(count), owner), world.gc().graph());
    let Some(node) =
        (graph.find(owner.uid)).filter(|&node| graph.dependents_len(node) <= MAX_COMPARED_DEPENDENTS)
    else {
        return Event {
            cause: "unchecked",
            ..event
        };
    };
    let blocks = |reference: &OwnerReference| reference.uid == owner.uid && reference.blocks_owner_deletion();
    let dependents = graph
        .dependents(node)
        .filter_map(|dependent| graph.get(dependent));
    let mut blockers = dependents.filter(|dependent| dependent.owners().iter().any(blocks));
    let stale = blockers.find_map(|dependent| {
        let cause = match stored(world, dependent.identity()) {
            None => "gone",
            Some(object) if object.meta.owner_references.iter().any(blocks) => return None,
            Some(_) => "unblocked",
        };
        Some(Event {
            cause,
            ..event.with_other(dependent.identity())
        })
    });
    stale.unwrap_or(event)
}

fn stored(world: &World, identity: Identity) -> Option<&Object> {
    let kinds = &world.cluster().kinds;
    let kind = kinds.find_served(identity.api_version, identity.kind)?;
    let namespace = if kinds.get(kind).is_namespaced() {
        identity.namespace
    } else {
        Name::EMPTY
    };
    let object = world.api().get(&ObjectKey {
        kind,
        namespace,
        name: identity.name,
    })?;
    (object.meta.uid == identity.uid).then_some(&**object)
}
