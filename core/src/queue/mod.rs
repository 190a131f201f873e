//! A model of client-go's work queue, with deduplication, delayed adds and rate limiting.

mod key;
mod token_bucket;
mod work_queue;

pub(crate) use key::BitSet;
pub use key::QueueKey;
pub use token_bucket::TokenBucket;
pub use work_queue::{Added, QueueConfig, WorkQueue};
pub(crate) use work_queue::{Delayed, QueueCounts, RateLimited};
