//! Replays recordings of client-go's token bucket rate limiter (RQ-5, RQ-7).

use super::compare::check_tokens;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::queue::TokenBucket;
use serde_json::Value;

/// Replays a token bucket recording. Returns the number of steps, or the first difference.
pub fn replay_token_bucket(recording: &Value) -> Result<usize, String> {
    let qps = recording["qps"].as_f64().ok_or("no qps")? as f32;
    let limit = recording["limit"].as_f64().ok_or("no limit")?;
    // The JSON parser can be off by one unit in the last place.
    if (f64::from(qps) - limit).abs() > f64::EPSILON * limit.abs() {
        return Err(format!("limit: simulated {}, recorded {limit}", f64::from(qps)));
    }
    let burst = recording["burst"]
        .as_u64()
        .and_then(|burst| u32::try_from(burst).ok());
    let mut bucket = TokenBucket::new(f64::from(qps), burst.ok_or("no burst")?);
    let mut now = Time::START;
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    // A step is `[nanoseconds to advance, whether a token was taken, tokens, time of the last take]`.
    for (index, step) in steps.iter().enumerate() {
        now = now + Duration(step[0].as_i64().ok_or("no advance")?);
        let took_token = bucket.try_take(now);
        let (tokens, last_take_time) = bucket.last_taken();
        let with_context = |label: &str| format!("step {index} at {now}: {label}");
        if Some(took_token) != step[1].as_bool() {
            return Err(with_context(&format!(
                "simulated {took_token}, recorded {}",
                step[1]
            )));
        }
        check_tokens(tokens, &step[2]).map_err(|difference| with_context(&difference))?;
        if last_take_time.map(|last| last.0) != step[3].as_i64() {
            return Err(with_context(&format!(
                "last: simulated {last_take_time:?}, recorded {}",
                step[3]
            )));
        }
    }
    Ok(steps.len())
}
