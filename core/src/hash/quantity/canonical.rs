//! Formats a quantity as a string.

use super::amount::Decimal;
use super::{Format, Quantity};
use alloc::string::String;
use core::fmt::Write as _;
use num_bigint::BigUint;

impl Quantity {
    /// Returns the canonical string (upstream: `Quantity.String`, QT-7).
    pub fn canonical(&self) -> String {
        if !self.cached_string.is_empty() {
            return self.cached_string.clone();
        }
        if self.is_zero() {
            return String::from("0");
        }
        if self.format == Format::BinarySi
            && let Some(text) = self.format_binary()
        {
            return text;
        }
        let exponent_format = matches!(self.format, Format::DecimalExponent | Format::Unset);
        self.format_decimal(exponent_format)
    }

    /// Formats the value as `<digits>e<exponent>`, regardless of its format. Returns an empty string for zero.
    pub(in crate::hash) fn normal_form(&self) -> String {
        let mut decimal = self.amount.to_decimal();
        if decimal.is_zero() {
            return String::new();
        }
        let trailing_zeros = decimal.remove_factors(10);
        let exponent = i64::from(trailing_zeros) - i64::from(decimal.scale);
        decimal.scale = 0;
        let mut formatted = format_with_suffix(&decimal, "");
        // Writing into a string cannot fail.
        let _ = write!(formatted, "e{exponent}");
        formatted
    }

    /// Formats the value with a binary suffix. Returns `None` if its magnitude is below 1024 or it is not an integer.
    fn format_binary(&self) -> Option<String> {
        let mut decimal = self.amount.to_decimal();
        let min_magnitude = Decimal {
            negative: false,
            digits: BigUint::from(1024_u32),
            scale: 0,
        };
        if decimal.compare_abs(&min_magnitude).is_lt() || !decimal.rescale(0) {
            return None;
        }
        let power_of_1024 = decimal.remove_factors(1024);
        let suffix = match power_of_1024 {
            1 => "Ki",
            2 => "Mi",
            3 => "Gi",
            4 => "Ti",
            5 => "Pi",
            6 => "Ei",
            _ => "",
        };
        Some(format_with_suffix(&decimal, suffix))
    }

    /// Formats the value with a decimal suffix, or with an exponent that is a multiple of 3.
    fn format_decimal(&self, exponent_format: bool) -> String {
        let mut decimal = self.amount.to_decimal();
        let mut exponent = decimal.scale.wrapping_neg();
        exponent = exponent.wrapping_add(decimal.remove_factors(10));
        while exponent % 3 != 0 {
            decimal.digits *= 10_u32;
            exponent = exponent.wrapping_sub(1);
        }
        if exponent_format || self.is_1_38_or_later && !(-9..=18).contains(&exponent) {
            let mut formatted = format_with_suffix(&decimal, "");
            if exponent != 0 {
                write!(formatted, "e{exponent}").expect("writing to a String cannot fail");
            }
            return formatted;
        }
        let suffix = match exponent {
            -9 => "n",
            -6 => "u",
            -3 => "m",
            3 => "k",
            6 => "M",
            9 => "G",
            12 => "T",
            15 => "P",
            18 => "E",
            _ => "",
        };
        format_with_suffix(&decimal, suffix)
    }
}

fn format_with_suffix(decimal: &Decimal, suffix: &str) -> String {
    let mut text = String::new();
    if decimal.negative {
        text.push('-');
    }
    text.push_str(&decimal.digits.to_str_radix(10));
    text.push_str(suffix);
    text
}
