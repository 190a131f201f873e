//! Formats durations and virtual times.

use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::text::Lang;

const SECOND: i64 = 1_000_000_000;
const MINUTE: i64 = 60 * SECOND;
const HOUR: i64 = 60 * MINUTE;

/// Formats a duration with a precision that suits its size: `20 ms`, `1.2 s`, `1 min 18.4 s`.
pub fn format_duration(lang: Lang, duration: Duration) -> String {
    let sign = if duration.0 < 0 { "−" } else { "" };
    let nanos = duration.0.saturating_abs();
    let text = if (1..SECOND / 10).contains(&nanos) {
        tr!(
            lang,
            duration_milliseconds,
            value = format_in_unit(nanos, SECOND / 1000, 1)
        )
    } else if nanos < MINUTE {
        tr!(lang, duration_seconds, value = format_in_unit(nanos, SECOND, 1))
    } else if nanos < HOUR {
        // Round first, so that 4 min 59.98 s becomes 5 min.
        let nanos = (nanos + SECOND / 20) / (SECOND / 10) * (SECOND / 10);
        match nanos % MINUTE {
            0 => tr!(lang, duration_minutes, value = nanos / MINUTE),
            rest => tr!(
                lang,
                duration_minutes_seconds,
                minutes = nanos / MINUTE,
                seconds = format_in_unit(rest, SECOND, 1)
            ),
        }
    } else if nanos < 48 * HOUR {
        tr!(
            lang,
            duration_hours_minutes,
            hours = nanos / HOUR,
            minutes = nanos / MINUTE % 60
        )
    } else {
        tr!(
            lang,
            duration_days_hours,
            days = nanos / HOUR / 24,
            hours = nanos / HOUR % 24
        )
    };
    format!("{sign}{text}")
}

/// Formats the rest of a wait: in whole seconds, unless less than one is left.
pub fn format_countdown(lang: Lang, rest: Duration) -> String {
    let rounded = Duration(rest.0.saturating_add(SECOND / 2) / SECOND * SECOND);
    format_duration(lang, if rest.0 < SECOND { rest } else { rounded })
}

/// Formats the playback clock. Times below a minute always have three decimals, which keeps the width stable.
pub fn format_clock(lang: Lang, time: Time) -> String {
    if (0..MINUTE).contains(&time.0) {
        let seconds = format!("{}.{:03}", time.0 / SECOND, time.0 % SECOND / 1_000_000);
        return tr!(lang, duration_seconds, value = seconds);
    }
    format_time(lang, time)
}

/// Formats a time as the duration since the start.
pub fn format_time(lang: Lang, time: Time) -> String {
    format_duration(lang, Duration(time.0))
}

fn format_in_unit(nanoseconds: i64, unit: i64, digits: usize) -> String {
    #[expect(clippy::cast_precision_loss, reason = "only a few digits are shown")]
    let text = format!("{:.digits$}", nanoseconds as f64 / unit as f64);
    match text.strip_suffix(".0") {
        Some(integer_part) => integer_part.to_owned(),
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_use_units_that_suit_their_size() {
        let format_millis = |milliseconds| format_duration(Lang::En, Duration::from_millis(milliseconds));
        assert_eq!(format_millis(20), "20 ms");
        assert_eq!(format_millis(1_240), "1.2 s");
        assert_eq!(format_millis(31_000), "31 s");
        assert_eq!(format_millis(78_400), "1 min 18.4 s");
        assert_eq!(format_millis(1_000_000), "16 min 40 s");
        assert_eq!(format_millis(299_980), "5 min");
        assert_eq!(format_millis(3_600_000), "1 h 0 min");
    }

    #[test]
    fn clock_keeps_trailing_zeros() {
        assert_eq!(format_clock(Lang::En, Time(412_000_000)), "0.412 s");
        assert_eq!(format_clock(Lang::En, Time(0)), "0.000 s");
    }
}
