//! The painter of a story in the expectations view.

use super::ExpectationsPicture;
use crate::events::KeyEvent;
use crate::figure::painter::{FinishedRun, Painter};
use crate::figure::{FigureError, Viewport};
use crate::picture::{Clip, Drawing};
use crate::recorder::Recorder;
use crate::workloads::{Recording, Scene, thin_out};
use kubeloupe_formats::text::Lang;
use std::collections::{BTreeMap, BTreeSet};

struct StoryPainter {
    /// The scene at each position that has an event or is a waypoint.
    scenes: BTreeMap<usize, Scene>,
    /// The positions that an animation passes through between events.
    waypoints: Vec<usize>,
    /// The most ReplicaSets in one scene.
    sets: usize,
}

pub(in crate::figure) fn painter(mut finished: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    finished.run.seek(0)?;
    let mut recording = Recording::new(finished.run.world(), String::new());
    finished.replay(|step| recording.record(step))?;
    let (last, created) = (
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
                count = last.stored,
                desired = last.desired,
                created = created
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
        scenes.insert(position, Scene::of(world, &recording, position, world.now()));
    }
    Ok(StoryPainter {
        sets: scenes.values().map(|scene| scene.sets.len()).fold(1, usize::max),
        waypoints: recording.waypoints,
        scenes,
    })
}

impl Painter for StoryPainter {
    fn draw(&self, _: usize, event: &KeyEvent, viewport: Viewport, lang: Lang) -> Drawing {
        let sets = self.sets;
        ExpectationsPicture { viewport, lang, sets }.draw(std::slice::from_ref(&self.scenes[&event.position]))
    }

    fn animate(
        &self,
        clip: &mut Clip,
        events: &[KeyEvent],
        (from, to): (usize, usize),
        viewport: Viewport,
        lang: Lang,
    ) {
        let (from, to, sets) = (events[from].position, events[to].position, self.sets);
        let scenes = |position: usize| vec![self.scenes[&position].clone()];
        let positions = thin_out(self.waypoints.iter().copied(), from, to);
        let waypoints: Vec<_> = positions.into_iter().map(|at| (at, scenes(at))).collect();
        ExpectationsPicture { viewport, lang, sets }.animate(clip, &scenes(from), &waypoints);
    }
}
