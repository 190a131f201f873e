//! Draws the expectations view in figures and lessons.

use super::ExpectationsPicture;
use crate::events::KeyEvent;
use crate::figure::painter::{FinishedRun, Painter};
use crate::figure::{FigureError, Viewport};
use crate::picture::{Clip, Drawing};
use crate::recorder::Recorder;
use crate::workloads::{Recording, Scene, select_waypoints};
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use std::collections::{BTreeMap, BTreeSet};

struct StoryPainter {
    /// The state to draw at each simulation step that has an event or is in `waypoints`.
    scenes: BTreeMap<usize, Scene>,
    /// The simulation steps that an animation passes through between events.
    waypoints: Vec<usize>,
    /// The most ReplicaSets in one scene.
    max_replica_sets: usize,
}

pub(in crate::figure) fn painter(mut finished: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    finished.run.seek(0)?;
    let mut recording = Recording::new(finished.run.world(), String::new());
    finished.replay(|step| recording.record(step))?;
    let (last_sample, created_count) = (
        recording.samples[finished.run.length()],
        recording.timeline.count("created"),
    );
    finished.replace_events(
        |lang| tr!(lang, ex_event_start).into(),
        recording.timeline.events(),
        |lang| {
            tr!(
                lang,
                ex_event_end,
                count = last_sample.stored,
                desired = last_sample.desired,
                created = created_count
            )
        },
    );
    let events = finished.events.iter().map(|event| event.position);
    let mut scenes = BTreeMap::new();
    for position in events
        .chain(recording.waypoints.iter().copied())
        .collect::<BTreeSet<_>>()
    {
        finished.run.seek(position)?;
        let world = finished.run.world();
        scenes.insert(
            position,
            Scene::from_world(world, &recording, position, world.now()),
        );
    }
    Ok(StoryPainter {
        max_replica_sets: scenes.values().map(|scene| scene.sets.len()).fold(1, usize::max),
        waypoints: recording.waypoints,
        scenes,
    })
}

impl StoryPainter {
    /// The latest known scene at a position, with the clock no earlier than `time`.
    fn scene(&self, position: usize, time: Time) -> Vec<Scene> {
        let latest = self.scenes.range(..=position).next_back();
        Vec::from_iter(latest.map(|(_, scene)| Scene {
            time: scene.time.max(time),
            ..scene.clone()
        }))
    }
}

impl Painter for StoryPainter {
    fn draw(&self, _: usize, event: &KeyEvent, viewport: Viewport, lang: Lang) -> Drawing {
        let sets = self.max_replica_sets;
        ExpectationsPicture {
            viewport,
            lang,
            min_replica_sets: sets,
        }
        .draw(&self.scene(event.position, event.time))
    }

    fn animate(
        &self,
        clip: &mut Clip,
        events: &[KeyEvent],
        (from, to): (usize, usize),
        viewport: Viewport,
        lang: Lang,
    ) {
        let (from, to, sets) = (&events[from], &events[to], self.max_replica_sets);
        let mut positions = select_waypoints(self.waypoints.iter().copied(), from.position, to.position);
        positions.retain(|&position| position != to.position);
        let mut waypoints: Vec<_> = positions
            .into_iter()
            .map(|position| (position, self.scene(position, Time::START)))
            .collect();
        waypoints.push((to.position, self.scene(to.position, to.time)));
        let start = self.scene(from.position, from.time);
        ExpectationsPicture {
            viewport,
            lang,
            min_replica_sets: sets,
        }
        .animate(clip, &start, &waypoints);
    }
}
