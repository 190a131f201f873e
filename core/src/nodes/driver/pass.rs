//! Runs monitor passes on the virtual clock, and schedules the next one.

use super::timing::TAINT_LOOP_PERIOD;
use super::{NodeEnvironment, NodeWrites, Nodes};
use crate::model::{ZoneKey, ZoneState};
use crate::nodes::{NodeContext, NodeLifecycle};
use crate::object::{Duration, Time};
use alloc::vec::Vec;

/// The simulated time to evaluate one node. If passes took no time, a 50 s grace period would end exactly on the tenth
/// pass, and the strict comparison would detect the expiry one pass late (NL-3).
const NODE_EVALUATION_TIME: Duration = Duration(1_000);

/// The minimum duration of a monitor pass.
const MIN_PASS_DURATION: Duration = Duration::from_millis(1);

/// The timing of the current monitor pass.
#[derive(Clone, Debug)]
pub(super) struct PassProgress {
    pub(super) start: Time,
    pub(super) spent: Duration,
    /// The zone states at the start of the pass.
    initial_zone_states: Vec<(ZoneKey, Option<ZoneState>)>,
}

impl PassProgress {
    /// The controller's clock: the start of the pass plus the time spent, or `now` if that is later.
    fn time(&self, now: Time) -> Time {
        now.max(self.start + self.spent)
    }

    /// Evaluates the next node and advances the controller's clock. Returns `false` if no node is left.
    pub(super) fn evaluate(&mut self, lifecycle: &mut NodeLifecycle, cx: &mut NodeContext<'_>) -> bool {
        let evaluated = lifecycle.evaluate_next(cx);
        if evaluated {
            self.spent = Duration(self.spent.0 + NODE_EVALUATION_TIME.0);
            cx.now = cx.now + NODE_EVALUATION_TIME;
        }
        evaluated
    }
}

impl Nodes {
    /// The controller's clock during the current pass, or `now` between passes.
    pub(super) fn pass_time(&self, now: Time) -> Time {
        self.pass_progress
            .as_ref()
            .map_or(now, |progress| progress.time(now))
    }

    /// Calls `run` on the current monitor pass, or on a new one if it is due. `run` returns whether it did anything.
    pub(super) fn run_pass(
        &mut self,
        env: &mut NodeEnvironment<'_>,
        run: impl FnOnce(&mut NodeLifecycle, &mut NodeContext<'_>, &mut PassProgress) -> bool,
    ) -> Option<NodeWrites> {
        let now = env.now;
        let mut progress = match self.pass_progress.take() {
            Some(progress) => progress,
            None if self.lifecycle.is_none() || now < self.next_pass => return None,
            None => PassProgress {
                start: now,
                spent: Duration::ZERO,
                initial_zone_states: self.zone_states(),
            },
        };
        let writes = self.with_lifecycle(env, |lifecycle, cx| {
            cx.now = progress.time(now);
            run(lifecycle, cx, &mut progress)
        });
        if self
            .lifecycle
            .as_ref()
            .is_some_and(NodeLifecycle::is_pass_in_progress)
        {
            self.pass_progress = Some(progress);
            return writes;
        }
        self.passes += 1;
        // Mark the taint loop's runs up to now as done. At one instant it runs before the pass (ND-4), so nodes queued
        // by this pass wait for its next run.
        let ticks = (now - self.started).0.div_euclid(TAINT_LOOP_PERIOD.0);
        let ran = self.started + Duration(ticks.saturating_mul(TAINT_LOOP_PERIOD.0));
        self.last_tick = self.last_tick.max(Some(ran));
        let spent = progress.spent.max(MIN_PASS_DURATION);
        self.next_pass = now.max(progress.start + spent) + self.config.flags.monitor_period;
        if self.zone_states() != progress.initial_zone_states {
            self.record_change(now);
        }
        writes
    }

    fn zone_states(&self) -> Vec<(ZoneKey, Option<ZoneState>)> {
        let zones = self.lifecycle.iter().flat_map(|lifecycle| lifecycle.zones());
        zones.map(|zone| (zone.key, zone.state)).collect()
    }
}
