//! The connections between the shell and the lenses. See [`crate::lenses::use_lens_state`] for the contract.

use super::observable::Observable;
use super::shell::ShellStore;
use crate::browser::SavedPicture;
use crate::state::{Inputs, Lens, LensExports, LensRequest, LensSource, LensState};
use crate::ui::StepCommand;
use kubeloupe_core::object::Time;
use kubeloupe_formats::scenario::Scenario;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;
use yew::Callback;

pub type LensRequests = [Option<Rc<LensRequest>>; Lens::ALL.len()];
type DropReceiver = Rc<dyn Fn(Inputs)>;
type PictureExporter = Rc<dyn Fn() -> Option<SavedPicture>>;

/// The state of a timeline, as the element's `step` event reports it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timeline {
    pub position: usize,
    /// The last known position.
    pub length: usize,
    /// Whether it has been simulated to its end.
    pub complete: bool,
    pub time: Time,
}

pub struct LensStore {
    pub requests: Observable<LensRequests>,
    shell: Rc<ShellStore>,
    callbacks: RefCell<Callbacks>,
    /// The position to show once the timeline of the shown lens is complete.
    pending_position: Cell<Option<usize>>,
}

#[derive(Default)]
struct Callbacks {
    exports: [Option<Rc<LensExports>>; Lens::ALL.len()],
    timelines: [Option<(Timeline, Callback<StepCommand>)>; Lens::ALL.len()],
    on_step: Callback<Timeline>,
    drop_receiver: Option<DropReceiver>,
    picture_exporter: Option<PictureExporter>,
}

impl LensStore {
    pub fn new(shell: &Rc<ShellStore>) -> Self {
        LensStore {
            requests: Observable::default(),
            shell: shell.clone(),
            callbacks: RefCell::default(),
            pending_position: Cell::new(None),
        }
    }

    /// Drops the lenses' callbacks, which refer to the stores.
    pub fn clear(&self) {
        self.callbacks.take();
    }

    pub fn register(&self, lens: Lens, exports: LensExports) {
        self.callbacks.borrow_mut().exports[lens as usize] = Some(Rc::new(exports));
    }

    pub fn exports(&self, lens: Lens) -> Option<Rc<LensExports>> {
        self.callbacks.borrow().exports[lens as usize].clone()
    }

    /// Sends dropped and pasted dumps to `receiver` instead of opening them.
    pub fn set_drop_receiver(&self, receiver: Option<DropReceiver>) {
        self.callbacks.borrow_mut().drop_receiver = receiver;
    }

    pub fn drop_receiver(&self) -> Option<DropReceiver> {
        self.callbacks.borrow().drop_receiver.clone()
    }

    /// Sets the function that exports the shown picture for Share.
    pub fn set_picture_exporter(&self, exporter: Option<PictureExporter>) {
        self.callbacks.borrow_mut().picture_exporter = exporter;
    }

    pub fn export_picture(&self) -> Option<SavedPicture> {
        let exporter = self.callbacks.borrow().picture_exporter.clone();
        exporter?()
    }

    /// Asks a lens to show a source from its start.
    pub fn show_source(&self, lens: Lens, source: LensSource) {
        self.request(lens, LensState::at_start(source), None);
    }

    /// Mounts a lens and asks it to show a state.
    pub fn request(&self, lens: Lens, state: LensState, scenario: Option<Arc<Scenario>>) {
        self.shell.mount_lens(lens);
        let request = Rc::new(LensRequest { state, scenario });
        self.requests
            .update(|requests| requests[lens as usize] = Some(request));
    }

    /// Sets the receiver of the timelines that the lenses report.
    pub fn observe_timelines(&self, on_step: Callback<Timeline>) {
        self.callbacks.borrow_mut().on_step = on_step;
    }

    pub fn register_timeline(&self, lens: Lens, timeline: Timeline, on_command: Callback<StepCommand>) {
        self.callbacks.borrow_mut().timelines[lens as usize] = Some((timeline, on_command));
    }

    /// Reports a change of the shown lens's timeline.
    pub fn report_timeline(&self, timeline: Timeline) {
        let on_step = self.callbacks.borrow().on_step.clone();
        on_step.emit(timeline);
        self.seek_if_complete();
    }

    /// The timeline of the shown lens, if it has registered one.
    pub fn timeline(&self) -> Option<Timeline> {
        let callbacks = self.callbacks.borrow();
        Some(callbacks.timelines[self.shell.state().lens as usize].as_ref()?.0)
    }

    pub fn command(&self, command: StepCommand) {
        let mut callbacks = self.callbacks.borrow_mut();
        let Some((timeline, on_command)) = &mut callbacks.timelines[self.shell.state().lens as usize] else {
            return;
        };
        // A relative move can follow before the lens has rendered.
        if let StepCommand::Seek(position) = command {
            timeline.position = position.min(timeline.length);
        }
        let on_command = on_command.clone();
        drop(callbacks);
        on_command.emit(command);
    }

    pub fn seek_when_complete(&self, position: usize) {
        self.pending_position.set(Some(position));
        self.seek_if_complete();
    }

    fn seek_if_complete(&self) {
        if self.timeline().is_some_and(|timeline| timeline.complete)
            && let Some(position) = self.pending_position.take()
        {
            self.command(StepCommand::Seek(position));
        }
    }
}
