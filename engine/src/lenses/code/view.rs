//! One listing with the values of a run, as the app and the figures show it.

use super::values::Values;
use super::{LISTINGS, ListedLine, Listing, Trace, TracedLine, Visit};
use crate::lenses::Lens;
use crate::lenses::events::join_sentences;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::sim::internal::LineValue;
use kubeloupe_core::sim::{Actor, Effect, QueueName, World};
use kubeloupe_core::versions::Switches;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::sentence;

#[derive(Clone, PartialEq, Debug)]
pub struct CodeView {
    pub function: &'static str,
    /// A sentence that says when the function runs.
    pub about: String,
    /// The upstream file, in the release branch of the simulated version.
    pub source_url: String,
    pub minor: u32,
    pub rows: Vec<Row>,
    /// The title of each call in the step, with the index of its last visit. It is empty if no line has run.
    pub calls: Vec<(String, usize)>,
    /// The index in `calls` of the one that is shown.
    pub shown_call: usize,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub id: &'static str,
    pub indent: u8,
    pub rule: &'static str,
    pub text: String,
    pub value: String,
    pub tone: Tone,
    pub progress: Progress,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    NotRun,
    Ran,
    Current,
}

/// What the colour of a value supports.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Plain,
    /// A test that holds, or a request that has succeeded.
    Yes,
    No,
    Failure,
}

impl CodeView {
    /// The main listing of a lens, of which no line has run.
    pub fn idle(lens: Lens, cluster: &Cluster, switches: Switches, lang: Lang) -> Self {
        let first_line = match lens {
            Lens::Nodes => "monitor",
            Lens::Expectations => "sync",
            Lens::Deletion | Lens::Hash => "item",
        };
        Self::starting_with(first_line, cluster, switches, lang)
    }

    fn starting_with(first_line: &str, cluster: &Cluster, switches: Switches, lang: Lang) -> Self {
        let listing = Listing::of_line(first_line).unwrap_or(&LISTINGS[0]);
        Self::of_listing(listing, cluster, switches, lang)
    }

    fn of_listing(listing: &Listing, cluster: &Cluster, switches: Switches, lang: Lang) -> Self {
        let lines = listing.lines.iter().filter(|line| line.exists_with(switches));
        let rows = lines.map(|&ListedLine(id, indent, rule, ..)| Row {
            id,
            indent,
            rule,
            text: tr!(lang, code_line, line = id),
            value: String::new(),
            tone: Tone::Plain,
            progress: Progress::NotRun,
        });
        let (minor, file) = (cluster.minor, listing.file);
        CodeView {
            function: listing.name,
            about: tr!(lang, code_about, function = listing.name),
            source_url: format!("https://github.com/kubernetes/kubernetes/blob/release-1.{minor}/{file}"),
            minor,
            rows: rows.collect(),
            calls: Vec::new(),
            shown_call: 0,
        }
    }
}

impl Trace {
    /// The listing at the visit `index`, or after the whole step. The trace must not be empty.
    pub fn view(&self, index: Option<usize>, cluster: &Cluster, lang: Lang) -> CodeView {
        let values = Values { cluster, lang };
        let current = &self.visits[index.unwrap_or_else(|| self.main_index())];
        let last_index = index.unwrap_or(self.visits.len() - 1);
        let (passed, later) = self.visits.split_at(last_index + 1);
        let last = &passed[last_index];
        // The API server's lines or the response follow, if a request is sent at all.
        let is_pending = last.line.value == LineValue::Requests
            && !last
                .effects
                .iter()
                .any(|effect| matches!(effect, Effect::Call(_) | Effect::Forgotten { .. }))
            && later
                .first()
                .map_or(last.listing.actor != Actor::NodeLifecycle, |next| {
                    next.listing.actor == Actor::ApiServer
                });
        let mut view = CodeView::of_listing(current.listing, cluster, self.switches, lang);
        for row in &mut view.rows {
            let is_own = |visit: &&Visit| (visit.call, visit.line.id) == (current.call, row.id);
            let visits = Vec::from_iter(passed.iter().filter(is_own));
            (row.value, row.tone) = values.of_visits(&visits, is_pending && is_own(&last));
            if row.id == current.line.id {
                row.progress = Progress::Current;
            } else if !visits.is_empty() {
                row.progress = Progress::Ran;
            }
        }
        for index in (1..view.rows.len()).rev() {
            if let [above, row] = &mut view.rows[index - 1..=index]
                && above.indent + 1 == row.indent
                && above.progress == Progress::NotRun
                && row.progress != Progress::NotRun
            {
                above.progress = Progress::Ran;
            }
        }
        let mut calls = Vec::new();
        for (index, visit) in self.visits.iter().enumerate().skip(self.first_own) {
            let place = calls
                .iter()
                .position(|&call| call == visit.call)
                .unwrap_or_else(|| {
                    calls.push(visit.call);
                    view.calls.push((self.title_of(visit, values), index));
                    calls.len() - 1
                });
            view.calls[place].1 = index;
            if visit.call == current.call {
                view.shown_call = place;
            }
        }
        view
    }

    /// The name of a visit's function, with the object, node or zone that it works on.
    fn title_of(&self, visit: &Visit, values: Values<'_>) -> String {
        match self.subject_of(visit) {
            LineValue::None | LineValue::Count(_) => visit.listing.name.to_owned(),
            subject => tr!(
                values.lang,
                code_call,
                function = visit.listing.name,
                subject = values.text(subject)
            ),
        }
    }
}

impl TracedLine {
    /// Says what the line does, and what its first effect is.
    pub fn caption(&self, cluster: &Cluster, lang: Lang) -> String {
        let (values, visit) = (Values { cluster, lang }, self.visit());
        let call = self.trace.title_of(visit, values);
        let line = tr!(lang, code_line, line = visit.line.id);
        let line = line.trim_end_matches([':', ',', '：', '，']);
        let value = values.text(&visit.line.value);
        let first = match visit.line.answer {
            Some(answer) => {
                let line = line.split([':', '：']).next().unwrap_or(line);
                let answer = values.word(if answer { "yes" } else { "no" });
                tr!(lang, code_caption_test, call = call, line = line, answer = answer)
            }
            None if value.is_empty() || *self.subject() == visit.line.value => {
                tr!(lang, code_caption, call = call, line = line)
            }
            None => tr!(lang, code_caption_value, call = call, line = line, value = value),
        };
        // The times in an effect are those of the world, whose clock can differ from the one that is shown.
        let mut effects = visit.effects.iter().filter(|effect| {
            !matches!(
                effect,
                Effect::Enqueued { due: Some(_), .. } | Effect::Forgotten { .. }
            )
        });
        let change = effects
            .clone()
            .find(|effect| matches!(effect, Effect::Written { .. }));
        let effect = change.or_else(|| effects.next());
        let second = effect.map(|effect| sentence(effect, &cluster.names, &cluster.kinds, lang));
        join_sentences(first, &second.unwrap_or_default(), lang)
    }
}

/// While none of the garbage collector's functions runs, the one that runs next, and what the collector waits for.
pub fn idle_collector(world: &World, lang: Lang) -> (CodeView, String) {
    let queues = [
        (QueueName::AttemptToDelete, "attemptToDelete", "item"),
        (QueueName::AttemptToOrphan, "attemptToOrphan", "orphan"),
    ];
    let states = queues.into_iter().filter_map(|(queue, name, first_line)| {
        let queue = world.gc().queue(queue)?;
        let states = [
            (!queue.processing().is_empty(), "request"),
            (!queue.is_empty(), "item"),
            (queue.delayed().next().is_some(), "back-off"),
        ];
        states
            .into_iter()
            .find_map(|(applies, state)| applies.then_some((state, name, first_line)))
    });
    let event = world.gc().graph_changes().next().map(|_| ("event", "", "graph"));
    let (state, queue, first_line) = event
        .into_iter()
        .chain(states)
        .next()
        .unwrap_or(("idle", "", "item"));
    (
        CodeView::starting_with(first_line, world.cluster(), world.config().switches(), lang),
        tr!(lang, code_collector_waits, state = state, queue = queue),
    )
}
