//! How a link describes a position in a run.

use kubeloupe_core::Map;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::Fix;
use kubeloupe_core::sim::{Action, Schedule};
use kubeloupe_engine::{Recorder, Run};
use kubeloupe_formats::result::StepResult;
use serde_json::{Value, json};

/// A position, and how to reach it: by the schedule, except for the steps that the user chose.
#[derive(Clone, PartialEq, Debug)]
pub struct SharedPosition {
    /// Whether playback starts with the deletion. It does not if the user started it with a fix or a request.
    pub deletes: bool,
    pub cascade: Cascade,
    pub schedule: Schedule,
    /// `None` before playback.
    pub step: Option<usize>,
    /// The steps that the schedule would not have taken, each with the position before it.
    pub chosen: Vec<(usize, SavedStep)>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum SavedStep {
    /// The candidate with this id: the `action` field of its step in a trace.
    Action(String),
    /// The candidate at this index. Only `#v1/` links have these.
    Candidate(usize),
    /// A request in the scenario format.
    Request(Value),
}

const SCHEDULES: [(Schedule, &str); 3] = [
    (Schedule::Fair, "fair"),
    (Schedule::Random, "random"),
    (Schedule::Manual, "manual"),
];

const CASCADES: [(Cascade, &str); 4] = [
    (Cascade::Background, "background"),
    (Cascade::Foreground, "foreground"),
    (Cascade::Orphan, "orphan"),
    (Cascade::ApiDefault, "default"),
];

/// The run's choices at its position, followed by the actions of the fixes.
fn candidates(run: &Run<impl Recorder>, fixes: &[Fix]) -> Vec<Action> {
    let mut candidates = run.choices();
    for fix in fixes {
        candidates.extend(fix.actions(run.world()));
    }
    candidates
}

/// The candidates with their ids. Repeats of an id get the suffixes ` #2`, ` #3` and so on.
fn identified(run: &Run<impl Recorder>, fixes: &[Fix]) -> impl Iterator<Item = (String, Action)> {
    let world = run.world();
    let mut seen: Map<String, usize> = Map::default();
    candidates(run, fixes).into_iter().map(move |action| {
        let id = StepResult::of(world.cluster(), 0, world.now(), &action, &[]).action;
        let count = seen.entry(id.clone()).or_default();
        *count += 1;
        (if *count == 1 { id } else { format!("{id} #{count}") }, action)
    })
}

impl SavedStep {
    /// A fix is written as its request where possible, so that the link does not depend on the findings.
    fn of(run: &Run<impl Recorder>, fixes: &[Fix], taken: &Action, written: Option<&Value>) -> Option<Self> {
        let by_id = |fixes: &[Fix]| {
            identified(run, fixes)
                .find_map(|(id, action)| (action == *taken).then_some(SavedStep::Action(id)))
        };
        // A request in place of the planned deletion is also listed as a choice, but only in this run.
        let request = written.cloned().map(SavedStep::Request);
        request.or_else(|| by_id(&[])).or_else(|| by_id(fixes))
    }

    /// The action that this identifies at the run's position.
    pub fn candidate(&self, run: &Run<impl Recorder>, fixes: &[Fix]) -> Option<Action> {
        match self {
            SavedStep::Action(wanted) => {
                identified(run, fixes).find_map(|(id, action)| (id == *wanted).then_some(action))
            }
            SavedStep::Candidate(index) => candidates(run, fixes).into_iter().nth(*index),
            SavedStep::Request(_) => None,
        }
    }
}

impl SharedPosition {
    /// The position of a run. `None` if a link cannot represent one of its steps. `performed` has the user's requests
    /// as scenario actions, each with the position before it.
    pub fn of(
        cascade: Cascade,
        schedule: Schedule,
        run: Option<&Run<impl Recorder>>,
        performed: &[(usize, Value)],
        fixes: &[Fix],
    ) -> Option<Self> {
        let mut saved_position = SharedPosition {
            deletes: run.is_none_or(|run| run.starts_with_requests()),
            cascade,
            schedule,
            step: run.map(|run| run.position()),
            chosen: Vec::new(),
        };
        if let Some(run) = run {
            saved_position.chosen = run.deviations(schedule, |before, taken| {
                let written = performed.iter().find(|(at, _)| *at == before.position());
                SavedStep::of(before, fixes, taken, written.map(|(_, action)| action))
            })?;
        }
        Some(saved_position)
    }

    pub(super) fn to_json(&self) -> Value {
        let word = SCHEDULES.iter().find(|(one, _)| *one == self.schedule);
        let cascade = CASCADES.iter().find(|(one, _)| *one == self.cascade);
        let mut saved_position = json!({
            "cascade": cascade.map(|(_, word)| word),
            "schedule": word.map(|(_, word)| word),
            "deletes": self.deletes,
            "step": self.step,
            "chosen": self.chosen.iter().map(|(at, chosen)| match chosen {
                SavedStep::Action(id) => json!([at, id]),
                SavedStep::Candidate(number) => json!([at, number]),
                SavedStep::Request(request) => json!([at, request]),
            }).collect::<Vec<Value>>(),
        });
        let defaults = json!({ "schedule": "fair", "deletes": true, "chosen": [] });
        if let Some(fields) = saved_position.as_object_mut() {
            fields.retain(|name, value| *value != defaults[name]);
        }
        saved_position
    }

    pub(super) fn of_json(value: &Value) -> Option<Self> {
        let number = |value: &Value| value.as_u64().and_then(|number| usize::try_from(number).ok());
        let schedule = value.get("schedule").map_or(Some("fair"), Value::as_str)?;
        let cascade = value["cascade"].as_str()?;
        let mut chosen = Vec::new();
        for pair in value.get("chosen").unwrap_or(&json!([])).as_array()? {
            let what = match &pair[1] {
                request @ Value::Object(_) => SavedStep::Request(request.clone()),
                Value::String(id) => SavedStep::Action(id.clone()),
                candidate => SavedStep::Candidate(number(candidate)?),
            };
            chosen.push((number(&pair[0])?, what));
        }
        Some(SharedPosition {
            schedule: SCHEDULES.iter().find(|(_, word)| *word == schedule)?.0,
            cascade: CASCADES.iter().find(|(_, word)| *word == cascade)?.0,
            deletes: value["deletes"] != false,
            step: number(&value["step"]),
            chosen,
        })
    }
}
