//! Lets the page around an element control and observe the timeline of a lens. The desk drives Deletion directly.

use super::desk::Next;
use super::lens_state::can_play;
use super::{Desk, use_desk};
use crate::state::{Act, Lens, LensRequest, LensSource, LensState, Script, Workspace};
use crate::ui::{StepCommand, paint};
use kubeloupe_core::object::Time;
use serde_json::Value;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The state of a timeline, as the element's `step` event reports it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timeline {
    /// The current position.
    pub position: usize,
    /// The last known position.
    pub length: usize,
    /// Whether it has been simulated to its end.
    pub complete: bool,
    /// The virtual time.
    pub time: Time,
}

#[derive(Default)]
pub(super) struct Remote {
    lenses: [Option<(Timeline, Callback<StepCommand>)>; Lens::ALL.len()],
    on_step: Callback<Timeline>,
    /// The position to show once the timeline is complete.
    pending: Option<usize>,
    /// A scenario that is being opened, and the state in which its lens starts.
    start: Option<(Script, LensState)>,
}

/// Connects the timeline of a lens to the element's methods and `step` event.
#[hook]
pub fn use_remote(lens: Lens, timeline: Timeline, on_command: Callback<StepCommand>) {
    let desk = use_desk();
    desk.0.sharing.borrow_mut().remote.lenses[lens as usize] = Some((timeline, on_command));
    use_effect_with((timeline, desk.view().lens == lens), move |&(timeline, shown)| {
        if shown {
            let on_step = desk.0.sharing.borrow().remote.on_step.clone();
            on_step.emit(timeline);
            desk.seek_pending();
        }
    });
}

impl Desk {
    /// Sets the receiver of timeline changes.
    pub fn observe_timelines(&self, on_step: Callback<Timeline>) {
        self.0.sharing.borrow_mut().remote.on_step = on_step;
    }

    /// Sends a command to the lens that is shown. Returns false if that lens does not call [`use_remote`].
    pub fn command_lens(&self, command: impl FnOnce(Timeline) -> StepCommand) -> bool {
        let mut sharing = self.0.sharing.borrow_mut();
        let Some((timeline, on_command)) = &mut sharing.remote.lenses[self.view().lens as usize] else {
            return false;
        };
        let (command, on_command) = (command(*timeline), on_command.clone());
        // A relative move can follow before the lens has rendered.
        if let StepCommand::Seek(position) = command {
            timeline.position = position.min(timeline.length);
        }
        drop(sharing);
        on_command.emit(command);
        true
    }

    /// Shows a position once the lens has simulated the source that was just opened.
    pub fn seek_when_simulated(&self, position: usize) {
        let desk = self.clone();
        spawn_local(async move {
            // The lens reports its previous source until it has rendered.
            paint().await;
            desk.0.sharing.borrow_mut().remote.pending = Some(position);
            desk.seek_pending();
        });
    }

    /// Shows Deletion at a position that counts the controllers' startup, as a figure's frames do.
    pub fn watch_from_run_position(&self, position: usize) {
        let startup = self
            .0
            .session
            .borrow()
            .as_ref()
            .map_or(0, Workspace::startup_steps);
        self.watch_from(position.saturating_sub(startup as usize));
    }

    fn seek_pending(&self) {
        let position = {
            let remote = &mut self.0.sharing.borrow_mut().remote;
            let shown = remote.lenses[self.view().lens as usize].as_ref();
            remote
                .pending
                .take_if(|_| shown.is_some_and(|(timeline, _)| timeline.complete))
        };
        if let Some(position) = position {
            self.command_lens(|_| StepCommand::Seek(position));
        }
    }

    /// Opens a scenario. A lens other than Deletion starts in `state`.
    pub fn open_script_in(&self, script: Script, state: LensState) {
        self.0.sharing.borrow_mut().remote.start = Some((script.clone(), state));
        self.open_script(script, Next::Plays(None));
    }

    /// The state in which a lens starts a scenario.
    pub(super) fn starting_state(&self, script: Script) -> LensState {
        match self.0.sharing.borrow_mut().remote.start.take() {
            Some((expected, state)) if expected.text == script.text => state,
            _ => at_start(LensSource::Scenario(script)),
        }
    }

    /// Hands the open scenario to a lens that has not been shown yet, if the lens can play it.
    pub fn offer_scenario(&self, lens: Lens) {
        let view = self.view();
        if let Some(script) = view.played().map(|played| &played.script)
            && !view.visited[lens as usize]
            && script
                .read(view.language)
                .is_ok_and(|scenario| can_play(lens, script, &scenario))
        {
            self.show_in_lens(lens, LensSource::Scenario(script.clone()));
        }
    }

    /// Asks a lens to show a source from its start.
    pub fn show_in_lens(&self, lens: Lens, source: LensSource) {
        let state = at_start(source);
        self.act(Act::Request(
            lens,
            Rc::new(LensRequest {
                state,
                scenario: None,
            }),
        ));
    }
}

fn at_start(source: LensSource) -> LensState {
    LensState {
        source,
        position: 0,
        options: Value::Null,
    }
}
