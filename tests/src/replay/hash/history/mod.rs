//! Replays recordings of the ControllerRevision history of StatefulSets and DaemonSets, call by call.

mod memory_api;
mod objects;

use super::{as_i32, check_eq};
use kubeloupe_core::controllers::workloads::history::{
    CannotAdopt, HistoryContext, HistoryError, Parent, Revision, adopt_orphans, clean_up,
    completed_revision_names, construct_history, list_revisions, select_revisions, truncate,
};
use serde_json::{Value, json};

/// Replays a revision history recording, which has one *round* for each sync. Returns the number of calls, or the first
/// difference.
pub fn replay_history(recording: &Value) -> Result<usize, String> {
    let rounds = recording["out"].as_array().ok_or("no rounds")?;
    let mut replay = Replay::new(recording);
    let mut call_count = 0;
    for (index, round) in rounds.iter().enumerate() {
        let add_context = |difference| format!("round {index}: {difference}");
        call_count += replay.replay_round(recording, round).map_err(add_context)?;
        replay.refresh_caches();
    }
    Ok(call_count)
}

/// The recorder's in-memory API, the controller's caches, and the calls made so far.
struct Replay {
    kind: String,
    /// The StatefulSet or DaemonSet in the controller's cache.
    cached_set: Value,
    /// The ControllerRevisions in the controller's cache.
    cached_revisions: Vec<Value>,
    /// The ControllerRevisions in the API.
    live_revisions: Vec<Value>,
    /// The StatefulSet or DaemonSet in the API.
    live_set: Value,
    pods: Vec<Value>,
    /// Each recorded fault, with the number of calls that have matched it.
    faults: Vec<(Value, u64)>,
    calls: Vec<Value>,
    /// The resourceVersion of the latest write.
    resource_version: u64,
    /// The number of objects created, from which new UIDs are derived.
    created_count: u64,
}

fn array_or_empty(value: &Value) -> Vec<Value> {
    value.as_array().cloned().unwrap_or_default()
}

impl Replay {
    fn new(recording: &Value) -> Replay {
        let cached_revisions = array_or_empty(&recording["revisions"]);
        let live_revisions = match recording.get("liveRevisions") {
            Some(revisions) => array_or_empty(revisions),
            None => cached_revisions.clone(),
        };
        Replay {
            kind: recording["controller"].as_str().unwrap_or_default().to_owned(),
            cached_set: recording["set"].clone(),
            cached_revisions,
            live_revisions,
            live_set: recording.get("liveSet").unwrap_or(&recording["set"]).clone(),
            pods: array_or_empty(&recording["pods"]),
            faults: array_or_empty(&recording["faults"])
                .into_iter()
                .map(|fault| (fault, 0))
                .collect(),
            calls: Vec::new(),
            resource_version: 1000,
            created_count: 0,
        }
    }

    /// Refreshes the caches from the API between syncs. A cached StatefulSet is not refreshed.
    fn refresh_caches(&mut self) {
        self.cached_revisions = self.live_revisions.clone();
        if self.kind == "DaemonSet" {
            self.cached_set = self.live_set.clone();
        }
        self.calls.clear();
    }

    fn replay_round(&mut self, recording: &Value, round: &Value) -> Result<usize, String> {
        let template = self.template()?;
        let parent = self.parent(&template);
        check_eq(
            "data of the set",
            &*parent.data,
            recording["rawOfSet"].as_str().unwrap_or_default(),
        )?;
        if self.kind == "StatefulSet" {
            self.sync_stateful_set(recording, round, &parent)
        } else {
            if self.calls.is_empty() && recording["set"] == self.cached_set {
                check_eq(
                    "hash",
                    parent.template_hash.as_str(),
                    recording["hashOfSet"].as_str().unwrap_or_default(),
                )?;
            }
            self.sync_daemon_set(round, &parent)
        }
    }

    fn sync_stateful_set(
        &mut self,
        recording: &Value,
        round: &Value,
        parent: &Parent,
    ) -> Result<usize, String> {
        let revisions = list_revisions(parent, &self.revisions());
        let compares_with_defaults = recording["gates"]["StatefulSetSemanticRevisionComparison"] != false;
        let pods = self.owned_pods();
        // A recording with a `through` field covers the whole sync, including adoption and the status update.
        let is_full_sync = recording.get("through").is_some();
        let selection_result = self.run_phase(|cx| {
            if is_full_sync {
                adopt_orphans(parent, &revisions, cx)?;
            }
            select_revisions(parent, &revisions, compares_with_defaults, cx)
        });
        let error = selection_result
            .as_ref()
            .err()
            .map(|error| self.error_text(error));
        let selection = selection_result.ok();
        if is_full_sync {
            if let Some(selection) = &selection {
                self.write_stateful_set_status(
                    selection.collision_count,
                    completed_revision_names(selection),
                );
            }
        } else {
            let revision_json =
                |revision: &Revision| json!({ "name": revision.name, "revision": revision.number });
            let field = |name: &str| round.get(name).cloned().unwrap_or(Value::Null);
            let current = selection
                .as_ref()
                .map_or(Value::Null, |selection| revision_json(&selection.current));
            let update = selection
                .as_ref()
                .map_or(Value::Null, |selection| revision_json(&selection.update));
            check_eq("current", current, field("current"))?;
            check_eq("update", update, field("update"))?;
            if let Some(selection) = &selection {
                check_eq(
                    "count",
                    Some(selection.collision_count),
                    as_i32(&round["collisionCount"]),
                )?;
            }
        }
        let mut truncate_error = None;
        // A sync that fails to adopt or select revisions returns before it truncates the history.
        if !is_full_sync || selection.is_some() {
            let outcome = self.run_phase(|cx| truncate(parent, &revisions, selection.as_ref(), &pods, cx));
            truncate_error = outcome.err().map(|error| self.error_text(&error));
        }
        check_eq("error", error.as_deref(), round["error"].as_str())?;
        check_eq(
            "truncateError",
            truncate_error.as_deref(),
            round["truncateError"].as_str(),
        )?;
        compare_calls(&self.calls, &round["calls"], None)
    }

    fn sync_daemon_set(&mut self, round: &Value, parent: &Parent) -> Result<usize, String> {
        let cached_revisions = self.revisions();
        let pods = self.owned_pods();
        let history = self.run_phase(|cx| construct_history(parent, &cached_revisions, &pods, cx));
        self.compare_error(history.as_ref().err(), &round["error"])?;
        let call_count = compare_calls(&self.calls, &round["calls"], Some("controllerrevisions"))?;
        let live_collision_count = self.live_set["status"].get("collisionCount").cloned();
        check_eq(
            "live count",
            live_collision_count.as_ref(),
            round.get("liveCollisionCount"),
        )?;
        let Ok(history) = history else {
            check_eq("current", &Value::Null, &round["current"])?;
            return Ok(call_count);
        };
        let current = json!({ "name": history.current.name, "revision": history.current.number });
        check_eq("current", &current, &round["current"])?;
        let hash = history.current.labels.get("controller-revision-hash");
        check_eq(
            "hash label",
            hash.map(String::as_str),
            round["currentHashLabel"].as_str(),
        )?;
        let mut old_names: Vec<&str> = history
            .old
            .iter()
            .map(|revision| revision.name.as_str())
            .collect();
        old_names.sort_unstable();
        check_eq("old", json!(old_names), round["old"].clone())?;
        self.calls.clear();
        let outcome = self.run_phase(|cx| clean_up(parent, &history.old, &pods, cx));
        let error = outcome.err().map(|error| self.error_text(&error));
        check_eq("cleanupError", error.as_deref(), round["cleanupError"].as_str())?;
        Ok(call_count + compare_calls(&self.calls, &round["cleanupCalls"], None)?)
    }

    /// Runs one phase of a sync to completion, serving its API calls.
    fn run_phase<T>(
        &mut self,
        phase: impl Fn(&mut HistoryContext<'_>) -> Result<T, HistoryError>,
    ) -> Result<T, HistoryError> {
        // Errors refer to calls by their index within the phase, so mark the calls of earlier phases.
        self.calls
            .iter_mut()
            .for_each(|call| call["earlierPhase"] = true.into());
        let mut responses = Vec::new();
        loop {
            let mut cx = HistoryContext::new(&responses);
            let outcome = phase(&mut cx);
            match cx.pending_call() {
                Some(call) => responses.push(self.serve(&call)),
                None => return outcome,
            }
        }
    }

    /// Compares an error with a recorded message, or with a recorded aggregate in any order.
    fn compare_error(&self, error: Option<&HistoryError>, recorded: &Value) -> Result<(), String> {
        let Some(aggregate) = recorded["aggregate"].as_array() else {
            let text = error.map(|error| self.error_text(error));
            return check_eq("error", text.as_deref(), recorded.as_str());
        };
        let Some(HistoryError::Claim(errors)) = error else {
            return Err(format!("error: simulated {error:?}, recorded {recorded}"));
        };
        // Remove the revision's name from upstream's message, because `CannotAdopt` holds only the cause.
        let strip_revision_name = |message: &str| match message.split_once("): ") {
            Some((prefix, cause)) if prefix.starts_with("can't adopt ControllerRevision ") => {
                format!("can't adopt ControllerRevisions: {cause}")
            }
            _ => message.to_owned(),
        };
        let mut simulated: Vec<String> = errors.iter().map(|error| self.error_text(error)).collect();
        let mut recorded: Vec<String> = aggregate
            .iter()
            .filter_map(Value::as_str)
            .map(strip_revision_name)
            .collect();
        simulated.sort();
        recorded.sort();
        check_eq("errors", &simulated, &recorded)
    }

    fn error_text(&self, error: &HistoryError) -> String {
        let call_error = |call_index: usize| {
            let mut phase_calls = self
                .calls
                .iter()
                .filter(|call| call.get("earlierPhase").is_none());
            phase_calls.nth(call_index).map_or(String::new(), |call| {
                call["error"].as_str().unwrap_or_default().to_owned()
            })
        };
        let (kind, meta) = (&self.kind, &self.cached_set["metadata"]);
        let name = meta["name"].as_str().unwrap_or_default();
        match error {
            HistoryError::Pending => "pending".to_owned(),
            HistoryError::Refused { call: call_index, .. } => call_error(*call_index),
            HistoryError::NameMissing => "resource name may not be empty".to_owned(),
            HistoryError::Claim(errors) => errors
                .iter()
                .map(|error| self.error_text(error))
                .collect::<Vec<_>>()
                .join(", "),
            HistoryError::StaleCount => format!(
                "found a stale collision count (<address>, expected <address>) of DaemonSet \"{name}\" while processing; will retry until it is updated"
            ),
            HistoryError::CannotAdopt(cause) => {
                let cause = match cause {
                    CannotAdopt::JustDeleted(_) => {
                        let deleted_at = self.live_set["metadata"]["deletionTimestamp"]
                            .as_str()
                            .unwrap_or_default();
                        let deleted_at = deleted_at.replace('T', " ").replace('Z', " +0000 UTC");
                        format!("ns/{name} has just been deleted at {deleted_at}")
                    }
                    CannotAdopt::Gone {
                        got: actual_uid,
                        wanted: expected_uid,
                    } => format!(
                        "can't recheck DeletionTimestamp: original {kind} ns/{name} is gone: got uid {actual_uid}, wanted {expected_uid}"
                    ),
                    CannotAdopt::Get(call_index) => {
                        format!("can't recheck DeletionTimestamp: {}", call_error(*call_index))
                    }
                };
                format!("can't adopt ControllerRevisions: {cause}")
            }
        }
    }
}

/// Compares calls in order. Consecutive deletes or patches of `unordered_resource` are sorted by name first.
fn compare_calls(
    simulated: &[Value],
    recorded: &Value,
    unordered_resource: Option<&str>,
) -> Result<usize, String> {
    let mut simulated: Vec<Value> = simulated.to_vec();
    for call in &mut simulated {
        if let Some(call) = call.as_object_mut() {
            call.remove("earlierPhase");
        }
    }
    let recorded = array_or_empty(recorded);
    if let Some(resource) = unordered_resource {
        let verbs: Vec<Value> = simulated.iter().map(|call| call["verb"].clone()).collect();
        let mut start = 0;
        while start < simulated.len() {
            let run_length = verbs[start..]
                .iter()
                .take_while(|verb| **verb == verbs[start])
                .count();
            if simulated[start]["resource"] == resource
                && (verbs[start] == "delete" || verbs[start] == "patch")
            {
                simulated[start..start + run_length].sort_by_key(|call| text(&call["name"]));
            }
            start += run_length;
        }
    }
    for (index, (simulated, recorded)) in simulated.iter().zip(&recorded).enumerate() {
        check_eq(&format!("call {index}"), simulated, recorded)?;
    }
    check_eq("calls", simulated.len(), recorded.len())?;
    Ok(simulated.len())
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// Converts a timestamp to a number that preserves its order. The controllers only compare these times.
fn sortable_time(value: &Value) -> Option<i64> {
    let digits: String = value.as_str()?.chars().filter(char::is_ascii_digit).collect();
    digits.parse().ok()
}
