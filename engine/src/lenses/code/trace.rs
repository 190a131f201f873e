//! The lines that one step has run, in order.

use super::Listing;
use crate::lenses::Lens;
use kubeloupe_core::apiserver::{Cluster, Verb};
use kubeloupe_core::controllers::node_lifecycle::ZoneState;
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::internal::{Line, LineValue};
use kubeloupe_core::sim::{Actor, Effect, NodeEffect};
use kubeloupe_core::versions::Switches;
use std::rc::Rc;

/// A step keeps this many calls of one function. A monitor pass can have thousands.
const MAX_CALLS: usize = 8;

/// The lines of one lens's listings that ran in a step. If a worker continues an attempt, it starts with the lines of
/// the attempt's earlier steps.
#[derive(Clone, PartialEq, Debug)]
pub struct Trace {
    pub visits: Vec<Visit>,
    /// The index of the first visit that belongs to the step itself.
    pub first_own: usize,
    /// The listing of each call.
    calls: Vec<&'static Listing>,
    lens: Lens,
    /// Decide which lines the listings have.
    pub(super) switches: Switches,
}

/// One execution of a line. A line that sends a request is visited again when the response arrives, unless nothing
/// comes between the two.
#[derive(Clone, PartialEq, Debug)]
pub struct Visit {
    pub listing: &'static Listing,
    /// Tells the calls of functions apart.
    pub call: usize,
    pub line: Line,
    /// What happens until the next line.
    pub effects: Vec<Effect>,
    /// The position after the line's step.
    pub position: usize,
    /// How many effects of that step have happened when the line ends.
    pub effect_count: usize,
}

/// A line at which the reader has stopped.
#[derive(Clone, PartialEq, Debug)]
pub struct TracedLine {
    pub trace: Rc<Trace>,
    pub index: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineMove {
    Back,
    Forward,
    /// To the visit with this index.
    To(usize),
}

impl Trace {
    pub(crate) fn new(lens: Lens, switches: Switches) -> Self {
        Trace {
            visits: Vec::new(),
            first_own: 0,
            calls: Vec::new(),
            lens,
            switches,
        }
    }

    /// Adds a step's `lines`, each of which has the number of `effects` before it.
    pub(crate) fn add_step(&mut self, position: usize, lines: &[(usize, Line)], effects: &[Effect]) {
        let mut effects = effects.iter().zip(1..).peekable();
        for (count, line) in lines {
            let Some(listing) = Listing::of_line(line.id)
                .filter(|listing| listing.lens() == self.lens && listing.has_line(line.id, self.switches))
            else {
                continue;
            };
            while let Some((effect, count)) = effects.next_if(|(_, number)| number <= count) {
                self.add_effect(effect, position, count);
            }
            if line.id == listing.lines[0].0 {
                self.calls.push(listing);
            }
            let Some(call) = self.calls.iter().rposition(|&other| std::ptr::eq(other, listing)) else {
                continue;
            };
            self.visits.push(Visit {
                listing,
                call,
                line: line.clone(),
                effects: Vec::new(),
                position,
                effect_count: *count,
            });
        }
        effects.for_each(|(effect, count)| self.add_effect(effect, position, count));
    }

    fn add_effect(&mut self, effect: &Effect, position: usize, effect_count: usize) {
        if let Effect::Call(call) = effect
            && let Some(sender) = self.visits.iter().rfind(|visit| visit.listing.actor == call.by)
            && let Some(last) = self.visits.last()
            && (last.call != sender.call || last.position != position)
        {
            self.visits.push(Visit {
                line: Line {
                    answer: None,
                    ..sender.line.clone()
                },
                effects: Vec::new(),
                position,
                ..*sender
            });
        }
        if let Some(visit) = self.visits.last_mut().filter(|visit| visit.position == position) {
            visit.effects.push(effect.clone());
            visit.effect_count = effect_count;
        }
    }

    /// Drops the nodes and taint queues for which nothing happens, and the calls beyond [`MAX_CALLS`].
    pub(crate) fn condense(&mut self) {
        let is_optional = |listing: &&Listing| ["monitor", "taint"].contains(&listing.lines[0].0);
        let mut is_kept = Vec::from_iter(self.calls.iter().map(|listing| !is_optional(listing)));
        for visit in self.visits.iter().filter(|visit| visit.is_eventful()) {
            is_kept[visit.call] = true;
        }
        for listing in &super::LISTINGS {
            let calls = is_kept.iter_mut().zip(&self.calls);
            let kept = calls.filter(|(is_kept, other)| **is_kept && std::ptr::eq(**other, listing));
            kept.skip(MAX_CALLS).for_each(|(is_kept, _)| *is_kept = false);
        }
        let earlier = self.visits[..self.first_own].iter();
        self.first_own = earlier.filter(|visit| is_kept[visit.call]).count();
        self.visits.retain(|visit| is_kept[visit.call]);
    }

    /// Whether the step itself has run no line.
    pub fn is_empty(&self) -> bool {
        self.visits.len() == self.first_own
    }

    /// Whether the step has changed something.
    pub fn is_eventful(&self) -> bool {
        self.visits[self.first_own..].iter().any(Visit::is_eventful)
    }

    /// Whether its first function works on an object that pictures omit, such as a Lease.
    pub fn is_about_bookkeeping(&self, cluster: &Cluster) -> bool {
        self.visits.first().is_some_and(|visit| {
            matches!(visit.line.value, LineValue::Object { kind, name }
                if kind == Name::LEASE || cluster.is_bookkeeping_name(kind, name))
        })
    }

    /// The visit that stands for the whole step: the last that changes something, or else the last test.
    pub fn main_index(&self) -> usize {
        let own = &self.visits[self.first_own..];
        let test = || own.iter().rposition(|visit| visit.line.answer.is_some());
        let result = own
            .iter()
            .rposition(|visit| visit.is_eventful() && !visit.keeps_rate());
        let index = result
            .or_else(|| own.iter().rposition(Visit::is_eventful))
            .or_else(test);
        self.first_own + index.unwrap_or(own.len().saturating_sub(1))
    }

    /// The value of the first line of a visit's call.
    pub(super) fn subject_of<'a>(&'a self, visit: &'a Visit) -> &'a LineValue {
        let first = self.visits.iter().find(|other| other.call == visit.call);
        &first.unwrap_or(visit).line.value
    }

    /// The visit after a move from `index`, or from the whole step. `None` if the move leaves the step.
    pub fn moved(&self, index: Option<usize>, to: LineMove) -> Option<usize> {
        let index = index.unwrap_or_else(|| self.main_index());
        let target = match to {
            LineMove::Back => index.checked_sub(1)?,
            LineMove::Forward => index + 1,
            LineMove::To(index) => index,
        };
        (self.first_own..self.visits.len())
            .contains(&target)
            .then_some(target)
    }
}

impl TracedLine {
    /// The line at which a move from another step arrives.
    pub fn entered(trace: Rc<Trace>, by: LineMove) -> Self {
        let index = if by == LineMove::Back {
            trace.visits.len() - 1
        } else {
            trace.first_own
        };
        TracedLine { trace, index }
    }

    pub fn visit(&self) -> &Visit {
        &self.trace.visits[self.index]
    }

    /// Whether the line that stands for the whole step is still to come.
    pub fn is_before_result(&self) -> bool {
        self.index < self.trace.main_index()
    }

    /// The visits of the step up to and including this one.
    pub fn passed(&self) -> &[Visit] {
        &self.trace.visits[self.trace.first_own..=self.index]
    }

    /// The object, node or zone that the line's function works on.
    pub fn subject(&self) -> &LineValue {
        self.trace.subject_of(self.visit())
    }
}

impl Visit {
    /// Whether it gives the normal rate to a zone that was not slowed down. What happened to its nodes says more.
    fn keeps_rate(&self) -> bool {
        self.line.id == "disruption-normal"
            && self.effects.iter().all(|effect| {
                !matches!(
                    effect,
                    Effect::Nodes {
                        effect: NodeEffect::ZoneChanged {
                            from: ZoneState::PartialDisruption,
                            ..
                        },
                        ..
                    }
                )
            })
    }

    fn is_eventful(&self) -> bool {
        // A ReplicaSet's status and its retries only follow from what the sync has decided.
        let is_sync = self.listing.actor == Actor::ReplicaSetController;
        let is_result = |effect: &Effect| match effect {
            Effect::Written { .. } => self.listing.actor == Actor::ApiServer,
            Effect::Enqueued { .. } => !is_sync,
            _ => is_change(effect),
        };
        self.line.id != "sync-status" && self.effects.iter().any(is_result)
    }
}

/// Whether an effect of a listed function is a result, and not only the way to one.
pub(crate) fn is_change(effect: &Effect) -> bool {
    match effect {
        Effect::Call(call) => call.request.verb != Verb::Get,
        Effect::Enqueued { .. } | Effect::Decided { .. } => true,
        Effect::Nodes { effect, .. } => matches!(
            effect,
            NodeEffect::Skipped { .. }
                | NodeEffect::Queued { .. }
                | NodeEffect::Unqueued { .. }
                | NodeEffect::ZoneChanged { .. }
        ),
        _ => false,
    }
}
