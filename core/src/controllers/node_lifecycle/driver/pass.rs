//! Runs *monitor passes*, the node lifecycle controller's periodic health checks of all nodes, on the virtual clock.
//! The *taint loop* adds NoExecute taints every 100 ms, and can run during a pass. Each run is a *tick*.

use super::timing::TAINT_LOOP_PERIOD;
use super::{NodeEnvironment, NodeWrites, Nodes};
use crate::controllers::node_lifecycle::{NodeContext, NodeLifecycle};
use crate::model::{ZoneKey, ZoneOrder, ZoneState};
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
    pub(super) elapsed: Duration,
    /// The zone states at the start of the pass.
    initial_zone_states: Vec<(ZoneKey, Option<ZoneState>)>,
    /// Whether the taint loop gets to run before the pass stops a zone's evictions. Reset to `false` once the pass has
    /// waited for the loop.
    yields_to_taint_loop: bool,
    /// A zone whose evictions stop when the pass ends, and in which the taint loop could taint a node before then.
    racing_zone: Option<ZoneKey>,
    /// The racing zone for which the pass has let the taint loop run.
    yielded_zone: Option<ZoneKey>,
    /// If the pass cannot end until the taint loop has run, the time of that run.
    pub(super) awaited_tick: Option<Time>,
}

impl PassProgress {
    /// The controller's clock: the start of the pass plus the elapsed time, or `now` if that is later.
    fn controller_time(&self, now: Time) -> Time {
        now.max(self.start + self.elapsed)
    }

    /// Evaluates the next node and advances the controller's clock. Returns `false` if no node is left.
    pub(super) fn evaluate_next_node(
        &mut self,
        lifecycle: &mut NodeLifecycle,
        cx: &mut NodeContext<'_>,
    ) -> bool {
        let evaluated = lifecycle.evaluate_next(cx);
        if evaluated {
            self.elapsed = Duration(self.elapsed.0 + NODE_EVALUATION_TIME.0);
            cx.now = cx.now + NODE_EVALUATION_TIME;
        }
        evaluated
    }

    /// Ends the pass, unless it must first let the taint loop run.
    pub(super) fn end_or_yield(
        &mut self,
        lifecycle: &mut NodeLifecycle,
        cx: &mut NodeContext<'_>,
        order: ZoneOrder,
    ) {
        self.racing_zone = lifecycle.racing_zone(cx.now);
        if self.racing_zone.is_none() || !core::mem::take(&mut self.yields_to_taint_loop) {
            lifecycle.end_pass_with_zone_order(cx, order);
        }
    }
}

impl Nodes {
    /// The controller's clock during the current pass, or `now` between passes.
    pub(super) fn pass_time(&self, now: Time) -> Time {
        self.pass_progress
            .as_ref()
            .map_or(now, |progress| progress.controller_time(now))
    }

    /// Whether the current pass is waiting for a run of the taint loop to start or finish.
    pub(super) fn pass_awaits_tick(&self, now: Time) -> bool {
        let awaited_tick = self
            .pass_progress
            .as_ref()
            .and_then(|progress| progress.awaited_tick);
        awaited_tick.is_some_and(|awaited_tick| {
            now < awaited_tick
                || !self.pending_zones.is_empty()
                || self.next_tick(now).is_some_and(|due| due <= now)
        })
    }

    /// Calls `run` on the current monitor pass, or on a new one if it is due. `run` returns whether it did anything.
    pub(super) fn run_pass(
        &mut self,
        env: &mut NodeEnvironment<'_>,
        run: impl FnOnce(&mut NodeLifecycle, &mut NodeContext<'_>, &mut PassProgress) -> bool,
    ) -> Option<NodeWrites> {
        let now = env.now;
        if self.pass_awaits_tick(now) {
            return None;
        }
        let mut progress = match self.pass_progress.take() {
            Some(progress) => progress,
            None if self.lifecycle.is_none() || now < self.next_pass_at => return None,
            None => PassProgress {
                start: now,
                elapsed: Duration::ZERO,
                initial_zone_states: self.zone_states(),
                yields_to_taint_loop: self.config.taint_during_pass,
                racing_zone: None,
                yielded_zone: None,
                awaited_tick: None,
            },
        };
        let writes = self.with_lifecycle(env, |lifecycle, cx| {
            cx.now = progress.controller_time(now);
            run(lifecycle, cx, &mut progress)
        });
        let tick_count = (now - self.started_at).0.div_euclid(TAINT_LOOP_PERIOD.0);
        let latest_tick = self.started_at + Duration(tick_count.saturating_mul(TAINT_LOOP_PERIOD.0));
        if self
            .lifecycle
            .as_ref()
            .is_some_and(NodeLifecycle::is_pass_in_progress)
        {
            if let Some(zone) = progress.racing_zone.take() {
                progress.yielded_zone = Some(zone);
                // Skip the next tick, because it can come before the controller's cache shows the nodes as not ready.
                self.last_tick = Some(latest_tick + TAINT_LOOP_PERIOD);
                progress.awaited_tick = Some(latest_tick + TAINT_LOOP_PERIOD + TAINT_LOOP_PERIOD);
            }
            self.pass_progress = Some(progress);
            return writes;
        }
        self.completed_passes += 1;
        let racing_zone = progress.yielded_zone.or(progress.racing_zone);
        self.races.extend(racing_zone.map(|zone| (now, zone)));
        // Mark the taint loop's runs up to now as done. If the loop and the pass are due at the same time, the loop
        // runs first (ND-4), so nodes queued by this pass wait for the loop's next run.
        self.last_tick = self.last_tick.max(Some(latest_tick));
        let duration = progress.elapsed.max(MIN_PASS_DURATION);
        // A pass that waited for the taint loop ends at a tick. If another zone goes on tainting, every later taint
        // would coincide with a pass, whose stale cache would queue that node again. Real passes are not in step with
        // the loop, so the wait does not delay the next one.
        let goes_on_tainting = (self.lifecycle.as_ref()).is_some_and(|it| it.next_token(now).is_some());
        let end = match progress.awaited_tick.is_some() && goes_on_tainting {
            true => progress.start + duration,
            false => now.max(progress.start + duration),
        };
        self.next_pass_at = now.max(end + self.config.flags.monitor_period);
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
