//! The `end` event, which summarizes a run or explains why a deletion is stuck.

use super::caption::PVC_PROTECTION_FINALIZER;
use super::drains::UnfinishedDrain;
use super::event::{EPHEMERAL, Event, EventKind, full_name, identity_of, short_name};
use super::extract::finalizers;
use super::status::workload_status;
use super::{ObjectRecord, awaited_disabled_controller};
use crate::lenses::events::{KeyEvent, join_sentences};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::internal::kinds::CLAIM;
use kubeloupe_core::object::{DiscoveryFailure, Facts, Name, Object, PodPhase};
use kubeloupe_core::sim::World;
use kubeloupe_core::{Map, Set};
use kubeloupe_formats::survival::describe_pending_pod;
use kubeloupe_formats::text::Lang;

/// A kind of change that is counted in the caption of the `end` event.
#[derive(Clone, Copy, Debug)]
pub(super) enum Change {
    Removed,
    Orphaned,
    Created,
    VolumeDeleted,
}

impl Change {
    pub(super) fn of(event: &Event) -> Option<Self> {
        match event.kind {
            EventKind::Removed(_) => Some(Change::Removed),
            EventKind::ReferenceRemoved => Some(Change::Orphaned),
            EventKind::Created => Some(Change::Created),
            EventKind::Volume("deleted") if event.cause != EPHEMERAL => Some(Change::VolumeDeleted),
            _ => None,
        }
    }
}

/// The `end` event. If objects are still Terminating, it explains the one whose UID has the lowest `sort_key`; objects
/// without a key are ignored.
pub(super) fn end_event(
    world: &World,
    position: usize,
    changes: impl Iterator<Item = (Change, Name)>,
    sort_key: impl Fn(Name) -> Option<usize>,
) -> KeyEvent {
    let names = &world.cluster().names;
    let drain = |lang| UnfinishedDrain::of(world).map(|drain| drain.describe(lang));
    let terminating = world.api().objects().filter(|object| object.meta.is_deleting());
    let first_terminating = terminating
        .filter_map(|object| Some((sort_key(object.meta.uid)?, object)))
        .min_by_key(|(sort_key, object)| (*sort_key, object.meta.resource_version));
    let Some((_, object)) = first_terminating else {
        let changes = Vec::from_iter(changes);
        let counts = count_changes(changes.iter().copied());
        let is_new = |pod: &Object| {
            changes
                .iter()
                .any(|&(change, uid)| uid == pod.meta.uid && matches!(change, Change::Created))
        };
        let blocked = world.api().objects().find(|pod| {
            matches!(&pod.facts, Facts::Pod(facts) if facts.phase == PodPhase::Pending)
                && world.is_start_blocked(pod)
                && is_new(pod)
        });
        let failing = world
            .api()
            .objects()
            .filter(|object| sort_key(object.meta.uid).is_some())
            .find_map(|pod| {
                let status = workload_status(world, pod).filter(|status| status.ends_with("BackOff"))?;
                Some((names.text(pod.meta.name), status))
            });
        return KeyEvent::new(
            position,
            world.now(),
            "end",
            String::new(),
            "done".to_owned(),
            |lang| {
                let failure =
                    failing.map(|(name, status)| tr!(lang, event_end_failing, name = name, status = status));
                let failure = failure.or_else(|| {
                    let cause = describe_pending_pod(world, blocked?, lang)?;
                    Some(tr!(
                        lang,
                        reason_pending,
                        pod = names.text(blocked?.meta.name),
                        cause = cause
                    ))
                });
                let summary = drain(lang).unwrap_or_else(|| summary_caption(counts, lang));
                join_sentences(summary, &failure.unwrap_or_default(), lang)
            },
        );
    };
    let found @ (subject, reason, _) = find_blocker(world, object);
    // The caption follows a claim to the stuck Pod that uses it. The subject remains the claim, as lessons name it.
    let pod = (reason == "claim")
        .then(|| terminating_user(world, subject))
        .flatten();
    let (blocker, reason, finalizer) = pod.map_or(found, |pod| find_blocker(world, pod));
    let disabled_controller = awaited_disabled_controller(world, blocker);
    let has_second_cause = reason != "discovery"
        && matches!(&object.facts, Facts::Namespace(facts) if facts.spec_finalizers.contains(&Name::KUBERNETES));
    let [object, subject, blocker] =
        [object, subject, blocker].map(|object| identity_of(world.cluster(), object));
    let failing_apis: Vec<&str> = match &world.cluster().discovery_failure {
        Some(DiscoveryFailure::Groups(groups)) => groups
            .iter()
            .map(|group| names.text(group.group_version))
            .collect(),
        _ => Vec::new(),
    };
    let is_stuck = world.is_quiescent();
    let detail = if is_stuck { "stuck" } else { "running" };
    let caption = |lang| {
        let state_sentence = tr!(
            lang,
            event_end_terminating,
            object = short_name(names, object),
            stuck = is_stuck
        );
        let (blocker, finalizer) = (short_name(names, blocker), names.text(finalizer));
        let blocker_sentence = match disabled_controller {
            Some(controller) => tr!(
                lang,
                event_end_controller_disabled,
                blocker = blocker,
                controller = controller
            ),
            None if reason == "discovery" && !failing_apis.is_empty() => tr!(
                lang,
                event_end_unavailable_api,
                blocker = blocker,
                api = failing_apis[0],
                count = failing_apis.len() - 1
            ),
            None => tr!(
                lang,
                event_end_blocker,
                blocker = blocker,
                reason = reason,
                finalizer = finalizer
            ),
        };
        let api_sentence = failing_apis.first().filter(|_| has_second_cause).map(|api| {
            tr!(
                lang,
                event_end_also_unavailable_api,
                api = *api,
                count = failing_apis.len() - 1
            )
        });
        std::iter::once(blocker_sentence)
            .chain(api_sentence)
            .chain(UnfinishedDrain::of(world).map(|drain| drain.state(lang)))
            .fold(state_sentence, |first, second| {
                tr!(lang, event_sentences, first = first, second = second)
            })
    };
    KeyEvent {
        uid: Some(subject.uid),
        ..KeyEvent::new(
            position,
            world.now(),
            "end",
            full_name(names, subject),
            detail.to_owned(),
            caption,
        )
    }
}

/// The number of objects for each [`Change`], in the order of its variants.
fn count_changes(changes: impl Iterator<Item = (Change, Name)>) -> [usize; 4] {
    let (mut removed_count, mut created_count) = (0, 0);
    let (mut orphaned_uids, mut volume_uids) = (Set::default(), Set::default());
    for (change, uid) in changes {
        match change {
            Change::Removed => {
                removed_count += 1;
                orphaned_uids.swap_remove(&uid);
            }
            Change::Orphaned => orphaned_uids.extend([uid]),
            Change::Created => created_count += 1,
            Change::VolumeDeleted => volume_uids.extend([uid]),
        }
    }
    [
        removed_count,
        orphaned_uids.len(),
        created_count,
        volume_uids.len(),
    ]
}

fn summary_caption(
    [removed_count, orphaned_count, created_count, volume_count]: [usize; 4],
    lang: Lang,
) -> String {
    let extra_sentences = [
        (volume_count > 0).then(|| tr!(lang, event_end_volumes, count = volume_count)),
        (orphaned_count > 0).then(|| tr!(lang, event_end_orphaned, count = orphaned_count)),
        (created_count > 0).then(|| tr!(lang, event_end_created, count = created_count)),
    ];
    extra_sentences.into_iter().flatten().fold(
        tr!(lang, event_end_removed, count = removed_count),
        |first, second| tr!(lang, event_sentences, first = first, second = second),
    )
}

/// Follows the chain of objects that delay the removal of `object`. Returns the last object of that chain, the `reason`
/// argument of the Fluent message `event_end_blocker`, and that object's first finalizer.
fn find_blocker<'a>(world: &'a World, mut object: &'a Object) -> (&'a Object, &'static str, Name) {
    let names = &world.cluster().names;
    let mut blocker_by_owner: Map<Name, &Object> = Map::default();
    for dependent in world.api().objects() {
        for reference in dependent
            .meta
            .owner_references
            .iter()
            .filter(|reference| reference.blocks_owner_deletion())
        {
            blocker_by_owner.entry(reference.uid).or_insert(dependent);
        }
    }
    let mut visited = Set::default();
    while visited.insert(object.key()) {
        if !object.meta.is_deleting() {
            return (object, "remains", Name::EMPTY);
        }
        let dependent = blocker_by_owner
            .get(&object.meta.uid)
            .copied()
            .filter(|_| object.meta.has_finalizer(Name::FOREGROUND_DELETION));
        let finalizer = finalizers(object).next().unwrap_or(Name::EMPTY);
        let Some(next) = dependent
            .or_else(|| remaining_content(world, object))
            .filter(|_| awaited_disabled_controller(world, object).is_none())
        else {
            let reason = match finalizer {
                _ if !object.meta.grace_period_is_zero() => "kubelet",
                Name::EMPTY => "remains",
                Name::KUBERNETES if world.cluster().discovery_failure.is_some() => "discovery",
                _ if names.text(finalizer) == PVC_PROTECTION_FINALIZER => "claim",
                _ => "finalizer",
            };
            return (object, reason, finalizer);
        };
        object = next;
    }
    (object, "cycle", Name::EMPTY)
}

/// An object that delays the removal of `object`. For a Namespace, that is an object in it, and for a CRD, a custom
/// resource. For a PersistentVolumeClaim, it is a terminating Pod that uses the claim and remains because kubelets are
/// not simulated. In a Namespace, terminating Pods are preferred, because other content waits for them.
fn remaining_content<'a>(world: &'a World, object: &Object) -> Option<&'a Object> {
    let content = match &object.facts {
        Facts::Namespace(facts) if facts.spec_finalizers.contains(&Name::KUBERNETES) => {
            let content = world
                .api()
                .objects()
                .filter(|item| item.meta.namespace == object.meta.name);
            let first =
                content.min_by_key(|item| (!item.meta.is_deleting(), !matches!(item.facts, Facts::Pod(_))));
            first.filter(|item| item.meta.is_deleting() || world.cluster().discovery_failure.is_none())
        }
        Facts::Crd(facts) => world.api().of_kind(facts.defines?).next(),
        _ if world.cluster().is_kind(object.kind, CLAIM) && !world.config().runs(ControllerId::Kubelet) => {
            let pod = terminating_user(world, object);
            return pod.filter(|pod| awaited_disabled_controller(world, pod) == Some("kubelet"));
        }
        _ => None,
    };
    content.map(|object| &**object)
}

/// A terminating Pod that uses a claim.
fn terminating_user<'a>(world: &'a World, claim: &Object) -> Option<&'a Object> {
    let name = world.cluster().names.text(claim.meta.name);
    let pod = world.api().objects().find(|pod| {
        matches!(pod.facts, Facts::Pod(_))
            && pod.meta.namespace == claim.meta.namespace
            && pod.meta.is_deleting()
            && (ObjectRecord::new(world, pod, 0).storage_names.iter()).any(|claim| claim == name)
    });
    pod.map(|pod| &**pod)
}
