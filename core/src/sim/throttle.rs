use super::{Actor, Config, Digester, Effect, Effects, QueueName, Rule, WorkerId};
use crate::object::{Duration, Time};
use crate::queue::TokenBucket;
use alloc::vec::Vec;

/// The client-side rate limit of the garbage collector. A request waits until it has a token (C-15).
#[derive(Clone, Debug)]
pub struct Throttle {
    bucket: Option<TokenBucket>,
    /// When each throttled worker may send its request, indexed by queue and worker number. These are vectors because
    /// every step looks up every worker.
    send_times: [Vec<Option<Time>>; 2],
    /// The number of requests that had to wait.
    delayed_count: u64,
    total_delay: Duration,
}

impl Throttle {
    pub(super) fn new(config: &Config) -> Self {
        let is_limited = config.flags.kube_api_qps_milli > 0;
        Throttle {
            // The garbage collector's client has twice the configured rate, and the same burst.
            bucket: is_limited.then(|| {
                let per_second = f64::from(config.flags.kube_api_qps_milli) * 2.0 / 1000.0;
                TokenBucket::new(per_second, config.flags.kube_api_burst.max(1))
            }),
            send_times: [Vec::new(), Vec::new()],
            delayed_count: 0,
            total_delay: Duration::ZERO,
        }
    }

    /// Reserves a token for the worker's next request, and records the delay if it has to wait.
    pub(super) fn reserve(&mut self, worker: WorkerId, now: Time, effects: &mut Effects) {
        let (Some(bucket), Some(index)) = (self.bucket.as_mut(), queue_index(worker.queue)) else {
            return;
        };
        let delay = bucket.reserve(now);
        if delay <= Duration::ZERO {
            return;
        }
        self.delayed_count += 1;
        self.total_delay = Duration(self.total_delay.0.saturating_add(delay.0));
        let (send_times, number) = (&mut self.send_times[index], worker.number as usize);
        if send_times.len() <= number {
            send_times.resize(number + 1, None);
        }
        send_times[number] = Some(now + delay);
        effects.push(|| Effect::Throttled {
            by: Actor::GarbageCollector,
            delay,
            rule: Rule("C-15"),
        });
    }

    /// If the worker's request is throttled, delays it until at least `time`.
    pub(super) fn delay_until(&mut self, worker: WorkerId, time: Time) {
        if let Some(send_time) = self.slot_mut(worker).and_then(Option::as_mut) {
            *send_time = time.max(*send_time);
        }
    }

    /// Clears the worker's delay, because its request has been sent.
    pub(super) fn mark_sent(&mut self, worker: WorkerId) {
        if let Some(slot) = self.slot_mut(worker) {
            *slot = None;
        }
    }

    fn slot_mut(&mut self, worker: WorkerId) -> Option<&mut Option<Time>> {
        self.send_times[queue_index(worker.queue)?].get_mut(worker.number as usize)
    }

    /// When the worker may send its next request, or `None` if that request is not throttled.
    pub(crate) fn waits_until(&self, worker: WorkerId) -> Option<Time> {
        *self.send_times[queue_index(worker.queue)?].get(worker.number as usize)?
    }

    /// The first time after `now` at which a throttled request may be sent.
    pub(super) fn next_send_time_after(&self, now: Time) -> Option<Time> {
        let send_times = self.send_times.iter().flatten().copied().flatten();
        send_times.filter(|send_time| *send_time > now).min()
    }

    /// The time from `now` until the token bucket is full.
    pub fn time_until_full(&self, now: Time) -> Duration {
        self.bucket
            .as_ref()
            .map_or(Duration::ZERO, |bucket| bucket.time_until_full(now))
    }

    /// The number of delayed requests, and their total delay.
    pub fn delays(&self) -> (u64, Duration) {
        (self.delayed_count, self.total_delay)
    }

    /// The tokens available at `now`, or `None` if there is no rate limit.
    pub fn tokens(&self, now: Time) -> Option<f64> {
        self.bucket.as_ref().map(|bucket| bucket.tokens(now))
    }

    pub(super) fn digest(&self, digester: &mut Digester) {
        if let Some(bucket) = &self.bucket {
            bucket.digest(digester);
        }
        for queue in THROTTLED_QUEUES {
            let send_times = queue_index(queue).map_or(&[][..], |queue_index| &self.send_times[queue_index]);
            for (number, send_time) in send_times.iter().enumerate() {
                if let Some(send_time) = send_time {
                    digester.number(queue as u64);
                    digester.number(number as u64);
                    digester.signed(send_time.0);
                }
            }
        }
    }
}

/// The queues whose workers use the garbage collector's client.
const THROTTLED_QUEUES: [QueueName; 2] = [QueueName::AttemptToDelete, QueueName::AttemptToOrphan];

fn queue_index(queue: QueueName) -> Option<usize> {
    THROTTLED_QUEUES.iter().position(|&other| other == queue)
}
