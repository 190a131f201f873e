//! Lets several runs of a lesson put the same objects in the same places, so that boxes stay where they are when the
//! reader takes a side branch, and line up in variants.

use super::Arrangement;
use super::layout::{CollectorParts, Layout, LayoutCache};
use super::model::{Edge, Model};
use crate::figure::Viewport;
use std::cell::RefCell;
use std::rc::Rc;

/// The model from which a run's layout is computed. It is the run's own until [`Self::follow`] succeeds.
pub(in crate::figure) struct SharedLayout {
    template: RefCell<Rc<RefCell<Model>>>,
    /// For each entity of the run, its index in the template. `None` if the indexes are the same.
    indexes: RefCell<Option<Vec<usize>>>,
    cache: LayoutCache,
}

impl SharedLayout {
    pub(super) fn new(model: &Model) -> Self {
        let (template, indexes) = model.with_merged_predecessors();
        SharedLayout {
            indexes: RefCell::new((template.entities.len() < indexes.len()).then_some(indexes)),
            template: RefCell::new(Rc::new(RefCell::new(template))),
            cache: LayoutCache::default(),
        }
    }

    /// Uses the places of `leader`, whose boxes grow to fit both runs. It has no effect if this run has an object or
    /// an edge that `leader` lacks, or already shares a layout.
    pub(in crate::figure) fn follow(&self, leader: &SharedLayout) {
        if std::ptr::eq(self, leader) || Rc::strong_count(&self.template.borrow()) > 1 {
            return;
        }
        let (own, template) = (self.template.borrow().clone(), leader.template.borrow().clone());
        let Some(indexes) = find_in_template(&own.borrow(), &template.borrow()) else {
            return;
        };
        for (entity, &index) in own.borrow().entities.iter().zip(&indexes) {
            template.borrow_mut().entities[index].make_room_for(entity);
        }
        self.template.replace(template);
        let combined = (self.indexes.take()).map(|own| own.into_iter().map(|index| indexes[index]).collect());
        self.indexes.replace(combined.or(Some(indexes)));
    }

    pub(super) fn get(&self, model: &Model, parts: CollectorParts, viewport: Viewport) -> Rc<Layout> {
        let place = |model: &Model| self.cache.get(model, parts, viewport, &Arrangement::default());
        let layout = place(&self.template.borrow().borrow());
        let Some(indexes) = &*self.indexes.borrow() else {
            return layout;
        };
        // A frame counts its objects, so it belongs to one run.
        if !layout.graph.frames.is_empty() {
            return place(model);
        }
        Layout::clone(&layout).for_entities(indexes).into()
    }
}

/// The index in `template` of each entity of `model`. Objects with one name correspond in their order.
fn find_in_template(model: &Model, template: &Model) -> Option<Vec<usize>> {
    let mut indexes = Vec::new();
    for entity in &model.entities {
        let is_match = |index: &usize| {
            template.entities[*index].object_ref == entity.object_ref && !indexes.contains(index)
        };
        indexes.push((0..template.entities.len()).find(is_match)?);
    }
    let has_edge = |edge: &Edge| {
        let ends = (indexes[edge.from], indexes[edge.to]);
        template.edges.iter().any(|other| (other.from, other.to) == ends)
    };
    let has_actors = model.actors.iter().all(|actor| template.actors.contains(actor));
    (has_actors && model.edges.iter().all(has_edge)).then_some(indexes)
}
