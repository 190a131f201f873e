//! RFC 3339 timestamps.
//!
//! jiff provides the calendar. Its parser is not used because it rejects input that Go accepts: a one-digit hour, more
//! than nine fractional digits, and the last day of the year 9999.

use alloc::format;
use alloc::string::String;
use jiff::civil::{DateTime, datetime};
use jiff::tz::Offset;

const UNIX_EPOCH: DateTime = datetime(1970, 1, 1, 0, 0, 0, 0);

/// A parsed RFC 3339 timestamp.
#[derive(Clone, Copy, Debug)]
pub struct Timestamp {
    /// Whole seconds since the Unix epoch.
    pub unix_s: i64,
    /// The fraction of the second, in nanoseconds.
    pub nanosecond: u32,
    /// Whether Go's `time.Parse` also accepts the text.
    accepted_by_go: bool,
}

impl Timestamp {
    /// Parses everything that Go's `time.Parse(time.RFC3339, text)` accepts. Also accepts lowercase `t` and `z`, a space
    /// for `T`, any two-digit offset, and a leap second, which is read as the following second.
    pub fn parse(text: &str) -> Option<Timestamp> {
        let &[
            y0,
            y1,
            y2,
            y3,
            b'-',
            m0,
            m1,
            b'-',
            d0,
            d1,
            separator,
            ref rest @ ..,
        ] = text.as_bytes()
        else {
            return None;
        };
        let year = i16::from(two_digits(y0, y1)?) * 100 + i16::from(two_digits(y2, y3)?);
        let (month, day) = (two_digits(m0, m1)?, two_digits(d0, d1)?);
        let (hour, rest) = match *rest {
            [h0, h1, b':', ref rest @ ..] => (two_digits(h0, h1)?, rest),
            [h1, b':', ref rest @ ..] => (two_digits(b'0', h1)?, rest),
            _ => return None,
        };
        let &[m0, m1, b':', s0, s1, ref rest @ ..] = rest else {
            return None;
        };
        let (minute, second) = (two_digits(m0, m1)?, two_digits(s0, s1)?);
        if !matches!(separator, b'T' | b't' | b' ') || second > 60 {
            return None;
        }
        let (nanosecond, offset_text) = split_fraction(rest);
        let (offset_s, go_accepts_offset) = match *offset_text {
            [b'Z' | b'z'] => (0, offset_text == b"Z"),
            [sign @ (b'+' | b'-'), h0, h1, b':', m0, m1] => {
                let (hours, minutes) = (two_digits(h0, h1)?, two_digits(m0, m1)?);
                let sign = if sign == b'-' { -1 } else { 1 };
                let seconds = i64::from(hours) * 3600 + i64::from(minutes) * 60;
                (sign * seconds, hours <= 24 && minutes <= 60)
            }
            _ => return None,
        };
        let local_time = DateTime::new(year, month, day, hour, minute, 0, 0).ok()?;
        Some(Timestamp {
            unix_s: local_time.duration_since(UNIX_EPOCH).as_secs() + i64::from(second) - offset_s,
            nanosecond,
            accepted_by_go: separator == b'T' && second < 60 && go_accepts_offset,
        })
    }
}

/// Parses a `metav1.Time` into Unix seconds. Accepts only what Go accepts.
pub(crate) fn parse_api_time(text: &str) -> Option<i64> {
    Timestamp::parse(text).and_then(|time| time.accepted_by_go.then_some(time.unix_s))
}

/// Formats Unix seconds as the API server does, for example `2026-01-01T00:00:00Z`.
pub fn format_api_time(unix_s: i64) -> String {
    // jiff's range ends in the year 9999 and Go's does not. The calendar repeats every 400 years.
    const CYCLE_S: i64 = 146_097 * 86_400;
    let in_first_cycle = jiff::Timestamp::from_second(unix_s.rem_euclid(CYCLE_S)).unwrap_or_default();
    let time = Offset::UTC.to_datetime(in_first_cycle);
    let year = i64::from(time.year()) + 400 * unix_s.div_euclid(CYCLE_S);
    let (month, day) = (time.month(), time.day());
    let (hour, minute, second) = (time.hour(), time.minute(), time.second());
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z")
}

fn two_digits(tens: u8, ones: u8) -> Option<i8> {
    (tens.is_ascii_digit() && ones.is_ascii_digit()).then(|| ((tens - b'0') * 10 + (ones - b'0')) as i8)
}

/// Returns an optional leading fraction, truncated to nanoseconds, and the text after it.
fn split_fraction(text: &[u8]) -> (u32, &[u8]) {
    let [b'.' | b',', b'0'..=b'9', ..] = text else {
        return (0, text);
    };
    let end = 1 + text[1..].iter().take_while(|byte| byte.is_ascii_digit()).count();
    let digits = text[1..end].iter().chain(&[b'0'; 9]).take(9);
    let nanosecond = digits.fold(0, |total, digit| total * 10 + u32::from(digit - b'0'));
    (nanosecond, &text[end..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_times_match_go() {
        for (text, unix_s, formatted) in [
            ("1970-01-01T00:00:00Z", 0, "1970-01-01T00:00:00Z"),
            ("2024-02-29T23:59:59.999Z", 1_709_251_199, "2024-02-29T23:59:59Z"),
            ("2024-01-02T03:04:05+02:00", 1_704_157_445, "2024-01-02T01:04:05Z"),
            ("2024-01-02T03:04:05+24:60", 1_704_074_645, "2024-01-01T02:04:05Z"),
            ("2024-01-02T3:04:05Z", 1_704_164_645, "2024-01-02T03:04:05Z"),
            ("2024-01-02T03:04:05,5Z", 1_704_164_645, "2024-01-02T03:04:05Z"),
            (
                "2024-01-02T03:04:05.1234567891Z",
                1_704_164_645,
                "2024-01-02T03:04:05Z",
            ),
            ("0001-01-01T00:00:00Z", -62_135_596_800, "0001-01-01T00:00:00Z"),
            (
                "9999-12-31T23:59:59-01:00",
                253_402_304_399,
                "10000-01-01T00:59:59Z",
            ),
        ] {
            assert_eq!(parse_api_time(text), Some(unix_s), "{text}");
            assert_eq!(format_api_time(unix_s), formatted);
        }
        for text in [
            "",
            "2024-01-02",
            "2023-02-29T00:00:00Z",
            "2024-01-02T03:04:05",
            "2024-01-02T03:04:05.Z",
        ] {
            assert_eq!(parse_api_time(text), None, "{text}");
        }
    }

    #[test]
    fn lenient_forms_are_not_api_times() {
        for text in [
            "1970-01-01 00:00:00Z",
            "1970-01-01t00:00:00Z",
            "1970-01-01T00:00:00z",
            "1969-12-31T23:59:60Z",
            "1970-01-02T01:00:00+25:00",
        ] {
            assert_eq!(Timestamp::parse(text).unwrap().unix_s, 0, "{text}");
            assert_eq!(parse_api_time(text), None, "{text}");
        }
    }
}
