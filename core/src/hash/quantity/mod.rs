//! Quantities as `apimachinery/pkg/api/resource` represents them (QT-1 … QT-11).
//!
//! The [text that is hashed](crate::hash) for a pod template includes each quantity's internal state, so the hash
//! depends on the quantity's representation and cached string.

mod amount;
mod canonical;
mod parse;

pub use parse::{MAX_QUANTITY_BYTES, MAX_QUANTITY_EXPONENT, QuantityError};

use alloc::string::String;
use amount::{Decimal, scale_int64};
use core::cmp::Ordering;

/// The minor version that changed the implementation of `Quantity`. The new implementation parses one more digit as an
/// `int64Amount`, keeps the scale of an `inf.Dec`, always caches the string together with its format, and writes an
/// exponent where no suffix fits.
const NEW_IMPLEMENTATION_SINCE: u32 = 38;

/// A Kubernetes resource quantity (upstream: `resource.Quantity`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Quantity {
    amount: Amount,
    /// The cached string, or empty (upstream: `s`).
    cached_string: String,
    format: Format,
    /// Whether the quantity behaves as described at [`NEW_IMPLEMENTATION_SINCE`].
    is_1_38_or_later: bool,
}

/// The two representations of a number.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Amount {
    /// `value * 10^scale` (upstream: `int64Amount`).
    Small { value: i64, scale: i32 },
    /// An arbitrary-precision value (upstream: `inf.Dec`).
    Large(Decimal),
}

impl Default for Amount {
    fn default() -> Self {
        Amount::Small { value: 0, scale: 0 }
    }
}

/// How a quantity is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Format {
    /// The format of an unset quantity.
    #[default]
    Unset,
    /// `12M`.
    DecimalSi,
    /// `12Mi`.
    BinarySi,
    /// `12e6`.
    DecimalExponent,
}

impl Format {
    /// Returns upstream's name for the format, which appears in the hashed text.
    pub fn name(self) -> &'static str {
        match self {
            Format::Unset => "",
            Format::DecimalSi => "DecimalSI",
            Format::BinarySi => "BinarySI",
            Format::DecimalExponent => "DecimalExponent",
        }
    }
}

impl Quantity {
    /// The quantity that Kubernetes `1.minor` decodes from a validated string. It is unset if `text` is `None`.
    pub(in crate::hash) fn decode(text: Option<&str>, minor: u32) -> Quantity {
        let is_1_38_or_later = minor >= NEW_IMPLEMENTATION_SINCE;
        let parsed = text.and_then(|text| Quantity::parse_for_version(text, is_1_38_or_later).ok());
        parsed.unwrap_or(Quantity {
            is_1_38_or_later,
            ..Quantity::default()
        })
    }

    pub fn is_zero(&self) -> bool {
        match &self.amount {
            Amount::Small { value, .. } => *value == 0,
            Amount::Large(decimal) => decimal.is_zero(),
        }
    }

    /// Caches the canonical string, as encoding an object does for the quantities that are not map values (QT-10).
    pub fn cache_string(&mut self) {
        self.cached_string = self.canonical();
    }

    /// Rounds away from zero to milli-units, as API defaulting does in resource lists (QT-11). Returns whether the
    /// result is exact.
    pub fn round_up_to_milli(&mut self) -> bool {
        match &mut self.amount {
            Amount::Large(decimal) => {
                self.cached_string.clear();
                decimal.rescale(3)
            }
            Amount::Small { value, scale } if *scale < -3 => {
                self.cached_string.clear();
                let (rounded, exact) = scale_int64(*value, *scale, -3);
                (*value, *scale) = (rounded, -3);
                exact
            }
            Amount::Small { .. } => true,
        }
    }

    /// Returns the value as an integer, rounded away from zero (upstream: `Value`). Reproduces upstream's incorrect
    /// results for extreme values.
    pub fn value(&self) -> i64 {
        self.scaled_value(0)
    }

    /// Returns the value in milli-units (upstream: `MilliValue`).
    pub fn milli_value(&self) -> i64 {
        self.scaled_value(-3)
    }

    fn scaled_value(&self, target_scale: i32) -> i64 {
        match &self.amount {
            Amount::Small { value, scale } => scale_int64(*value, *scale, target_scale).0,
            Amount::Large(decimal) => decimal.scaled_int64(-target_scale),
        }
    }

    /// Returns -1, 0 or 1.
    pub fn sign(&self) -> i32 {
        match &self.amount {
            Amount::Small { value, .. } => value.signum() as i32,
            Amount::Large(decimal) if decimal.is_zero() => 0,
            Amount::Large(decimal) if decimal.negative => -1,
            Amount::Large(_) => 1,
        }
    }

    /// Compares by value, ignoring formats and cached strings.
    pub fn compare(&self, other: &Quantity) -> Ordering {
        match self.sign().cmp(&other.sign()) {
            Ordering::Equal => {}
            order => return order,
        }
        let (left, right) = (self.amount.to_decimal(), other.amount.to_decimal());
        match left.compare_abs(&right) {
            order if self.sign() < 0 => order.reverse(),
            order => order,
        }
    }

    /// Passes the go-spew dump of the internal state to `write`, in chunks.
    pub fn dump(&self, write: &mut impl FnMut(&str)) {
        write("{i:(resource.int64Amount){value:(int64)");
        let (value, scale) = match &self.amount {
            Amount::Small { value, scale } => (*value, *scale),
            Amount::Large(_) => (0, 0),
        };
        write_int(value, write);
        write(" scale:(resource.Scale)");
        write_int(i64::from(scale), write);
        write("} d:(resource.infDecAmount){Dec:(*inf.Dec)");
        match &self.amount {
            Amount::Small { .. } => write("<nil>"),
            Amount::Large(decimal) => decimal.dump(write),
        }
        if self.is_1_38_or_later {
            write("} s:(resource.cachedString){str:(string)");
            write(&self.cached_string);
            write(" format:(resource.formatCode)");
            write(match self.format {
                Format::Unset => "0}",
                Format::DecimalExponent => "1}",
                Format::BinarySi => "2}",
                Format::DecimalSi => "3}",
            });
        } else {
            write("} s:(string)");
            write(&self.cached_string);
        }
        write(" Format:(resource.Format)");
        write(self.format.name());
        write("}");
    }
}

/// Writes an integer in decimal without allocating.
pub(super) fn write_int(value: i64, write: &mut impl FnMut(&str)) {
    let mut buffer = [0_u8; 20];
    let mut start = buffer.len();
    let mut rest = value.unsigned_abs();
    loop {
        start -= 1;
        buffer[start] = b'0' + (rest % 10) as u8;
        rest /= 10;
        if rest == 0 {
            break;
        }
    }
    if value < 0 {
        start -= 1;
        buffer[start] = b'-';
    }
    // Digits and a sign are ASCII, so `from_utf8` never fails.
    write(core::str::from_utf8(&buffer[start..]).unwrap_or_default());
}
