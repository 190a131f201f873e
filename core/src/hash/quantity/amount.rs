//! Arithmetic on the two representations of a quantity, including upstream's overflow behaviour.

use super::{Amount, write_int};
use core::cmp::Ordering;
use num_bigint::BigUint;

/// An arbitrary-precision decimal (upstream: `inf.Dec`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Decimal {
    pub(super) negative: bool,
    pub(super) digits: BigUint,
    /// The number of decimal places. The magnitude is `digits * 10^-scale`.
    pub(super) scale: i32,
}

impl Decimal {
    /// Changes the scale, rounding away from zero. Returns whether the result is exact.
    pub(super) fn rescale(&mut self, scale: i32) -> bool {
        let previous = core::mem::replace(&mut self.scale, scale);
        // Return early for zero. The parser accepts a zero with any exponent, so the power of ten could be huge.
        if self.is_zero() {
            return true;
        }
        let factor = BigUint::from(10_u32).pow(scale.abs_diff(previous));
        if scale >= previous {
            self.digits *= factor;
            return true;
        }
        let exact = &self.digits % &factor == BigUint::ZERO;
        self.digits = &self.digits / &factor + u32::from(!exact);
        exact
    }

    pub(super) fn is_zero(&self) -> bool {
        self.digits == BigUint::ZERO
    }

    /// Divides the digits by `factor` while they are divisible, and returns the number of divisions.
    pub(super) fn remove_factors(&mut self, factor: u32) -> i32 {
        let mut count = 0;
        while !self.is_zero() && &self.digits % factor == BigUint::ZERO {
            self.digits /= factor;
            count += 1;
        }
        count
    }

    /// The lowest 64 bits of the digits.
    fn low_word(&self) -> u64 {
        self.digits.iter_u64_digits().next().unwrap_or(0)
    }

    /// Returns the value in units of `10^-decimals`, rounded up (upstream: `scaledValue`).
    ///
    /// A result that overflows is truncated to 64 bits. If the value is negative or its digits are below `i64::MAX`,
    /// the digits are truncated to 64 bits before the division instead.
    pub(super) fn scaled_int64(&self, decimals: i32) -> i64 {
        let low = self.low_word() as i64;
        let low = if self.negative { low.wrapping_neg() } else { low };
        let shift = self.scale - decimals;
        if shift <= 0 {
            return (0..shift.unsigned_abs()).fold(low, |value, _| value.wrapping_mul(10));
        }
        if self.negative || self.digits < BigUint::from(i64::MAX as u64) {
            let divisor = 10_i64.checked_pow(shift.unsigned_abs()).unwrap_or(i64::MAX);
            return low / divisor + i64::from(low % divisor != 0);
        }
        let mut scaled = self.clone();
        scaled.rescale(decimals);
        scaled.low_word() as i64
    }

    /// Compares absolute values.
    pub(super) fn compare_abs(&self, other: &Decimal) -> Ordering {
        // Compare the number of integer digits first, to avoid expanding a large exponent.
        let integer_digits =
            |decimal: &Decimal| decimal.digits.to_str_radix(10).len() as i64 - i64::from(decimal.scale);
        if self.is_zero() || other.is_zero() {
            return self.digits.cmp(&other.digits);
        }
        integer_digits(self).cmp(&integer_digits(other)).then_with(|| {
            let scale = self.scale.max(other.scale);
            let scaled = |decimal: &Decimal| {
                let mut decimal = decimal.clone();
                decimal.rescale(scale);
                decimal.digits
            };
            scaled(self).cmp(&scaled(other))
        })
    }

    /// Passes the text that go-spew prints for the `inf.Dec` to `write`, in chunks.
    pub(super) fn dump(&self, write: &mut impl FnMut(&str)) {
        write("{unscaled:(big.Int){neg:(bool)");
        write(if self.negative { "true" } else { "false" });
        write(" abs:(big.nat)");
        if self.is_zero() {
            write("<nil>");
        } else {
            let mut separator = "[";
            // The hash includes Go's `big.nat` words, which are 64 bits wide even when this runs on wasm32.
            for word in self.digits.iter_u64_digits() {
                write(separator);
                write_word(word, write);
                separator = " ";
            }
            write("]");
        }
        write("} scale:(inf.Scale)");
        write_int(i64::from(self.scale), write);
        write("}");
    }
}

fn write_word(word: u64, write: &mut impl FnMut(&str)) {
    match i64::try_from(word) {
        Ok(value) => write_int(value, write),
        Err(_) => {
            write_int((word / 10) as i64, write);
            write_int((word % 10) as i64, write);
        }
    }
}

impl Amount {
    pub(super) fn to_decimal(&self) -> Decimal {
        match self {
            Amount::Small { value, scale } => Decimal {
                negative: *value < 0,
                digits: BigUint::from(value.unsigned_abs()),
                scale: scale.saturating_neg(),
            },
            Amount::Large(decimal) => decimal.clone(),
        }
    }
}

/// Converts `value * 10^scale` to units of `10^target_scale`, rounding away from zero. Also returns whether the result
/// is exact.
///
/// Overflow matches upstream: the product wraps for the scale differences that upstream special-cases, and is 0 for all
/// others. The scale difference itself also wraps.
pub(super) fn scale_int64(value: i64, scale: i32, target_scale: i32) -> (i64, bool) {
    let shift = scale.wrapping_sub(target_scale);
    let mut scaled = value;
    if matches!(shift, 1 | 2 | 3 | 6 | 9) {
        let factor = 10_i64.pow(shift.unsigned_abs());
        return match value.checked_mul(factor) {
            Some(product) => (product, true),
            None if value == i64::MIN => (0, false),
            None => (value.wrapping_mul(factor), false),
        };
    }
    if shift >= 0 {
        for _ in 0..shift {
            if scaled == 0 {
                break;
            }
            match scaled.checked_mul(10) {
                Some(product) => scaled = product,
                None => return (0, false),
            }
        }
        return (scaled, true);
    }
    let mut inexact = false;
    for _ in 0..shift.unsigned_abs() {
        inexact |= scaled % 10 != 0;
        scaled /= 10;
        if scaled == 0 {
            break;
        }
    }
    if inexact {
        scaled += value.signum();
    }
    (scaled, !inexact)
}
