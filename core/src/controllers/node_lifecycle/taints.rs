//! Helpers that read and patch the taints of a node, and record Events.

use super::NodeContext;
use crate::model::{Effect, EventReason, EventRecord, Identity, Patch, PatchForm, Response, Verb};
use crate::object::{Facts, List, Name, NodeFacts, Object, ObjectKey, Reason, Taint, Time};
use alloc::boxed::Box;
use alloc::vec::Vec;

/// The number of attempts to patch taints when writes conflict (K-13). The jittered waits between them are
/// not modelled.
const CONFLICT_TRIES: u32 = 5;

/// Adds and then removes taints, in separate writes (upstream: `SwapNodeControllerTaint`, NT-3). Returns whether both
/// succeeded.
pub(super) fn swap(
    cx: &mut NodeContext<'_>,
    node: &Object,
    to_add: &[Name],
    to_remove: &[Name],
    effect: Name,
) -> bool {
    let now = cx.now;
    let new_taint = |&key: &Name| Taint {
        key,
        value: Name::EMPTY,
        effect,
        time_added: Some(now),
    };
    let to_add: Vec<Taint> = to_add.iter().map(new_taint).collect();
    let to_remove: Vec<(Name, Name)> = to_remove.iter().map(|&key| (key, effect)).collect();
    add_or_update(cx, node.meta.name, &to_add) && remove(cx, node, &to_remove)
}

/// Upstream: `AddOrUpdateTaintOnNode`. An existing taint is updated in place with the new `timeAdded`. The write is
/// skipped only if the stored and the new `timeAdded` are equal to the nanosecond.
fn add_or_update(cx: &mut NodeContext<'_>, node: Name, taints: &[Taint]) -> bool {
    if taints.is_empty() {
        return true;
    }
    patch_taints(cx, node, |stored_taints| {
        let mut new_taints: Vec<Taint> = stored_taints.to_vec();
        let mut changed = false;
        for taint in taints {
            match new_taints
                .iter_mut()
                .find(|other| other.is(taint.key, taint.effect))
            {
                Some(existing) if existing == taint => {}
                Some(existing) => {
                    *existing = *taint;
                    changed = true;
                }
                None => {
                    new_taints.push(*taint);
                    changed = true;
                }
            }
        }
        changed.then_some(new_taints)
    })
}

/// Removes the taints with these keys and effects (upstream: `RemoveTaintOffNode`). Returns `false` on an error. Sends
/// no request if the caller's copy of the node has none of the taints.
pub(super) fn remove(cx: &mut NodeContext<'_>, node: &Object, taints: &[(Name, Name)]) -> bool {
    let current_taints = taints_of(node);
    if !taints
        .iter()
        .any(|&(key, effect)| current_taints.iter().any(|taint| taint.is(key, effect)))
    {
        return true;
    }
    patch_taints(cx, node.meta.name, |stored_taints| {
        let is_removed = |taint: &Taint| taints.iter().any(|&(key, effect)| taint.is(key, effect));
        let remaining: Vec<Taint> = stored_taints
            .iter()
            .copied()
            .filter(|taint| !is_removed(taint))
            .collect();
        (remaining.len() < stored_taints.len()).then_some(remaining)
    })
}

/// Reads the node and patches its taints to the result of `update`, unless that is `None`. The first read may be
/// served from the API server's cache; reads after a conflict are not.
fn patch_taints(
    cx: &mut NodeContext<'_>,
    node: Name,
    update: impl Fn(&[Taint]) -> Option<Vec<Taint>>,
) -> bool {
    let key = cx.node_key(node);
    for attempt in 0..CONFLICT_TRIES {
        let get_response = cx.send(key, Verb::Get, attempt == 0);
        let Some(stored_node) = get_response.as_object().cloned() else {
            return false;
        };
        let Some(mut taints) = update(taints_of(&stored_node)) else {
            return true;
        };
        for taint in &mut taints {
            taint.time_added = taint.time_added.map(Time::truncate_to_seconds);
        }
        // Times are stored in whole seconds. If the rounded taints equal the stored ones, the patch has only the
        // resourceVersion.
        let changed = taints != taints_of(&stored_node);
        let patch = Patch {
            form: PatchForm::Strategic,
            resource_version: Some(stored_node.meta.resource_version),
            taints: changed.then(|| List::from(taints)),
            ..Patch::default()
        };
        let response = cx.request(key, Verb::Patch(Box::new(patch)));
        if response.reason() != Some(Reason::Conflict) {
            return response.is_success();
        }
    }
    false
}

pub(super) fn node_facts(node: &Object) -> Option<&NodeFacts> {
    match &node.facts {
        Facts::Node(facts) => Some(facts),
        _ => None,
    }
}

pub(super) fn taints_of(node: &Object) -> &[Taint] {
    node_facts(node).map_or(&[], |facts| &facts.taints)
}

pub(super) fn has_taint(node: &Object, key: Name, effect: Name) -> bool {
    taints_of(node).iter().any(|taint| taint.is(key, effect))
}

/// Records an Event about an object.
pub(super) fn record_event(cx: &mut NodeContext<'_>, key: ObjectKey, uid: Name, reason: EventReason) {
    let kind = cx.cluster.kinds.get(key.kind);
    let regarding = Identity {
        api_version: kind.preferred_api_version(),
        kind: kind.kind,
        namespace: key.namespace,
        name: key.name,
        uid,
    };
    cx.fx
        .push_event(Effect::EventRecorded(EventRecord { regarding, reason }));
}

pub(super) fn is_not_found(response: &Response) -> bool {
    response.reason() == Some(Reason::NotFound)
}
