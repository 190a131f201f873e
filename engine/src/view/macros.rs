//! Macros that declare a serializable view together with its conversion from a `kubeloupe_core` type.
//!
//! A field is written `name: Type = source`, and the source is converted with `ToView`. In an enum, the source defaults
//! to the variable `name`.

/// Adds the attributes that all views have.
macro_rules! derive_view {
    ($item:item) => {
        #[derive(Debug, serde::Serialize)]
        #[cfg_attr(test, derive(ts_rs::TS))]
        #[allow(clippy::large_enum_variant, reason = "views mirror the core's types")]
        $item
    };
}

/// Declares a view that is a struct.
macro_rules! struct_view {
    ($(#[$meta:meta])* $name:ident($source:tt: $type:ty, $context:ident) {
        $($(#[$field_meta:meta])* $field:ident: $view:ty = $value:expr),+ $(,)?
    }) => {
        derive_view! {
            $(#[$meta])*
            #[serde(rename_all = "camelCase")]
            pub struct $name { $($(#[$field_meta])* pub $field: $view),+ }
        }
        impl ToView<$name> for $type {
            fn to_view(&self, $context: &Context<'_>) -> $name {
                let $source = self;
                $name { $($field: $value.to_view($context)),+ }
            }
        }
    };
}

/// Declares an enum that is serialized as objects with a `type` field.
///
/// `View(Source, cx) { … }` converts the enum `Source`. `View[source: Source => expression, Enum, cx] { … }` converts
/// any type `Source` by matching on an expression of the type `Enum`.
macro_rules! enum_view {
    ($(#[$meta:meta])* $name:ident($type:ty, $context:ident) $variants:tt) => {
        enum_view! { $(#[$meta])* $name[source: $type => source, $type, $context] $variants }
    };
    ($(#[$meta:meta])* $name:ident[$source:ident: $type:ty => $matched:expr, $enum:ty, $context:ident] {
        $(#[doc = $doc:literal] $variant:ident $({ $($named:tt)* })? $(($($unnamed:tt)*))? => $(#[$attribute:meta])* $tag:literal {
            $($field:ident: $view:ty $(= $value:expr)?),* $(,)?
        })+
    }) => {
        derive_view! {
            $(#[$meta])*
            // Repeat the variants' comments on the enum, because editors do not show comments within a TypeScript union.
            $(#[doc = concat!(" - `", $tag, "`:", $doc)])+
            #[serde(tag = "type", rename_all_fields = "camelCase")]
            pub enum $name { $(#[serde(rename = $tag)] $(#[$attribute])* $variant { $($field: $view),* }),+ }
        }
        impl ToView<$name> for $type {
            fn to_view(&self, $context: &Context<'_>) -> $name {
                type Source = $enum;
                let $source = self;
                match $matched {
                    $(Source::$variant $({ $($named)* })? $(($($unnamed)*))? => $name::$variant {
                        $($field: { $(let $field = $value;)? $field.to_view($context) }),*
                    }),+
                }
            }
        }
    };
}

/// Declares enums that are serialized as strings.
macro_rules! string_views {
    ($($(#[$meta:meta])* $name:ident($type:ty, $case:literal) { $($variant:ident $(= $text:literal)?),+ $(,)? })+) => {$(
        derive_view! {
            $(#[$meta])*
            #[serde(rename_all = $case)]
            pub enum $name { $($(#[serde(rename = $text)])? $variant),+ }
        }
        impl From<$type> for $name {
            fn from(source: $type) -> Self {
                match source { $(<$type>::$variant => Self::$variant),+ }
            }
        }
        impl ToView<$name> for $type {
            fn to_view(&self, _: &Context<'_>) -> $name {
                (*self).into()
            }
        }
        impl std::fmt::Display for $name {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                serde::Serialize::serialize(self, formatter)
            }
        }
    )+};
}
