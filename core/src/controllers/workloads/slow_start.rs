/// Size of the first batch (`SlowStartInitialBatchSize`).
pub(crate) const SLOW_START_INITIAL_BATCH: u32 = 1;

/// `slowStartBatch` (RS-18): the batch size doubles until a call fails, so that an exhausted quota or an invalid
/// template causes only a few failed calls.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SlowStart {
    remaining: u32,
    batch_size: u32,
    successes: u32,
}

impl SlowStart {
    /// Plans `count` calls, with at most `initial_batch_size` in the first batch.
    pub fn new(count: u32, initial_batch_size: u32) -> Self {
        SlowStart {
            remaining: count,
            batch_size: count.min(initial_batch_size),
            successes: 0,
        }
    }

    /// The size of the current batch, or 0 when finished.
    pub fn batch(&self) -> u32 {
        self.batch_size
    }

    /// Completes the current batch. Any failure cancels the remaining batches.
    pub fn batch_done(&mut self, failures: u32) {
        self.successes += self.batch_size.saturating_sub(failures);
        self.remaining -= self.batch_size;
        self.batch_size = if failures > 0 {
            0
        } else {
            self.remaining.min(self.batch_size.saturating_mul(2))
        };
    }

    /// The number of successful calls so far.
    pub fn successes(&self) -> u32 {
        self.successes
    }
}
