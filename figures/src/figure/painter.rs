//! The interface between a [`Story`](super::Story), which simulates a scenario, and the view that draws it.

use super::deletion::SharedLayout;
use super::pins::PinnedField;
use super::{Appearance, FigureError, StoryOptions, Viewport};
use crate::picture::{Clip, Drawing, Transition};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::events::{EventLog, KeyEvent};
use kubeloupe_engine::{RecordedStep, Run};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

/// Draws the events of one story.
pub(super) trait Painter {
    /// Draws one event. The drawing's size must not depend on the event.
    fn draw(&self, index: usize, event: &KeyEvent, viewport: Viewport, lang: Lang) -> Drawing;

    /// Appends the animation from the event `from` to the later event `to`. It must end with the drawing of `to`.
    fn animate(
        &self,
        clip: &mut Clip,
        events: &[KeyEvent],
        (_from, to): (usize, usize),
        viewport: Viewport,
        lang: Lang,
    ) {
        let event = &events[to];
        clip.push(
            self.draw(to, event, viewport, lang),
            Transition::MOVE,
            event.position,
            event.time,
        );
    }

    /// Whether a scrubber stops at the keyframe that shows an event.
    fn is_stop(&self, event: &KeyEvent) -> bool {
        event.name != "heartbeat"
    }

    /// A painter that also draws pinned fields in the boxes of their objects. It takes those from `fields`.
    fn with_pinned_fields(&self, _fields: &mut Vec<PinnedField>) -> Option<Rc<dyn Painter>> {
        None
    }

    /// A painter that gives the room of the `hidden` parts to the others, if it has a layout for that.
    fn without_parts(&self, _hidden: &[String]) -> Option<Rc<dyn Painter>> {
        None
    }

    /// The layout, if the view can share it with other runs.
    fn shared_layout(&self) -> Option<&SharedLayout> {
        None
    }

    /// The indexes of the events that a figure shows.
    fn key_frames(&self, events: &[KeyEvent]) -> Vec<usize> {
        (0..events.len())
            .filter(|&index| events[index].important)
            .collect()
    }
}

/// A finished run, from which a view builds its painter.
pub(super) struct FinishedRun<'a> {
    pub scenario: &'a Scenario,
    pub options: StoryOptions,
    pub appearance: &'a Appearance,
    pub run: &'a mut Run<EventLog>,
    /// The story's key events. The view can change the list, but must not leave it empty.
    pub events: &'a mut Vec<KeyEvent>,
}

impl FinishedRun<'_> {
    /// Lends the run to one view, so that another can use it afterwards.
    pub(super) fn reborrow(&mut self) -> FinishedRun<'_> {
        FinishedRun {
            run: self.run,
            events: self.events,
            ..*self
        }
    }

    /// Passes every step of the run to `record`.
    pub(super) fn replay(&mut self, mut record: impl FnMut(&RecordedStep<'_>)) -> Result<(), FigureError> {
        for position in 1..=self.run.length() {
            self.run.seek(position)?;
            self.run.last_step().inspect(&mut record);
        }
        Ok(())
    }

    /// Replaces the events with a view's own, between a `start` and an `end` event with the given captions.
    pub(super) fn replace_events(
        &mut self,
        start: impl Fn(Lang) -> String,
        events: impl Iterator<Item = KeyEvent>,
        end: impl Fn(Lang) -> String,
    ) {
        let (length, end_time) = (self.run.length(), self.run.horizon());
        let start = KeyEvent::new(0, Time::START, "start", String::new(), String::new(), start);
        let end = KeyEvent::new(length, end_time, "end", String::new(), String::new(), end);
        *self.events = [start].into_iter().chain(events).chain([end]).collect();
    }
}
