use super::defaults::draft;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{Change, Draft, Rejection, UserAction, owner_of};
use crate::lenses::deletion::presenter::control_id;
use crate::lenses::deletion::state::{DeletionStores, use_deletion};
use crate::ui::StepCommand;
use kubeloupe_engine::picture::Rect;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, SvgElement};
use yew::prelude::*;

/// What lies over the picture. The rectangles are the object's place in the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Popup {
    Menu(ObjectId, Rect),
    /// The shorter menu that opens by itself for a new object.
    Added(ObjectId, Rect),
    /// The kinds of a new dependent.
    Kinds(ObjectId, Rect),
    Rename(ObjectId, Rect),
    /// The next box that is activated becomes an owner of this object.
    ChooseOwner(ObjectId),
    /// The form for a new object, with its owner.
    NewObject(Option<ObjectId>),
}

/// Turns gestures on the picture into user actions, and holds the open popup.
#[derive(Clone)]
pub struct Editor {
    pub stores: DeletionStores,
    root: NodeRef,
    state: Rc<RefCell<State>>,
    /// The popup of the render that made this handle.
    rendered: Option<Popup>,
    update: UseForceUpdateHandle,
}

#[derive(Default)]
struct State {
    popup: Option<Popup>,
    /// The name of a new object, whose menu opens once it is drawn.
    added: Option<String>,
}

impl PartialEq for Editor {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state) && self.rendered == other.rendered
    }
}

/// `root` is the lens, and `is_drawn` says whether it has a picture.
#[hook]
pub fn use_editor(root: NodeRef, generation: u64, selected: Option<ObjectId>, is_drawn: bool) -> Editor {
    let (stores, update) = (use_deletion(), use_force_update());
    let state = use_memo(generation, |_| RefCell::<State>::default());
    // An edit or an undo renumbers the objects.
    let source = stores.cluster.source();
    let loaded = use_mut_ref(|| None);
    if loaded.replace(source.clone()) != source && stores.playback.state().is_editing() {
        state
            .borrow_mut()
            .popup
            .take_if(|popup| *popup != Popup::NewObject(None));
    }
    let rendered = state.borrow().popup;
    let editor = Editor {
        stores,
        root,
        state,
        rendered,
        update,
    };
    let shown = editor.clone();
    use_effect_with((source, selected, is_drawn), move |_| {
        if let Some(id) = selected.filter(|_| is_drawn) {
            shown.show_selection(id);
        }
    });
    editor
}

impl Editor {
    pub fn callback<T>(&self, handler: impl Fn(&Editor, T) + 'static) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |value| handler(&editor, value))
    }

    pub fn popup(&self) -> Option<Popup> {
        self.state.borrow().popup
    }

    pub fn open(&self, popup: Popup) {
        self.state.borrow_mut().popup = Some(popup);
        self.update.force_update();
    }

    pub fn close(&self) {
        self.state.borrow_mut().popup = None;
        self.update.force_update();
    }

    /// Closes the rendered popup, unless one of its items has just opened another.
    pub(super) fn on_close(&self) -> Callback<()> {
        self.callback(|editor, ()| {
            if editor.popup() == editor.rendered {
                editor.close();
            }
        })
    }

    /// Handles a click, a tap or Enter on an object.
    pub fn activate(&self, id: ObjectId, anchor: Rect) {
        if let Some(Popup::ChooseOwner(dependent)) = self.popup() {
            return self.connect(dependent, id);
        }
        self.stores.workspace.select(Some(id));
        self.stores.playback.command(StepCommand::Play(false));
        self.open(Popup::Menu(id, anchor));
    }

    /// Handles a click beside all objects.
    pub fn dismiss(&self) {
        self.stores.workspace.select(None);
        self.close();
    }

    pub fn connect(&self, dependent: ObjectId, owner: ObjectId) {
        self.close();
        if let Some(source) = self.stores.cluster.source() {
            self.perform(&UserAction::Change(
                dependent,
                Change::AddOwner(owner_of(&source, owner)),
            ));
        }
    }

    /// Takes back the last change of the run, or else the last edit unless a run is shown.
    pub fn undo(&self) {
        let playback = self.stores.playback.state();
        if playback.undo.is_some() {
            self.stores.playback.undo();
        } else if playback.is_editing() {
            self.stores.drawing.undo();
        }
    }

    pub fn redo(&self) {
        if self.stores.playback.state().is_editing() {
            self.stores.drawing.redo();
        }
    }

    pub(super) fn keep_added_objects(&self) {
        self.report(self.stores.keep_added_objects());
    }

    /// Reports a rejection as a problem.
    pub(super) fn perform(&self, action: &UserAction) {
        self.report(self.stores.perform(action));
    }

    /// Adds an object with a default name.
    pub(super) fn add(&self, kind: &str, owner: Option<ObjectId>) {
        let source = self.stores.cluster.source();
        if let Some(draft) =
            source.and_then(|source| draft(&source, kind, owner, self.stores.workspace.selected()))
        {
            self.report(self.create(draft));
        }
    }

    pub(super) fn create(&self, draft: Draft) -> Result<(), Rejection> {
        let name = self
            .stores
            .playback
            .state()
            .is_editing()
            .then(|| draft.name.clone());
        self.stores.perform(&UserAction::Create(Box::new(draft)))?;
        self.state.borrow_mut().added = name;
        Ok(())
    }

    pub fn scroll_to(&self, id: ObjectId) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        // Scrolling a box that is in view would still move the page around an embedded player.
        let is_hidden = |element: &Element| {
            self.anchor(element)
                .is_some_and(|(rect, stage)| !stage.covers(&rect))
        };
        if let Some(element) = self.element(id).filter(is_hidden) {
            element.scroll_into_view_with_scroll_into_view_options(&options);
        }
    }

    /// Focuses an object's box, or else the canvas. That fails only for an element that has left the page.
    pub(super) fn focus(&self, id: ObjectId) {
        if let Some(element) = self.element(id) {
            let _ = element.unchecked_ref::<SvgElement>().focus();
        } else if let Some(canvas) = self.find("canvas") {
            let _ = canvas.unchecked_ref::<HtmlElement>().focus();
        }
    }

    fn report(&self, result: Result<(), Rejection>) {
        if let Err(rejection) = result {
            self.stores
                .shell
                .report(rejection.reason.message(self.stores.shell.language()));
        }
    }

    fn show_selection(&self, id: ObjectId) -> Option<()> {
        self.scroll_to(id);
        let source = self.stores.cluster.source()?;
        let (anchor, _) = self.anchor(&self.element(id)?)?;
        self.state
            .borrow_mut()
            .added
            .take_if(|name| name == source.catalog.name_of(id))?;
        self.focus(id);
        self.open(Popup::Added(id, anchor));
        Some(())
    }

    fn find(&self, selector: &str) -> Option<Element> {
        self.root.cast::<Element>()?.query_selector(selector).ok()?
    }

    /// A UID can hold any character, so it is compared instead of being put into a selector.
    fn element(&self, id: ObjectId) -> Option<Element> {
        let control = control_id(&*self.stores.cluster.source()?, id);
        let boxes = self
            .root
            .cast::<Element>()?
            .query_selector_all("[data-control]")
            .ok()?;
        let mut elements =
            (0..boxes.length()).filter_map(|index| boxes.get(index)?.dyn_into::<Element>().ok());
        elements.find(|element| element.get_attribute("data-control").as_ref() == Some(&control))
    }

    /// The rectangles of an element and of the stage, relative to the stage.
    fn anchor(&self, element: &Element) -> Option<(Rect, Rect)> {
        let (own, stage) = (
            element.get_bounding_client_rect(),
            self.find(".stage-area")?.get_bounding_client_rect(),
        );
        Some((
            Rect::new(
                own.x() - stage.x(),
                own.y() - stage.y(),
                own.width(),
                own.height(),
            ),
            Rect::new(0.0, 0.0, stage.width(), stage.height()),
        ))
    }
}
