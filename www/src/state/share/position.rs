//! The policy of the previewed deletion, and how the links of earlier releases describe a position in a run.

use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::document::{Operation, UserAction};
use serde_json::{Value, json};

/// A position, and how to reach it: by the schedule and the user's actions.
#[derive(Clone, PartialEq, Debug)]
pub struct SharedPosition {
    /// Whether playback starts with the deletion. It does not if the user started it with a fix or a request.
    pub deletes: bool,
    pub cascade: Cascade,
    pub schedule: Schedule,
    /// `None` before playback.
    pub step: Option<usize>,
    /// The user's actions.
    pub chosen: Vec<UserAction>,
}

const CASCADES: [(Cascade, &str); 4] = [
    (Cascade::Background, "background"),
    (Cascade::Foreground, "foreground"),
    (Cascade::Orphan, "orphan"),
    (Cascade::ApiDefault, "default"),
];

impl SharedPosition {
    pub fn before_playback(cascade: Cascade) -> Self {
        SharedPosition {
            deletes: true,
            cascade,
            schedule: Schedule::Fair,
            step: None,
            chosen: Vec::new(),
        }
    }

    pub fn to_json(&self) -> Value {
        let cascade = CASCADES.iter().find(|(one, _)| *one == self.cascade);
        let mut saved_position = json!({
            "cascade": cascade.map(|(_, word)| word),
            "schedule": Operation::schedule_name(self.schedule),
            "deletes": self.deletes,
            "step": self.step,
            "chosen": Value::from_iter(self.chosen.iter().map(|action| json!([action.step, action.operation]))),
        });
        let defaults = json!({ "schedule": "fair", "deletes": true, "chosen": [] });
        if let Some(fields) = saved_position.as_object_mut() {
            fields.retain(|name, value| *value != defaults[name]);
        }
        saved_position
    }

    pub fn of_json(value: &Value) -> Option<Self> {
        let number = |value: &Value| value.as_u64().and_then(|number| usize::try_from(number).ok());
        let schedule = value.get("schedule").map_or(Some("fair"), Value::as_str)?;
        let cascade = value["cascade"].as_str()?;
        let mut chosen = Vec::new();
        for pair in value.get("chosen").unwrap_or(&json!([])).as_array()? {
            chosen.push(UserAction::at_step(
                number(&pair[0])?,
                pair.get(1)?.clone().into(),
            ));
        }
        Some(SharedPosition {
            schedule: Operation::schedule_named(schedule)?,
            cascade: CASCADES.iter().find(|(_, word)| *word == cascade)?.0,
            deletes: value["deletes"] != false,
            step: number(&value["step"]),
            chosen,
        })
    }
}
