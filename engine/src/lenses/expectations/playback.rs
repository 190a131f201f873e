//! The steps at which playback stops, the captions and the outcome in the expectations view. A session has one run, and
//! optionally a second run of the same scenario without expectations.

use super::recording::{Recording, RequestKind};
use super::scene::Scene;
use super::{comparison_steps, have_different_totals, omitted_safeguards, runaway_position};
use crate::lenses::events::{describe_refusal, join_sentences};
use crate::session::Session;
use crate::text::format_countdown;
use kubeloupe_core::controllers::workloads::ExpectationsCheck;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;

/// The positions at which playback stops: the start, the end, the actions, the important events of the first run, and the
/// [`comparison_steps`].
pub fn key_positions(session: &Session<Recording>) -> BTreeSet<usize> {
    let mut positions = BTreeSet::from([0, session.length()]);
    let (timeline, titles) = (&session.primary().recorder.timeline, session.primary().titles());
    let own = timeline
        .key_positions()
        .filter(|&position| titles.at(position).is_none());
    let own = own.chain(titles.actions().map(|action| action.position));
    positions.extend(own.filter_map(|run_position| timeline_position(session, 0, run_position)));
    positions.extend(comparison_steps(session).iter().map(|step| step.position));
    positions
}

/// The positions through which the animation from `from` to `to` passes. The last one is `to`.
pub fn waypoints(session: &Session<Recording>, from: usize, to: usize) -> Vec<usize> {
    let mut positions = BTreeSet::new();
    for (index, run) in session.runs().iter().enumerate() {
        let run_positions = run.recorder.waypoints.iter();
        positions.extend(
            run_positions.filter_map(|&run_position| timeline_position(session, index, run_position)),
        );
    }
    select_waypoints(positions.into_iter(), from, to)
}

/// The positions of the steps that change the picture of any run.
pub fn drawn_positions(session: &Session<Recording>) -> impl Iterator<Item = usize> {
    session.runs().iter().enumerate().flat_map(move |(index, run)| {
        let steps = run.recorder.drawn_steps.iter();
        steps.filter_map(move |&step| timeline_position(session, index, step))
    })
}

/// Converts a position of the run at `index` to a position on the session's timeline.
pub fn timeline_position(session: &Session<Recording>, index: usize, run_position: usize) -> Option<usize> {
    session.find(|position| session.run_position(index, position) >= run_position)
}

/// Describes the step that led to `position`, at which the first run shows `scene`. Also returns the index of the run
/// that the text is about.
pub fn caption(session: &Session<Recording>, position: usize, scene: &Scene, lang: Lang) -> (usize, String) {
    let omitted = omitted_safeguards(session);
    let event_caption = |index: usize, important_only: bool| {
        let run_position = session.run_position(index, position);
        let timeline = &session.runs().get(index)?.recorder.timeline;
        if run_position == session.run_position(index, position.checked_sub(1)?) {
            return None;
        }
        let action = || {
            session.runs()[index].titles().at(run_position).map(|action| {
                join_sentences(
                    action.sentence(lang),
                    &describe_refusal(action.refusal, lang),
                    lang,
                )
            })
        };
        let text = if important_only {
            timeline.caption(run_position, lang).or_else(action)
        } else {
            timeline.last_event_caption(run_position, lang)
        }?;
        Some(match index {
            0 => (0, text),
            _ => (
                index,
                tr!(
                    lang,
                    expectations_event_in_comparison_run,
                    omitted = omitted,
                    event = text
                ),
            ),
        })
    };
    let compared = comparison_steps(session)
        .into_iter()
        .find(|step| (step.run, step.position) == (1, position));
    if let Some(step) = compared.filter(|_| event_caption(0, true).is_none()) {
        return (
            1,
            tr!(
                lang,
                expectations_event_in_comparison_run,
                omitted = omitted,
                event = step.cause(session, lang)
            ),
        );
    }
    let mut candidates = [(0, true), (1, true), (0, false), (1, false)].into_iter();
    match candidates.find_map(|(index, important_only)| event_caption(index, important_only)) {
        Some(found) => found,
        None if position == 0 => (0, tr!(lang, expectations_event_start).into()),
        None => (
            0,
            status_text(scene, scene.time, lang)
                .unwrap_or_else(|| tr!(lang, expectations_status_steady).into()),
        ),
    }
}

/// Says what the runs wait for at `time`, which is before the next step after `scenes`.
pub fn wait_caption(scenes: &[Scene], time: Time, lang: Lang) -> String {
    let other_status = || {
        let text = status_text(scenes.get(1)?, time, lang)?;
        let omitted = scenes[0].safeguards.omitted_in(scenes[1].safeguards);
        Some(tr!(
            lang,
            expectations_event_in_comparison_run,
            omitted = omitted,
            event = text
        ))
    };
    let status = status_text(&scenes[0], time, lang).or_else(other_status);
    status.unwrap_or_else(|| tr!(lang, expectations_status_idle).into())
}

/// Summarizes the runs, which must have ended.
pub fn outcome(session: &Session<Recording>, lang: Lang) -> String {
    let created_count = |recording: &Recording| recording.timeline.count("created");
    let recording = &session.primary().recorder;
    if runaway_position(session).is_some() {
        return tr!(
            lang,
            expectations_outcome_runaway,
            omitted = omitted_safeguards(session),
            count = created_count(recording)
        );
    } else if let Some(other_run) = session.runs().get(1) {
        return tr!(
            lang,
            expectations_outcome_compared,
            omitted = omitted_safeguards(session),
            count = created_count(recording),
            count_without_expectations = created_count(&other_run.recorder)
        );
    }
    let request_count = |kind, succeeded: bool| {
        let results = recording
            .syncs
            .iter()
            .flat_map(|sync| sync.results(kind, usize::MAX));
        results.filter(|&ok| ok == succeeded).count()
    };
    let (deleted_count, rejected_count) = (
        request_count(RequestKind::Delete, true),
        request_count(RequestKind::Create, false),
    );
    tr!(
        lang,
        expectations_outcome,
        count = created_count(recording),
        deleted = deleted_count,
        rejected = rejected_count
    )
}

/// The caption of the last position, which compares the runs. It counts Pods instead of requests, because a controller
/// without expectations deletes the same Pod several times.
pub fn conclusion(session: &Session<Recording>, lang: Lang) -> String {
    let timelines = session.runs().iter().map(|run| &run.recorder.timeline);
    let mut counts = timelines.map(|timeline| ["created", "removed"].map(|name| timeline.count(name)));
    let [count, removed] = counts.next().unwrap_or_default();
    let recording = &session.primary().recorder;
    let state = recording
        .terminating_focus()
        .map(|name| tr!(lang, expectations_conclusion_terminating, name = name));
    let totals = tr!(lang, expectations_conclusion, count = count, removed = removed);
    let first = join_sentences(state.unwrap_or_default(), &totals, lang);
    let omitted = omitted_safeguards(session);
    let minor = session.primary().world().cluster().minor;
    let without = tr!(
        lang,
        expectations_conclusion_without,
        omitted = omitted,
        minor = minor
    );
    let text = match counts.next() {
        None => first,
        Some([count, _]) if runaway_position(session).is_some() => tr!(
            lang,
            expectations_conclusion_runaway,
            without = without,
            first = first,
            count = count
        ),
        Some(other) if other == [count, removed] => tr!(
            lang,
            expectations_conclusion_same,
            without = without,
            first = first
        ),
        Some([count, removed]) => tr!(
            lang,
            expectations_conclusion_compared,
            without = without,
            first = first,
            count = count,
            removed = removed
        ),
    };
    let has_requeued = recording
        .timeline
        .outline()
        .any(|event| event.detail == "staleCache");
    let text = match omitted == "both" && has_requeued && have_different_totals(session) {
        true => join_sentences(text, tr!(lang, expectations_conclusion_check), lang),
        false => text,
    };
    let drain = recording.drain_states.last().and_then(|state| state.1.as_ref());
    let text = join_sentences(text, drain.map_or("", |texts| &texts[lang as usize]), lang);
    match recording.first_uncounted_pod {
        Some(_) => join_sentences(text, tr!(lang, expectations_conclusion_uncounted), lang),
        None => text,
    }
}

/// A few evenly spread positions between `from` and `to`, followed by `to`.
pub fn select_waypoints(positions: impl Iterator<Item = usize>, from: usize, to: usize) -> Vec<usize> {
    const MAX_WAYPOINTS: usize = 6;
    let intermediate_positions: Vec<_> = positions
        .filter(|&position| from < position && position < to)
        .collect();
    let stride = intermediate_positions.len().div_ceil(MAX_WAYPOINTS).max(1);
    intermediate_positions
        .into_iter()
        .step_by(stride)
        .chain([to])
        .collect()
}

/// A sentence that says what the first ReplicaSet in `scene` is waiting for at `now`. `None` if it is steady.
fn status_text(scene: &Scene, now: Time, lang: Lang) -> Option<String> {
    let Some(replica_set) = scene.replica_sets.first() else {
        return Some(tr!(lang, expectations_status_absent).into());
    };
    let format_time_until = |time: Time| format_countdown(lang, time - now);
    let (counts, unobserved_count) = (
        replica_set.counts,
        replica_set.counts.add.max(0) + replica_set.counts.del.max(0),
    );
    Some(match (replica_set.verdict, replica_set.expected) {
        (Some(ExpectationsCheck::Waiting), Some(expected)) => match scene.pending_events().next() {
            Some((_, due)) if due > now => {
                tr!(
                    lang,
                    expectations_status_waiting,
                    count = unobserved_count,
                    delay = format_time_until(due)
                )
            }
            None if scene.requests.drawn_requests_progress.is_none() && expected.set_at < now => {
                tr!(
                    lang,
                    expectations_status_no_pending_event,
                    count = unobserved_count,
                    delay = format_time_until(expected.holds_until())
                )
            }
            _ => tr!(lang, expectations_status_expecting, count = unobserved_count),
        },
        (Some(ExpectationsCheck::Expired), _) => tr!(lang, expectations_status_expired).into(),
        _ if let Some((time, failure_count)) = replica_set.retry => {
            tr!(
                lang,
                expectations_status_retry,
                count = failure_count,
                delay = format_time_until(time)
            )
        }
        _ if counts.stored != counts.desired => {
            tr!(
                lang,
                expectations_status_mismatch,
                count = counts.stored,
                desired = counts.desired
            )
        }
        _ if counts.stored != counts.cached => {
            tr!(
                lang,
                expectations_status_stale_cache,
                count = counts.stored,
                cached = counts.cached
            )
        }
        _ => return None,
    })
}
