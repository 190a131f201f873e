//! Hands the shown run to the page's figure editor. `www/site/editor/from-workbench.ts` has the event's type.

use super::Workbench;
use crate::cluster::Mark;
use crate::state::Start;
use crate::state::{Lens, LinkError};
use kubeloupe_core::versions::DEFAULT_MINOR;
use serde_json::{Value, json};

/// More deletions than this do not fit into a figure.
const MAX_DELETIONS: usize = 100;

impl Workbench {
    /// Opens the editor.
    pub fn make_figure(&self) {
        let lens = self.shell.state().lens;
        let detail = json!({
            "scenario": self.lens_scenario(),
            "lens": lens.slug(),
            "isCluster": lens == Lens::Deletion && !self.forecast.state().plays_scenario,
            "isWritten": matches!(*self.document.get().scenario.start, Start::Authored(..)),
            "origin": self.data_origin(lens),
            "defaultVersion": format!("1.{DEFAULT_MINOR}"),
            "deleted": self.forecast_deletions().filter(|_| lens == Lens::Deletion),
        });
        self.shell.set_sheet(None);
        self.shell.notify_host("figure", detail);
    }

    /// Decides where the editor may store the figure, and whether it may make a link.
    fn data_origin(&self, lens: Lens) -> &'static str {
        let saved = self.saved_state(lens);
        match &saved {
            Err(LinkError::LiveCluster) => "liveCluster",
            Err(LinkError::TooLong) => "dump",
            Ok(saved) if !saved.is_private() => {
                if self.is_public() {
                    "public"
                } else {
                    "dump"
                }
            }
            _ if self.drawing.state.get().allows_private => "storedScenario",
            _ => "scenario",
        }
    }

    /// The objects that the forecast deletes, as `Kind namespace/name`.
    fn forecast_deletions(&self) -> Option<Value> {
        let (source, forecast) = (self.cluster.source()?, self.forecast.state());
        let catalog = &source.catalog;
        let deleted = forecast
            .outcomes()?
            .marks()
            .filter(|&(id, mark)| mark == Mark::Deleted && catalog.has_id(id) && !catalog.is_created(id));
        let subjects = deleted.take(MAX_DELETIONS).map(|(id, _)| {
            let (kind, name) = (catalog.kind_of(id), catalog.name_of(id));
            match catalog.namespace_of(id) {
                "" => format!("{kind} {name}"),
                namespace => format!("{kind} {namespace}/{name}"),
            }
        });
        Some(subjects.collect())
    }
}
