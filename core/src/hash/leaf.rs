//! Go types with custom JSON unmarshalling. Their *dump*, the go-spew output that is hashed, shows internal state that
//! the JSON form does not have.

use super::Quantity;
use super::schema::{Kind, Type};
use crate::object::parse_api_time;

/// A Go struct type that template traversals treat as a scalar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Leaf {
    /// `resource.Quantity`.
    Quantity,
    /// `intstr.IntOrString`.
    IntOrString,
    /// `metav1.Time`.
    Time,
    /// `metav1.FieldsV1`, or `metav1.Fields` up to 1.15. Its content is not supported.
    ManagedFields,
}

/// Returns `None` for a type that needs no special handling.
pub(super) fn leaf_type(ty: &Type) -> Option<Leaf> {
    if !matches!(ty.kind, Kind::Struct(..)) {
        return None;
    }
    // Match on the type name as Go prints it.
    match ty.printed {
        "resource.Quantity" => Some(Leaf::Quantity),
        "intstr.IntOrString" => Some(Leaf::IntOrString),
        "v1.Time" => Some(Leaf::Time),
        "v1.FieldsV1" | "v1.Fields" => Some(Leaf::ManagedFields),
        _ => None,
    }
}

/// Dumps a quantity's internal state. `text` is `None` for an unset quantity. `was_encoded` means that encoding has
/// cached the quantity's string (QT-10).
pub(super) fn dump_quantity(text: Option<&str>, minor: u32, was_encoded: bool, write: &mut impl FnMut(&str)) {
    let mut quantity = Quantity::decode(text, minor);
    if was_encoded {
        quantity.cache_string();
    }
    quantity.dump(write);
}

/// The time zone data of the controller manager's process. The dump of a time includes it (SP-12).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum LocalTimeZone {
    /// The process has neither `TZ` nor `/etc/localtime`.
    #[default]
    Unknown,
    /// `/etc/localtime` is UTC.
    LocaltimeUtc,
}

/// Dumps a time's internal state. `text` is `None` for the zero time, which has no location.
pub(super) fn dump_time(text: Option<&str>, time_zone: LocalTimeZone, write: &mut impl FnMut(&str)) {
    const SECONDS_FROM_YEAR_1_TO_UNIX_EPOCH: i64 = 62_135_596_800;
    let seconds = text
        .and_then(parse_api_time)
        .map_or(0, |unix_seconds| unix_seconds + SECONDS_FROM_YEAR_1_TO_UNIX_EPOCH);
    write("{Time:(time.Time){wall:(uint64)0 ext:(int64)");
    super::quantity::write_int(seconds, write);
    write(" loc:(*time.Location)");
    write(match (seconds, time_zone) {
        (0, _) => "<nil>",
        (_, LocalTimeZone::Unknown) => {
            "{name:(string)UTC zone:([]time.zone)<nil> tx:([]time.zoneTrans)<nil> extend:(string) \
             cacheStart:(int64)0 cacheEnd:(int64)0 cacheZone:(*time.zone)<nil>}"
        }
        (_, LocalTimeZone::LocaltimeUtc) => {
            "{name:(string)Local zone:([]time.zone)[{name:(string)UTC offset:(int)0 isDST:(bool)false}] \
             tx:([]time.zoneTrans)[{when:(int64)-9223372036854775808 index:(uint8)0 isstd:(bool)false isutc:(bool)false}] \
             extend:(string)UTC0 cacheStart:(int64)-9223372036854775808 cacheEnd:(int64)9223372036854775807 \
             cacheZone:(*time.zone){name:(string)UTC offset:(int)0 isDST:(bool)false}}"
        }
    });
    write("}}");
}
