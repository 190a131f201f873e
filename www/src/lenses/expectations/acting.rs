//! The parts of the picture that a caption describes.

use super::state::Comparison;

/// The stage's `acting` groups for a caption about the run with this index.
pub fn acting_groups(comparison: &Comparison, run: usize) -> Vec<String> {
    let session = &comparison.session;
    let position = session.run_position(run, session.position());
    let event = session.runs()[run].recorder.timeline.main_event(position);
    let parts: &[&str] = match event.unwrap_or_default() {
        // The second run's mistakes show among its Pods, below the heading that says which run it is.
        _ if run > 0 => &["api-server"],
        ("expectsCreations" | "expectsDeletions" | "syncWaits" | "expired", _) => &["sync", "expectations"],
        ("observed" | "fulfilled", _)
        | (_, "heedExpectations" | "ignoreExpectations" | "restartControllers") => &["expectations", "cache"],
        ("eventLost", _) | (_, "lagEvents" | "loseEvents" | "relist") => &["title:watch", "event:*"],
        ("batch" | "batchFailed", _) => &["request:*", "api-server"],
        _ => &["api-server"],
    };
    // The rest of the view shows as much as possible of the same run.
    let parts = parts.iter().chain(&["run", "controller"]);
    parts.map(|part| format!("{run}:{part}")).collect()
}
