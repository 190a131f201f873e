//! Converts between API timestamps and simulated time.

use kubeloupe_core::object::Time;
use kubeloupe_core::object::internal::{Timestamp, format_api_time};

/// The wall-clock time that corresponds to `Time::START`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Epoch {
    /// Seconds since the Unix epoch. There is no fraction, so that an API timestamp is always a whole number of seconds
    /// away from `Time::START`.
    pub unix_s: i64,
}

/// The error for a string that is not an RFC 3339 timestamp.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct InvalidTimestamp;

const NANOS_PER_SECOND: i64 = 1_000_000_000;
const SECONDS_PER_DAY: i64 = 86_400;

impl Epoch {
    /// Parses an RFC 3339 timestamp and rounds it up to a whole second.
    pub fn parse(text: &str) -> Option<Epoch> {
        parse_timestamp(text)
            .ok()
            .flatten()
            .map(Epoch::from_unix_ns_rounded_up)
    }
}

#[doc(hidden)]
impl Epoch {
    /// 2026-01-01T00:00:00Z, the start of a scenario that has no timestamps.
    pub const DEFAULT: Epoch = Epoch {
        unix_s: 20_454 * SECONDS_PER_DAY,
    };

    /// Rounds a Unix time in nanoseconds up to a whole second.
    pub fn from_unix_ns_rounded_up(unix_ns: i64) -> Epoch {
        Epoch {
            unix_s: unix_ns.div_euclid(NANOS_PER_SECOND)
                + i64::from(unix_ns.rem_euclid(NANOS_PER_SECOND) > 0),
        }
    }

    /// Converts a Unix time in nanoseconds to simulated time.
    pub fn time(self, unix_ns: i64) -> Time {
        Time(unix_ns.saturating_sub(self.unix_s.saturating_mul(NANOS_PER_SECOND)))
    }

    /// Formats a simulated time as an API timestamp, rounded down to a whole second.
    pub fn timestamp(self, time: Time) -> String {
        format_api_time(self.unix_s.saturating_add(time.0.div_euclid(NANOS_PER_SECOND)))
    }
}

impl Default for Epoch {
    fn default() -> Self {
        Epoch::DEFAULT
    }
}

/// Parses an RFC 3339 timestamp into Unix nanoseconds. Returns `Ok(None)` if the result does not fit in an `i64`, as
/// for Go's zero time.
pub(crate) fn parse_timestamp(text: &str) -> Result<Option<i64>, InvalidTimestamp> {
    let time = Timestamp::parse(text).ok_or(InvalidTimestamp)?;
    let whole_seconds_ns = time.unix_s.checked_mul(NANOS_PER_SECOND);
    Ok(whole_seconds_ns.and_then(|unix_ns| unix_ns.checked_add(time.nanosecond.into())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_round_trip() {
        for text in [
            "1970-01-01T00:00:00Z",
            "2000-02-29T23:59:59Z",
            "2024-12-31T10:00:00Z",
            "1999-03-01T00:00:00Z",
            "2026-11-29T21:38:32Z",
        ] {
            let epoch = Epoch::parse(text).unwrap();
            assert_eq!(epoch.timestamp(Time::START), text);
            assert_eq!(
                Epoch::DEFAULT.timestamp(Epoch::DEFAULT.time(epoch.unix_s * NANOS_PER_SECOND)),
                text
            );
        }
        assert_eq!(Epoch::DEFAULT.timestamp(Time::START), "2026-01-01T00:00:00Z");
    }

    #[test]
    fn epoch_is_rounded_up_to_a_second() {
        let epoch = Epoch::parse("1970-01-01T00:00:01.25Z").unwrap();
        assert_eq!((epoch.unix_s, epoch.time(1_250_000_000)), (2, Time(-750_000_000)));
    }

    #[test]
    fn fractions_and_utc_offsets_are_parsed() {
        assert_eq!(
            parse_timestamp("1970-01-01T00:00:01.25Z"),
            Ok(Some(1_250_000_000))
        );
        assert_eq!(parse_timestamp("1970-01-01T02:00:00+02:00"), Ok(Some(0)));
        assert_eq!(parse_timestamp("1969-12-31T23:30:00-00:30"), Ok(Some(0)));
        assert_eq!(parse_timestamp("0001-01-01T00:00:00Z"), Ok(None));
    }

    #[test]
    fn invalid_timestamps_are_rejected() {
        for text in [
            "",
            "yesterday",
            "2024-01-01",
            "2024-13-01T00:00:00Z",
            "2023-02-29T00:00:00Z",
            "2024-01-01T00:00:00",
            "2024-01-01T24:00:00Z",
            "2024-01-01T00:00:00Zulu",
            "2024-01-01T00:00:00+1",
            "+024-01-01T00:00:00Z",
        ] {
            assert_eq!(parse_timestamp(text), Err(InvalidTimestamp), "{text}");
        }
    }
}
