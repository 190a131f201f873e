//! The steps of a run's summary that its list of API calls cannot tell.

use crate::text::Lang;
use crate::text::surprise::{KeptDeadline, describe_abandoned_storage, volume_with_abandoned_storage};
use crate::title::{ActionLog, PendingTitle};
use crate::wire::reference::{identity_display_name, object_display_name};
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::object::{Name, Time};
use kubeloupe_core::sim::{Decision, Effect, World};
use serde_json::{Value, json};

#[derive(Clone, Debug, Default)]
pub(super) struct Narration {
    titles: ActionLog,
    /// The number of API calls before the action at each position.
    call_counts: Map<usize, usize>,
    /// The objects that the collector has decided to delete, until it sends the request.
    pending: Vec<PlannedDeletion>,
    /// Those that an action has changed in the meantime.
    overtaken: Vec<PlannedDeletion>,
    kept_deadlines: Vec<KeptDeadline>,
    /// The names of the volumes whose storage is left behind.
    abandoned_volumes: Vec<String>,
}

#[derive(Clone, Debug)]
struct PlannedDeletion {
    uid: Name,
    object: String,
    time: Time,
    call_count: usize,
}

impl Narration {
    /// `call_count` is the number of API calls before the step that has led to `position`.
    pub(super) fn record(
        &mut self,
        title: Option<PendingTitle>,
        [position, call_count]: [usize; 2],
        world: &World,
        effects: &[Effect],
    ) {
        if let Some(title) = title {
            self.titles.add(title, position, world, effects);
            self.call_counts.insert(position, call_count);
            let uid = self.titles.at(position).map(|title| title.uid);
            self.overtaken
                .extend(self.pending.extract_if(.., |planned| Some(planned.uid) == uid));
        }
        for effect in effects {
            self.kept_deadlines.extend(KeptDeadline::of(effect));
            let volume = volume_with_abandoned_storage(world, effect);
            self.abandoned_volumes
                .extend(volume.map(|volume| object_display_name(world.cluster(), volume)));
            match effect {
                Effect::Decided {
                    item,
                    decision: Decision::Delete(_),
                    ..
                } => self.pending.push(PlannedDeletion {
                    uid: item.uid,
                    object: identity_display_name(world.cluster(), item),
                    time: world.now(),
                    call_count,
                }),
                Effect::Call(call) if let Verb::Delete(options) = &call.request.verb => {
                    self.pending.retain(|planned| Some(planned.uid) != options.uid);
                }
                _ => {}
            }
        }
    }

    /// The sentences about storage that is left behind, and those about evictions that keep their deadlines.
    pub(super) fn describe_surprises(&self, world: &World, lang: Lang) -> [Vec<String>; 2] {
        let volumes = self.abandoned_volumes.iter();
        let deadlines = self.kept_deadlines.iter();
        [
            volumes
                .map(|volume| describe_abandoned_storage(volume, lang))
                .collect(),
            deadlines
                .map(|kept| kept.sentence(&world.cluster().names, lang))
                .collect(),
        ]
    }

    pub(super) fn to_json(&self, lang: Lang) -> String {
        let decisions = self.overtaken.iter().map(|planned| {
            (
                planned.time,
                planned.call_count,
                tr!(lang, title_collector_decides, object = &planned.object),
            )
        });
        let actions = self.titles.actions().filter(|action| action.refusal.is_none());
        let actions = actions.map(|action| {
            (
                action.time,
                self.call_counts[&action.position],
                action.title(lang),
            )
        });
        let steps = decisions.chain(actions).map(
            |(time, calls, title)| json!({ "at": time.to_string(), "callCount": calls, "title": title }),
        );
        Value::from_iter(steps).to_string()
    }
}
