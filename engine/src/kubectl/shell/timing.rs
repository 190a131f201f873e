//! The workbench's clock. Playback can be behind the end of the previous input, or ahead of it, so the shell remembers
//! where that input ended.

use super::Shell;
use super::execution::Execution;
use super::rehearsal::{Pause, Rehearsal};
use super::syntax::{Separator, Statement};
use crate::kubectl::client::sanitize_lines;
use crate::kubectl::watch::{Refresh, Watch};
use crate::kubectl::{Context, LogEntry, Reply};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::World;
use std::mem::take;
use std::sync::Arc;

/// The most watches that run at once. A further one ends the oldest.
const MAX_WATCHES: usize = 4;
/// The most real time that counts between two inputs. A page can play in a hidden tab for hours.
const MAX_REAL_TIME: Duration = Duration::from_secs(120);

/// Where the previous input ended. The next one starts no earlier.
#[derive(Clone, Debug, Default)]
pub(super) struct Clock {
    time: Option<Time>,
    /// Unlike `time`, this does not follow playback.
    input_end: Time,
    /// Whether the output has shown all steps at that time.
    is_settled: bool,
    /// The time that the controllers get before the next pasted block.
    pause: Option<Pause>,
    pub(super) last_change: Option<LastChange>,
}

/// The change that the previous command has made. A command that waits starts there, even if playback has moved on.
#[derive(Clone, Debug)]
pub(super) struct LastChange {
    /// The world just after the change.
    world: Arc<World>,
    /// When the command returned.
    end: Time,
    /// The number of actions from the world's time on. If a run has more, the world is not that run's past.
    action_count: usize,
    /// The kinds of the running watches that have printed its effects.
    watched_kinds: Vec<String>,
}

impl Shell {
    /// Makes the next input start no earlier than `time`. A lens can have no step at the time that the workbench shows.
    pub fn advance_clock(&mut self, time: Time) {
        if self.clock.time.unwrap_or(Time::START) < time {
            (self.clock.time, self.clock.is_settled) = (Some(time), false);
        }
    }

    /// Makes the next input see the cluster as a real one would be after the user's wait. Playback is much slower than real
    /// time while the controllers work.
    pub(super) fn pass_real_time(&mut self, since: Time, duration: Duration) {
        self.advance_clock(since.max(self.clock.input_end) + duration.min(MAX_REAL_TIME));
    }

    /// Makes the next input start at the world that it is given. The workbench calls this when the user moves back in
    /// time, undoes a change or starts over.
    pub fn forget_clock(&mut self) {
        self.clock = Clock::default();
        self.watches.iter_mut().for_each(|watch| watch.is_outdated = true);
    }
}

impl<'a> Execution<'_, 'a> {
    /// Moves to the end of the previous input, and resumes its watches.
    pub(super) fn resume_clock(&mut self, first: &Statement) {
        if let Some(time) = self.shell.clock.time {
            self.rehearsal.catch_up(time, self.shell.clock.is_settled);
        }
        self.start = self.rehearsal.world().now();
        self.rehearsal.watches = take(&mut self.shell.watches);
        self.rehearsal.observe();
        if !self.is_pasted {
            return;
        }
        // The controllers finish what the previous pasted block has caused, unless they already have.
        let unchanged = self.rehearsal.clone();
        self.pause = (self.shell.clock.pause.take()).filter(|pause| pause.includes(self.start));
        if self.pass_pause(first, Separator::Line).is_err() || self.rehearsal.last_write.is_none() {
            self.rehearsal = unchanged;
        }
    }

    /// The moment at which the previous input's last change returned, if that was the last thing that the user did.
    pub(super) fn look_back(&self) -> Option<Rehearsal<'a>> {
        let change = self.shell.clock.last_change.as_ref()?;
        if self
            .rehearsal
            .stepper
            .count_actions_from(change.world.now())?
            .total
            != change.action_count
        {
            return None;
        }
        let mut past = Rehearsal::of_earlier(self.context, change.world.clone());
        past.advance_to(change.end)?;
        Some(past)
    }

    /// Follows a new watch from where it has started, and then leaves it running. Returns when it stopped printing.
    pub(super) fn start_watch(&mut self, mut watch: Watch, mut past: Option<Rehearsal<'a>>) -> Time {
        // The rows are already in the log. Printing them again would make their ages decrease.
        let change = self.shell.clock.last_change.as_ref();
        if past
            .take_if(|_| change.is_some_and(|change| change.watched_kinds.contains(&watch.kind)))
            .is_some()
        {
            let world = self.rehearsal.world();
            watch.restart();
            watch.observe(
                Context {
                    world,
                    ..self.context
                },
                Refresh::Derived,
            );
            self.entry
                .notes
                .push(tr!(self.context.lang, shell_watch_replaced).into());
        }
        let is_past = past.is_some();
        let mut alone = past.unwrap_or_else(|| self.rehearsal.clone());
        alone.watches = vec![watch];
        alone.follow_watches();
        let (end, mut watch) = (alone.world().now(), alone.watches.remove(0));
        let (is_running, entry) = (!watch.is_full(), self.take_rows(&mut watch));
        self.entry.append(entry);

        let rehearsal = &mut self.rehearsal;
        rehearsal.watches.retain(|other| other.kind != watch.kind);
        if is_past || end > rehearsal.world().now() {
            // The next command reports it if the simulation cannot continue.
            _ = rehearsal.advance_to(end);
        }
        rehearsal.watches.extend(is_running.then_some(watch));
        if rehearsal.watches.len() > MAX_WATCHES {
            rehearsal.watches.remove(0);
        }
        self.has_followed_watch = true;
        end
    }

    /// Lets the running watches follow a change that was made at the shown step, as they follow that of a command.
    pub(super) fn follow_other_change(mut self) -> Reply {
        self.rehearsal.watches = take(&mut self.shell.watches);
        self.rehearsal.observe();
        self.rehearsal.follow_watches();
        let entries = self.watch_entries();
        self.shell.watches = take(&mut self.rehearsal.watches);
        let (end, clock) = (self.rehearsal.world().now(), &mut self.shell.clock);
        if self.rehearsal.is_settled && clock.time <= Some(end) {
            (clock.time, clock.is_settled, clock.input_end) = (Some(end), true, end);
        }
        Reply::of_entries(entries)
    }

    /// The rows that a watch has not printed yet. The entry has a note if there are so many that the watch ends.
    fn take_rows(&self, watch: &mut Watch) -> LogEntry {
        let note = watch.is_full().then(|| tr!(self.context.lang, shell_watch_full));
        LogEntry {
            notes: Vec::from_iter(note.map(str::to_owned)),
            text: sanitize_lines(&watch.take_output()),
            ..LogEntry::default()
        }
    }

    /// An entry for each running watch that has new rows.
    pub(super) fn watch_entries(&mut self) -> Vec<LogEntry> {
        let mut entries = Vec::new();
        for mut watch in take(&mut self.rehearsal.watches) {
            let is_full = watch.is_full();
            if watch.row_count() > 0 {
                entries.push(LogEntry {
                    watch: Some(watch.command.clone()),
                    ..self.take_rows(&mut watch)
                });
            }
            self.rehearsal.watches.extend((!is_full).then_some(watch));
        }
        entries
    }

    /// Ends an input of the workbench: lets the watches print what it has caused, and remembers where it ended.
    pub(super) fn stop_clock(&mut self, entries: &mut Vec<LogEntry>, is_asking: bool) -> Time {
        let has_changed = !self.rehearsal.requests.is_empty();
        let unfinished = self.pause.filter(|pause| pause.has_changed);
        if let Some(pause) = unfinished.filter(|_| has_changed && !self.has_waited) {
            self.shell.clock.last_change = self.remember_change(pause);
        }
        // The workbench plays the effects of the last change, even if its command has waited for them.
        let wait = self.pause.filter(|_| self.has_waited);
        let mut end = wait.map_or(Time::START, |pause| pause.end);
        if !self.rehearsal.watches.is_empty() && !is_asking {
            if end > self.rehearsal.world().now() {
                _ = self.rehearsal.advance_to(end);
            }
            if has_changed && !self.has_followed_watch {
                self.rehearsal.follow_watches();
            }
            if let Some(change) = self.shell.clock.last_change.as_mut().filter(|_| has_changed) {
                let printing = self
                    .rehearsal
                    .watches
                    .iter()
                    .filter(|watch| watch.row_count() > 0);
                change.watched_kinds = printing.map(|watch| watch.kind.clone()).collect();
            }
            entries.extend(self.watch_entries());
        }
        self.shell.watches = take(&mut self.rehearsal.watches);

        let (now, clock) = (self.rehearsal.world().now(), &mut self.shell.clock);
        end = end.max(now);
        clock.input_end = end;
        let is_settled = end > now || self.rehearsal.is_settled;
        if is_settled || has_changed {
            (clock.time, clock.is_settled) = (Some(end), is_settled);
        }
        if self.is_pasted || has_changed {
            clock.pause = unfinished.filter(|_| self.is_pasted);
        }
        end
    }

    fn remember_change(&mut self, pause: Pause) -> Option<LastChange> {
        let rehearsal = &mut self.rehearsal;
        let (elapsed, now) = (rehearsal.elapsed(), rehearsal.world().now());
        let own = rehearsal.requests.iter().filter(|(delay, _)| *delay == elapsed);
        let own_count: usize = own.map(|(_, requests)| requests.len()).sum();
        Some(LastChange {
            action_count: rehearsal.stepper.count_actions_from(now)?.done + own_count,
            world: rehearsal.snapshot()?,
            end: pause.end,
            watched_kinds: Vec::new(),
        })
    }

    /// Sets how far the workbench moves. A typed command that only looks at the cluster leaves the picture where it is.
    pub(super) fn report_time(&self, reply: &mut Reply, end: Time, first: &Statement) {
        let has_changed = !self.rehearsal.requests.is_empty();
        let moves = has_changed || end > self.start && (self.is_pasted || first.starts_with("sleep"));
        reply.waited = if moves {
            end - self.context.world.now()
        } else {
            Duration::ZERO
        };
        reply.ends_with_wait &= moves;
    }
}
