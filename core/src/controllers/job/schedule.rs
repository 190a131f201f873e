//! The schedule of a CronJob. Kubernetes accepts less than most cron libraries do, so this module checks a schedule as
//! upstream's does (`ParseStandard` in `robfig/cron`), and passes only lists of numbers on. Times are Unix seconds.

use crate::object::{Duration, parse_duration};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use croner::Cron;
use jiff::Timestamp;
use jiff::tz::Offset;

/// The lowest and the highest value of each field, and the names of its values.
const FIELDS: [(u32, u32, &str); 5] = [
    (0, 59, ""),
    (0, 23, ""),
    (1, 31, ""),
    (1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    (0, 6, "sun mon tue wed thu fri sat"),
];

pub struct CronSchedule(Rule);

enum Rule {
    Calendar(alloc::boxed::Box<Cron>),
    /// `@every`, with its seconds.
    Interval(i64),
}

impl CronSchedule {
    /// The error is the API server's.
    pub fn parse(text: &str) -> Result<Self, String> {
        let fields = match text {
            "@yearly" | "@annually" => "0 0 1 1 *",
            "@monthly" => "0 0 1 * *",
            "@weekly" => "0 0 * * 0",
            "@daily" | "@midnight" => "0 0 * * *",
            "@hourly" => "0 * * * *",
            _ if let Some(interval) = text.strip_prefix("@every ") => {
                let failure =
                    || format!("failed to parse duration {text}: time: invalid duration \"{interval}\"");
                let seconds = parse_duration(interval).ok_or_else(failure)?.0 / Duration::from_secs(1).0;
                return Ok(CronSchedule(Rule::Interval(seconds.max(1))));
            }
            _ if text.starts_with('@') => return Err(format!("unrecognized descriptor: {text}")),
            _ => text,
        };
        let fields = Vec::from_iter(fields.split_whitespace());
        if fields.len() != FIELDS.len() {
            return Err(format!(
                "expected exactly 5 fields, found {}: [{}]",
                fields.len(),
                fields.join(" ")
            ));
        }
        let lists: Result<Vec<_>, _> = fields
            .iter()
            .zip(FIELDS)
            .map(|(field, bounds)| expand(field, bounds))
            .collect();
        let cron = lists?
            .join(" ")
            .parse()
            .map_err(|_| String::from("empty spec string"))?;
        Ok(CronSchedule(Rule::Calendar(alloc::boxed::Box::new(cron))))
    }

    /// The last firing in `earliest < time <= now`, and the next one (upstream: `mostRecentScheduleTime`).
    pub(crate) fn around(&self, earliest: i64, now: i64) -> (Option<i64>, Option<i64>) {
        let (last, next) = match &self.0 {
            Rule::Interval(seconds) => {
                let last = now - (now - earliest).rem_euclid(*seconds);
                (Some(last), Some(last + seconds))
            }
            Rule::Calendar(cron) => {
                let now = Offset::UTC.to_datetime(Timestamp::from_second(now).unwrap_or_default());
                let unix_s = |time| Some(Offset::UTC.to_timestamp(time).ok()?.as_second());
                (
                    cron.find_previous_occurrence(&now, true).ok().and_then(unix_s),
                    cron.find_next_occurrence(&now, false).ok().and_then(unix_s),
                )
            }
        };
        (last.filter(|&time| time > earliest), next)
    }
}

/// The values of one field, separated by commas, or `*` (upstream: `getField` and `getRange`).
fn expand(field: &str, (min, max, names): (u32, u32, &str)) -> Result<String, String> {
    let number = |text: &str| {
        let failure =
            |_| format!("failed to parse int from {text}: strconv.Atoi: parsing \"{text}\": invalid syntax");
        text.parse::<u32>().map_err(failure)
    };
    let value = |text: &str| {
        let named = (min..)
            .zip(names.split_whitespace())
            .find(|(_, name)| name.eq_ignore_ascii_case(text));
        named.map_or_else(|| number(text), |(value, _)| Ok(value))
    };
    let mut values = Vec::new();
    let mut has_star = false;
    for range in field.split(',').filter(|range| !range.is_empty()) {
        let parts = Vec::from_iter(range.split('/'));
        let ends = Vec::from_iter(parts[0].split('-'));
        let is_star = matches!(ends[0], "*" | "?");
        let (start, end) = match ends[..] {
            _ if is_star => (min, max),
            [only] => (value(only)?, if parts.len() > 1 { max } else { value(only)? }),
            [start, end] => (value(start)?, value(end)?),
            _ => return Err(format!("too many hyphens: {range}")),
        };
        let step = match parts[..] {
            [_] => 1,
            [_, step] => number(step)?,
            _ => return Err(format!("too many slashes: {range}")),
        };
        if start < min {
            return Err(format!(
                "beginning of range ({start}) below minimum ({min}): {range}"
            ));
        } else if end > max {
            return Err(format!("end of range ({end}) above maximum ({max}): {range}"));
        } else if start > end {
            return Err(format!(
                "beginning of range ({start}) beyond end of range ({end}): {range}"
            ));
        } else if step == 0 {
            return Err(format!("step of range should be a positive number: {range}"));
        }
        has_star |= is_star && step == 1;
        values.extend(
            (start..=end)
                .step_by(step as usize)
                .map(|value| value.to_string()),
        );
    }
    Ok(if has_star { "*".into() } else { values.join(",") })
}
