//! Simulates a story again, to read what its own view does not record.

use super::{Appearance, Story};
use kubeloupe_core::Map;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::{Action, World};
use kubeloupe_engine::lenses::events::subject_of;
use kubeloupe_engine::{Run, budget};
use std::sync::Arc;

/// Finds the objects that a kind or a pattern for `Kind namespace/name` names.
pub(super) struct Selection<'a> {
    pattern: &'a str,
    /// For the UID of each object that has been seen, its subject if that matches.
    subjects: Map<Name, Option<String>>,
}

impl<'a> Selection<'a> {
    pub(super) fn new(pattern: &'a str) -> Self {
        Selection {
            pattern,
            subjects: Map::default(),
        }
    }

    /// The stored objects that match, each with its subject.
    pub(super) fn objects<'w>(&mut self, world: &'w World) -> Vec<(String, &'w Arc<Object>)> {
        let mut matches = Vec::new();
        for object in world.api().objects() {
            if self.subjects.get(&object.meta.uid).is_none() {
                let subject = Some(subject_of(world.cluster(), object));
                self.subjects.insert(
                    object.meta.uid,
                    subject.filter(|subject| Appearance::matches(self.pattern, subject)),
                );
            }
            if let Some(Some(subject)) = self.subjects.get(&object.meta.uid) {
                matches.push((subject.clone(), object));
            }
        }
        budget::spend((matches.len() + self.subjects.len() / 32) as u64);
        matches
    }
}

impl Story {
    /// Passes the start and each later step to `read`, with its position. It stops early if the budget runs out.
    pub(super) fn sample(&self, read: &mut dyn FnMut(usize, &World, Option<&Action>)) {
        let mut run = Run::from_scenario(self.scenario().clone(), ());
        if run.advance(self.times.len() as u32).is_err() {
            return;
        }
        for position in 0..self.times.len() {
            if run.seek(position).is_err() || !budget::spend_steps(1, run.world(), None) {
                return;
            }
            read(position, run.world(), run.last_action());
        }
    }
}
