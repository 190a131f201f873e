//! Turns changes of the stores into clips for the stage.

use super::canvas::Surface;
use super::focus::Focus;
use super::marks::{Phase, destroyed_volumes, destroys_data, effects, mark_of};
use super::palette::Palette;
use crate::cluster::{Catalog, ObjectId, Outcomes, Source};
use crate::lenses::deletion::model::{DeletionSession, Frame};
use crate::lenses::deletion::state::DeletionStores;
use kubeloupe_core::object::{Name, Time};
use kubeloupe_core::sim::Action;
use kubeloupe_figures::figure::{
    Arrangement, DeletionPicture, Forecast, Framing, Overlays, Playback, Positions, Scope, Step, Viewport,
};
use kubeloupe_figures::picture::{Clip, Point, Rect, Transition};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::Element;

/// A whole cluster with more objects is drawn on the canvas, and such a drawing opens on its summary.
const MAX_WHOLE_OBJECTS: usize = 60;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Content {
    #[default]
    Loading,
    /// A drawing without objects.
    Empty,
    /// A large cluster in which nothing is selected.
    Summary,
    Objects,
    /// Too many objects for the painter, which then draws only the garbage collector.
    Canvas,
}

impl Content {
    pub fn name(self) -> &'static str {
        ["loading", "empty", "summary", "objects", "canvas"][self as usize]
    }
}

#[derive(Clone)]
pub struct Inputs {
    pub source: Rc<Source>,
    pub generation: u64,
    /// Whether the cluster is a scenario, which is shown whole.
    pub is_scenario: bool,
    pub is_drawing: bool,
    pub positions: Rc<Positions>,
    pub framing: Framing,
    pub targets: Rc<Vec<ObjectId>>,
    pub selected: Option<ObjectId>,
    pub outcomes: Option<Rc<Outcomes>>,
    pub frame: Option<Rc<Frame>>,
    /// Whether the collector's own graph is drawn.
    pub shows_memory: bool,
    /// See [`PlaybackState::effect_count`](super::state::PlaybackState::effect_count).
    pub effect_count: Option<usize>,
    pub viewport: Option<Viewport>,
    pub lang: Lang,
}

#[derive(Clone, Default)]
pub struct Picture {
    pub content: Content,
    pub clip: Option<Rc<Clip>>,
    /// The objects whose relatives are shown. None stands for the whole cluster.
    pub roots: Vec<ObjectId>,
    /// Increases when the roots become other objects.
    pub scope: u64,
    /// Whether the whole cluster is shown. It is `None` if there is nothing to switch to.
    pub whole_cluster: Option<bool>,
    /// Whether the cluster opened on a summary, and now shows objects.
    pub has_summary: bool,
    pub is_movable: bool,
    /// Whether the user's positions change the picture.
    pub is_arranged: bool,
}

#[derive(Default)]
pub struct Presenter {
    painter: DeletionPicture,
    surface: Surface,
    focus: Focus,
    picture: Picture,
    generation: Option<u64>,
    source: Option<Rc<Source>>,
    root_uids: Vec<Name>,
    /// Whether the cluster is small or a scenario, and so stays whole when a deletion is planned.
    stays_whole: bool,
    /// Whether the user has asked for the whole cluster, which then does not narrow to the latest action.
    insists_on_whole: bool,
    /// Whether the selection alone needs the canvas.
    is_too_large: bool,
    /// Whether the picture was narrowed when the user asked for the whole cluster.
    was_narrowed: bool,
    /// Whether the user has asked for the queues of a collector that has no work.
    shows_idle_queues: bool,
    /// Whether the user has returned to the summary, which then hides the run.
    shows_summary: bool,
    /// What the planned deletion affects, unless the whole cluster is shown.
    effects: Vec<(Name, Option<Name>)>,
    /// The marks of the drawn objects, and the number of destroyed volumes.
    marks: (Vec<(Name, Forecast)>, usize),
    outcomes: Option<Rc<Outcomes>>,
    /// What the clip was drawn for.
    layout: Option<(Viewport, Lang, Content)>,
    position: usize,
    effect_count: Option<usize>,
    revision: u64,
    /// The next clip, while the run cannot be read yet.
    pending: Option<Motion>,
}

#[derive(Clone, Copy)]
enum Motion {
    /// Plays the steps after this position.
    From(usize),
    Jump(Transition),
}

impl Presenter {
    pub fn surface(&self) -> Surface {
        self.surface.clone()
    }

    pub fn toggle_whole_cluster(&mut self) {
        self.insists_on_whole = self.picture.whole_cluster != Some(true);
        // During a run, a cluster that opens whole narrows by itself.
        let narrows_again = self.stays_whole && self.was_narrowed;
        if self.focus.whole_cluster != self.insists_on_whole && (self.insists_on_whole || !narrows_again) {
            self.focus.toggle();
        }
        self.was_narrowed = self.painter.is_narrowed();
        self.pending = Some(Motion::Jump(Transition::CHANGE));
    }

    pub fn show_idle_queues(&mut self) {
        self.shows_idle_queues = true;
    }

    /// Forgets the objects that were added to the picture, and shows the summary until the user selects or steps.
    pub fn show_summary(&mut self) {
        (self.focus, self.shows_summary) = (Focus::default(), true);
    }

    /// The positions after a box has moved by `offset`. The next update draws the box, even if it had to stay.
    pub fn move_box(&mut self, id: ObjectId, offset: Point) -> Option<Positions> {
        self.pending = Some(Motion::Jump(Transition::Change(120)));
        let uid = self.source.as_ref()?.catalog.get(id).identity.uid;
        self.painter.positions_after_move(uid, offset)
    }

    /// Called on every render. The clip stays the same `Rc` unless it must change, so that its motion continues.
    pub fn update(&mut self, stores: &DeletionStores, inputs: &Inputs) -> Picture {
        let mut restored_selection = None;
        if self.generation != Some(inputs.generation) {
            *self = Presenter::default();
            self.generation = Some(inputs.generation);
            let catalog = &inputs.source.catalog;
            let is_small_drawing = inputs.is_drawing && catalog.entry_count() <= MAX_WHOLE_OBJECTS;
            self.stays_whole = inputs.is_scenario || is_small_drawing || Focus::is_small(catalog);
            self.focus.whole_cluster = self.stays_whole;
            if let Some(view) = stores.workspace.restored_view.take() {
                (self.focus, self.stays_whole) =
                    (Focus::restore(&view, catalog, &inputs.targets), view.stays_whole);
                restored_selection = Some(self.focus.selected.and_then(|uid| catalog.by_uid(uid)));
            }
        }
        if let Some(selected) = restored_selection {
            stores.workspace.select(selected);
            return self.update(
                stores,
                &Inputs {
                    selected,
                    ..inputs.clone()
                },
            );
        }
        let new_source = self.source.replace(inputs.source.clone()).as_ref() != Some(&inputs.source);
        let scope_before = self.picture.scope;
        let new_outcomes = std::mem::replace(&mut self.outcomes, inputs.outcomes.clone()) != self.outcomes;
        let new_targets = self.update_focus(inputs, new_source);
        let new_effects = self.update_effects(
            inputs,
            new_targets,
            new_outcomes || scope_before != self.picture.scope,
        );
        let run_ended = inputs.frame.is_none() && self.revision != 0;
        stores
            .workspace
            .view
            .replace(self.focus.view(&inputs.source.catalog, self.stays_whole));
        let new_framing = self.painter.set_framing(inputs.framing.clone());
        let new_collector = self
            .uses_collector(stores, inputs)
            .is_some_and(|is_used| self.painter.fold_collector(!is_used))
            | self.painter.show_memory(inputs.shows_memory);
        let new_objects =
            new_source || new_framing || run_ended || new_effects || scope_before != self.picture.scope;
        self.update_content(stores, inputs, new_objects);
        let new_scope = scope_before != self.picture.scope;
        let new_moment =
            std::mem::replace(&mut self.effect_count, inputs.effect_count) != inputs.effect_count;
        // Each preview of a large cluster has other objects, so only the whole cluster keeps positions.
        let new_arrangement = self.painter.arrange(Arrangement {
            positions: self
                .focus
                .whole_cluster
                .then(|| Positions::clone(&inputs.positions)),
            is_drawing: inputs.is_drawing && self.focus.whole_cluster,
        });
        let frame = inputs.frame.as_deref();
        let (position, revision) = frame.map_or((0, 0), |frame| (frame.position, frame.revision));
        let stepped_from = frame
            .and_then(|frame| frame.stepped_from)
            .filter(|_| revision != self.revision);
        let layout = inputs
            .viewport
            .map(|viewport| (viewport, inputs.lang, self.picture.content));
        // During playback, new objects appear at their step, and a new drawing would cut the motion short.
        let new_marks = match position {
            0 => new_objects || new_outcomes,
            _ => new_outcomes && self.marks != self.read_marks(inputs),
        };
        let motion = match stepped_from {
            _ if layout != self.layout => Some(Motion::Jump(Transition::Change(0))),
            Some(from) if from < position => Some(Motion::From(from)),
            _ if position != self.position => Some(Motion::Jump(Transition::Change(120))),
            _ => self.pending.or((new_scope
                || new_moment
                || new_framing
                || new_collector
                || new_marks
                || new_arrangement)
                .then_some(Motion::Jump(Transition::CHANGE))),
        };
        (self.layout, self.position, self.revision, self.pending) = (layout, position, revision, motion);
        if !matches!(self.picture.content, Content::Objects | Content::Canvas) {
            self.picture.clip = None;
        } else if let Some(clip) = motion.and_then(|motion| self.draw(stores, inputs, motion)) {
            (self.picture.clip, self.pending) = (Some(Rc::new(clip)), None);
        }
        if self.painter.is_narrowed() {
            self.picture.whole_cluster = Some(false);
        }
        self.picture.is_movable = self.picture.content == Content::Objects && self.painter.is_movable();
        self.picture.is_arranged = self.picture.is_movable && self.painter.is_arranged();
        self.picture.clone()
    }

    /// The name and the reason of each item in one of the collector's queues, at the shown step.
    pub fn queue_items(&self, stores: &DeletionStores, queue: &str, lang: Lang) -> Vec<(String, String)> {
        let overlays = Overlays {
            collector_only: self.picture.content == Content::Canvas,
            ..Overlays::default()
        };
        let items = |step: Step<'_>| self.painter.queue_items(step, queue, &overlays, lang);
        let initial = || {
            stores
                .workspace
                .with_initial_world(|world| items(Step::before_playback(world)))
        };
        stores
            .playback
            .with_run(|run| items(Playback::step(run)))
            .or_else(initial)
            .unwrap_or_default()
    }

    /// The picture as an SVG file, in the colours that `host` has.
    pub fn export(&self, host: &Element) -> Option<String> {
        let palette = Palette::read(host)?;
        if self.picture.content == Content::Canvas {
            return self.surface.export(&palette);
        }
        let drawing = self.picture.clip.as_ref()?.drawings().next_back()?;
        Some(palette.export(drawing.groups, Rect::new(0.0, 0.0, drawing.width, drawing.height)))
    }

    /// Whether the planned deletion or the run gives the collector work. `None` while that is not known.
    fn uses_collector(&self, stores: &DeletionStores, inputs: &Inputs) -> Option<bool> {
        let catalog = &inputs.source.catalog;
        let has_dependents = |&id: &ObjectId| !catalog.get(id).dependents.is_empty();
        if self.shows_idle_queues
            || inputs.shows_memory
            || stores.playback.state().shows_all_steps()
            || !stores.playback.state().has_acted && inputs.targets.iter().any(has_dependents)
        {
            return Some(true);
        }
        stores.workspace.read(|workspace| match workspace.run() {
            Some(run) => {
                Some(run.key_steps().uses_collector()).filter(|&is_used| is_used || run.is_complete())
            }
            None => Some(false),
        })?
    }

    /// Returns whether the targets have changed.
    fn update_focus(&mut self, inputs: &Inputs, new_source: bool) -> bool {
        let (catalog, content) = (&inputs.source.catalog, self.picture.content);
        let uid = |id: &ObjectId| catalog.get(*id).identity.uid;
        // The canvas has no motion, so a deletion is better seen alone.
        let new_targets = self.focus.set_targets(
            inputs.targets.iter().map(uid).collect(),
            self.stays_whole && content != Content::Canvas,
        );
        let is_shown = inputs.selected.is_some_and(|id| match content {
            // A new object of the whole cluster is about to be drawn.
            Content::Objects => {
                self.painter.contains(uid(&id))
                    || new_source && self.focus.whole_cluster && catalog.kind_of(id) != "Namespace"
            }
            Content::Canvas => !new_source && self.surface.contains(id),
            Content::Loading | Content::Empty | Content::Summary => false,
        });
        let pinned_count = self.focus.pinned.len();
        self.focus
            .select(inputs.selected.as_ref().map(uid), is_shown, new_source);
        if self.painter.is_narrowed() && self.focus.pinned.len() != pinned_count {
            self.pending = Some(Motion::Jump(Transition::CHANGE));
        }
        // An object that was chosen from a list can be one of the folded replicas.
        let unfolds = self.focus.whole_cluster && self.focus.pinned.len() > pinned_count;
        self.picture.scope += u64::from(unfolds);
        self.insists_on_whole &= self.focus.whole_cluster;
        self.picture.roots = self.focus.roots(catalog);
        let root_uids = self.picture.roots.iter().map(uid).collect();
        self.picture.scope += u64::from(std::mem::replace(&mut self.root_uids, root_uids) != self.root_uids);
        new_targets
    }

    /// Returns whether the picture must be selected again. The effects stay while another forecast is computed.
    fn update_effects(&mut self, inputs: &Inputs, new_targets: bool, may_differ: bool) -> bool {
        if !new_targets && !may_differ {
            return false;
        }
        let outcomes = inputs.outcomes.as_deref();
        let effects = match outcomes.and_then(|outcomes| effects(&inputs.source.catalog, outcomes)) {
            _ if self.focus.target().is_none() => Vec::new(),
            Some(effects) => effects,
            None if new_targets => Vec::new(),
            None => return false,
        };
        let is_changed = std::mem::replace(&mut self.effects, effects) != self.effects;
        is_changed || new_targets && self.focus.target().is_some()
    }

    fn read_marks(&self, inputs: &Inputs) -> (Vec<(Name, Forecast)>, usize) {
        let Some(outcomes) = &inputs.outcomes else {
            return Default::default();
        };
        let phase = match inputs.frame.as_deref().filter(|frame| frame.position > 0) {
            None => Phase::Start,
            Some(frame) if frame.is_end() => Phase::End,
            Some(_) => Phase::Middle,
        };
        let mark = |uid| Some((uid, mark_of(&inputs.source.catalog, outcomes, phase, uid)?));
        (
            self.painter.uids().filter_map(mark).collect(),
            destroyed_volumes(outcomes),
        )
    }

    fn update_content(&mut self, stores: &DeletionStores, inputs: &Inputs, new_objects: bool) {
        let (catalog, whole_cluster) = (&inputs.source.catalog, self.focus.whole_cluster);
        let position = inputs.frame.as_ref().map_or(0, |frame| frame.position);
        self.shows_summary &= inputs.selected.is_none() && !whole_cluster && position == self.position;
        let has_subject = !self.shows_summary && (inputs.frame.is_some() || !self.root_uids.is_empty());
        let rank = |uid| catalog.by_uid(uid).map_or(usize::MAX, |id| id.0 as usize);
        let scope = Scope {
            roots: &self.root_uids,
            target: self.focus.target(),
            effects: &self.effects,
            folds_replicas_unless: Some(&self.focus.pinned),
            rank: Some(&rank),
        };
        self.picture.content = match self.picture.content {
            _ if !has_subject && is_blank(catalog) => Content::Empty,
            _ if !has_subject && !whole_cluster => Content::Summary,
            content @ (Content::Objects | Content::Canvas) if !new_objects => content,
            _ => match stores
                .workspace
                .with_initial_world(|world| self.painter.select(world, scope))
            {
                Some(Ok(())) if whole_cluster && self.painter.uids().count() > MAX_WHOLE_OBJECTS => {
                    Content::Canvas
                }
                Some(Ok(())) => Content::Objects,
                Some(Err(_)) => Content::Canvas,
                None => Content::Loading,
            },
        };
        if new_objects {
            self.is_too_large = self.picture.content == Content::Canvas;
        }
        let can_switch = (self.was_narrowed || !(whole_cluster && Focus::is_small(catalog)))
            && self.picture.content != Content::Summary;
        self.picture.whole_cluster = can_switch.then_some(whole_cluster);
        self.picture.has_summary = !self.stays_whole && self.picture.content != Content::Summary;
    }

    /// Returns `None` without a viewport, and while the simulation is ahead of the source.
    fn draw(&mut self, stores: &DeletionStores, inputs: &Inputs, motion: Motion) -> Option<Clip> {
        let (viewport, lang, position) = (inputs.viewport?, inputs.lang, self.position);
        let (catalog, outcomes) = (&inputs.source.catalog, inputs.outcomes.as_deref());
        let destroys_data = |uid| outcomes.is_some_and(|outcomes| destroys_data(catalog, outcomes, uid));
        if inputs.frame.is_some() {
            let rank = |uid| catalog.by_uid(uid).map_or(usize::MAX, |id| id.0 as usize);
            let scope = Scope {
                roots: &self.root_uids,
                target: self.focus.target(),
                effects: &self.effects,
                folds_replicas_unless: Some(&self.focus.pinned),
                rank: Some(&rank),
            };
            let kept = (!self.insists_on_whole).then_some(&self.focus.pinned[..]);
            let followed = stores
                .playback
                .with_run(|run| self.painter.follow(run, scope, kept, viewport))?;
            // The stage shrinks to make room for the canvas, which causes another render.
            self.picture.content = match followed.is_err() || self.is_too_large && !self.painter.is_narrowed()
            {
                true => Content::Canvas,
                false => Content::Objects,
            };
        }
        self.marks = self.read_marks(inputs);
        let forecast = |uid| Some(self.marks.0.iter().find(|mark| mark.0 == uid)?.1);
        let marks = Overlays {
            forecast: Some(&forecast),
            destroys_data: Some(&destroys_data),
            selected: None,
            collector_only: self.picture.content == Content::Canvas,
        };
        let jump = |step: Step<'_>, transition| {
            let (mut clip, time) = (
                Clip::default(),
                inputs.frame.as_ref().map_or(Time::START, |frame| frame.time),
            );
            clip.push(
                self.painter.draw(step, &marks, viewport, lang),
                transition,
                position,
                time,
            );
            clip
        };
        if let Some((count, frame)) = inputs.effect_count.zip(inputs.frame.as_ref()) {
            return stores.playback.with_run(|run| {
                let mut clip = match motion {
                    Motion::From(from) if from + 1 < position => {
                        run.go_to(from);
                        self.painter
                            .animate(run, from, position - 1, &marks, viewport, lang)
                    }
                    _ => Clip::default(),
                };
                let drawing = self
                    .painter
                    .draw_during_step(run, (position, count), &marks, viewport, lang);
                clip.push(drawing, Transition::CHANGE, position, frame.time);
                clip
            });
        }
        match motion {
            Motion::Jump(transition) if inputs.frame.is_none() => stores
                .workspace
                .with_initial_world(|world| jump(Step::before_playback(world), transition)),
            Motion::Jump(transition) => stores
                .playback
                .with_run(|run| jump(Playback::step(run), transition)),
            Motion::From(from) => stores.playback.with_run(|run| {
                run.go_to(from);
                self.painter.animate(run, from, position, &marks, viewport, lang)
            }),
        }
    }
}

impl Playback for DeletionSession {
    fn go_to(&mut self, position: usize) -> bool {
        self.seek(position).is_ok()
    }

    fn step(&self) -> Step<'_> {
        let step = Step {
            requester: self.requester(self.position()),
            ..Step::from_run(self, self.key_steps(), self.origin())
        };
        // At the end, the worker has finished its last attempt.
        let is_at_rest =
            self.is_complete() && self.position() == self.length() && self.world().is_quiescent();
        match step.action {
            Some(Action::Attempt(_) | Action::Call { .. } | Action::Graph) if is_at_rest => Step {
                action: None,
                effects: &[],
                ..step
            },
            _ => step,
        }
    }
}

/// Whether the cluster has no object but the Namespace `default`.
fn is_blank(catalog: &Catalog) -> bool {
    catalog
        .objects()
        .all(|id| (catalog.kind_of(id), catalog.name_of(id)) == ("Namespace", "default"))
}
