//! Former names of items in [`crate::text`].

use crate::catalogue::Lang;
use crate::epoch::Epoch;
use crate::text::{
    MessageContext, blocker_text, describe_switch, finding_blocker_text, fix_goal_text, missing_data_text,
    node_effect_id, object_outcome_text, rejection_note, sync_error_message,
};
use kubeloupe_core::analyse::diagnosis::{Blocker, FixGoal, Missing};
use kubeloupe_core::analyse::{ObjectOutcome, WaitsFor};
use kubeloupe_core::model::Cluster;
use kubeloupe_core::nodes::NodeEffect;
use kubeloupe_core::object::{Names, SyncError};
use kubeloupe_core::versions::Switch;

#[doc(hidden)]
#[deprecated(note = "renamed to `MessageContext`")]
pub type Words<'a> = MessageContext<'a>;

#[doc(hidden)]
#[deprecated(note = "renamed to `node_effect_id`")]
pub fn node_effect_word(effect: &NodeEffect) -> &'static str {
    node_effect_id(effect)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `missing_data_text`")]
pub fn missing(missing_data: &Missing, cluster: &Cluster, lang: Lang) -> String {
    missing_data_text(missing_data, cluster, lang)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `fix_goal_text`")]
pub fn aim(goal: FixGoal, lang: Lang) -> &'static str {
    fix_goal_text(goal, lang)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `rejection_note`")]
pub fn refusal_note(lang: Lang, time: &str, request: &str, code: &str, message: &str, rule: &str) -> String {
    rejection_note(lang, time, request, code, message, rule)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `object_outcome_text`")]
pub fn fate(outcome: ObjectOutcome, lang: Lang) -> &'static str {
    object_outcome_text(outcome, lang)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `blocker_text`")]
pub fn waits_for(blocker: &WaitsFor, names: &Names, lang: Lang) -> String {
    blocker_text(blocker, names, lang)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `describe_switch`")]
pub fn switch(switch: Switch, on: bool, lang: Lang) -> &'static str {
    describe_switch(switch, on, lang)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `sync_error_message`")]
pub fn sync_error<'a>(cx: impl Into<MessageContext<'a>>, epoch: Epoch, error: &SyncError) -> String {
    sync_error_message(cx, epoch, error)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `finding_blocker_text`")]
pub fn blocker(blocker: &Blocker, cluster: &Cluster, lang: Lang) -> String {
    finding_blocker_text(blocker, cluster, lang)
}
