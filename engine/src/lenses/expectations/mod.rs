//! A ReplicaSet's Pods, syncs and expectations, as the app's expectations view and figures show them.

mod comparison;
mod events;
mod focus;
mod playback;
mod quota;
mod recording;
mod run_view;
mod scene;

pub use playback::{
    caption, conclusion, drawn_positions, key_positions, outcome, select_waypoints, timeline_position,
    wait_caption, waypoints,
};

pub use comparison::{comparison_steps, have_different_totals, omitted_safeguards, runaway_position};
pub use recording::{Batch, Recording, RequestKind, Sample, SyncRecord, queue_key};
pub use run_view::{PodState, ReplicaSetView, RunView};
pub use scene::{Decision, PodCopy, PodEvent, Requests, SYNC_HIGHLIGHT_TIME, Scene, ScenePod};

use kubeloupe_core::controllers::workloads::ExpectationsCheck;
use kubeloupe_formats::text::Lang;

/// The labels of [`Sample::add`] and [`Sample::del`].
pub fn counter_labels(lang: Lang) -> [&'static str; 2] {
    [
        tr!(lang, expectations_counter_add),
        tr!(lang, expectations_counter_del),
    ]
}

/// The id and label of `ReplicaSetView::verdict`.
pub fn verdict_label(lang: Lang, verdict: Option<ExpectationsCheck>) -> (&'static str, String) {
    let id = match verdict {
        None => "ignored",
        Some(ExpectationsCheck::NothingExpected) => "unset",
        Some(ExpectationsCheck::Fulfilled) => "fulfilled",
        Some(ExpectationsCheck::Expired) => "expired",
        Some(ExpectationsCheck::Waiting) => "waiting",
    };
    (id, tr!(lang, expectations_verdict, verdict = id))
}
