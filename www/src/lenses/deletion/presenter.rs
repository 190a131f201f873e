//! Chooses the objects that the stage shows, and turns changes of the stores into clips.

use super::canvas::Surface;
use super::palette::Palette;
use crate::cluster::{Catalog, Mark, ObjectId, Outcomes, Source};
use crate::hooks::SavedPicture;
use crate::state::{DeletionSession, Frame};
use crate::store::Stores;
use kubeloupe_core::analyse::{Fate, Verdict};
use kubeloupe_core::object::{Name, Time};
use kubeloupe_engine::figure::{DeletionPicture, Forecast, Marks, Playback, Step, Viewport};
use kubeloupe_engine::picture::{Clip, Rect, Transition};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::Element;

/// A cluster with more objects opens on the objects that are related to the deletion or the selection.
const MAX_SMALL_CLUSTER: usize = 30;
const CONTROL_PREFIX: &str = "object:";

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

pub struct Inputs {
    pub source: Rc<Source>,
    pub generation: u64,
    /// Whether the cluster is a drawing or a scenario, which is shown whole.
    pub is_authored: bool,
    pub targets: Rc<Vec<ObjectId>>,
    pub selected: Option<ObjectId>,
    pub outcomes: Option<Rc<Outcomes>>,
    pub frame: Option<Rc<Frame>>,
    pub is_playing: bool,
    pub viewport: Option<Viewport>,
    pub lang: Lang,
}

#[derive(Clone, Default)]
pub struct Picture {
    pub content: Content,
    pub clip: Option<Rc<Clip>>,
    /// The objects whose relatives are shown. It is empty for the whole cluster.
    pub focus: Vec<ObjectId>,
    pub focus_uids: Vec<Name>,
    pub is_whole_cluster: bool,
    /// Whether the user can switch between the whole cluster and a part of it.
    pub has_scopes: bool,
}

#[derive(Default)]
pub struct Presenter {
    painter: DeletionPicture,
    surface: Surface,
    picture: Picture,
    generation: Option<u64>,
    source: Option<Rc<Source>>,
    targets: Vec<Name>,
    selected: Option<Name>,
    /// Objects that were selected outside the picture, and so were added to it.
    pinned: Vec<Name>,
    outcomes: Option<Rc<Outcomes>>,
    /// What the clip was drawn for.
    layout: Option<(Viewport, Lang, Content)>,
    position: usize,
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

    pub fn show_whole_cluster(&mut self, whole: bool) {
        self.picture.is_whole_cluster = whole;
    }

    /// Called on every render. The clip stays the same `Rc` unless it must change, so that its motion continues.
    pub fn update(&mut self, stores: &Stores, inputs: &Inputs) -> Picture {
        if self.generation != Some(inputs.generation) {
            *self = Presenter {
                generation: Some(inputs.generation),
                ..Presenter::default()
            };
            let is_small = inputs.source.catalog.entry_count() <= MAX_SMALL_CLUSTER;
            self.picture.is_whole_cluster = is_small || inputs.is_authored;
        }
        let new_source = self.source.replace(inputs.source.clone()).as_ref() != Some(&inputs.source);
        let was_selected = self.selected;
        let new_scope = self.choose_objects(stores, inputs, new_source);
        // With many objects, the painter draws only the edges of the selected one.
        let new_scope = new_scope || (was_selected != self.selected && !inputs.is_playing);
        let old_outcomes = std::mem::replace(&mut self.outcomes, inputs.outcomes.clone());
        let new_outcomes = old_outcomes != self.outcomes;
        let frame = inputs.frame.as_deref();
        let (position, revision) = frame.map_or((0, 0), |frame| (frame.position, frame.revision));
        let stepped_from = frame
            .and_then(|frame| frame.stepped_from)
            .filter(|_| revision != self.revision);
        let layout = inputs
            .viewport
            .map(|viewport| (viewport, inputs.lang, self.picture.content));
        // During playback, only the loss of data is drawn from the forecast, and new objects appear at their step.
        let new_marks = match position {
            0 => new_source || new_outcomes,
            _ => {
                new_outcomes
                    && destroyed_count(old_outcomes.as_deref()) != destroyed_count(self.outcomes.as_deref())
            }
        };
        let motion = match stepped_from {
            _ if layout != self.layout => Some(Motion::Jump(Transition::Change(0))),
            Some(from) if from < position => Some(Motion::From(from)),
            _ if position != self.position => Some(Motion::Jump(Transition::Change(120))),
            _ => self
                .pending
                .or((new_scope || new_marks).then_some(Motion::Jump(Transition::CHANGE))),
        };
        (self.layout, self.position, self.revision, self.pending) = (layout, position, revision, motion);
        if !matches!(self.picture.content, Content::Objects | Content::Canvas) {
            self.picture.clip = None;
        } else if let Some(clip) = motion.and_then(|motion| self.draw(stores, inputs, motion)) {
            (self.picture.clip, self.pending) = (Some(Rc::new(clip)), None);
        }
        self.picture.clone()
    }

    /// The picture as an SVG file, in the colours that `host` has.
    pub fn export(&self, host: &Element) -> Option<SavedPicture> {
        let palette = Palette::read(host)?;
        if self.picture.content == Content::Canvas {
            return self.surface.export(&palette);
        }
        let drawing = self.picture.clip.as_ref()?.drawings().next_back()?;
        Some(palette.export(drawing.groups, Rect::new(0.0, 0.0, drawing.width, drawing.height)))
    }

    /// Updates the focus and the content. Returns whether the focus changed.
    fn choose_objects(&mut self, stores: &Stores, inputs: &Inputs, new_source: bool) -> bool {
        let catalog = &inputs.source.catalog;
        let uid = |id: ObjectId| catalog.get(id).identity.uid;
        let targets: Vec<Name> = inputs.targets.iter().copied().map(uid).collect();
        // The canvas has no motion, so a new deletion narrows the picture.
        if targets != self.targets && !targets.is_empty() && self.picture.content == Content::Canvas {
            self.picture.is_whole_cluster = false;
            self.pinned.clear();
        }
        self.targets = targets;
        let was_selected = std::mem::replace(&mut self.selected, inputs.selected.map(uid));
        if let Some(id) = inputs.selected.filter(|_| was_selected != self.selected) {
            let is_shown = match self.picture.content {
                Content::Canvas => self.surface.contains(id),
                content => content == Content::Objects && self.painter.contains(uid(id)),
            };
            if self.picture.is_whole_cluster || !is_shown {
                // A new object joins the others, so that it can be connected to them.
                self.pinned.retain(|_| new_source);
                self.pinned.push(uid(id));
            }
        }
        let mut focus = Vec::new();
        for &uid in self
            .targets
            .iter()
            .chain(&self.pinned)
            .filter(|_| !self.picture.is_whole_cluster)
        {
            focus.extend((!focus.contains(&uid) && catalog.by_uid(uid).is_some()).then_some(uid));
        }
        self.picture.focus = focus.iter().filter_map(|&uid| catalog.by_uid(uid)).collect();
        let new_focus = focus != self.picture.focus_uids;
        self.picture.focus_uids = focus;
        let focus = &self.picture.focus_uids;
        let is_idle = inputs.frame.is_none();
        let is_drawn = matches!(self.picture.content, Content::Objects | Content::Canvas);
        self.picture.content = if is_idle && is_blank(catalog) && inputs.selected.is_none() {
            Content::Empty
        } else if is_idle && focus.is_empty() && !self.picture.is_whole_cluster {
            Content::Summary
        } else if new_source || new_focus || !is_drawn {
            match stores
                .cluster
                .with_initial_world(|world| self.painter.select(world, focus))
            {
                Some(Ok(())) => Content::Objects,
                Some(Err(_)) => Content::Canvas,
                None => Content::Loading,
            }
        } else {
            self.picture.content
        };
        self.picture.has_scopes =
            catalog.entry_count() > MAX_SMALL_CLUSTER && self.picture.content != Content::Summary;
        new_focus
    }

    /// Returns `None` without a viewport, and while the simulation is ahead of the source.
    fn draw(&mut self, stores: &Stores, inputs: &Inputs, motion: Motion) -> Option<Clip> {
        let (viewport, lang, position) = (inputs.viewport?, inputs.lang, self.position);
        let (catalog, outcomes) = (&inputs.source.catalog, inputs.outcomes.as_deref());
        let forecast = |uid| forecast_of(catalog, outcomes?, catalog.by_uid(uid)?);
        let destroys_data = |uid| {
            let mut verdicts = outcomes
                .zip(catalog.by_uid(uid))
                .into_iter()
                .flat_map(|(outcomes, id)| {
                    outcomes
                        .verdict(id)
                        .into_iter()
                        .chain(outcomes.finalized_verdict(id))
                });
            verdicts.any(Verdict::destroys_data)
        };
        if inputs.frame.is_some() && self.picture.content == Content::Objects {
            let included = stores
                .playback
                .with_run(|run| self.painter.include_run(run.world(), run.key_steps()))?;
            if included.is_err() {
                // The stage shrinks to make room for the canvas, which causes another render.
                self.picture.content = Content::Canvas;
            }
        }
        let marks = Marks {
            forecast: (position == 0).then_some(&forecast as &dyn Fn(Name) -> _),
            destroys_data: Some(&destroys_data),
            selected: self.selected,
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
        match motion {
            Motion::Jump(transition) if inputs.frame.is_none() => stores
                .cluster
                .with_initial_world(|world| jump(Step::before(world), transition)),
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
        Step::of(self, self.key_steps(), self.origin())
    }
}

/// The id of an object's control in the picture.
pub fn control_id(source: &Source, id: ObjectId) -> String {
    format!(
        "{CONTROL_PREFIX}{}",
        source.catalog.text(source.catalog.get(id).identity.uid)
    )
}

pub fn object_of(source: &Source, control: &str) -> Option<ObjectId> {
    source.catalog.by_uid(
        source
            .catalog
            .names()
            .find(control.strip_prefix(CONTROL_PREFIX)?)?,
    )
}

/// Whether the cluster has no object but the Namespace `default`.
fn is_blank(catalog: &Catalog) -> bool {
    catalog
        .objects()
        .all(|id| (catalog.kind_of(id), catalog.name_of(id)) == ("Namespace", "default"))
}

fn destroyed_count(outcomes: Option<&Outcomes>) -> usize {
    outcomes.map_or(0, |outcomes| {
        outcomes
            .impact
            .caused()
            .filter(|verdict| verdict.destroys_data())
            .count()
    })
}

fn forecast_of(catalog: &Catalog, outcomes: &Outcomes, id: ObjectId) -> Option<Forecast> {
    let verdict = outcomes.verdict(id)?;
    let survives = |owner| {
        !catalog.is_absent(owner)
            && !matches!(outcomes.mark(owner), Mark::Deleted | Mark::Stuck | Mark::Waiting)
    };
    Some(match verdict.fate {
        Fate::Deleted if verdict.anyway => Forecast::DeletedAnyway,
        Fate::Deleted => Forecast::Deleted,
        Fate::Stuck | Fate::Uncollectable | Fate::Deleting => Forecast::Stuck,
        Fate::Orphaned if catalog.get(id).owners.iter().any(|link| survives(link.owner)) => {
            Forecast::LosesOwner
        }
        Fate::Orphaned => Forecast::Orphaned,
        Fate::Kept | Fate::Created | Fate::Changed | Fate::Untouched => return None,
    })
}
