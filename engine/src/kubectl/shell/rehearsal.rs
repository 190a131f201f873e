//! A copy of the world that receives the requests of a block, and in which time passes between its commands.

use crate::kubectl::clock::Stepper;
use crate::kubectl::watch::{Refresh, Watch};
use crate::kubectl::{Context, Environment};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Agent, Effect, Fault, World};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_action;
use serde_json::Value;
use std::sync::Arc;

pub(super) const SECOND: Duration = Duration::from_secs(1);
/// The controllers have finished if they write nothing for this long, and no Pod is stopping.
const QUIET_TIME: Duration = Duration::from_secs(4);
/// The volume binder can leave a claim for its next resync.
const BINDING_TIME: Duration = Duration::from_secs(15);
const MAX_PAUSE: Duration = Duration::from_secs(120);
/// A watch returns to the prompt once it has printed nothing for this long. A Pod can take half of that to stop.
const WATCH_IDLE_TIME: Duration = Duration::from_secs(60);
const MAX_WATCH_TIME: Duration = Duration::from_secs(180);
/// The most steps between all commands of a block.
const MAX_STEPS: u32 = 100_000;

/// The time after a command.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pause {
    pub(super) start: Time,
    /// When the command returns.
    pub(super) end: Time,
    pub(super) has_changed: bool,
}

impl Pause {
    /// Whether the controllers can still be busy with the command at this time.
    pub(super) fn includes(self, time: Time) -> bool {
        (self.start..self.end + MAX_PAUSE).contains(&time)
    }
}

#[derive(Clone)]
pub(super) struct Rehearsal<'a> {
    context: Context<'a>,
    pub(super) stepper: Stepper<'a>,
    /// `None` until it differs from the context's world.
    world: Option<Arc<World>>,
    /// The requests of each command, with the time since the start.
    pub(super) requests: Vec<(Duration, Vec<Value>)>,
    /// The number of `requests` that `world` has received.
    sent_count: usize,
    step_count: u32,
    /// The time of the controllers' last write, other than a heartbeat.
    pub(super) last_write: Option<Time>,
    /// Whether all steps at the current time have been taken.
    pub(super) is_settled: bool,
    /// They observe each change of the world.
    pub(super) watches: Vec<Watch>,
}

impl<'a> Rehearsal<'a> {
    pub(super) fn new(context: Context<'a>, environment: Environment<'a>) -> Self {
        Rehearsal {
            context,
            stepper: Stepper::new(environment, context.world.now()),
            world: None,
            requests: Vec::new(),
            sent_count: 0,
            step_count: 0,
            last_write: None,
            is_settled: false,
            watches: Vec::new(),
        }
    }

    /// Starts at an earlier world. It takes no actions of a scenario, whose names that world may lack.
    pub(super) fn of_earlier(context: Context<'a>, world: Arc<World>) -> Self {
        Rehearsal {
            world: Some(world),
            ..Rehearsal::new(context, Environment::default())
        }
    }

    /// The world after all requests.
    pub(super) fn snapshot(&self) -> Option<Arc<World>> {
        let mut copy = self.clone();
        copy.watches.clear();
        copy.send()?;
        copy.world
    }

    pub(super) fn add_requests(&mut self, requests: Vec<Value>) {
        self.requests.push((self.elapsed(), requests));
        self.is_settled = false;
    }

    pub(super) fn observe(&mut self) {
        self.observe_kinds(Refresh::Derived, |_| true);
    }

    /// Updates the watches of some kinds.
    fn observe_kinds(&mut self, refresh: Refresh, is_affected: impl Fn(&str) -> bool) {
        let context = Context {
            world: self.world.as_deref().unwrap_or(self.context.world),
            ..self.context
        };
        for watch in self.watches.iter_mut().filter(|watch| is_affected(&watch.kind)) {
            watch.observe(context, refresh);
        }
    }

    /// Moves to where an earlier input ended, unless the world is already past that.
    pub(super) fn catch_up(&mut self, time: Time, is_settled: bool) {
        let now = self.world().now();
        if now < time || now == time && (is_settled || self.stepper.has_due_action(time)) {
            // The next command reports it if the simulation cannot continue.
            _ = self.advance_to(time);
            self.last_write = None;
        }
    }

    /// Lets a second pass if steps have been taken without any time passing. A request without a delay would be placed
    /// before those steps.
    pub(super) fn leave_first_instant(&mut self) -> Option<()> {
        match self.step_count > 0 && self.elapsed() == Duration::ZERO {
            true => self.advance_to(self.world().now() + SECOND),
            false => Some(()),
        }
    }

    /// Advances to the last row that the watches print before they are idle.
    pub(super) fn follow_watches(&mut self) {
        let row_count = |rehearsal: &Self| rehearsal.watches.iter().map(Watch::row_count).sum::<usize>();
        let (start, mut ahead) = (self.world().now(), self.clone());
        while ahead.world().now() < (self.world().now() + WATCH_IDLE_TIME).min(start + MAX_WATCH_TIME)
            && ahead
                .advance_to(ahead.world().now().truncate_to_seconds() + SECOND)
                .is_some()
        {
            if row_count(&ahead) > row_count(self) {
                *self = ahead.clone();
            }
        }
    }

    pub(super) fn world(&self) -> &World {
        self.world.as_deref().unwrap_or(self.context.world)
    }

    fn world_mut(&mut self) -> &mut World {
        Arc::make_mut(
            self.world
                .get_or_insert_with(|| self.context.world.clone().into()),
        )
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.world().now() - self.context.world.now()
    }

    /// Sends the requests that the world lacks. Here and below, `None` means that the simulation cannot continue.
    pub(super) fn send(&mut self) -> Option<()> {
        let unsent = self.requests[self.sent_count..]
            .iter()
            .flat_map(|(_, requests)| requests);
        for text in Vec::from_iter(unsent.map(Value::to_string)) {
            let (epoch, world) = (self.context.epoch, self.world_mut());
            let source = Source {
                name: "kubectl",
                bytes: text.as_bytes(),
            };
            let action = read_action(source, world, epoch, Limits::default()).ok()?;
            world.apply_silently(&action).ok()?;
            self.observe_kinds(Refresh::Written, |_| true);
        }
        self.sent_count = self.requests.len();
        Some(())
    }

    /// Takes all steps up to a time.
    pub(super) fn advance_to(&mut self, time: Time) -> Option<()> {
        self.send()?;
        let (time, first_step) = (time.max(self.world().now()), self.step_count);
        let mut has_written = false;
        loop {
            let world = self.world.as_deref().unwrap_or(self.context.world);
            // As in a run in which an action is ahead, idle nodes keep sending heartbeats.
            let idle_step = || {
                world
                    .next_due()
                    .filter(|&due| world.has_idle_timers() && due <= time)
                    .map(|_| Action::Advance)
            };
            let Some(action) = self.stepper.next(world, time).or_else(idle_step) else {
                break;
            };
            self.step_count += 1;
            if self.step_count > MAX_STEPS || !crate::budget::spend_steps(1, world, None) {
                return None;
            }
            let effects = self.world_mut().apply(&action).ok()?.effects;
            let cluster = self.world().cluster();
            let written_kinds = Vec::from_iter(effects.iter().filter_map(|effect| match effect {
                // A Lease is a heartbeat.
                Effect::Written { after, .. }
                    if !cluster.is_kind(after.kind, ("coordination.k8s.io", "Lease")) =>
                {
                    Some(cluster.names.text(cluster.kinds.get(after.kind).kind).to_owned())
                }
                _ => None,
            }));
            if !written_kinds.is_empty() {
                (self.last_write, has_written) = (Some(self.world().now()), true);
                self.observe_kinds(Refresh::Written, |kind| {
                    written_kinds.iter().any(|written| written == kind)
                });
                // The row of a CronJob counts its Jobs, and can change back within one wait.
                let has_job = written_kinds.iter().any(|written| written == "Job");
                self.observe_kinds(Refresh::Derived, |kind| has_job && kind == "CronJob");
            }
        }
        if self.world().now() < time {
            self.world_mut()
                .apply_silently(&Action::Fault(Fault::Sleep(time)))
                .ok()?;
        }
        // A controller can record an Event without writing anything.
        let has_stepped = self.step_count > first_step;
        self.observe_kinds(Refresh::Derived, |kind| {
            has_written || has_stepped && kind == "Event"
        });
        self.is_settled = true;
        Some(())
    }

    /// Lets the controllers finish.
    pub(super) fn advance_until_quiet(&mut self) -> Option<()> {
        let start = self.world().now();
        loop {
            let (now, since) = (self.world().now(), self.last_write.unwrap_or(start).max(start));
            let is_stopping = self
                .world()
                .agents()
                .iter()
                .any(|(_, agent)| matches!(agent, Agent::Kubelet(_)));
            if now >= start + MAX_PAUSE
                || now >= since + QUIET_TIME && !is_stopping && !has_new_pending_claim(self.world())
            {
                return Some(());
            }
            self.advance_to(now.truncate_to_seconds() + SECOND)?;
        }
    }
}

fn has_new_pending_claim(world: &World) -> bool {
    let kind = world.cluster().kind_named(("", "PersistentVolumeClaim"));
    kind.into_iter()
        .flat_map(|kind| world.api().of_kind(kind))
        .any(|claim| {
            claim
                .meta
                .creation_timestamp
                .is_some_and(|time| world.now() <= time + BINDING_TIME)
                && world.fields(claim)["status"]["phase"] == "Pending"
        })
}
