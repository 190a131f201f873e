//! Plays fixes, and keeps outcomes, findings and reports consistent with them.

use super::Desk;
use super::desk::STRIDE;
use crate::cluster::ThingId;
use crate::state::{Act, Scope, Stage, Workspace};
use crate::ui::TimeSlicer;
use kubeloupe_core::analyse::diagnosis::Fix;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

impl Desk {
    /// Applies a fix to the simulation, and plays its effects on `focus`.
    pub fn apply_fix(&self, fix: &Fix, focus: Option<ThingId>) {
        let view = self.view();
        // Recomputed findings describe the end of the branch, so their fixes apply there.
        if view.aftermath.is_some() {
            self.seek(usize::MAX);
        }
        let applied = self
            .0
            .session
            .borrow_mut()
            .as_mut()
            .map(|session| session.apply(fix));
        match applied {
            None => {}
            Some(Err(error)) => self.fail(error),
            Some(Ok(position)) => {
                if let Some(thing) = focus {
                    self.choose_seen(thing);
                    self.act(Act::Scope(Scope::Selected));
                }
                self.act(Act::Stage(Stage::Graph));
                self.run_ahead(view.schedule, position, true);
            }
        }
    }

    /// Updates what depends on the actions of the shown branch.
    pub(super) fn branch_changed(&self) {
        self.tell_acted();
        let state = |desk: &Desk| {
            (
                desk.0.chase.get(),
                desk.read_player(|player| (player.branch(), player.length())),
            )
        };
        let run = self.0.session.borrow().as_ref().and_then(Workspace::aftermath);
        let Some(mut run) = run else {
            return self.act(Act::Recomputed(None));
        };
        let (desk, started) = (self.clone(), state(self));
        spawn_local(async move {
            let mut slicer = TimeSlicer::new();
            while state(&desk).1 == started.1 {
                if state(&desk).0 != started.0 {
                    return desk.branch_changed();
                }
                let result = desk
                    .0
                    .session
                    .borrow()
                    .as_ref()
                    .and_then(|session| run.advance(session, STRIDE));
                if let Some(aftermath) = result {
                    return desk.act(Act::Recomputed(Some(Rc::new(aftermath))));
                }
                slicer.take().await;
            }
        });
    }

    /// The findings as Markdown. After simulated changes, those changes and the remaining findings follow.
    pub fn findings_text(&self) -> String {
        let view = self.view();
        let report = view
            .findings()
            .map(|diagnosed| diagnosed.findings.markdown(view.language))
            .unwrap_or_default();
        let Some(aftermath) = &view.aftermath else {
            return report;
        };
        let summary = aftermath.summary(view.language);
        let applied = self.with_session(Workspace::applied).unwrap_or_default();
        let applied: Vec<String> = applied.iter().map(ToString::to_string).collect();
        let original = view
            .diagnosed
            .as_ref()
            .map(|one| one.findings.markdown(view.language))
            .unwrap_or_default();
        format!(
            "{original}\n---\n\n# {summary}\n\n```json\n{}\n```\n\n{report}",
            applied.join("\n")
        )
    }
}
