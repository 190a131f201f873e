use crate::model::Digester;
use crate::object::{Duration, Time};
use crate::queue::TokenBucket;

/// The rate limiter of a zone's taint queue (RQ-5). Rates are `f32`, like upstream's flags.
#[derive(Clone, PartialEq, Debug)]
pub enum Limiter {
    /// A token bucket with a burst of 1.
    Bucket {
        /// Tokens per second.
        qps: f32,
        bucket: TokenBucket,
    },
    /// Rejects every request.
    Never,
    /// Accepts every request. Upstream's tests of the queue use such a limiter.
    Always,
}

impl Limiter {
    /// Creates a bucket that holds one token. At a rate of 0 it still starts full, but never refills (RQ-6).
    pub fn bucket(qps: f32) -> Self {
        Limiter::Bucket {
            qps,
            bucket: TokenBucket::new(f64::from(qps), 1),
        }
    }

    /// The rate that upstream's `QPS()` returns. It is 1 for `Never` and `Always`, so setting a queue's rate to 1 does
    /// not replace either of them (RQ-6).
    pub fn qps(&self) -> f32 {
        match self {
            Limiter::Bucket { qps, .. } => *qps,
            Limiter::Never | Limiter::Always => 1.0,
        }
    }

    /// Takes a token if one is available (upstream: `TryAccept`).
    pub(crate) fn try_accept(&mut self, now: Time) -> bool {
        match self {
            Limiter::Bucket { bucket, .. } => bucket.try_take(now),
            Limiter::Never => false,
            Limiter::Always => true,
        }
    }

    /// The time from `now` until a token is available, or `None` if none ever will be.
    pub fn next_token(&self, now: Time) -> Option<Duration> {
        match self {
            Limiter::Bucket { bucket, .. } => bucket.next_token(now),
            Limiter::Never => None,
            Limiter::Always => Some(Duration::ZERO),
        }
    }

    /// The fill level of the bucket at `now`, from 0 to 1. Returns `None` for `Never` and `Always`.
    pub fn level(&self, now: Time) -> Option<f64> {
        match self {
            Limiter::Bucket { bucket, .. } => Some(bucket.tokens(now)),
            Limiter::Never | Limiter::Always => None,
        }
    }

    pub fn digest(&self, digester: &mut Digester) {
        digester.number(u64::from(self.qps().to_bits()));
        match self {
            Limiter::Bucket { bucket, .. } => bucket.digest(digester),
            Limiter::Never => digester.number(1),
            Limiter::Always => digester.number(2),
        }
    }
}
