//! Resolves scalars as kubectl does: `resolve` in go-yaml v2, then `convertToJSONableObject` in sigs.k8s.io/yaml.

use crate::event::Event;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::borrow::Cow;

/// The prefix that `!!` expands to.
pub(crate) const CORE_TAG_PREFIX: &str = "tag:yaml.org,2002:";

/// A scalar as it was written.
#[derive(Clone, Copy)]
pub(crate) struct Scalar<'t> {
    pub(crate) text: &'t str,
    /// Whether this is a plain scalar, which is neither quoted nor a block scalar (`|` or `>`).
    pub(crate) is_plain: bool,
    pub(crate) tag: Option<&'t str>,
}

impl<'t> Scalar<'t> {
    fn core_tag(self) -> Option<&'t str> {
        self.tag?.strip_prefix(CORE_TAG_PREFIX)
    }

    pub(crate) fn is_merge_key(self) -> bool {
        self.text == "<<" && (self.is_plain && self.tag.is_none() || self.core_tag() == Some("merge"))
    }

    /// The decoded text of a `!!binary` scalar.
    pub(crate) fn decode_binary(self) -> Result<Option<String>, &'static str> {
        if self.core_tag() != Some("binary") {
            return Ok(None);
        }
        let encoded: String = self.text.split_ascii_whitespace().collect();
        let bytes = STANDARD
            .decode(encoded)
            .map_err(|_| "the !!binary value is not valid base64")?;
        Ok(Some(String::from_utf8_lossy(&bytes).into_owned()))
    }

    pub(crate) fn resolve(self) -> Result<Event<'t>, &'static str> {
        if self.is_plain && self.tag.is_none() {
            return Ok(resolve_plain(self.text));
        }
        let Some(tag @ ("null" | "bool" | "int" | "float")) = self.core_tag() else {
            return Ok(Event::Text(self.text));
        };
        match (tag, resolve_plain(self.text)) {
            ("null", event @ Event::Null)
            | ("bool", event @ Event::Bool(_))
            | ("int" | "float", event @ (Event::Signed(_) | Event::Unsigned(_)))
            // `Event::Unquoted` is an infinity or NaN.
            | ("float", event @ (Event::Float(_) | Event::Unquoted(_))) => Ok(event),
            _ => Err("the value does not match its tag"),
        }
    }

    /// Whether this number is also accepted where a string is required. Scenario files (`kubeloupe: v1`) may use such a
    /// number as a string, because YAML 1.2 reads literals such as `0_10` as strings.
    pub(crate) fn is_accepted_as_string(self) -> bool {
        let digits = self.text.trim_start_matches(['+', '-']).as_bytes();
        self.tag.is_none() && matches!(digits, [b'0', b'x' | b'o' | b'b', b'_', ..] | [b'0', b'_', ..])
    }
}

/// The JSON key for a resolved scalar, or `None` if kubectl does not accept it as a key.
pub(crate) fn to_json_key(event: Event<'_>) -> Option<Cow<'_, str>> {
    Some(match event {
        Event::Text(text) | Event::Unquoted(text) => Cow::Borrowed(text),
        Event::Bool(value) => value.to_string().into(),
        Event::Signed(value) => value.to_string().into(),
        Event::Unsigned(value) => value.to_string().into(),
        Event::Float(value) => float_key(value as f32).into(),
        _ => return None,
    })
}

/// Go's `strconv.FormatFloat(value, 'g', -1, 32)`.
fn float_key(value: f32) -> String {
    let scientific = format!("{value:e}");
    let Some((digits, exponent)) = scientific.split_once('e') else {
        return scientific.replace("inf", ".inf");
    };
    match exponent.parse::<i32>() {
        Ok(exponent) if !(-4..6).contains(&exponent) => format!("{digits}e{exponent:+03}"),
        _ => value.to_string(),
    }
}

fn resolve_plain(text: &str) -> Event<'_> {
    match text.as_bytes().first() {
        Some(b'0'..=b'9' | b'+' | b'-' | b'.') => parse_number(text).unwrap_or(Event::Text(text)),
        _ if text.len() > 5 => Event::Text(text),
        _ => match text {
            "" | "~" | "null" | "Null" | "NULL" => Event::Null,
            "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => {
                Event::Bool(true)
            }
            "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => {
                Event::Bool(false)
            }
            _ => Event::Text(text),
        },
    }
}

fn parse_number(text: &str) -> Option<Event<'_>> {
    // JSON cannot represent NaN or infinity.
    match text {
        ".nan" | ".NaN" | ".NAN" => return Some(Event::Unquoted(".nan")),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => return Some(Event::Unquoted(".inf")),
        "-.inf" | "-.Inf" | "-.INF" => return Some(Event::Unquoted("-.inf")),
        _ => {}
    }
    let mut digits = Cow::Borrowed(text);
    if text.contains('_') {
        // In a number that starts with `.`, Go's own rule applies: an underscore must separate two digits.
        let is_digit = |byte: Option<u8>| byte.is_some_and(|byte| byte.is_ascii_digit());
        let is_between_digits = |(index, _)| {
            is_digit(text[..index].bytes().last()) && is_digit(text.as_bytes().get(index + 1).copied())
        };
        if text.starts_with('.') && !text.match_indices('_').all(is_between_digits) {
            return None;
        }
        digits = text.replace('_', "").into();
    }
    // A float that overflows, such as the commit id `123e456`, stays a string.
    let parse_float = || digits.parse().ok().filter(|value: &f64| value.is_finite());
    parse_integer(&digits).or_else(|| parse_float().map(Event::Float))
}

/// Go's `strconv.ParseInt` and `ParseUint` with base 0.
fn parse_integer(text: &str) -> Option<Event<'static>> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (radix, digits) = match unsigned.as_bytes() {
        [b'0', b'x' | b'X', ..] => (16, &unsigned[2..]),
        [b'0', b'o' | b'O', ..] => (8, &unsigned[2..]),
        [b'0', b'b' | b'B', ..] => (2, &unsigned[2..]),
        [b'0', ..] => (8, unsigned),
        _ => (10, unsigned),
    };
    if digits.starts_with('+') {
        return None;
    }
    let value = u64::from_str_radix(digits, radix).ok()?;
    match text.as_bytes()[0] {
        b'-' => 0_i64.checked_sub_unsigned(value).map(Event::Signed),
        b'+' if i64::try_from(value).is_err() => None,
        _ => Some(Event::Unsigned(value)),
    }
}
