//! Former names of items in [`crate::text`].

use crate::text::format_time;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;

#[doc(hidden)]
#[deprecated(note = "renamed to `format_time`")]
pub fn moment(lang: Lang, time: Time) -> String {
    format_time(lang, time)
}
