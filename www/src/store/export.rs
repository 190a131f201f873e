//! The files that Share offers: scenarios, reports, graphs, traces and pictures.

use super::Stores;
use crate::browser::download;
use crate::state::{LensSource, Sheet, Workspace, mermaid, scenario};
use crate::ui::paint;
use kubeloupe_formats::forecast::{impact_markdown, with_skipped_input};
use serde_json::{Value, json};
use wasm_bindgen_futures::spawn_local;

/// The maximum number of objects in a flowchart without a target or a selection.
const MAX_FLOWCHART_OBJECTS: usize = 200;
const MAX_TRACE_STEPS: usize = 20_000;

impl Stores {
    /// The Deletion lens as a scenario file, with the user's actions.
    pub fn scenario_text(&self) -> String {
        let text = |workspace: &Workspace| {
            let forecast = self.forecast.state();
            workspace.scenario_text(forecast.plays_scenario, &forecast.targets, forecast.cascade)
        };
        self.cluster.read(text).unwrap_or_default()
    }

    /// The scenario file of the lens that is shown.
    pub fn lens_scenario(&self) -> String {
        let Some(exports) = self.lenses.exports(self.shell.state().lens) else {
            return self.scenario_text();
        };
        let text = (exports.scenario)();
        let Some(source) = self
            .cluster
            .source()
            .filter(|_| (exports.state)().source == LensSource::Cluster)
        else {
            return text;
        };
        let mut cluster = scenario(&source, &[], self.forecast.state().cascade);
        let Ok(Value::Object(mut file)) = serde_json::from_str(&text) else {
            return format!(
                "{text}\nkinds: {}\nobjects: {}\n",
                cluster["kinds"], cluster["objects"]
            );
        };
        if !file.contains_key("objects") {
            file.extend(["kinds", "objects"].map(|field| (field.to_owned(), cluster[field].take())));
        }
        format!("{:#}", Value::Object(file))
    }

    /// The forecasts as Markdown, or the findings once the user has acted during playback.
    pub fn report_text(&self) -> String {
        let forecast = self.forecast.state();
        let Some(source) = self.cluster.source().filter(|_| forecast.revised.is_none()) else {
            return self.findings_text();
        };
        let targets = forecast.targets.iter();
        let targets: Vec<_> = targets
            .filter_map(|&id| source.catalog.get(id).object.clone())
            .collect();
        // The headline describes the first policy.
        let mut policies = forecast.policies.clone();
        policies[..=forecast.cascade as usize].rotate_right(1);
        let impacts: Vec<_> = policies
            .iter()
            .flatten()
            .map(|outcomes| outcomes.impact.clone())
            .collect();
        self.with_skipped_input(impact_markdown(&targets, &impacts, self.shell.language()))
    }

    fn with_skipped_input(&self, report: String) -> String {
        match self.cluster.source() {
            Some(source) => with_skipped_input(
                report,
                &source.notes,
                &source.cluster,
                self.shell.language(),
                true,
            ),
            None => report,
        }
    }

    /// The findings as Markdown. If the user has acted, those actions and the remaining findings follow.
    pub fn findings_text(&self) -> String {
        let (forecast, lang) = (self.forecast.state(), self.shell.language());
        let original = forecast.original_findings.as_ref();
        let original = original
            .map(|indexed| self.with_skipped_input(indexed.findings.markdown(lang)))
            .unwrap_or_default();
        let Some(revised) = &forecast.revised else {
            return original;
        };
        let actions = self.cluster.read(Workspace::user_actions).unwrap_or_default();
        let actions: Vec<String> = actions.iter().map(ToString::to_string).collect();
        format!(
            "{original}\n---\n\n# {}\n\n```json\n{}\n```\n\n{}",
            revised.summary(lang),
            actions.join("\n"),
            revised.findings.findings.markdown(lang)
        )
    }

    /// The owners and dependents of the targets, or else of the selection, as a Mermaid flowchart.
    pub fn mermaid_text(&self) -> String {
        let Some(source) = self.cluster.source() else {
            return String::new();
        };
        let forecast = self.forecast.state();
        let focus = match self.cluster.selected() {
            _ if !forecast.targets.is_empty() => forecast.targets.to_vec(),
            Some(id) => vec![id],
            None => source.catalog.objects().take(MAX_FLOWCHART_OBJECTS).collect(),
        };
        mermaid(&source, &focus, forecast.outcomes().map(|outcomes| &**outcomes))
    }

    /// The steps up to the shown one with their effects, as JSON.
    pub fn trace_text(&self) -> String {
        let version = format!("1.{}", self.cluster.state().minor);
        let trace = self.playback.with_run(|run| run.trace(MAX_TRACE_STEPS));
        json!({ "kubeloupe": "v1", "kubernetes": version, "trace": trace.unwrap_or_default() }).to_string()
    }

    /// Downloads the shown picture as SVG or PNG.
    pub fn save_picture(&self, png: bool) {
        // The sheet would cover a part of what is measured.
        self.shell.set_sheet(None);
        let stores = self.clone();
        spawn_local(async move {
            paint().await;
            let saved = match stores.lenses.export_picture() {
                None => false,
                Some(picture) if png => picture.save_png("kubeloupe.png").await,
                Some(picture) => download("kubeloupe.svg", "image/svg+xml", &picture.text),
            };
            if !saved {
                stores.shell.set_sheet(Some(Sheet::Share));
                stores.shell.report(tr!(stores.shell.language(), share_no_image));
            }
        });
    }
}
