//! The operations behind the methods and attributes of `<kube-loupe>`.

use super::Workbench;
use super::open::can_play;
use crate::app::FramePlace;
use crate::lenses::deletion::model::Workspace;
use crate::lenses::expectations::moment_of_frame;
use crate::state::{Lens, LensSource, LensState};
use crate::store::OpenDocument;
use crate::ui::{StepCommand, Timeline, paint};
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::RunMoment;
use wasm_bindgen_futures::spawn_local;

impl Workbench {
    /// Sends a command to the lens that is shown.
    pub fn command(&self, command: impl FnOnce(Timeline) -> StepCommand) {
        let controller = &self.lenses.timeline;
        controller.command(command(controller.shown()));
    }

    /// Shows a position once the source that was just opened has been simulated.
    pub fn open_step(&self, position: usize) {
        if self.shell.state().lens == Lens::Deletion {
            return self.playback.start(position, None);
        }
        let lenses = self.lenses.clone();
        spawn_local(async move {
            // The lens reports its previous source until it has rendered.
            paint().await;
            lenses.timeline.seek_when_complete(position);
        });
    }

    /// Shows Deletion at a position that counts the controllers' startup, as a figure's frames do.
    pub fn open_frame_position(&self, position: usize) {
        let startup = self.workspace.read(Workspace::startup_steps).unwrap_or(0);
        self.playback
            .start(position.saturating_sub(startup as usize), None);
    }

    /// Shows a figure's frame in the Nodes or the Expectations lens.
    pub(super) fn show_frame(&self, place: FramePlace) {
        let mut editor = self.document.editor();
        match place {
            FramePlace::Time(time) if time > Time::START => editor.moment = RunMoment::after(time),
            FramePlace::Time(_) => {}
            FramePlace::Position(position) => {
                // A second run would renumber the steps.
                editor.edit_all_versions(|setup| setup.settings.expectations.single = true);
                let open = OpenDocument {
                    cluster: self.cluster.state(),
                    document: editor.document().clone().into(),
                };
                editor.moment = moment_of_frame(&open, position).unwrap_or(editor.moment);
            }
        }
        self.document.replace(editor);
    }

    /// Passes the open scenario file to the Hash lens, if that is not mounted yet. Call this before showing the lens.
    pub fn offer_scenario(&self, lens: Lens) {
        if let (Lens::Hash, Some(file), Some(scenario)) = (
            lens,
            self.document.get().scenario.file(),
            &self.cluster.state().scenario,
        ) && !self.shell.state().visited[lens as usize]
            && can_play(lens, &file, scenario)
        {
            self.lenses
                .request_hash(LensState::at_start(LensSource::Scenario(file)));
        }
    }
}
