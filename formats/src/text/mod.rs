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
#[doc(hidden)]
pub mod surprise;
mod switch;
mod validation_message;
mod verdict;
mod workload_effect;

#[doc(inline)]
pub use crate::catalogue::Lang;
pub use crate::error::message::describe_error;
pub use crate::wire::workload_message::{MessageContext, condition_message, sync_error_message};
pub use api_message::status_message;
pub use changes::taint_text;
pub use diagnosis::{edit_without_command, finding_blocker_text, link_text, outcome, problem};
pub use effect::{sentence, sentence_parts};
pub use event_message::{event_message, workload_event};
pub use hold::{describe_hold, describe_holds};
pub use node_effect::{node_effect_id, zone_name};
pub use note::{describe_note, describe_notes, rejection_note};
pub use part::{Part, join};
pub use request::{describe_command, describe_request};
pub use rule::{RULES, RuleEntry, UpstreamSource, rule, rule_entry};
pub use switch::describe_switch;
pub(crate) use validation_message::label_error;
pub use validation_message::{label_key_errors, label_value_errors};
pub use verdict::{assumption, blocker_text, explanation, object_outcome_text, reason};
pub use workload_effect::workload_key;
