//! The steps that a second run, without expectations, adds to those of the first: where the two first differ, one
//! cycle of its mistakes after each of the user's actions, and one step for all further cycles.

use super::recording::Recording;
use super::scene::Safeguards;
use super::timeline_position;
use crate::lenses::events::EventOutline;
use crate::session::Session;
use kubeloupe_core::Map;
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::text::Lang;

/// The events of the syncs that create or delete Pods.
const DECISIONS: [&str; 2] = ["expectsCreations", "expectsDeletions"];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ComparisonStep {
    /// The position on the session's timeline.
    pub position: usize,
    /// The index of the run whose sync it describes.
    pub run: usize,
    run_position: usize,
    event: &'static str,
    is_first_difference: bool,
    /// The number of syncs that it stands for.
    sync_count: usize,
    /// See [`omitted_safeguards`].
    omitted: &'static str,
}

impl ComparisonStep {
    pub fn title(&self, lang: Lang) -> String {
        let step = match self.event {
            _ if self.run == 0 => "differs",
            _ if self.sync_count > 1 => "repeats",
            event => event,
        };
        let title = tr!(
            lang,
            expectations_comparison_title,
            step = step,
            omitted = self.omitted,
            count = self.sync_count
        );
        match self.is_first_difference {
            true => tr!(lang, expectations_comparison_first, title = title),
            false => title,
        }
    }

    pub fn cause(&self, session: &Session<Recording>, lang: Lang) -> String {
        if self.sync_count > 1 {
            return tr!(lang, expectations_comparison_repeats).to_owned();
        }
        let timeline = &session.runs()[self.run].recorder.timeline;
        timeline
            .caption_of(self.event, self.run_position, lang)
            .unwrap_or_default()
    }
}

/// What the second run lacks: `expectations`, or `both` those and the stale cache check of the first run. With that
/// check, a controller creates no extra Pods even without expectations. Every text about the second run says which.
pub fn omitted_safeguards(session: &Session<Recording>) -> &'static str {
    let [first, last] = [0, session.runs().len() - 1].map(|run| Safeguards::of(session.runs()[run].world()));
    first.omitted_in(last)
}

/// Whether the runs have created different numbers of Pods.
pub fn have_different_totals(session: &Session<Recording>) -> bool {
    let counts = Vec::from_iter(
        session
            .runs()
            .iter()
            .map(|run| run.recorder.timeline.count("created")),
    );
    counts.first() != counts.last()
}

/// Empty if the session has one run, or if both runs create and delete the same numbers of Pods at the same times.
pub fn comparison_steps(session: &Session<Recording>) -> Vec<ComparisonStep> {
    let [first, second] = session.runs() else {
        return Vec::new();
    };
    let events = [first, second].map(|run| Vec::from_iter(run.recorder.timeline.outline()));
    let decisions = events
        .each_ref()
        .map(|events| Vec::from_iter(events.iter().filter(|event| DECISIONS.contains(&event.name))));
    let pairs = decisions[0].iter().zip(&decisions[1]);
    let shared_count = pairs
        .take_while(|(one, other)| (one.time, one.name, one.detail) == (other.time, other.name, other.detail))
        .count();
    let step = |run: usize, event: &EventOutline<'_>, sync_count| {
        // The step ends after the sync's requests, so that the picture shows their result.
        let later = &events[run][events[run].partition_point(|other| other.position <= event.position)..];
        let requests = later
            .iter()
            .take_while(|other| other.time == event.time && !DECISIONS.contains(&other.name));
        Some(ComparisonStep {
            position: timeline_position(session, run, requests.last().unwrap_or(event).position)?,
            run,
            run_position: event.position,
            event: event.name,
            is_first_difference: false,
            sync_count,
            omitted: omitted_safeguards(session),
        })
    };

    let (mut steps, later) = (Vec::new(), &decisions[1][shared_count..]);
    let own = decisions[0]
        .get(shared_count)
        .filter(|own| later.first().is_none_or(|other| own.time < other.time));
    steps.extend(own.and_then(|own| step(0, own, 1)));
    let actions_done = |event: &EventOutline<'_>| second.actions_done(event.position);
    for phase in later.chunk_by(|one, next| actions_done(one) == actions_done(next)) {
        // A cycle is a series of creations and a series of deletions, in either order.
        let turn = phase
            .iter()
            .position(|event| event.name != phase[0].name)
            .unwrap_or(phase.len());
        for series in [&phase[..turn], &phase[turn..]] {
            let Some((first, rest)) = series.split_first() else {
                continue;
            };
            steps.extend(step(1, first, 1));
            steps.extend(rest.last().and_then(|last| step(1, last, rest.len())));
        }
    }
    if let Some(first) = steps.first_mut() {
        first.is_first_difference = true;
    }
    steps
}

/// The run without expectations is stopped after this many cycles in which it creates and deletes Pods.
const RUNAWAY_CYCLES: usize = 3;

/// The position of the second run at which it starts a further cycle, although the first has come to rest.
pub fn runaway_position(session: &Session<Recording>) -> Option<usize> {
    let [first, second] = session.runs() else {
        return None;
    };
    let action_count = second
        .scenario()
        .filter(|scenario| scenario.until == Until::Quiescent && first.is_complete())?
        .actions
        .len();
    let syncs = second
        .recorder
        .syncs
        .iter()
        .filter(|sync| sync.changes_pod_count() && second.actions_done(sync.start) == action_count);
    // A rollout also creates and deletes Pods in turn, but in different ReplicaSets.
    let mut turns = Map::default();
    for sync in syncs {
        let (creates, count) = turns.entry(sync.key).or_insert((sync.creations > 0, 0));
        if std::mem::replace(creates, sync.creations > 0) != *creates {
            *count += 1;
            if *count >= 2 * RUNAWAY_CYCLES && sync.time > first.horizon() {
                return Some(sync.start);
            }
        }
    }
    None
}
