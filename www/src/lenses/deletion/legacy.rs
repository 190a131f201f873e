//! Adapts the stores to the panels that still expect one state object. Delete it with its last user.

use crate::cluster::{Grouping, Live, ObjectId, Opened, Outcomes, RowId, Source};
use crate::graph::{Subject, Way};
use crate::host::Host;
use crate::state::{Change, DeletionSession, Edit, Frame, Rejection, RejectionReason, Theme, UserAction};
use crate::store::{
    DrawingState, ForecastState, Stores, use_cluster, use_drawing, use_forecast, use_playback, use_selection,
    use_shell, use_stores,
};
use crate::ui::StepCommand;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_core::sim::{Schedule, World};
use std::ops::Deref;
use std::rc::Rc;
use yew::prelude::*;

pub const MOST_HOPS: u8 = 6;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Stage {
    #[default]
    Graph,
    Tree,
    List,
    Findings,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Scope {
    #[default]
    Question,
    Selected,
    All,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sheet {
    Add,
    Collector,
    Expected,
}

#[derive(Clone, Default)]
pub struct Panels {
    pub cause: Option<usize>,
    pub grouping: Grouping,
    pub filter: Rc<str>,
    pub opened: Rc<Opened>,
    pub stage: Stage,
    pub scope: Scope,
    pub hops: u8,
    pub way: Way,
    pub arranged: Grouping,
    pub sheet: Option<Sheet>,
    pub advanced: bool,
    pub editing: bool,
}

#[derive(Clone)]
pub enum Act {
    Cause(Option<usize>),
    Group(Grouping),
    Filter(Rc<str>),
    Unfold(RowId, bool),
    Stage(Stage),
    Scope(Scope),
    Hops(u8),
    Follow(Way),
    Arrange(Grouping),
    Sheet(Option<Sheet>),
    Advanced(bool),
    Edit(bool),
}

impl Reducible for Panels {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = Panels::clone(&self);
        match act {
            Act::Cause(cause) => next.cause = cause,
            Act::Group(grouping) => next.grouping = grouping,
            Act::Filter(filter) => next.filter = filter,
            Act::Unfold(row, true) => drop(Rc::make_mut(&mut next.opened).insert(row)),
            Act::Unfold(row, false) => drop(Rc::make_mut(&mut next.opened).remove(&row)),
            Act::Stage(stage) => next.stage = stage,
            Act::Scope(scope) => next.scope = scope,
            Act::Hops(hops) => next.hops = hops.clamp(1, MOST_HOPS),
            Act::Follow(way) => next.way = way,
            Act::Arrange(arranged) => next.arranged = arranged,
            Act::Sheet(sheet) => next.sheet = sheet,
            Act::Advanced(advanced) => next.advanced = advanced,
            Act::Edit(editing) => next.editing = editing,
        }
        Rc::new(next)
    }
}

pub struct View {
    panels: Panels,
    pub forecast: Rc<ForecastState>,
    pub source: Option<Rc<Source>>,
    pub question: Rc<Vec<ObjectId>>,
    pub stopped: bool,
    pub selected: Option<ObjectId>,
    pub frame: Option<Rc<Frame>>,
    pub playing: bool,
    pub all_steps: bool,
    pub schedule: Schedule,
    pub traces: Rc<DrawingState>,
    pub lineage: u64,
    pub theme: Theme,
    pub presenting: bool,
    pub revealed: bool,
}

impl Deref for View {
    type Target = Panels;

    fn deref(&self) -> &Panels {
        &self.panels
    }
}

impl View {
    pub fn outcomes(&self) -> Option<&Rc<Outcomes>> {
        self.forecast.outcomes()
    }

    pub fn subject(&self) -> Subject {
        let focus = match (self.scope, self.selected) {
            (Scope::Selected, Some(id)) => Rc::new(vec![id]),
            (Scope::All, _) => Rc::default(),
            _ => self.question.clone(),
        };
        if focus.is_empty() {
            return Subject::All(self.arranged);
        }
        let (hops, way) = (self.hops, self.way);
        Subject::Around { focus, hops, way }
    }
}

#[derive(Clone, PartialEq)]
pub struct Desk {
    stores: Stores,
    panels: UseReducerDispatcher<Panels>,
}

impl Deref for Desk {
    type Target = Stores;

    fn deref(&self) -> &Stores {
        &self.stores
    }
}

impl Desk {
    pub fn host(&self) -> &Host {
        self.stores.host()
    }

    pub fn act(&self, act: Act) {
        self.panels.dispatch(act);
    }

    pub fn choose_seen(&self, id: ObjectId) {
        self.cluster.select(Some(id));
    }

    pub fn live(&self, id: ObjectId) -> Live {
        self.cluster.live(id)
    }

    pub fn with_world<T>(&self, read: impl FnOnce(&World) -> T) -> Option<T> {
        self.cluster.with_world(read)
    }

    pub fn with_player<T>(&self, read: impl FnOnce(&DeletionSession) -> T) -> Option<T> {
        self.playback.with_run(|run| read(run))
    }

    pub fn seek(&self, position: usize) {
        self.playback.command(StepCommand::Seek(position));
    }

    pub fn watch(&self) {
        self.playback.restart();
        self.playback.command(StepCommand::Play(true));
    }

    pub fn draw(&self, edit: &Edit) -> Result<(), Rejection> {
        self.drawing.edit(edit)
    }

    pub fn change(&self, key: ObjectKey, change: Change) -> Result<(), Rejection> {
        let id = self
            .cluster
            .source()
            .and_then(|source| source.catalog.by_key(&key));
        self.perform(&UserAction::Change(id.ok_or(RejectionReason::Gone)?, change))
    }

    pub fn begin_to_add(&self) {
        self.act(Act::Edit(true));
        self.act(Act::Sheet(Some(Sheet::Add)));
    }
}

#[hook]
pub fn use_desk() -> Desk {
    use_context().expect("the Deletion lens provides it")
}

#[hook]
pub fn use_view() -> (Rc<View>, Desk) {
    let (shell, cluster, forecast, playback) = (use_shell(), use_cluster(), use_forecast(), use_playback());
    let panels = use_reducer(|| Panels {
        hops: 4,
        ..Panels::default()
    });
    let desk = Desk {
        stores: use_stores(),
        panels: panels.dispatcher(),
    };
    let view = View {
        panels: Panels::clone(&panels),
        source: cluster.source.clone(),
        question: forecast.targets.clone(),
        stopped: forecast.cancelled,
        forecast,
        selected: use_selection(),
        frame: playback.frame.clone(),
        playing: playback.playing,
        all_steps: playback.shows_all_steps(),
        schedule: playback.schedule,
        traces: use_drawing(),
        lineage: cluster.generation,
        theme: shell.theme,
        presenting: shell.presenting,
        revealed: shell.revealed,
    };
    (Rc::new(view), desk)
}
