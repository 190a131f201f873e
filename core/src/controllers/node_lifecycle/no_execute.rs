//! The taint loop, which adds NoExecute taints to queued nodes at each zone's eviction rate.

use super::evaluate::ready_condition;
use super::{Crash, NodeContext, NodeLifecycle, TryOutcome, taints};
use crate::model::{LineValue, NodeEffect, ZoneKey};
use crate::object::{ConditionStatus, Duration, Name, Time};

/// The retry delay for a node that cannot be read or has no Ready condition (K-12).
const LOOKUP_RETRY_DELAY: Duration = Duration::from_millis(50);

enum TaintOutcome {
    Tainted,
    NotNeeded,
    /// The node is retried after this delay.
    Failed(Duration),
}

impl NodeLifecycle {
    /// Runs the 100 ms taint loop once (upstream: `doNoExecuteTaintingPass`, NT-8). Each zone's queue is processed
    /// until it runs out of nodes or tokens.
    pub fn taint_tick(&mut self, cx: &mut NodeContext<'_>) {
        for index in 0..self.zones().len() {
            self.process_zone_queue(cx, index);
            if self.has_halted_on_crash() {
                return;
            }
        }
    }

    /// Runs the taint loop for one zone only.
    pub(crate) fn taint_zone(&mut self, cx: &mut NodeContext<'_>, zone: ZoneKey) {
        if let Some(index) = self.zones().iter().position(|other| other.key == zone) {
            self.process_zone_queue(cx, index);
        }
    }

    fn process_zone_queue(&mut self, cx: &mut NodeContext<'_>, index: usize) {
        let zone = self.zones()[index].key;
        cx.fx.line("taint", || LineValue::Zone(zone));
        loop {
            let now = cx.now;
            let Some(queue) = &mut self.zones_mut()[index].queue else {
                break;
            };
            let next = queue.try_next(now);
            let length = || LineValue::Count(queue.queue().heap().len() as i64);
            cx.fx.line("taint-waiting", length);
            if next != TryOutcome::Empty && cx.fx.test("taint-no-token", next == TryOutcome::NoToken) {
                let wait = || queue.limiter().next_token(now);
                cx.fx.line("taint-wait", || {
                    wait().map_or(LineValue::Word("never"), LineValue::Duration)
                });
            }
            let TryOutcome::Due(entry) = next else {
                break;
            };
            cx.fx.line("taint-node", || LineValue::Name(entry.value));
            let outcome = self.apply_no_execute_taint(cx, entry.value);
            if self.has_halted_on_crash() {
                return;
            }
            let Some(queue) = &mut self.zones_mut()[index].queue else {
                break;
            };
            cx.fx
                .test("taint-failed", matches!(outcome, TaintOutcome::Failed(_)));
            match outcome {
                TaintOutcome::Tainted | TaintOutcome::NotNeeded => queue.succeeded(entry),
                TaintOutcome::Failed(delay) => queue.failed(entry, delay, now),
            }
            let tainted = matches!(outcome, TaintOutcome::Tainted);
            // Report that a token of the zone's rate limiter was spent on this node.
            cx.report("RQ-4", || NodeEffect::Token {
                zone,
                node: entry.value,
                tainted,
            });
        }
    }

    /// Taints the node according to its cached Ready condition, which may have changed since the node was queued.
    fn apply_no_execute_taint(&mut self, cx: &mut NodeContext<'_>, name: Name) -> TaintOutcome {
        if cx.stores.node_read_fails(name) {
            return TaintOutcome::Failed(LOOKUP_RETRY_DELAY);
        }
        let node = cx.stores.node(name).cloned();
        let status = node
            .as_deref()
            .and_then(ready_condition)
            .map(|ready| ready.status);
        cx.fx.test(
            "taint-needed",
            node.is_some() && status != Some(ConditionStatus::True),
        );
        let Some(node) = node else {
            return TaintOutcome::NotNeeded;
        };
        let (to_add, to_remove) = match status {
            None => {
                // Up to 1.29, upstream panics on a node without a Ready condition. Later versions retry it.
                if !self.switches.missing_ready_retries {
                    self.record_upstream_crash(cx, Crash::NoReady(name), name);
                }
                return TaintOutcome::Failed(LOOKUP_RETRY_DELAY);
            }
            Some(ConditionStatus::True) => return TaintOutcome::NotNeeded,
            Some(ConditionStatus::False) => (Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE),
            Some(ConditionStatus::Unknown) => (Name::TAINT_UNREACHABLE, Name::TAINT_NOT_READY),
        };
        let key = if to_add == Name::TAINT_NOT_READY {
            "not-ready"
        } else {
            "unreachable"
        };
        cx.fx.line("taint-key", || LineValue::Word(key));
        cx.fx.line("taint-patch", || LineValue::Requests);
        if !taints::swap(cx, &node, &[to_add], &[to_remove], Name::NO_EXECUTE) {
            return TaintOutcome::Failed(Duration::ZERO);
        }
        let zone = self.zone_entry(ZoneKey::of(&node), &cx.cluster.names);
        zone.metrics.evictions += 1;
        TaintOutcome::Tainted
    }

    /// The earliest time from `now` on at which a zone with queued nodes has a token. Earlier runs of the taint loop
    /// would do nothing, because failing to take a token does not change the bucket (RQ-5).
    pub fn next_token(&self, now: Time) -> Option<Time> {
        let queues = self.zones().iter().filter_map(|zone| zone.queue.as_ref());
        queues
            .filter(|queue| queue.queue().head().is_some())
            .filter_map(|queue| queue.limiter().next_token(now))
            .min()
            .map(|delay| now + delay)
    }
}
