//! Formatting of simulation values. The messages are in `locales`. This module depends on neither Yew nor the app's state.

mod action;
mod choice;
mod labels;
mod names;
mod narrate;
mod node_action;
mod reason;
mod request;
mod rules;

pub use action::describe_action;
pub use choice::why_possible;
pub use kubeloupe_engine::text::{
    format_clock, format_duration, format_time, short_kind, short_uid, shorten,
};
pub use kubeloupe_formats::text::internal::sentence;
pub use labels::{
    cluster_error, kind_count, outcome_name, outcome_sentence, policy_description, policy_name,
    reference_class, timer_event,
};
pub use names::{call_path, call_verb, kind_and_name};
pub use narrate::Narration;
pub use reason::explain;
pub use request::{call_detail, request_line};
pub use rules::rule_of;
