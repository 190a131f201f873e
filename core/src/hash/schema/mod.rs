//! The Go types reachable from `v1.PodTemplateSpec`. One table covers all minor versions, and each field records the
//! range of versions that have it.

mod table;

use table::{FIELDS, TYPES};

/// The oldest minor version whose types are known: 1.8.
pub const OLDEST_MINOR: u32 = 8;
/// The newest minor version whose types are known.
pub const NEWEST_MINOR: u32 = 38;

/// A Go type. Only its fields vary between versions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Type {
    /// The name that Go reflection prints, such as `v1.PodSpec`, `*int64` or `[]v1.Container`.
    pub printed: &'static str,
    /// Distinguishes core from meta types, because both packages print as `v1`.
    pub package: Package,
    pub kind: Kind,
}

/// Where a type is declared.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Package {
    /// `k8s.io/api/core/v1`, printed as `v1`.
    Core,
    /// `k8s.io/apimachinery/pkg/apis/meta/v1`, printed as `v1`.
    Meta,
    /// Any other package. The printed name identifies it.
    Named,
    /// No package: a built-in type, pointer, slice or map.
    Plain,
}

/// The kind of a Go type. A variant refers to another type by its index; see [`type_at`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    Bool,
    Int32,
    Int64,
    /// `int`, 64 bits wide.
    Int,
    /// `uint`, 64 bits wide.
    Uint,
    Uint8,
    Uint64,
    String,
    /// The index of the first field, and the number of fields across all versions.
    Struct(u16, u16),
    /// The index of the target type.
    Pointer(u16),
    /// The index of the element type.
    Slice(u16),
    /// The indexes of the key and value types.
    Map(u16, u16),
    /// A type whose fields are not modelled: `time.Location`.
    Opaque,
}

/// One field of a struct.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Field {
    /// The Go name of the field. It appears in the printed template, which is the input of the `pod-template-hash`.
    pub go: &'static str,
    /// The JSON name. Empty for inlined and unexported fields.
    pub json: &'static str,
    /// The index of the field's type, for [`type_at`].
    pub of: u16,
    /// A bit set of [`Field::EMBEDDED`], [`Field::INLINE`], [`Field::OMITEMPTY`] and [`Field::EXPORTED`].
    pub flags: u8,
    /// The first minor version that has the field.
    pub since: u8,
    /// The last minor version that has the field.
    pub until: u8,
}

impl Field {
    /// The field is a Go embedded field.
    pub const EMBEDDED: u8 = 1;
    /// In JSON, the struct's fields appear directly in its parent.
    pub const INLINE: u8 = 2;
    /// The field is omitted from JSON when empty.
    pub const OMITEMPTY: u8 = 4;
    pub const EXPORTED: u8 = 8;

    /// Whether [`Field::INLINE`] is set.
    pub const fn is_inline(&self) -> bool {
        self.flags & Self::INLINE != 0
    }

    /// Whether [`Field::OMITEMPTY`] is set.
    pub const fn omits_empty(&self) -> bool {
        self.flags & Self::OMITEMPTY != 0
    }

    /// Whether version `1.minor` has the field.
    pub const fn is_in(&self, minor: u32) -> bool {
        self.since as u32 <= minor && minor <= self.until as u32
    }
}

/// The index of `v1.PodTemplateSpec`.
pub const ROOT: u16 = 0;

/// Returns the type with this index.
///
/// # Panics
/// Panics if the index is out of range. Indexes taken from the table are always valid.
pub fn type_at(index: u16) -> &'static Type {
    &TYPES[usize::from(index)]
}

/// Returns the fields of a struct in version `1.minor`, in declaration order. Other types have no fields.
pub fn fields(ty: &Type, minor: u32) -> impl Iterator<Item = &'static Field> + Clone {
    let (first, count) = match ty.kind {
        Kind::Struct(first, count) => (usize::from(first), usize::from(count)),
        _ => (0, 0),
    };
    FIELDS[first..first + count]
        .iter()
        .filter(move |field| field.is_in(minor))
}
