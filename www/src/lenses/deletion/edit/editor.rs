use super::Reference;
use super::defaults::draft;
use super::object_menu::shown_meta;
use crate::cluster::ObjectId;
use crate::lenses::deletion::controls::{control_id, object_of, reference_of};
use crate::lenses::deletion::model::{Change, Draft, MenuAction, Rejection, RejectionReason, owner_of};
use crate::lenses::deletion::state::{DeletionStores, use_deletion};
use crate::ui::StepCommand;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::object::{ObjectMeta, OwnerReference};
use kubeloupe_engine::document::ChangeName;
use kubeloupe_figures::figure::Positions;
use kubeloupe_figures::picture::Rect;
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
    /// The menu of an arrow.
    Reference(Reference, Rect),
    /// The kinds of a new dependent.
    Kinds(ObjectId, Rect),
    Rename(ObjectId, Rect),
    /// The form for a finalizer that an operator removes.
    Finalizer(ObjectId),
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

    /// Handles a double click on an object, whose first click has opened its menu.
    pub fn start_renaming(&self) {
        if let Some(Popup::Menu(id, anchor)) = self.popup()
            && self.stores.playback.state().is_editing()
            && self.with_meta(id, |_| ()).is_some()
        {
            self.open(Popup::Rename(id, anchor));
        }
    }

    /// Handles a click, a tap or Enter on an arrow.
    pub fn activate_reference(&self, reference: Reference, anchor: Rect) {
        self.stores.workspace.select(None);
        self.stores.playback.command(StepCommand::Play(false));
        self.open(Popup::Reference(reference, anchor));
    }

    /// Handles the Delete key for the box or arrow whose menu is open, or else for the focused `control`.
    pub fn remove(&self, control: &str) -> Option<()> {
        let source = self.stores.cluster.source()?;
        let (object, reference) = match self.popup() {
            Some(Popup::Menu(id, _) | Popup::Added(id, _)) => (Some(id), None),
            Some(Popup::Reference(reference, _)) => (None, Some(reference)),
            Some(
                Popup::Kinds(..)
                | Popup::Rename(..)
                | Popup::Finalizer(_)
                | Popup::ChooseOwner(_)
                | Popup::NewObject(_),
            ) => {
                return None;
            }
            None => (object_of(&source, control), reference_of(&source, control)),
        };
        self.close();
        match (object, reference) {
            (Some(id), _) if self.with_meta(id, |_| ()).is_none() => {
                self.report(Err(RejectionReason::Gone.into()))
            }
            (Some(id), _) if self.stores.playback.state().is_editing() => {
                self.perform(&MenuAction::Erase(id))
            }
            (Some(id), _) => self.perform(&MenuAction::Delete(id, Cascade::Background)),
            (None, reference) => self.remove_reference(reference?),
        }
        Some(())
    }

    /// Records the positions after the user has moved an object's box, and selects the object.
    pub fn move_box(&self, id: ObjectId, positions: Positions) {
        self.close();
        if let Some(source) = self.stores.cluster.source() {
            self.stores.workspace.select(Some(id));
            let name = ChangeName::Move(super::object_title(&source, id));
            self.stores.drawing.arrange(name, positions);
        }
    }

    /// Returns all boxes to their automatic places. The focus goes to the picture, because the button disappears.
    pub fn tidy(&self) {
        self.stores
            .drawing
            .arrange(ChangeName::Tidy, Positions::default());
        if let Some(control) = self.find(".picture [tabindex='0']") {
            let _ = control.unchecked_ref::<SvgElement>().focus();
        }
    }

    /// Handles a click beside all objects.
    pub fn dismiss(&self) {
        self.stores.workspace.select(None);
        self.close();
    }

    pub fn connect(&self, dependent: ObjectId, owner: ObjectId) {
        self.close();
        if let Some(source) = self.stores.cluster.source() {
            self.perform(&MenuAction::Change(
                dependent,
                Change::AddOwner(owner_of(&source, owner)),
            ));
        }
    }

    /// A reference with its index among its object's references, if it exists at the shown step.
    pub(super) fn find_reference(&self, reference: Reference) -> Option<(usize, OwnerReference)> {
        let source = self
            .stores
            .cluster
            .source()
            .filter(|source| reference.exists_in(source))?;
        let uid = source.catalog.get(reference.owner).identity.uid;
        self.with_meta(reference.dependent, |meta| {
            meta.owner_references
                .iter()
                .copied()
                .enumerate()
                .find(|(_, owner)| owner.uid == uid)
        })?
    }

    fn remove_reference(&self, reference: Reference) {
        match self.find_reference(reference) {
            Some((index, _)) => self.perform(&MenuAction::Change(
                reference.dependent,
                Change::RemoveOwner(index),
            )),
            None => self.report(Err(RejectionReason::Gone.into())),
        }
    }

    /// Reports a rejection as a problem.
    pub(super) fn perform(&self, action: &MenuAction) {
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
        self.stores.perform(&MenuAction::Create(Box::new(draft)))?;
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

    fn with_meta<T>(&self, id: ObjectId, read: impl FnOnce(&ObjectMeta) -> T) -> Option<T> {
        let source = self
            .stores
            .cluster
            .source()
            .filter(|source| source.catalog.has_id(id))?;
        let is_editing = self.stores.playback.state().is_editing();
        self.stores
            .workspace
            .with_world(|world| shown_meta(world, &source, id, is_editing).map(read))?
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
