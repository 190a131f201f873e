//! Time conversions and comparisons that the node replays share.

use kubeloupe_core::controllers::node_lifecycle::Limiter;
use kubeloupe_core::object::Time;
use serde_json::{Value, json};

/// The relative tolerance for comparing the number of tokens in a token bucket.
const TOKEN_TOLERANCE: f64 = 1e-12;

/// Parses a time in microseconds, which may have a fraction of up to three digits.
pub(super) fn parse_micros(value: &Value) -> Result<Time, String> {
    let text = value.to_string();
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let whole: i64 = whole
        .parse()
        .map_err(|_| format!("{value} is not a valid time"))?;
    let nanos: i64 = format!("{fraction:0<3}")
        .parse()
        .map_err(|_| format!("{value} is not a valid time"))?;
    Ok(Time(whole * 1000 + if whole < 0 { -nanos } else { nanos }))
}

/// Renders a time in microseconds.
pub(super) fn render_time(time: Time) -> Value {
    match time.0 % 1000 {
        0 => json!(time.0 / 1000),
        nanos => serde_json::from_str(&format!("{}.{:03}", time.0 / 1000, nanos)).unwrap_or_default(),
    }
}

pub(super) fn render_optional_time(time: Option<Time>) -> Value {
    time.map_or(Value::Null, render_time)
}

pub(super) fn require_str<'v>(value: &'v Value, label: &str) -> Result<&'v str, String> {
    value
        .as_str()
        .ok_or_else(|| format!("{label} is not a string: {value}"))
}

pub(super) fn check_eq(label: &str, simulated: &Value, recorded: &Value) -> Result<(), String> {
    if simulated == recorded {
        Ok(())
    } else {
        Err(format!(
            "{label}:\n  simulated {simulated}\n  recorded  {recorded}"
        ))
    }
}

/// Compares a rate limiter with a recorded `{kind, qps, tokens, last}`. `last` is the time at which a token was last
/// taken, and `parse_time` parses it.
pub(super) fn check_limiter(
    limiter: &Limiter,
    recorded: &Value,
    parse_time: impl Fn(&Value) -> Result<Time, String>,
) -> Result<(), String> {
    let kind = match limiter {
        Limiter::Bucket { .. } => "bucket",
        Limiter::Never => "never",
        Limiter::Always => "always",
    };
    check_eq("limiter", &json!(kind), &recorded["kind"])?;
    let qps = recorded["qps"].as_f64().unwrap_or(f64::NAN) as f32;
    if limiter.qps().to_bits() != qps.to_bits() && limiter.qps() != qps {
        return Err(format!("qps: simulated {}, recorded {qps}", limiter.qps()));
    }
    if let Limiter::Bucket { bucket, .. } = limiter {
        let (tokens, last_taken_at) = bucket.last_taken();
        check_tokens(tokens, &recorded["tokens"])?;
        let recorded_last = match &recorded["last"] {
            Value::Null => None,
            last => Some(parse_time(last)?),
        };
        if last_taken_at != recorded_last {
            return Err(format!(
                "last: simulated {last_taken_at:?}, recorded {recorded_last:?}"
            ));
        }
    }
    Ok(())
}

pub(super) fn check_tokens(simulated: f64, recorded: &Value) -> Result<(), String> {
    let recorded = recorded.as_f64().ok_or("no tokens recorded")?;
    let difference = (simulated - recorded).abs();
    if difference <= TOKEN_TOLERANCE * recorded.abs().max(simulated.abs()) {
        Ok(())
    } else {
        Err(format!("tokens: simulated {simulated}, recorded {recorded}"))
    }
}
