//! Formats effects, reasons, [`Note`](crate::dump::Note)s and errors in English and Simplified Chinese. The messages are
//! in `locales`. Text that Kubernetes itself emits, such as API errors and Events, is not translated.

mod api_message;
mod changes;
mod decision;
mod diagnosis;
mod effect;
mod event_message;
mod hold;
mod node_effect;
mod note;
mod part;
mod request;
mod rule;
pub(crate) mod skipped_input;
#[doc(hidden)]
pub mod surprise;
mod switch;
mod validation_message;
mod verdict;
mod workload_effect;

#[doc(inline)]
pub use crate::catalogue::Lang;
pub use crate::error::message::describe_error;
pub(crate) use changes::taint_text;
pub(crate) use diagnosis::{edit_without_command, link_text};
pub(crate) use event_message::{event_message, workload_event};
pub(crate) use node_effect::node_effect_id;
pub use note::describe_notes;
pub(crate) use note::rejection_note;
pub(crate) use switch::describe_switch;
pub(crate) use validation_message::label_error;
pub(crate) use verdict::{blocker_text, object_outcome_text};

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::api_message::status_message;
    pub use super::diagnosis::{outcome, problem};
    pub use super::effect::{sentence, sentence_parts};
    pub use super::hold::{describe_hold, describe_holds};
    pub use super::node_effect::zone_name;
    pub use super::note::describe_note;
    pub use super::part::{Part, join};
    pub use super::request::{describe_command, describe_request};
    pub use super::rule::{RULES, UpstreamSource, rule, rule_entry};
    pub use super::validation_message::{label_key_errors, label_value_errors};
    pub use super::verdict::{assumption, explanation, reason};
    pub use super::workload_effect::workload_key;
    pub use crate::wire::workload_message::sync_error_message;
}
