use super::to_exact_scenario_action;
use crate::state::deletion_session::DeletionSession;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::Fix;
use kubeloupe_core::sim::{Action, Schedule};
use kubeloupe_engine::{Recorder, Run};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::result::StepResult;
use serde_json::{Value, json};

/// Where in a history somebody stands, and how that place is come to: by the schedule, but for the steps that were
/// chosen.
#[derive(Clone, PartialEq, Debug)]
pub struct SharedPosition {
    /// Whether playback starts with the deletion. It does not if the user started it with a fix or a request.
    pub deletes: bool,
    /// The policy of the deletion.
    pub cascade: Cascade,
    /// How steps are chosen.
    pub schedule: Schedule,
    /// How many steps were taken; `None` where nothing is watched.
    pub step: Option<usize>,
    /// Steps that the schedule would not have taken: after how many steps, and which.
    pub chosen: Vec<(usize, Chosen)>,
}

/// A step that somebody chose.
#[derive(Clone, PartialEq, Debug)]
pub enum Chosen {
    /// The candidate with this id: the `action` field of its step in a trace.
    Action(String),
    /// The candidate at this index. Only `#v1/` links have these.
    Candidate(usize),
    /// A request, as scenario files write it.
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

/// What may be chosen where the player stands: its choices, then what the fixes of the findings would do, each in its
/// order.
fn candidates(player: &Run<impl Recorder>, fixes: &[Fix]) -> Vec<Action> {
    let mut candidates = player.choices();
    for fix in fixes {
        candidates.extend(fix.actions(player.world()));
    }
    candidates
}

/// The candidates with their ids. Repeats of an id get the suffixes ` #2`, ` #3` and so on.
fn identified(player: &Run<impl Recorder>, fixes: &[Fix]) -> impl Iterator<Item = (String, Action)> {
    let world = player.world();
    let mut seen: Map<String, usize> = Map::default();
    candidates(player, fixes).into_iter().map(move |action| {
        let id = StepResult::of(world.cluster(), 0, world.now(), &action, &[]).action;
        let count = seen.entry(id.clone()).or_default();
        *count += 1;
        (if *count == 1 { id } else { format!("{id} #{count}") }, action)
    })
}

impl Chosen {
    /// A fix is written as its request where possible, so that the link does not depend on the findings.
    fn of(player: &Run<impl Recorder>, fixes: &[Fix], epoch: Epoch, taken: &Action) -> Option<Self> {
        let by_id = |fixes: &[Fix]| {
            identified(player, fixes)
                .find_map(|(id, action)| (action == *taken).then_some(Chosen::Action(id)))
        };
        by_id(&[])
            .or_else(|| to_exact_scenario_action(player.world(), epoch, taken).map(Chosen::Request))
            .or_else(|| by_id(fixes))
    }

    /// The candidate that this identifies at the player's position.
    pub fn candidate(&self, player: &Run<impl Recorder>, fixes: &[Fix]) -> Option<Action> {
        match self {
            Chosen::Action(wanted) => {
                identified(player, fixes).find_map(|(id, action)| (id == *wanted).then_some(action))
            }
            Chosen::Candidate(index) => candidates(player, fixes).into_iter().nth(*index),
            Chosen::Request(_) => None,
        }
    }
}

impl SharedPosition {
    /// The place at which a player stands; `None` if a step on the way there cannot be told.
    pub fn of(
        cascade: Cascade,
        schedule: Schedule,
        epoch: Epoch,
        player: Option<&DeletionSession>,
        fixes: &[Fix],
    ) -> Option<Self> {
        let mut place = SharedPosition {
            deletes: player.is_none_or(|player| player.starts_with_requests()),
            cascade,
            schedule,
            step: player.map(|player| player.position()),
            chosen: Vec::new(),
        };
        if let Some(player) = player {
            place.chosen =
                player.deviations(schedule, |player, taken| Chosen::of(player, fixes, epoch, taken))?;
        }
        Some(place)
    }

    pub(super) fn to_json(&self) -> Value {
        let word = SCHEDULES.iter().find(|(one, _)| *one == self.schedule);
        let cascade = CASCADES.iter().find(|(one, _)| *one == self.cascade);
        let mut place = json!({
            "cascade": cascade.map(|(_, word)| word),
            "schedule": word.map(|(_, word)| word),
            "deletes": self.deletes,
            "step": self.step,
            "chosen": self.chosen.iter().map(|(at, chosen)| match chosen {
                Chosen::Action(id) => json!([at, id]),
                Chosen::Candidate(number) => json!([at, number]),
                Chosen::Request(request) => json!([at, request]),
            }).collect::<Vec<Value>>(),
        });
        let defaults = json!({ "schedule": "fair", "deletes": true, "chosen": [] });
        if let Some(fields) = place.as_object_mut() {
            fields.retain(|name, value| *value != defaults[name]);
        }
        place
    }

    pub(super) fn of_json(value: &Value) -> Option<Self> {
        let number = |value: &Value| value.as_u64().and_then(|number| usize::try_from(number).ok());
        let schedule = value.get("schedule").map_or(Some("fair"), Value::as_str)?;
        let cascade = value["cascade"].as_str()?;
        let mut chosen = Vec::new();
        for pair in value.get("chosen").unwrap_or(&json!([])).as_array()? {
            let what = match &pair[1] {
                request @ Value::Object(_) => Chosen::Request(request.clone()),
                Value::String(id) => Chosen::Action(id.clone()),
                candidate => Chosen::Candidate(number(candidate)?),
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
