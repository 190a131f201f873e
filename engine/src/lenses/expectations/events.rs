//! Records the [`KeyEvent`](crate::lenses::events::KeyEvent)s of the app's view of ReplicaSet expectations.

use super::PodState;
use super::recording::{Recording, RequestKind, SyncRecord, is_pod_of_other_workload, replicas};
use crate::lenses::events::{Importance, Timeline, subject_of};
use crate::recorder::RecordedStep;
use kubeloupe_core::apiserver::{Change, Verb};
use kubeloupe_core::controllers::workloads::{
    ExpectationsCheck, WorkloadEffect, WorkloadEffectKind, controller_of,
};
use kubeloupe_core::object::internal::SyncError;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::{Action, Actor, Effect, Fault, Item, QueueName};
use kubeloupe_formats::title::ActionTitle;

/// Adds the events of a step. The step must already be recorded in `syncs`.
pub(super) fn record(
    Recording {
        timeline,
        syncs,
        has_loop_events,
        ..
    }: &mut Recording,
    step: &RecordedStep<'_>,
) {
    if let Action::Fault(fault) = step.action {
        add_fault_event(timeline, step, fault);
    }
    for effect in step.effects {
        if *has_loop_events {
            add_loop_event(timeline, step, effect);
        }
        match effect {
            Effect::Workload(effect) if effect.by == Actor::ReplicaSetController => {
                add_sync_events(timeline, step, effect, syncs);
                add_observation_events(timeline, step, effect);
            }
            Effect::Dropped { object, .. } => add_lost_event(timeline, step, object),
            _ => add_write_events(timeline, step, effect),
        }
    }
    if step
        .effects
        .iter()
        .any(|effect| matches!(effect, Effect::Call(call) if call.by == Actor::ReplicaSetController))
        && let Some(sync) = syncs
            .iter()
            .rfind(|sync| sync.last_request_position() == Some(step.position))
    {
        add_batch_events(timeline, step, sync);
    }
}

fn replica_set_subject(step: &RecordedStep<'_>, key: Name) -> String {
    format!("ReplicaSet {}", step.world.cluster().names.text(key))
}

/// Reports that a ReplicaSet enters or leaves the work queue, that it may not adopt, or that a Pod becomes ready.
fn add_loop_event(timeline: &mut Timeline, step: &RecordedStep<'_>, effect: &Effect) {
    match effect {
        // The controller reads a ReplicaSet from the API server only before it adopts a Pod.
        Effect::Call(call)
            if call.by == Actor::ReplicaSetController
                && matches!(call.request.verb, Verb::Get)
                && call.response.code == 404 =>
        {
            let name = step.world.cluster().names.text(call.request.target.name);
            timeline
                .add(
                    step,
                    "adoptionRefused",
                    &format!("ReplicaSet {name}"),
                    Importance::FirstInSeries,
                )
                .caption(|lang, name, _| tr!(lang, expectations_event_adoption_refused, name = name));
        }
        &Effect::Enqueued {
            queue: QueueName::ReplicaSet,
            item: Item::Key { key, .. },
            due: None,
            ..
        } => timeline
            .add(
                step,
                "queued",
                &replica_set_subject(step, key),
                Importance::FirstInSeries,
            )
            .caption(|lang, name, _| tr!(lang, expectations_event_queued, name = name)),
        &Effect::Dequeued {
            queue: QueueName::ReplicaSet,
            item: Item::Key { key, .. },
        } => timeline
            .add(
                step,
                "dequeued",
                &replica_set_subject(step, key),
                Importance::Never,
            )
            .caption(|lang, name, _| tr!(lang, expectations_event_dequeued, name = name)),
        Effect::Written {
            before: Some(before),
            after,
            ..
        } if [before, after].map(|pod| PodState::from_pod(pod)) == [PodState::Pending, PodState::Ready] => {
            timeline
                .add(
                    step,
                    "podReady",
                    &subject_of(step.world.cluster(), after),
                    Importance::FirstInSeries,
                )
                .caption(|lang, name, _| tr!(lang, expectations_event_pod_ready, name = name))
        }
        _ => {}
    }
}

fn add_fault_event(timeline: &mut Timeline, step: &RecordedStep<'_>, fault: &Fault) {
    let fault_id = match *fault {
        Fault::Lag { .. } => "lagEvents",
        Fault::LoseEvents { .. } | Fault::LoseNext { .. } => "loseEvents",
        Fault::Relist(_) => "relist",
        Fault::Quota { .. } => "quota",
        Fault::Expectations(true) => "heedExpectations",
        Fault::Expectations(false) => "ignoreExpectations",
        Fault::RestartControllers => "restartControllers",
        _ => return,
    };
    let event = timeline
        .add(step, "fault", "", Importance::StartsPhase)
        .detail(fault_id);
    event.caption(move |lang, _, _| match fault_id {
        "lagEvents" | "quota" | "heedExpectations" => String::new(),
        _ => tr!(lang, expectations_event_fault, fault = fault_id),
    });
}

/// Adds a timeline event which reports that a watch event for `object` was lost.
fn add_lost_event(timeline: &mut Timeline, step: &RecordedStep<'_>, object: &Object) {
    // An informer reports any event for an uncached object as an add.
    let mut cached_pods = step.world.workloads().cache().pods.iter();
    let is_creation = step.world.config().expectations
        && matches!(object.facts, Facts::Pod(_))
        && controller_of(object).is_some()
        && !object.meta.is_deleting()
        && !cached_pods.any(|pod| pod.meta.name == object.meta.name);
    let subject = subject_of(step.world.cluster(), object);
    let event = timeline.add(step, "eventLost", &subject, Importance::FirstInSeries);
    event.caption(move |lang, name, _| {
        if is_creation {
            tr!(lang, expectations_event_add_event_lost, name = name)
        } else {
            tr!(lang, expectations_event_watch_event_lost, name = name)
        }
    });
}

fn add_sync_events(
    timeline: &mut Timeline,
    step: &RecordedStep<'_>,
    effect: &WorkloadEffect,
    syncs: &[SyncRecord],
) {
    let mut replica_set_syncs = syncs.iter().rev().filter(|sync| sync.key == effect.key);
    let Some(sync) = replica_set_syncs.next() else {
        return;
    };
    let (subject, (cached_count, desired_count)) = (
        replica_set_subject(step, sync.key),
        sync.counted.unwrap_or_default(),
    );
    let uses_expectations = step.world.config().expectations;
    // A retry after a rejected request does not start a new phase (see `Timeline`), so that playback does not stop at
    // each retry. Repeated deletions by a controller without expectations do not start a phase either.
    let is_repeated = replica_set_syncs
        .find(|earlier_sync| earlier_sync.changes_pod_count())
        .is_some_and(|earlier_sync| {
            earlier_sync.failed || !uses_expectations && earlier_sync.deletions > 0 && sync.deletions > 0
        });
    let importance = if is_repeated {
        Importance::FirstInSeries
    } else {
        Importance::StartsPhase
    };
    match &effect.what {
        &WorkloadEffectKind::ExpectsCreations(count) => timeline
            .add(step, "expectsCreations", &subject, importance)
            .detail(count)
            .caption(move |lang, name, _| {
                if !uses_expectations {
                    return tr!(
                        lang,
                        expectations_event_creates_without_expectations,
                        name = name,
                        cached = cached_count,
                        desired = desired_count,
                        count = count
                    );
                }
                tr!(
                    lang,
                    expectations_event_expects_creations,
                    name = name,
                    cached = cached_count,
                    desired = desired_count,
                    count = count
                )
            }),
        WorkloadEffectKind::ExpectsDeletions(pods) => {
            let count = pods.len();
            timeline
                .add(step, "expectsDeletions", &subject, importance)
                .detail(count)
                .caption(move |lang, name, _| {
                    if !uses_expectations {
                        return tr!(
                            lang,
                            expectations_event_deletes_without_expectations,
                            name = name,
                            cached = cached_count,
                            desired = desired_count,
                            count = count
                        );
                    }
                    tr!(
                        lang,
                        expectations_event_expects_deletions,
                        name = name,
                        cached = cached_count,
                        desired = desired_count,
                        count = count
                    )
                });
        }
        WorkloadEffectKind::Pods { .. }
            if uses_expectations && sync.verdict == Some(ExpectationsCheck::Waiting) =>
        {
            timeline
                .add(step, "syncWaits", &subject, Importance::FirstInSeries)
                .detail("expectations")
                .caption(move |lang, _, _| {
                    tr!(
                        lang,
                        expectations_event_sync_waits,
                        cached = cached_count,
                        desired = desired_count
                    )
                })
        }
        // The check of expectations at the start of a sync found them expired.
        WorkloadEffectKind::Gate {
            verdict: ExpectationsCheck::Expired,
            ..
        } if uses_expectations => timeline
            .add(step, "expired", &subject, Importance::FirstInSeries)
            .caption(|lang, _, _| tr!(lang, expectations_event_expired).into()),
        WorkloadEffectKind::Failed(error) if matches!(**error, SyncError::Stale(_)) => timeline
            .add(step, "syncWaits", &subject, Importance::FirstInSeries)
            .detail("staleCache")
            .caption(|lang, _, _| tr!(lang, expectations_event_stale_cache).into()),
        _ => {}
    }
}

fn add_observation_events(timeline: &mut Timeline, step: &RecordedStep<'_>, effect: &WorkloadEffect) {
    // `left` holds the expectations that remain, and `tracked` is whether the deletion was expected.
    let (change, remaining_count) = match effect.what {
        WorkloadEffectKind::CreationObserved { left: Some(expected) } => ("creation", expected.add),
        WorkloadEffectKind::DeletionObserved {
            tracked: true,
            left: Some(expected),
            ..
        } => ("deletion", expected.del),
        _ => return,
    };
    let subject = replica_set_subject(step, effect.key);
    if !step.world.config().expectations {
        let event = timeline
            .add(step, "observed", &subject, Importance::Never)
            .detail(change);
        event.caption(|lang, _, _| tr!(lang, expectations_event_delivered).into());
        if remaining_count == 0 {
            let event = timeline.add(step, "fulfilled", &subject, Importance::Never);
            event.caption(|lang, _, _| tr!(lang, expectations_event_delivered).into());
        }
        return;
    }
    let event = timeline.add(
        step,
        "observed",
        &subject,
        if remaining_count > 0 {
            Importance::FirstInSeries
        } else {
            Importance::Never
        },
    );
    event.detail(change).caption(move |lang, _, _| {
        tr!(
            lang,
            expectations_event_observed,
            change = change,
            count = remaining_count
        )
    });
    if remaining_count == 0 {
        let event = timeline.add(step, "fulfilled", &subject, Importance::LastInSeries);
        event.caption(|lang, name, _| tr!(lang, expectations_event_fulfilled, name = name));
    }
}

fn add_write_events(timeline: &mut Timeline, step: &RecordedStep<'_>, effect: &Effect) {
    let Effect::Written {
        change,
        before,
        after,
        by: actor,
        ..
    } = effect
    else {
        return;
    };
    let subject = subject_of(step.world.cluster(), after);
    if let Some(count) = replicas(after).filter(|count| before.as_deref().and_then(replicas) != Some(*count))
    {
        let event = timeline
            .add(step, "scaled", &subject, Importance::StartsPhase)
            .detail(count);
        let is_told = step.title.is_some_and(|action| action.verb() == "scale");
        return event.caption(move |lang, name, _| match is_told {
            true => String::new(),
            false => tr!(lang, expectations_event_scaled, name = name, count = count),
        });
    }
    let starts_terminating =
        after.meta.is_deleting() && before.as_ref().is_some_and(|old| !old.meta.is_deleting());
    if *actor == Actor::Client {
        let is_delete =
            matches!(step.action, Action::Client(request) if matches!(request.verb, Verb::Delete(_)));
        let verb = match change {
            Change::Added => "create",
            Change::Modified if !is_delete => "update",
            _ => "delete",
        };
        // Only a drain writes in the client's name after the step of its action.
        let later = step
            .title
            .is_none()
            .then(|| ActionTitle::of_drain_write(step.world, after).into());
        let step = RecordedStep {
            lines: &[],
            title: step.title.or(later.as_ref()),
            ..*step
        };
        timeline
            .add(&step, "request", &subject, Importance::StartsPhase)
            .detail(verb)
            .caption(|_, _, _| String::new());
    }
    let has_controller = [before.as_deref(), Some(after)].map(|pod| pod.and_then(controller_of).is_some());
    let (event_name, importance) = match (change, has_controller) {
        _ if is_pod_of_other_workload(step.world, after) || !matches!(after.facts, Facts::Pod(_)) => return,
        (Change::Added, _) => ("created", Importance::Never),
        (Change::Deleted, _) => ("removed", Importance::LastInSeries),
        _ if starts_terminating => ("terminating", Importance::FirstAndLastInSeries),
        (_, [false, true]) => ("adopted", Importance::LastInSeries),
        (_, [true, false]) => ("released", Importance::LastInSeries),
        _ => return,
    };
    let event = timeline.add(
        step,
        event_name,
        &subject,
        if *actor == Actor::Client {
            Importance::Never
        } else {
            importance
        },
    );
    event.caption(move |lang, name, count| {
        let pods = tr!(lang, expectations_pod_name_or_count, name = name, count = count);
        tr!(
            lang,
            expectations_event_pod_change,
            change = event_name,
            pods = pods
        )
    });
}

/// Reports the slow start batches that this step completed.
fn add_batch_events(timeline: &mut Timeline, step: &RecordedStep<'_>, sync: &SyncRecord) {
    let (subject, sent_before_step) = (
        replica_set_subject(step, sync.key),
        sync.results(RequestKind::Create, step.position - 1).count(),
    );
    let mut sent_count = 0;
    for (batch, number) in sync.batches_at(step.position).into_iter().zip(1_u32..) {
        let (size, rejected_count) = (batch.size, batch.rejected);
        sent_count += size;
        if sent_count <= sent_before_step || batch.created + rejected_count < size {
            continue;
        }
        // A batch is not important if a `batchFailed` event follows it, or if the whole sync is one step, in which case
        // all of its batches have the same picture.
        let importance = if rejected_count > 0 || sync.start == step.position {
            Importance::Never
        } else {
            Importance::FirstInSeries
        };
        let event = timeline.add(step, "batch", &subject, importance).detail(size);
        event.caption(move |lang, _, _| tr!(lang, expectations_event_batch, number = number, count = size));
        if rejected_count > 0 {
            let skipped_count = sync.creations - sent_count;
            let event = timeline
                .add(step, "batchFailed", &subject, Importance::FirstAndLastInSeries)
                .detail(rejected_count);
            let quota = super::quota::used_up_quota(step.world, sync.key);
            event.caption(move |lang, _, _| match quota {
                Some(quota) => tr!(
                    lang,
                    expectations_event_batch_over_quota,
                    count = rejected_count,
                    size = size,
                    quota = quota,
                    skipped = skipped_count
                ),
                None => tr!(
                    lang,
                    expectations_event_batch_failed,
                    count = rejected_count,
                    size = size,
                    skipped = skipped_count
                ),
            });
        }
    }
}
