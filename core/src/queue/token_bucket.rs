use crate::model::Digester;
use crate::object::{Duration, Time};

const NANOS_PER_SECOND: i64 = 1_000_000_000;

/// A token bucket rate limiter. Work queues [`reserve`](Self::reserve) tokens in advance (WQ-3), while the node
/// lifecycle controller's eviction queues only [`try_take`](Self::try_take) available ones (RQ-5).
///
/// Tokens are floats and times are whole nanoseconds, to reproduce the rounding in the delays of Go's `rate.Limiter`.
#[derive(Clone, PartialEq, Debug)]
pub struct TokenBucket {
    per_second: f64,
    burst: f64,
    /// The number of tokens at `last_taken_at`.
    tokens: f64,
    /// When a token was last taken.
    last_taken_at: Option<Time>,
}

impl TokenBucket {
    /// Creates a full bucket.
    pub fn new(per_second: f64, burst: u32) -> Self {
        TokenBucket {
            per_second,
            burst: f64::from(burst),
            tokens: f64::from(burst),
            last_taken_at: None,
        }
    }

    /// Takes one token, even if the balance becomes negative, and returns the delay until that token is available.
    pub fn reserve(&mut self, now: Time) -> Duration {
        self.tokens = self.tokens(now) - 1.0;
        self.last_taken_at = Some(now);
        self.refill_time(-self.tokens)
    }

    /// Takes one token if it is available at `now` or less than a nanosecond later (RQ-5). Otherwise changes nothing
    /// and returns `false`. `now` may be earlier than in the previous call.
    pub fn try_take(&mut self, now: Time) -> bool {
        let remaining = self.tokens(now) - 1.0;
        if self.burst < 1.0 || self.refill_time(-remaining) > Duration::ZERO {
            return false;
        }
        self.tokens = remaining;
        self.last_taken_at = Some(now);
        true
    }

    /// The number of tokens at `now`. Negative if tokens were reserved in advance.
    pub fn tokens(&self, now: Time) -> f64 {
        let elapsed = (now - self.last_taken_at.unwrap_or(now).min(now)).0;
        if self.per_second <= 0.0 {
            return self.tokens.min(self.burst);
        }
        // Converts seconds and nanoseconds separately, as Go's `Duration.Seconds` does.
        let seconds = (elapsed / NANOS_PER_SECOND) as f64
            + (elapsed % NANOS_PER_SECOND) as f64 / NANOS_PER_SECOND as f64;
        (self.tokens + seconds * self.per_second).min(self.burst)
    }

    /// The time needed to accumulate `tokens`, rounded towards zero. Returns the maximum duration if the rate is zero.
    fn refill_time(&self, tokens: f64) -> Duration {
        if tokens <= 0.0 {
            return Duration::ZERO;
        }
        if self.per_second <= 0.0 {
            return Duration(i64::MAX);
        }
        // The cast saturates.
        Duration((tokens / self.per_second * NANOS_PER_SECOND as f64) as i64)
    }

    /// The time from `now` until a token is available, rounded up. Returns `None` if that never happens.
    pub fn next_token(&self, now: Time) -> Option<Duration> {
        let wait = self.refill_time(1.0 - self.tokens(now));
        (wait.0 < i64::MAX).then(|| {
            if wait > Duration::ZERO {
                Duration(wait.0 + 1)
            } else {
                wait
            }
        })
    }

    /// The number of tokens left when one was last taken, and when that was. The time is `None` if none has been taken.
    pub fn last_taken(&self) -> (f64, Option<Time>) {
        (self.tokens, self.last_taken_at)
    }

    /// The time from `now` until the bucket is full, rounded up.
    pub fn time_until_full(&self, now: Time) -> Duration {
        let missing_tokens = self.burst - self.tokens(now);
        if missing_tokens <= 0.0 {
            return Duration::ZERO;
        }
        Duration(self.refill_time(missing_tokens).0.saturating_add(1))
    }

    /// Adds the bucket's state to a hash of the simulation state.
    pub fn digest(&self, digester: &mut Digester) {
        digester.number(self.tokens.to_bits());
        digester.signed(self.last_taken_at.unwrap_or(Time::START).0);
    }
}
