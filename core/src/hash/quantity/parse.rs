//! Parses a quantity (upstream: `ParseQuantity`).

use super::amount::Decimal;
use super::{Amount, Format, Quantity};
use alloc::string::String;
use num_bigint::BigUint;

/// The maximum length of a quantity string. Upstream's parser has no limit.
pub const MAX_QUANTITY_BYTES: usize = 1_024;
/// The largest power of ten that the parser expands. A larger one is rejected, because upstream's parser effectively
/// hangs on input such as `1e2147483648` (QT-3).
pub const MAX_QUANTITY_EXPONENT: u32 = 2_000;

/// The reason why a string is not a valid quantity.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuantityError {
    /// The string does not match the quantity syntax.
    Format,
    /// The suffix is unknown.
    Suffix,
    /// The string has no digits.
    Numeric,
    /// The string is longer than [`MAX_QUANTITY_BYTES`].
    TooLong,
    /// The exponent exceeds [`MAX_QUANTITY_EXPONENT`].
    Absurd,
}

/// The components of a quantity string (QT-3).
struct Parts<'t> {
    negative: bool,
    /// Everything before the suffix.
    number: &'t str,
    /// Digits before the point, without leading zeros, but never empty.
    whole: &'t str,
    /// Digits after the point.
    fraction: &'t str,
    suffix: &'t str,
}

fn split_parts(text: &str) -> Result<Parts<'_>, QuantityError> {
    let count_leading_digits = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    let negative = text.starts_with('-');
    let rest = unsigned.trim_start_matches('0');
    if rest.is_empty() {
        return Ok(Parts {
            negative,
            number: "0",
            whole: "0",
            fraction: "",
            suffix: "",
        });
    }
    let (whole, rest) = rest.split_at(count_leading_digits(rest));
    let (fraction, rest) = match rest.strip_prefix('.') {
        Some(after) => after.split_at(count_leading_digits(after)),
        None => ("", rest),
    };
    let letter_count = rest
        .bytes()
        .take_while(|byte| b"eEinumkKMGTP".contains(byte))
        .count();
    let exponent = rest[letter_count..]
        .strip_prefix(['-', '+'])
        .unwrap_or(&rest[letter_count..]);
    if count_leading_digits(exponent) < exponent.len() {
        return Err(QuantityError::Format);
    }
    Ok(Parts {
        negative,
        number: &text[..text.len() - rest.len()],
        whole: if whole.is_empty() { "0" } else { whole },
        fraction,
        suffix: rest,
    })
}

/// Returns the exponent and format of a suffix. The base is 2 for binary suffixes, and 10 otherwise.
fn parse_suffix(text: &str) -> Option<(i32, Format)> {
    Some(match text {
        "" => (0, Format::DecimalSi),
        "n" => (-9, Format::DecimalSi),
        "u" => (-6, Format::DecimalSi),
        "m" => (-3, Format::DecimalSi),
        "k" => (3, Format::DecimalSi),
        "M" => (6, Format::DecimalSi),
        "G" => (9, Format::DecimalSi),
        "T" => (12, Format::DecimalSi),
        "P" => (15, Format::DecimalSi),
        "E" => (18, Format::DecimalSi),
        "Ki" => (10, Format::BinarySi),
        "Mi" => (20, Format::BinarySi),
        "Gi" => (30, Format::BinarySi),
        "Ti" => (40, Format::BinarySi),
        "Pi" => (50, Format::BinarySi),
        "Ei" => (60, Format::BinarySi),
        _ => {
            let exponent: i64 = text.strip_prefix(['e', 'E'])?.parse().ok()?;
            // Upstream silently truncates the exponent to 32 bits.
            (exponent as i32, Format::DecimalExponent)
        }
    })
}

impl Quantity {
    /// Parses a quantity (upstream: `ParseQuantity` up to 1.37).
    ///
    /// # Errors
    /// Returns an error if upstream rejects the string, or if the string exceeds a limit.
    pub fn parse(text: &str) -> Result<Quantity, QuantityError> {
        Quantity::parse_for_version(text, false)
    }

    pub(super) fn parse_for_version(text: &str, is_1_38_or_later: bool) -> Result<Quantity, QuantityError> {
        if text.is_empty() {
            return Err(QuantityError::Format);
        }
        if text.len() > MAX_QUANTITY_BYTES {
            return Err(QuantityError::TooLong);
        }
        if text == "0" {
            return Ok(Quantity {
                amount: Amount::default(),
                cached_string: String::from("0"),
                format: Format::DecimalSi,
                is_1_38_or_later,
            });
        }
        let parts = split_parts(text)?;
        let (exponent, format) = parse_suffix(parts.suffix).ok_or(QuantityError::Suffix)?;
        let mut quantity = match parse_int64(text, &parts, exponent, format, is_1_38_or_later) {
            Some(quantity) => quantity,
            None => parse_decimal(&parts, exponent, format, is_1_38_or_later)?,
        };
        if is_1_38_or_later {
            quantity.cache_string();
        }
        Ok(quantity)
    }
}

/// Parses a number of up to 18 digits (19 from 1.38) as an `int64Amount` (QT-4), and caches the string if it looks
/// canonical (QT-5). Returns `None` if the number needs an `inf.Dec`.
fn parse_int64(
    text: &str,
    parts: &Parts<'_>,
    exponent: i32,
    format: Format,
    is_1_38_or_later: bool,
) -> Option<Quantity> {
    let digit_count = (parts.whole.len() + parts.fraction.len()) as i32;
    let (scale, factor) = if format == Format::BinarySi {
        // The arithmetic is upstream's estimate of whether the value fits in an `int64`.
        if !parts.fraction.is_empty() || 15 - digit_count - exponent * 3 / 10 - 1 < 0 {
            return None;
        }
        (0, 1_i64 << exponent)
    } else {
        let scale = exponent.wrapping_sub(parts.fraction.len() as i32);
        if digit_count > 18 + i32::from(is_1_38_or_later) || scale < -9 {
            return None;
        }
        (scale, 1)
    };
    let mut number: u64 = 0;
    for digit in parts.whole.bytes().chain(parts.fraction.bytes()) {
        // At most 19 digits, so nothing overflows.
        number = number * 10 + u64::from(digit - b'0');
    }
    let signed = if parts.negative {
        0_i64.checked_sub_unsigned(number)
    } else {
        0_i64.checked_add_unsigned(number)
    };
    let value = signed?.checked_mul(factor)?;
    let is_canonical = if format == Format::BinarySi {
        !number.is_multiple_of(8)
    } else {
        let ends_in_three_zeros = match parts.fraction.len() {
            0 => parts.whole.ends_with("000"),
            _ => number.is_multiple_of(1_000) && digit_count >= 3,
        };
        digit_count < 19 && scale % 3 == 0 && !ends_in_three_zeros && !parts.whole.starts_with('0')
    };
    Some(Quantity {
        amount: Amount::Small { value, scale },
        cached_string: if is_canonical {
            String::from(text)
        } else {
            String::new()
        },
        format,
        is_1_38_or_later,
    })
}

/// Parses a number as an `inf.Dec`, rounded away from zero to nine decimal places (QT-6).
fn parse_decimal(
    parts: &Parts<'_>,
    exponent: i32,
    mut format: Format,
    is_1_38_or_later: bool,
) -> Result<Quantity, QuantityError> {
    let digits = parts.number.bytes().filter(u8::is_ascii_digit);
    if digits.clone().next().is_none() {
        return Err(QuantityError::Numeric);
    }
    let mut decimal = Decimal {
        negative: false,
        digits: digits.fold(BigUint::ZERO, |number, digit| number * 10_u32 + (digit - b'0')),
        scale: parts.fraction.len() as i32,
    };
    if is_1_38_or_later {
        // Upstream: `maxBinarySISignificantDigits` and `maxSignificantDigits`.
        let max_digits = if format == Format::BinarySi { 70 } else { 29 };
        let excess_digits = (decimal.digits.to_str_radix(10).len() as i32 - max_digits).max(0);
        decimal.rescale(decimal.scale - excess_digits);
    }
    if format == Format::BinarySi {
        decimal.digits <<= exponent;
    } else {
        decimal.scale = decimal.scale.wrapping_sub(exponent);
    }
    if !decimal.is_zero() {
        if decimal.scale.unsigned_abs() > MAX_QUANTITY_EXPONENT {
            return Err(QuantityError::Absurd);
        }
        decimal.rescale(if is_1_38_or_later { decimal.scale.min(9) } else { 9 });
    }
    if format == Format::BinarySi {
        let max = Decimal {
            negative: false,
            digits: BigUint::from(i64::MAX as u64),
            scale: 0,
        };
        let one = Decimal {
            negative: false,
            digits: BigUint::from(1_u32),
            scale: 0,
        };
        if decimal.compare_abs(&max).is_gt() {
            decimal = max;
        } else if !decimal.is_zero() && decimal.compare_abs(&one).is_lt() {
            format = Format::DecimalSi;
        }
    }
    decimal.negative = parts.negative && !decimal.is_zero();
    Ok(Quantity {
        amount: Amount::Large(decimal),
        cached_string: String::new(),
        format,
        is_1_38_or_later,
    })
}
